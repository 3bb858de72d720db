// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/replication.h"

#include <QStringList>

#include <algorithm>

namespace ringmaster {

namespace {

int majorityOf(int replicas)
{
    return replicas / 2 + 1;
}

bool fitsOne(const std::optional<int>& wish, int value)
{
    return !wish || *wish == value;
}

} // namespace

QString describe(const Replication& replication)
{
    return QStringLiteral("N=%1, R=%2, W=%3")
        .arg(replication.replicas)
        .arg(replication.readQuorum)
        .arg(replication.writeQuorum);
}

int defaultReplicasOf(qsizetype nodes)
{
    return static_cast<int>(std::min<qsizetype>(nodes, Replication().replicas));
}

bool ReplicationWish::fits(const Replication& replication) const
{
    return fitsOne(replicas, replication.replicas) && fitsOne(readQuorum, replication.readQuorum) &&
           fitsOne(writeQuorum, replication.writeQuorum);
}

QString optionsOf(const ReplicationWish& wish)
{
    QStringList options;
    const auto add = [&options](const QString& name, const std::optional<int>& value) {
        if (value)
            options.append(QStringLiteral("--%1 %2").arg(name).arg(*value));
    };
    add(QStringLiteral("replicas"), wish.replicas);
    add(QStringLiteral("read-quorum"), wish.readQuorum);
    add(QStringLiteral("write-quorum"), wish.writeQuorum);
    return options.join(QLatin1Char(' '));
}

Result<Replication> changed(const Replication& from, const ReplicationWish& wish)
{
    Replication to;
    to.replicas = wish.replicas.value_or(from.replicas);
    if (to.replicas < 1 || to.replicas > Replication::maxReplicas)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("The number of replicas cannot be %1: it must be 1 to %2.")
                           .arg(to.replicas)
                           .arg(Replication::maxReplicas));
    const auto quorum = [&](const std::optional<int>& asked, int before) {
        const bool wasMajority = before == majorityOf(from.replicas);
        return asked.value_or(wasMajority ? majorityOf(to.replicas) : before);
    };
    to.readQuorum = quorum(wish.readQuorum, from.readQuorum);
    to.writeQuorum = quorum(wish.writeQuorum, from.writeQuorum);
    for (const int each : {to.readQuorum, to.writeQuorum}) {
        if (each < 1 || each > to.replicas)
            return failure(
                ErrorCode::Malformed,
                QStringLiteral("A quorum of %1 is impossible with %2 replicas: it must be 1 to %2.")
                    .arg(each)
                    .arg(to.replicas));
    }
    return to;
}

bool meet(const Replication& from, const Replication& to)
{
    const bool overlap =
        from.writeQuorum + to.readQuorum > to.replicas && to.writeQuorum + from.readQuorum > to.replicas;
    return from == to || (from.replicas == to.replicas && (overlap || !to.isStrong()));
}

} // namespace ringmaster
