// SPDX-License-Identifier: GPL-3.0-or-later
// A request for a counter, a set or a map, and its answer. The checkers of these keys see nothing else.
#pragma once

#include "tests/sim/judges.h"

#include <map>
#include <optional>
#include <vector>

namespace ringmaster::sim {

// By name. A member has no bytes, a number is decimal, and a counter is one number without a name.
using Items = std::map<QByteArray, QByteArray>;

// The increments of one number are different powers of this base, so a sum tells how often each has counted.
inline constexpr qint64 incrementBase = -3;
inline constexpr int mostIncrements = 39;

struct ItemChange {
    enum class Verb : quint8 { Put, Remove, Increment };
    Verb verb = Verb::Put;
    QByteArray name = {};
    QByteArray bytes = {}; // of a field; unique within the key
    qint64 by = 0;
};

struct MergingCall {
    enum class Clears : quint8 { Nothing, WhatWasRead, Everything };

    // Its moments are ordered by their events. basedOn is an index among the calls of the key.
    Operation operation = {};
    Clears clears = Clears::Nothing;      // before the changes
    std::vector<ItemChange> changes = {}; // at most one for a name
    std::optional<Items> shown = {};
    int primariesRead = 0; // that the coordinator of a removal had to read first

    bool precedes(const MergingCall& other) const
    {
        return operation.answered() && operation.ended.event < other.operation.began.event;
    }
    bool isInDoubt() const { return operation.mayBeThere() && !operation.answered(); }
};

// Of one key, which is absent at first.
using MergingCalls = std::vector<MergingCall>;

QString describe(const MergingCall& call);

} // namespace ringmaster::sim
