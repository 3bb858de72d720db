// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/services/local_reads.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/node/node_parts.h"
#include "nodecore/engine/version/sole_value.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

bool isOwnCopyEnough(const PeerDirectory& peers, const RequestOptions& options)
{
    const int primaries = options.primaryQuorum.value_or(0);
    return !peers.rings().isChanging() && (primaries == 0 || primaries == 1) &&
           options.quorum.value_or(peers.rings().replication().readQuorum) == 1;
}

// The trace begins only now, but has the read's true duration.
QuorumReport traceLocalRead(const OperationPorts& ports, TraceBudget& budget, const Key& key,
                            const LocalValue& value, const RequestOptions& options, Duration took)
{
    const TraceBudget::Request request = budget.begin(RequestTrace::Kind::Get, key, options);
    const UsualCase usual =
        usualCaseOf(ports, key, {.quorum = 1}, &Replication::readQuorum).value_or(UsualCase());
    QuorumReport report = reportOfOwnAnswer(usual, ports.peers.self(), took);
    report.trace = request.trace;
    traceConfirmedRead(ports.traces,
                       {request.trace, request.began, SiblingSet::dotsIn(value.set, TraceStep::maxDots)},
                       report);
    budget.end(request, report, {}, request.began + took);
    return report;
}

} // namespace

std::vector<LocalValue> readOwnCopies(NodeParts& parts, std::span<const Key> keys,
                                      const RequestOptions& options)
{
    const MonoTime began = parts.ports.clock.now();
    if (!isOwnCopyEnough(parts.peers, options) || !parts.largeReads.hasTurnTime() ||
        parts.readiness.refusalOfClients())
        return {};
    const std::vector<Prefetcher::Object> objects = parts.replica.prefetch(keys);
    const auto isReachable = [&parts](NodeId node) { return parts.peers.isReachable(node); };
    const bool reachesAll = parts.peers.ring().nodes().size() <= keys.size() &&
                            std::ranges::all_of(parts.peers.ring().nodes(), isReachable);
    std::vector<LocalValue> values;
    values.reserve(keys.size());
    for (const auto& [slot, name] : objects) {
        if (isReservedKey(name) || !parts.peers.isOrdinary(name) ||
            !parts.peers.ring().isPrimary(parts.peers.self(), slot))
            break;
        const Key& key = keys[values.size()];
        if (!parts.gate.isOpen(key, KeyGate::Access::Read))
            break;
        std::optional<QByteArray> held = parts.replica.unverifiedCopy(slot, key);
        if (held && held->size() >= LargeRequests::Limits().smallBelow) {
            parts.largeReads.addTurnTime(parts.ports.clock.now() - began);
            break;
        }
        const std::optional<SoleValue> sole = held ? soleValueIn(key, *held) : std::nullopt;
        if (!held || (!sole && !held->isEmpty()))
            break;
        // While a primary is away, any other node may have the only value.
        if (!sole && !reachesAll &&
            !std::ranges::all_of(parts.peers.ring().preferenceList(slot), isReachable))
            break;
        // Hiding a value takes the clocks of all replicas; showing it takes only one.
        if (sole && sole->expiry && *sole->expiry <= parts.ports.clock.wallNow())
            break;
        values.push_back({std::move(*held), sole ? sole->value : QByteArrayView()});
    }
    const MonoTime now = parts.ports.clock.now();
    if (values.empty() || parts.peers.whyNotToAcknowledge())
        return {};
    for (size_t i = 0; i < values.size(); ++i) {
        QuorumReport report;
        if (parts.watch.budget().wouldTrace(options, now))
            report = traceLocalRead(parts.coordinator.ports(), parts.watch.budget(), keys[i], values[i],
                                    options, now - began);
        else
            report.trace = parts.watch.budget().skip(now);
        parts.watch.count({.key = keys[i], .ok = true, .took = now - began, .quorum = std::move(report)},
                          objects[i].slot, std::nullopt, now);
    }
    return values;
}

} // namespace ringmaster
