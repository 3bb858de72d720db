// SPDX-License-Identifier: GPL-3.0-or-later
// Node::getLocally(). It answers what Node::get() would, and checks once what does not depend on the key.
#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/node/node_impl.h"
#include "nodecore/engine/version/sole_value.h"

namespace ringmaster {

namespace {

bool isOwnCopyEnough(const PeerDirectory& peers, const RequestOptions& given)
{
    const RequestOptions options = withOwnQuorum(given, peers, &Replication::readQuorum);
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

std::vector<LocalValue> Node::getLocally(std::span<const Key> keys, const RequestOptions& options)
{
    Impl& impl = *m_impl;
    const MonoTime began = impl.m_ports.clock.now();
    if (!isOwnCopyEnough(impl, options) || !impl.m_largeReads.hasTurnTime() || refusalOfClients())
        return {};
    const std::vector<Prefetcher::Object> objects = impl.m_replica.prefetch(keys);
    const auto isReachable = [&impl](NodeId node) { return impl.isReachable(node); };
    const bool reachesAll =
        ring().nodes().size() <= keys.size() && std::ranges::all_of(ring().nodes(), isReachable);
    std::vector<LocalValue> values;
    values.reserve(keys.size());
    for (const auto& [slot, name] : objects) {
        if (isReservedKey(name) || !impl.isOrdinary(name) || !ring().isPrimary(id(), slot))
            break;
        const Key& key = keys[values.size()];
        if (!impl.m_gate.isOpen(key, KeyGate::Access::Read))
            break;
        std::optional<QByteArray> held = impl.m_replica.unverifiedCopy(slot, key);
        if (held && held->size() >= LargeRequests::Limits().smallBelow) {
            impl.m_largeReads.addTurnTime(impl.m_ports.clock.now() - began);
            break;
        }
        const std::optional<SoleValue> sole = held ? soleValueIn(key, *held) : std::nullopt;
        if (!held || (!sole && !held->isEmpty()))
            break;
        // While a primary is away, any other node may have the only value.
        if (!sole && !reachesAll && !std::ranges::all_of(ring().preferenceList(slot), isReachable))
            break;
        // Hiding a value takes the clocks of all replicas; showing it takes only one.
        if (sole && sole->expiry && *sole->expiry <= impl.m_ports.clock.wallNow())
            break;
        values.push_back({std::move(*held), sole ? sole->value : QByteArrayView()});
    }
    const MonoTime now = impl.m_ports.clock.now();
    if (values.empty() || whyNotToAcknowledge())
        return {};
    for (size_t i = 0; i < values.size(); ++i) {
        impl.m_meter.count(RequestTrace::Kind::Get, now - began, std::nullopt, now);
        impl.m_hotSpots.count(keys[i], objects[i].slot, now);
        QuorumReport report;
        if (impl.m_traceBudget.wouldTrace(options, now))
            report = traceLocalRead(impl.m_coordinator.ports(), impl.m_traceBudget, keys[i], values[i],
                                    options, now - began);
        else
            report.trace = impl.m_traceBudget.skip(now);
        impl.publish(
            RequestFinished{.key = keys[i], .ok = true, .took = now - began, .quorum = std::move(report)});
    }
    return values;
}

} // namespace ringmaster
