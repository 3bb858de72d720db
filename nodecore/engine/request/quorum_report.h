// SPDX-License-Identifier: GPL-3.0-or-later
// The outcome of one coordinated request: which replicas answered, which did not, and why. Plain values.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/base/types.h"
#include "nodecore/engine/version/sibling_set.h"
#include "nodecore/engine/wire/trace_step.h"

#include <QString>

#include <optional>
#include <vector>

namespace ringmaster {

enum class ReplicaRole : quint8 { Primary, Fallback };

enum class MissingReason : quint8 {
    Unreachable, // there was no link, or the link broke before the answer
    NoAnswer,    // asked, but did not answer before the deadline
    Overloaded,  // the link's send queue was full
    Refused,     // answered with an error
    NotAsked,    // could have answered, but the request had failed already
};

struct QuorumReport {
    struct Answer {
        NodeId node;
        ReplicaRole role = ReplicaRole::Primary;
        Duration after{0}; // since the operation began
        friend bool operator==(const Answer&, const Answer&) = default;
    };
    struct Missing {
        NodeId node;
        ReplicaRole role = ReplicaRole::Primary;
        MissingReason reason = MissingReason::NoAnswer;
        QString detail; // the error's text if reason is Refused
        friend bool operator==(const Missing&, const Missing&) = default;
    };

    int n = 0;
    int needed = 0;
    NodeId coordinator;
    std::vector<Answer> answered; // in order of arrival
    std::vector<Missing> missing;
    TraceId trace; // set by the node that received the request

    friend bool operator==(const QuorumReport&, const QuorumReport&) = default;
};

// Why a request failed.
struct RequestFailure {
    Error error;
    QuorumReport quorum;
    bool mayExist = false;                  // the write may be on a replica, and may still become visible
    std::optional<SiblingSet> present = {}; // of PreconditionFailed: the key's siblings
};

template <class T>
using RequestResult = std::expected<T, RequestFailure>;

} // namespace ringmaster
