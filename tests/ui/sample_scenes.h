// SPDX-License-Identifier: GPL-3.0-or-later
// Made-up splits and traces for the tests of pictures.
#pragma once

#include "nodecore/client/timeline/timeline.h"
#include "tests/ui/sample_cluster.h"

namespace ringmaster::sample {

using namespace Qt::StringLiterals;

// The first `cutOff` nodes are split from the others.
inline ClusterSnapshot clusterOf(int nodes, int zones = 0, int cutOff = 0)
{
    ClusterSnapshot snapshot = sample::snapshot(nodes, nodes > 5 ? 64 : 8);
    for (int i = 0; i < nodes; ++i) {
        MemberSnapshot& member = snapshot.members[i];
        member.zone = zones > 0 ? u"zone-%1"_s.arg(i % zones) : QString();
        for (int other = 0; other < nodes; ++other) {
            if ((i < cutOff) != (other < cutOff))
                member.cannotReach.append(snapshot.members.at(other).name);
        }
    }
    return snapshot;
}

inline ClientTraceStep step(double ms, TraceEvent event, const QString& node = {}, const QString& owner = {})
{
    return {.ms = ms,
            .event = event,
            .node = node,
            .role = owner.isEmpty() ? ReplicaRole::Primary : ReplicaRole::Fallback,
            .owner = owner,
            .dots = {},
            .detail = {}};
}

// Through n1 to n5, with n3 down.
inline Timeline failoverWrite()
{
    ClientTrace trace;
    trace.id = u"1"_s;
    trace.node = u"n1"_s;
    trace.op = RequestTrace::Kind::Put;
    trace.key = "cart:4711";
    trace.outcome = RequestTrace::Outcome::Ok;
    trace.ms = 3.1;
    trace.needed = 2;
    trace.steps = {step(0.1, TraceEvent::Forwarded, u"n5"_s),
                   step(0.2, TraceEvent::Missing, u"n3"_s),
                   step(1.2, TraceEvent::Minted, u"n5"_s),
                   step(1.3, TraceEvent::Asked, u"n2"_s),
                   step(1.3, TraceEvent::Asked, u"n4"_s, u"n3"_s),
                   step(2.9, TraceEvent::Answered, u"n2"_s),
                   step(2.9, TraceEvent::QuorumMet),
                   step(900, TraceEvent::Answered, u"n4"_s, u"n3"_s),
                   step(900, TraceEvent::HintKept, u"n4"_s, u"n3"_s)};
    return {trace, u"n5"_s};
}

} // namespace ringmaster::sample
