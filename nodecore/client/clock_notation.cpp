// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/clock_notation.h"

#include "nodecore/client/actor_names.h"

#include <QList>
#include <QPair>
#include <QRegularExpression>
#include <QSet>
#include <QString>
#include <QStringList>

#include <algorithm>
#include <tuple>
#include <utility>

namespace ringmaster {

NamesByActor briefActorNames(const ActorNames& known, QStringList actors, NamesByActor named)
{
    actors.removeDuplicates();
    actors.removeIf([&named](const QString& actor) { return named.contains(actor); });
    std::ranges::sort(actors, {}, [&known](const QString& actor) { return known.nameOf(actor).text; });
    QSet<QString> taken(named.cbegin(), named.cend());
    for (const QString& actor : std::as_const(actors)) {
        const ActorName exact = known.nameOf(actor);
        QString name = exact.node.isEmpty() ? exact.text : exact.node;
        while (!exact.node.isEmpty() && taken.contains(name))
            name += u'\'';
        taken.insert(name);
        named.insert(actor, name);
    }
    return named;
}

bool isEntryBefore(const QString& name, const QString& other)
{
    const auto rank = [](const QString& each) {
        const QString node = each.section(u'\'', 0, 0).section(u'*', 0, 0);
        return std::tuple(node.size(), node, each);
    };
    return rank(name) < rank(other);
}

QString clockNotation(const NamesByActor& names, QList<QPair<QString, quint64>> clock)
{
    std::ranges::stable_sort(clock, isEntryBefore,
                             [&names](const auto& entry) { return names.value(entry.first); });
    QStringList entries;
    for (const auto& [actor, counter] : std::as_const(clock))
        entries.append(names.value(actor) + u':' + QString::number(counter));
    return entries.join(u' ');
}

QString counterWithGap(quint64 readUpTo, quint64 counter)
{
    return QString::number(readUpTo) + u'&' + QString::number(counter);
}

QString siblingNotation(const NamesByActor& names, const ClientSibling& sibling,
                        const QList<ClientSibling>& all)
{
    const QString actor = sibling.dot.section(u':', 0, 0);
    const quint64 own = sibling.dot.section(u':', 1).toULongLong();
    quint64 earliest = own;
    for (const ClientSibling& other : all) {
        if (other.dot.section(u':', 0, 0) == actor)
            earliest = std::min(earliest, other.dot.section(u':', 1).toULongLong());
    }
    QStringList entries = clockNotation(names, sibling.clock).split(u' ');
    const QString name = names.value(actor) + u':';
    if (earliest < own)
        std::ranges::replace(entries, QString(name + QString::number(own)),
                             QString(name + counterWithGap(earliest - 1, own)));
    return entries.join(u' ');
}

QString withoutGaps(QString notation)
{
    static const QRegularExpression gap(QStringLiteral(R"(\d+&(?=\d))"));
    return notation.remove(gap);
}

} // namespace ringmaster
