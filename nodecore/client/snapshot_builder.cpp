// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/snapshot_builder.h"

#include "nodecore/client/published_ports.h"

#include <QHash>

namespace ringmaster {

using namespace Qt::StringLiterals;

QUrl urlOfAddress(const QString& address)
{
    QUrl url(u"http://"_s + address, QUrl::StrictMode);
    const bool plain = url.path().isEmpty() && !url.hasQuery() && url.userInfo().isEmpty();
    return url.isValid() && !url.host().isEmpty() && url.port() > 0 && plain ? url : QUrl();
}

QUrl MemberSnapshot::url() const
{
    QUrl url = urlOfAddress(published::addressOf(*this));
    if (usesTls && url.isValid())
        url.setScheme(u"https"_s);
    return url;
}

ClusterSnapshot withSchemeOf(const QUrl& answeredBy, ClusterSnapshot snapshot)
{
    for (MemberSnapshot& member : snapshot.members)
        member.usesTls = usesTls(answeredBy);
    return snapshot;
}

void SnapshotBuilder::setMembers(const QUrl& answeredBy, const ClusterSnapshot& members)
{
    m_members = withSchemeOf(answeredBy, members);
    m_members.connected = true;
    m_members.problem.clear();
    m_answeredBy = answeredBy;
}

void SnapshotBuilder::setDisconnected(const QString& problem)
{
    m_members.connected = false;
    m_members.problem = problem;
    for (MemberSnapshot& member : m_members.members)
        member.reachable = false;
    m_stats = {};
}

QUrl SnapshotBuilder::urlOf(const MemberSnapshot& member) const
{
    QUrl url = member.url();
    if (url.host() == "0.0.0.0"_L1 || url.host() == "::"_L1)
        url.setHost(m_answeredBy.host());
    return url;
}

ClusterSnapshot SnapshotBuilder::snapshot() const
{
    ClusterSnapshot snapshot = m_members;
    QHash<QString, int> indexOf;
    for (int i = 0; i < snapshot.members.size(); ++i)
        indexOf.insert(snapshot.members.at(i).name, i);
    snapshot.tokens.reserve(m_ring.tokens.size());
    for (const auto& [slot, name] : m_ring.tokens)
        snapshot.tokens.append({slot, indexOf.value(name, -1)});
    snapshot.requestsPerSecond = m_stats.requestsPerSecond;
    snapshot.getLatency = m_stats.getLatency;
    snapshot.putLatency = m_stats.putLatency;
    return snapshot;
}

QList<QUrl> SnapshotBuilder::nodeUrls() const
{
    QList<QUrl> reachable;
    QList<QUrl> others;
    for (const MemberSnapshot& member : m_members.members) {
        const QUrl url = urlOf(member);
        if (url.isValid())
            (member.reachable ? reachable : others).append(url);
    }
    return reachable + others;
}

} // namespace ringmaster
