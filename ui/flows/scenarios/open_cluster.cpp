// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/scenarios/open_cluster.h"

#include "ui/session/access/permissions.h"

namespace ringmaster {

scenario::Control OpenCluster::control() const
{
    return m_source.managesProcesses() ? scenario::Control::Processes : scenario::Control::Requests;
}

// A user may have a grant only for the random names.
scenario::Naming OpenCluster::naming() const
{
    const bool mayWrite = whyNotWrite(m_source, scenario::shortKeyPrefix.toByteArray()).isEmpty();
    return mayWrite ? scenario::Naming::Short : scenario::Naming::Random;
}

void OpenCluster::prepare(const scenario::Script&, Ready ready)
{
    ready(m_source.client().nodes());
}

void OpenCluster::act(const QString& node, NodeAct act)
{
    using Phase = ClusterSource::Phase;
    // The user has stopped all nodes, so a script must not start one again.
    if (m_source.phase() != Phase::Stopping && m_source.phase() != Phase::Stopped)
        m_source.act(node, act);
}

} // namespace ringmaster
