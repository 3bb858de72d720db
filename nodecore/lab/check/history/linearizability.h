// SPDX-License-Identifier: GPL-3.0-or-later
// Decides whether the calls on one strict key can be put in an order that a single register explains, and
// that keeps every call after those that had returned before it. Knows only what the clients saw, and nothing
// of the engine.
//
// Searches as Wing and Gong (1993) do, with the cache of Lowe, "Testing for linearizability" (2017).
#pragma once

#include <QByteArray>
#include <QString>

#include <optional>
#include <vector>

namespace ringmaster::history {

struct RegisterCall {
    enum class Kind : quint8 { Read, Write, Increment };
    enum class End : quint8 {
        Unknown, // it may take effect at any time after its call, or never
        Failed,  // it has no effect
        Ok,
        Refused, // its condition was not met
    };
    using Value = std::optional<QByteArray>; // nothing: the key is absent

    int client = 0;
    Kind kind = Kind::Read;
    Value written = {};
    qint64 by = 1;                         // of an increment
    std::optional<quint64> ifVersion = {}; // one that an earlier call has returned; 0: if the key is absent
    bool expires = false;                  // the written value may vanish at any time

    qint64 called = 0; // in any unit; equal times are concurrent
    qint64 returned = 0;
    End end = End::Unknown;
    Value value = {};        // after the call, if it is Ok or Refused
    quint64 version = 0;     // the same; 0 if it has found no value
    bool isNameOnly = false; // a read has found a value, and shows neither it nor its version
};

QString describe(const RegisterCall& call);

struct Linearizability {
    enum class Verdict : quint8 { Holds, Violated, Undecided };
    Verdict verdict = Verdict::Holds;
    size_t stuckAt = 0; // unless it holds: index of a call that the longest order could not explain
};

// The key is absent at first. Each write must have a larger version than all before it. Returns Undecided if
// the search grows too large.
Linearizability checkLinearizable(const std::vector<RegisterCall>& calls);

} // namespace ringmaster::history
