// SPDX-License-Identifier: GPL-3.0-or-later
// What an observer knows about the reachability of one member.
#pragma once

#include "nodecore/base/types.h"

#include <QString>

#include <optional>

namespace ringmaster {

struct MemberReach {
    NodeId node; // id on the ring
    QString name;
    bool belongs = true;     // false: it has left or was removed, and does not count
    bool isKnown = true;     // false: the observer has just started and does not know yet whether it is up
    bool isUp = false;       // reachable
    bool takesWrites = true; // false: its store is read-only or has failed
    QString zone = {};       // as on the ring
    bool takesHints = true;  // false: it has reached its limit for hints, so it is no fallback for writes
    bool isEmptied = false;  // it has lost its disk, and has not been refilled yet
    std::optional<bool> isVoter = {}; // on strict keys; nothing if the cluster has none
    // It may lack writes that it has acknowledged, because its store was lost, damaged or replaced.
    bool isRefilling = false;

    bool isComplete() const { return !isRefilling && !isEmptied; }
    friend bool operator==(const MemberReach&, const MemberReach&) = default;
};

} // namespace ringmaster
