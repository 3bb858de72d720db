// SPDX-License-Identifier: GPL-3.0-or-later
// Decides whether a key reads as its clients last said. It knows only their commands and replies.
//
// A command is outdated if an acknowledged one was sent after its client had stopped waiting for it. The key
// must have the value of a SET or DEL that is not outdated, and the expiry of that SET or of one of its
// renewals that is not outdated.
//
// A command cannot know of an earlier one if that was never acknowledged, or if one of them needed a
// fallback. A store that writes on both sides of a split then cannot avoid two things, which are excused:
//  - The outdated command wins, if the clocks differ by more than the time between the two.
//  - The later command is a renewal and has no effect, because it did not find the value. With clocks that
//  differ
//    it may also have found a doubtful one.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/engine/version/expiry.h"

#include <QByteArray>
#include <QString>

#include <chrono>
#include <optional>
#include <vector>

namespace ringmaster::sim {

// Covers the differences between the clocks, and the time that a command is under way.
inline constexpr Ttl expiryTolerance = std::chrono::seconds(20);

// One attempt at one node.
struct LoginCommand {
    enum class Verb : quint8 { Set, Del, Renew };
    enum class End : quint8 { Doubtful, Acknowledged, NotExecuted };

    Verb verb = Verb::Set;
    QByteArray value = {}; // that a SET writes, unique in the run; that a renewal has found, or empty
    Ttl ttl = noTtl;
    MonoTime sent = {};
    WallTime sentByWall = {};
    std::optional<MonoTime> ended = {}; // when the client got its reply or gave up
    End end = End::Doubtful;
    bool neededFallback = false;
};

struct LoginState {
    QByteArray value = {}; // empty: the key is absent
    std::optional<WallTime> expiry = {};
    friend bool operator==(const LoginState&, const LoginState&) = default;
};

// From the best to the worst.
enum class LoginVerdict : quint8 { Exact, Doubtful, Excused, WrongExpiry, WrongValue };

// clockSpread: the largest difference between two nodes' wall clocks.
LoginVerdict judgeLogin(const std::vector<LoginCommand>& commands, const LoginState& state,
                        Duration clockSpread);

QString describe(const LoginCommand& command);

} // namespace ringmaster::sim
