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

void OpenCluster::act(scenario::ProcessAct act, const QString& node)
{
    using Phase = ClusterSource::Phase;
    // The user has stopped all nodes, so a script must not start one again.
    if (m_source.phase() == Phase::Stopping || m_source.phase() == Phase::Stopped)
        return;
    if (act == scenario::ProcessAct::Kill)
        m_source.killNode(node);
    else if (act == scenario::ProcessAct::Restart)
        m_source.restartNode(node);
    else
        m_source.setPaused(node, act == scenario::ProcessAct::Pause);
}

} // namespace ringmaster
