// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/sibling_row.h"

#include "nodecore/client/clock_notation.h"
#include "nodecore/client/node_client.h"
#include "ui/session/cluster_facts.h"
#include "ui/session/words.h"

#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr qsizetype mostOfRowValue = 1000; // bytes; a row is one line

template <class Row>
SiblingClock mergedClockOf(const QList<Row>& rows)
{
    QMap<QString, quint64> counts;
    for (const Row& row : rows) {
        for (const auto& [actor, count] : row.clock)
            counts[actor] = std::max(counts.value(actor), count);
    }
    SiblingClock merged;
    for (auto it = counts.cbegin(); it != counts.cend(); ++it)
        merged.append({it.key(), it.value()});
    return merged;
}

NamesByActor namesInAnswer(const ClusterFacts& facts, const SiblingClock& whole)
{
    QStringList actors;
    for (const auto& entry : whole)
        actors.append(entry.first);
    return briefActorNames(facts.actors, actors);
}

} // namespace

bool covers(const SiblingClock& clock, const SiblingClock& other)
{
    return std::ranges::all_of(other, [&clock](const auto& seen) {
        return std::ranges::any_of(
            clock, [&seen](const auto& own) { return own.first == seen.first && own.second >= seen.second; });
    });
}

QString clockInAnswer(const ClusterFacts& facts, const SiblingClock& clock, const SiblingClock& whole)
{
    return clockNotation(namesInAnswer(facts, whole), clock);
}

QList<SiblingRow> siblingRows(const QList<ClientSibling>& siblings, const ClusterFacts& facts)
{
    const NamesByActor names = namesInAnswer(facts, mergedClock(siblings));
    QList<SiblingRow> rows(siblings.isEmpty() ? 1 : 0);
    for (const ClientSibling& sibling : siblings)
        rows.append({.clock = sibling.clock,
                     .words = siblingNotation(names, sibling, siblings),
                     .value = visibleBytes(sibling.value.left(mostOfRowValue)),
                     .isDeleted = sibling.deleted,
                     .ttl = sibling.ttl,
                     .contentType = visibleBytes(sibling.contentType)});
    return rows;
}

SiblingClock mergedClock(const QList<SiblingRow>& rows)
{
    return mergedClockOf(rows);
}

SiblingClock mergedClock(const QList<ClientSibling>& siblings)
{
    return mergedClockOf(siblings);
}

} // namespace ringmaster
