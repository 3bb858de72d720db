// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/rails_text.h"

#include "nodecore/base/utf8.h"
#include "ui/session/words.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QMap>

namespace ringmaster {
namespace {

constexpr qsizetype mostOfRowValue = 1000; // bytes; a row is one line

SiblingClock withReplicas(const SiblingClock& clock, const QStringList& replicas)
{
    QMap<QString, quint64> counts;
    for (const QString& actor : replicas)
        counts.insert(actor, 0);
    for (const auto& [actor, count] : clock)
        counts.insert(actor, count);
    SiblingClock all;
    for (auto it = counts.cbegin(); it != counts.cend(); ++it)
        all.append({it.key(), it.value()});
    return all;
}

QJsonObject countsOf(const SiblingClock& clock)
{
    QJsonObject counts;
    for (const auto& [actor, count] : clock)
        counts.insert(actor, QString::number(count));
    return counts;
}

QString compact(const QJsonObject& object)
{
    return visibleText(QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact)));
}

RailsRow rowOf(const ClientSibling& sibling, const QStringList& replicas, const ClusterFacts& facts)
{
    const SiblingClock named = withReplicas(sibling.clock, replicas);
    // Actors are hexadecimal, so "value" comes after them, as in the original.
    QJsonObject object = countsOf(named);
    if (sibling.deleted)
        object.insert(QStringLiteral("deleted"), true);
    if (isUtf8(sibling.value))
        object.insert(QStringLiteral("value"), textFromUtf8(sibling.value));
    else
        object.insert(QStringLiteral("value_base64"), QString::fromLatin1(sibling.value.toBase64()));
    return {.name = railsName(named),
            .json = compact(object),
            .clock = sibling.clock,
            .words = clockWords(facts, sibling.clock),
            .value = visibleBytes(sibling.value.left(mostOfRowValue)),
            .isDeleted = sibling.deleted};
}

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

} // namespace

bool covers(const SiblingClock& clock, const SiblingClock& other)
{
    return std::ranges::all_of(other, [&clock](const auto& seen) {
        return std::ranges::any_of(
            clock, [&seen](const auto& own) { return own.first == seen.first && own.second >= seen.second; });
    });
}

QString shortClockWords(const ClusterFacts& facts, const SiblingClock& clock)
{
    QMap<QString, QMap<QString, QString>> counters; // by node and actor
    for (const auto& [actor, count] : clock) {
        const ActorName name = facts.actors.nameOf(actor);
        counters[name.node.isEmpty() ? name.text : name.node].insert(name.text, QString::number(count));
    }
    QStringList entries;
    for (auto node = counters.cbegin(); node != counters.cend(); ++node)
        entries.append(node.key() + u':' + node->values().join(u'+'));
    return entries.join(u' ');
}

QString railsName(const SiblingClock& clock)
{
    QString name;
    for (const auto& [actor, count] : clock)
        name += actor + QLatin1Char('=') + QString::number(count) + QLatin1Char(';');
    return name;
}

QList<RailsRow> railsRows(const QList<ClientSibling>& siblings, const QStringList& replicas,
                          const ClusterFacts& facts)
{
    if (siblings.isEmpty())
        return {rowOf(ClientSibling{}, replicas, facts)};
    QList<RailsRow> rows;
    for (const ClientSibling& sibling : siblings) {
        rows.append(rowOf(sibling, replicas, facts));
        rows.last().ttl = sibling.ttl;
        rows.last().contentType = visibleBytes(sibling.contentType);
    }
    return rows;
}

SiblingClock mergedClock(const QList<RailsRow>& rows)
{
    return mergedClockOf(rows);
}

SiblingClock mergedClock(const QList<ClientSibling>& siblings)
{
    return mergedClockOf(siblings);
}

} // namespace ringmaster
