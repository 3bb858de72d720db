// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/known_cluster.h"

#include "ui/session/words.h"

namespace ringmaster {
namespace {

using State = KnownCluster::State;

struct Count {
    int members = 0;  // on the ring, or about to be
    QStringList down; // names
};

Count countOf(const ClusterSnapshot& snapshot)
{
    Count count;
    for (const MemberSnapshot& member : snapshot.members) {
        if (hasLeftRing(member))
            continue;
        ++count.members;
        if (!member.reachable && !member.isAwaited)
            count.down.append(member.name);
    }
    return count;
}

bool isKnown(const Availability& availability)
{
    return availability.level != Availability::Level::Unknown;
}

} // namespace

QString headlineOf(const KnownCluster& cluster)
{
    switch (cluster.state) {
    case State::Asking:
        return KnownCluster::tr("Asking its nodes…");
    case State::Starting:
        return KnownCluster::tr("Its nodes run, but none answers yet");
    case State::Stopped:
        return KnownCluster::tr("Stopped");
    case State::Unreachable:
        return cluster.isOnServers() ? KnownCluster::tr("Open it to see its state")
                                     : KnownCluster::tr("Cannot be reached");
    case State::Closed:
        return KnownCluster::tr("Not signed in");
    case State::Unusable:
        return KnownCluster::tr("Its folder cannot be used");
    case State::Running:
        break;
    }
    const Count count = countOf(cluster.snapshot);
    return KnownCluster::tr("Running, %1 of %2 nodes up")
        .arg(count.members - count.down.size())
        .arg(count.members);
}

QString detailOf(const KnownCluster& cluster)
{
    if (!cluster.unfinished.isEmpty())
        return KnownCluster::tr("A job is not finished: %1.").arg(cluster.unfinished);
    if (cluster.isOnServers() && cluster.state == State::Unreachable)
        return KnownCluster::tr("No node answers this machine directly. Its window logs in over ssh.");
    switch (cluster.state) {
    case State::Asking:
    case State::Starting:
        return cluster.place;
    case State::Stopped:
        return KnownCluster::tr("%1. Its data is kept in %2.")
            .arg(counted(cluster.urls.size(), KnownCluster::tr("node"), KnownCluster::tr("nodes")),
                 cluster.place);
    case State::Unreachable:
        return KnownCluster::tr("It may well be running. %1").arg(cluster.problem).trimmed();
    case State::Closed:
        return KnownCluster::tr("The cluster is closed. Open it to sign in.");
    case State::Unusable:
        return cluster.problem;
    case State::Running:
        break;
    }
    const QStringList down = countOf(cluster.snapshot).down;
    QStringList sentences;
    if (!down.isEmpty())
        sentences.append(
            down.size() == 1
                ? KnownCluster::tr("%1 does not answer.").arg(down.first())
                : KnownCluster::tr("%1 do not answer.").arg(listed(down, KnownCluster::tr("and"))));
    if (isKnown(cluster.availability) && (!down.isEmpty() || !cluster.availability.isWhole()))
        sentences.append(cluster.availability.headline + QLatin1Char('.'));
    if (!sentences.isEmpty())
        return sentences.join(QLatin1Char(' '));
    if (cluster.isOnServers())
        return KnownCluster::tr("Its record and its keys are in %1.").arg(cluster.place);
    return cluster.isLocal ? KnownCluster::tr("Its data is in %1.").arg(cluster.place) : cluster.place;
}

QString whereWords(const KnownCluster& cluster)
{
    const ClusterSnapshot& s = cluster.snapshot;
    QString words =
        cluster.isLocal         ? KnownCluster::tr("in %1").arg(cluster.place)
        : cluster.isOnServers() ? KnownCluster::tr("on %1").arg(cluster.servers.join(QStringLiteral(", ")))
        : cluster.launch
            ? KnownCluster::tr("over SSH: %1").arg(cluster.launch->servers.join(QStringLiteral(", ")))
            : KnownCluster::tr("attached to %1").arg(QUrl(cluster.place).host());
    if (s.replicas > 0)
        words += QStringLiteral(" · N %1 R %2 W %3").arg(s.replicas).arg(s.readQuorum).arg(s.writeQuorum);
    return words;
}

Health healthOf(const KnownCluster& cluster)
{
    switch (cluster.state) {
    case State::Running:
        if (isKnown(cluster.availability) && !cluster.availability.isWhole())
            return Health::Bad;
        return countOf(cluster.snapshot).down.isEmpty() ? Health::Good : Health::Warning;
    case State::Unusable:
        return Health::Bad;
    default:
        return Health::Unknown;
    }
}

} // namespace ringmaster
