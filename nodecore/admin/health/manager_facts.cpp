// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/health/manager_facts.h"

#include "nodecore/admin/servers/certificate_rules.h"
#include "nodecore/admin/servers/node_addresses.h"
#include "nodecore/io/tls/certificate.h"

#include <algorithm>

namespace ringmaster {

namespace {

ManagedNode::State managedStateOf(const ProcessStatus& process)
{
    using enum ManagedNode::State;
    switch (process.state) {
    case ProcessState::Unknown:
        break;
    case ProcessState::Missing:
        return Missing;
    case ProcessState::Running:
    case ProcessState::Starting:
    case ProcessState::Serving:
    case ProcessState::Stopping:
        return Running;
    case ProcessState::Paused:
        return Paused;
    case ProcessState::Stopped:
    case ProcessState::Killed:
        return Stopped;
    case ProcessState::Died:
        return process.needsRejoin ? Damaged : Ended;
    }
    return Unknown;
}

ManagedNode managedNodeOf(const ProcessStatus& process)
{
    return {.name = process.node,
            .state = managedStateOf(process),
            .problem = process.problem,
            .uptimeSeconds = process.uptimeSeconds};
}

ManagedNode managedNodeOf(const NodeRecord& node, const ServerStatus& server, const ClusterRecord& record)
{
    const auto process = std::ranges::find(server.nodes, node.name, &ProcessStatus::node);
    ManagedNode managed =
        managedNodeOf(process == server.nodes.end() ? ProcessStatus{.node = node.name} : *process);
    managed.server = node.server;
    managed.isMember = node.phase == NodeRecord::Phase::Member;
    if (managed.state == ManagedNode::State::Unknown || managed.state == ManagedNode::State::Missing)
        return managed;
    managed.isServerFull = server.freeBytes < fullDiskFreeBytes;
    managed.hasLostAddress = hasLostAddress(node, server);
    managed.certificateExpires = certificatesIn(process->certificate.toUtf8()).value(0).expires;
    managed.needsNewKey = stateOfCertificate(process->certificate, record, QDateTime::currentDateTimeUtc()) ==
                          CertificateState::Foreign;
    const bool isOutdated =
        server.revision < record.revision || managed.needsNewKey || listensElsewhere(node, *process);
    managed.isServerBehind = isOutdated && !record.unfinished && !server.isLocked;
    managed.rebootRemedy = process->rebootRemedy;
    return managed;
}

} // namespace

std::optional<ManagerFacts> managerFactsOf(const ManagerView& view)
{
    ManagerFacts facts;
    if (!view.record) {
        for (const ProcessStatus& process : view.localProcesses)
            facts.nodes.append(managedNodeOf(process));
        return facts.nodes.isEmpty() ? std::nullopt : std::optional(facts);
    }
    const ClusterRecord& record = *view.record;
    for (const NodeRecord& node : record.activeNodes()) {
        const auto server = std::ranges::find(view.servers, node.server, &ServerStatus::server);
        facts.nodes.append(
            managedNodeOf(node, server == view.servers.end() ? ServerStatus() : *server, record));
    }
    facts.isOnServers = true;
    facts.holdsAuthority = view.holdsAuthority;
    facts.loginExpires = view.loginExpires;
    facts.isJobRunning = std::ranges::any_of(view.servers, &ServerStatus::isLocked);
    facts.unfinishedJob = record.unfinished ? titleOf(*record.unfinished) : QString();
    facts.isIncomplete = record.unfinished && record.unfinished->kind == JobKind::Create;
    return facts;
}

} // namespace ringmaster
