// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/servers/server_facts.h"

#include <algorithm>

namespace ringmaster {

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
            return found->state == ProcessState::Unknown ? nullptr : &*found;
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

} // namespace ringmaster
