// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/causality/sibling_clocks.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostActorsInFull = 5;

struct ClockWords {
    Q_DECLARE_TR_FUNCTIONS(SiblingClocks)
};

// A write, and all that came before it.
struct DottedClock {
    QString actor;
    quint64 counter = 0;
    QMap<QString, quint64> past = {};
    bool isPastKnown = false; // otherwise `past` has every replaced write, read or not

    bool hasGapAt(const QString& column) const { return column == actor && past.value(actor) + 1 < counter; }
    quint64 latestAt(const QString& column) const { return column == actor ? counter : past.value(column); }
};

QList<DottedClock> dottedClocksOf(const QList<ClientSibling>& siblings, const QList<ClientVersion>& history)
{
    QList<DottedClock> clocks;
    for (const ClientSibling& sibling : siblings) {
        DottedClock clock{sibling.dot.section(u':', 0, 0), sibling.dot.section(u':', 1).toULongLong()};
        for (const auto& [actor, counter] : sibling.clock)
            clock.past.insert(actor, counter);
        const auto known = std::ranges::find(history, sibling.dot, &ClientVersion::dot);
        clock.isPastKnown = known != history.end() && known->seen;
        if (clock.isPastKnown)
            clock.past = *known->seen;
        clocks.append(clock);
    }
    // No writer had read a sibling, or that sibling would be gone.
    for (DottedClock& clock : clocks) {
        for (const DottedClock& sibling : std::as_const(clocks))
            clock.past[sibling.actor] = std::min(clock.past.value(sibling.actor), sibling.counter - 1);
    }
    return clocks;
}

QStringList clockColumns(const QList<DottedClock>& clocks, const ActorNames& actors)
{
    QSet<QString> writers;
    QSet<QString> all;
    for (const DottedClock& clock : clocks) {
        writers += clock.actor;
        all += QSet<QString>(clock.past.keyBegin(), clock.past.keyEnd());
    }
    QStringList columns = (all.size() > mostActorsInFull ? writers : all).values();
    std::ranges::sort(columns, {}, [&](const QString& actor) { return actors.nameOf(actor).text; });
    return columns;
}

QString writesUpTo(quint64 counter)
{
    return counter == 0 ? u"–"_s : counter == 1 ? u"1"_s : u"1–%1"_s.arg(counter);
}

QString listedWrites(const DottedClock& clock, const QString& actor)
{
    if (!clock.hasGapAt(actor))
        return writesUpTo(clock.latestAt(actor));
    const quint64 past = clock.past.value(actor);
    return (past == 0 ? ClockWords::tr("only %1") : writesUpTo(past) + u", %1"_s).arg(clock.counter);
}

QString clockCell(const DottedClock& clock, const QString& actor, bool listsWrites)
{
    const quint64 past = clock.past.value(actor);
    const bool isBound = !clock.isPastKnown && past > 0;
    if (isBound && actor != clock.actor)
        return u"≤ %1"_s.arg(past);
    if (!listsWrites)
        return QString::number(clock.latestAt(actor));
    return isBound ? u"≤ %1, %2"_s.arg(past).arg(clock.counter) : listedWrites(clock, actor);
}

} // namespace

SiblingClocks siblingClocks(const QList<ClientSibling>& siblings, const QStringList& names,
                            const QList<ClientVersion>& history, const ActorNames& actors)
{
    const QList<DottedClock> clocks = dottedClocksOf(siblings, history);
    SiblingClocks table;
    for (const QString& name : names)
        table.rows.append({.name = name});
    ClockRow merge{.name = names.size() == 2 ? ClockWords::tr("Both") : ClockWords::tr("All"),
                   .remark = ClockWords::tr("what the merge replaces")};
    for (const QString& actor : clockColumns(clocks, actors)) {
        const ActorName name = actors.nameOf(actor);
        const bool hasGap =
            std::ranges::any_of(clocks, [&](const DottedClock& clock) { return clock.hasGapAt(actor); });
        quint64 latest = 0;
        for (qsizetype at = 0; at < clocks.size(); ++at) {
            const DottedClock& clock = clocks.at(at);
            ClockRow& row = table.rows[at];
            row.counters += clockCell(clock, actor, hasGap);
            latest = std::max(latest, clock.latestAt(actor));
            if (clock.actor != actor)
                continue;
            row.ownColumn = static_cast<int>(table.actors.size());
            row.remark = hasGap ? ClockWords::tr("only %1 has write %2 of %3")
                                      .arg(row.name, QString::number(clock.counter), name.text)
                                : ClockWords::tr("ahead at %1").arg(name.text);
        }
        merge.counters += hasGap ? writesUpTo(latest) : QString::number(latest);
        table.actors.append(name);
    }
    table.rows.append(merge);
    return table;
}

} // namespace ringmaster
