// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/cluster_source.h"

#include "ui/session/health/manager_view.h"

namespace ringmaster {

NodeClient& ClusterSource::clientOf(const QString& member)
{
    return m_clients.setAddress(member, addressOf(member));
}

QUrl ClusterSource::addressOf(const QString& member) const
{
    const MemberSnapshot* found = findMember(snapshot().members, member);
    return found != nullptr ? found->url() : QUrl();
}

void ClusterSource::checkHealth(const QList<Finding>& earlier, QObject* context,
                                std::function<void(ClusterHealth)> done)
{
    // In a split, client() has only the nodes of one side.
    m_allLocalNodes.setNodes(localUrlsOf(*this));
    ringmaster::checkHealth(isLocal() ? m_allLocalNodes : client(), managerViewOf(*this), earlier, context,
                            std::move(done));
}

void ClusterSource::setPaused(const QString& name, bool)
{
    Q_EMIT refused(tr("%1 runs elsewhere, so this window cannot pause it.").arg(name));
}

} // namespace ringmaster
