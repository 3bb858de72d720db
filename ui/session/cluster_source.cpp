// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/cluster_source.h"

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

void ClusterSource::setPaused(const QString& name, bool)
{
    Q_EMIT refused(tr("%1 runs elsewhere, so this window cannot pause it.").arg(name));
}

} // namespace ringmaster
