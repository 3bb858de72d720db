// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/replicas/replica_words.h"

#include "ui/session/words.h"

#include <QCoreApplication>

namespace ringmaster {

namespace {

constexpr qsizetype mostVersionsNamed = 4;

struct ReplicaWords {
    Q_DECLARE_TR_FUNCTIONS(ReplicaWords)
};

} // namespace

QString slotRangeWords(SlotRange range)
{
    return range.first == range.last ? ReplicaWords::tr("slot %1").arg(grouped(range.first.value))
                                     : ReplicaWords::tr("slots %1 to %2")
                                           .arg(grouped(range.first.value), grouped(range.last.value));
}

QString copyWords(const ClusterFacts& facts, const ClientCopy& copy)
{
    if (!copy.error.isEmpty())
        return ReplicaWords::tr("unreadable: %1").arg(visibleText(copy.error));
    QStringList versions;
    for (const ClientSibling& sibling : copy.siblings.mid(0, mostVersionsNamed))
        versions.append(QStringLiteral("%1 (%2)").arg(dotWords(facts, sibling.dot),
                                                      sibling.deleted ? ReplicaWords::tr("tombstone")
                                                                      : sizeWords(sibling.bytes)));
    if (copy.siblings.size() > mostVersionsNamed)
        versions.append(ReplicaWords::tr("%1 more").arg(copy.siblings.size() - mostVersionsNamed));
    return versions.isEmpty() ? ReplicaWords::tr("nothing") : versions.join(QStringLiteral(", "));
}

} // namespace ringmaster
