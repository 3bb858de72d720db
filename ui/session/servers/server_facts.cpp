// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/servers/server_facts.h"

#include "nodecore/client/member_calls.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {
namespace {

NodeProcess::State stateOfAlive(const ProcessStatus& process, const ClusterSnapshot& snapshot)
{
    const MemberSnapshot* member = snapshot.connected ? findMember(snapshot.members, process.node) : nullptr;
    if (member == nullptr)
        return NodeProcess::State::Starting;
    const bool hasStarted =
        member->reachable ? member->state == MemberState::Ready : process.uptimeSeconds > longestStartSeconds;
    return hasStarted ? NodeProcess::State::Serving : NodeProcess::State::Starting;
}

NodeProcess::State stateOfProcess(const ProcessStatus& process, const ClusterSnapshot& snapshot,
                                  std::optional<NodeAct> pending)
{
    using State = ProcessStatus::State;
    if (pending == NodeAct::Start || pending == NodeAct::Restart)
        return NodeProcess::State::Starting;
    if (process.isAlive()) {
        const bool isEnding = pending == NodeAct::Stop || pending == NodeAct::Kill;
        return isEnding ? NodeProcess::State::Stopping : stateOfAlive(process, snapshot);
    }
    const bool isOnPurpose = process.state == State::Stopped || process.state == State::Killed;
    return isOnPurpose ? NodeProcess::State::Stopped : NodeProcess::State::Died;
}

} // namespace

const ServerStatus* ServerFacts::server(const QString& name) const
{
    const auto found = std::ranges::find(servers, name, &ServerStatus::server);
    return found == servers.end() ? nullptr : &*found;
}

const ProcessStatus* ServerFacts::process(const QString& node) const
{
    for (const ServerStatus& status : servers) {
        const auto found = std::ranges::find(status.nodes, node, &ProcessStatus::node);
        if (found != status.nodes.end())
            return found->state == ProcessStatus::State::Unknown ? nullptr : &*found;
    }
    return nullptr;
}

bool ServerFacts::areAllSeen() const
{
    return std::ranges::all_of(
        servers, [](const ServerStatus& status) { return status.answers || !status.problem.isEmpty(); });
}

bool ServerFacts::isAnyAlive() const
{
    return std::ranges::any_of(servers, [](const ServerStatus& status) {
        return std::ranges::any_of(status.nodes, &ProcessStatus::isAlive);
    });
}

QList<ProcessFacts> processesOn(const ServerFacts& facts, const ClusterSnapshot& snapshot,
                                const QHash<QString, NodeAct>& pending)
{
    QList<ProcessFacts> processes;
    for (const NodeRecord& node : facts.record.activeNodes()) {
        ProcessFacts known;
        known.name = node.name;
        known.httpAddress = node.url().authority();
        const ServerStatus* server = facts.server(node.server);
        const ProcessStatus* process = facts.process(node.name);
        if (process != nullptr && process->state == ProcessStatus::State::Missing) {
            if (node.phase == NodeRecord::Phase::New)
                continue; // its job has not installed it yet
            known.isUnseen = true;
            known.problem = process->problem;
        } else if (process != nullptr) {
            const auto act = pending.constFind(node.name);
            known.state = stateOfProcess(*process, snapshot,
                                         act == pending.cend() ? std::nullopt : std::optional(*act));
            known.isPaused = process->state == ProcessStatus::State::Paused;
            if (known.state == NodeProcess::State::Died)
                known.problem = process->problem;
        } else if (server != nullptr && !server->problem.isEmpty()) {
            known.isUnseen = true;
            known.problem = QCoreApplication::translate("ServerFacts", "Its server %1 does not answer.\n%2")
                                .arg(node.server, server->problem);
        } else {
            continue;
        }
        processes.append(known);
    }
    return processes;
}

} // namespace ringmaster
