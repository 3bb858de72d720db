// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/clocks/key_clocks.h"

#include "nodecore/client/clock_notation.h"

#include <algorithm>
#include <set>

namespace ringmaster {
namespace {

constexpr qsizetype mostPrimariesInFull = 5;
constexpr qsizetype mostHeadCharacters = 4;
constexpr QChar ellipsis(0x2026);

using Counters = QMap<QString, quint64>; // by actor, or by a dot that has a column of its own

struct VersionClock {
    Counters counters = {};
    bool isHeld = false;
};
using VersionClocks = QMap<QString, VersionClock>; // by dot

std::pair<QString, quint64> partsOfDot(const QString& dot)
{
    return {dot.section(u':', 0, 0), dot.section(u':', 1).toULongLong()};
}

bool hasDot(const Counters& counters, const QString& dot)
{
    const auto [actor, counter] = partsOfDot(dot);
    return counters.value(actor) >= counter;
}

Counters withDot(Counters counters, const QString& dot)
{
    const auto [actor, counter] = partsOfDot(dot);
    counters[actor] = std::max(counters.value(actor), counter);
    return counters;
}

Counters replacedIn(const QList<ClientSibling>& copy)
{
    Counters past;
    for (const auto& [actor, counter] : copy.value(0).clock)
        past.insert(actor, counter);
    for (const ClientSibling& sibling : copy) {
        const auto [actor, counter] = partsOfDot(sibling.dot);
        past[actor] = std::min(past.value(actor), std::max<quint64>(counter, 1) - 1);
    }
    return past;
}

// A context may be trimmed, but who has read a version includes what its writer had read.
Counters pastOf(const ClientVersion& version, QList<ClientVersion> others)
{
    Counters past = version.seen.value_or(Counters());
    const auto isRead = [&](const ClientVersion& other) { return hasDot(past, other.dot); };
    for (auto read = std::ranges::find_if(others, isRead); read != others.end();
         read = std::ranges::find_if(others, isRead)) {
        const Counters seen = read->seen.value_or(Counters());
        for (auto entry = seen.cbegin(); entry != seen.cend(); ++entry)
            past[entry.key()] = std::max(past.value(entry.key()), *entry);
        std::iter_swap(read, others.end() - 1);
        others.removeLast();
    }
    return past;
}

// Copies that differ name different upper bounds for a version's past. The least one is the best.
Counters narrowed(Counters past, const QString& dot, const QList<QList<ClientSibling>>& copies)
{
    for (const QList<ClientSibling>& copy : copies) {
        const Counters replaced = replacedIn(copy);
        if (!hasDot(replaced, dot) && std::ranges::count(copy, dot, &ClientSibling::dot) == 0)
            continue;
        for (auto entry = past.begin(); entry != past.end(); ++entry)
            *entry = std::min(*entry, replaced.value(entry.key()));
    }
    return past;
}

VersionClocks pastsOfVersions(const KeyClocks::Sources& sources)
{
    VersionClocks versions;
    for (const QList<ClientSibling>& copy : sources.copies) {
        const Counters replaced = replacedIn(copy);
        for (const ClientSibling& each : copy) {
            if (!versions.contains(each.dot))
                versions[each.dot] = {narrowed(replaced, each.dot, sources.copies), true};
        }
    }
    for (const ClientVersion& each : sources.history) {
        if (each.seen && !versions.contains(each.dot))
            versions[each.dot] = {pastOf(each, sources.history),
                                  sources.copies.isEmpty() && !each.supersededMs};
    }
    return versions;
}

// A write whose client had not read an earlier one of the same actor would look as if it had replaced that
// one. So its dot gets a column of its own. Returns such dots.
QStringList addOwnDots(VersionClocks& versions)
{
    QMap<QString, std::set<quint64>> written; // by actor
    for (const QString& dot : versions.keys())
        written[partsOfDot(dot).first].insert(partsOfDot(dot).second);
    QStringList apart;
    for (const auto& [dot, version] : versions.asKeyValueRange()) {
        const auto [actor, counter] = partsOfDot(dot);
        const auto unread = written[actor].upper_bound(version.counters.value(actor));
        if (unread != written[actor].end() && *unread < counter)
            apart.append(dot);
    }
    for (const auto& [own, version] : versions.asKeyValueRange()) {
        for (const QString& dot : std::as_const(apart)) {
            if (dot == own || hasDot(version.counters, dot))
                version.counters[dot] = partsOfDot(dot).second;
        }
        if (!apart.contains(own))
            version.counters = withDot(version.counters, own);
    }
    return apart;
}

void countFromOne(VersionClocks& versions, const QStringList& apart)
{
    const QStringList dots = versions.keys();
    for (VersionClock& version : versions) {
        Counters counts;
        for (const QString& dot : dots) {
            const QString column = apart.contains(dot) ? dot : partsOfDot(dot).first;
            counts[column] += version.counters.value(column) >= partsOfDot(dot).second ? 1 : 0;
        }
        version.counters = counts;
    }
}

// The actors of the copies are named first, because a read names only these.
NamesByActor namesOfColumns(const VersionClocks& versions, const QStringList& apart, const ActorNames& known)
{
    QStringList ofCopies;
    QStringList all;
    for (const VersionClock& version : versions) {
        for (auto entry = version.counters.cbegin(); entry != version.counters.cend(); ++entry) {
            if (*entry > 0 && !apart.contains(entry.key()))
                (version.isHeld ? ofCopies : all).append(entry.key());
        }
    }
    NamesByActor names = briefActorNames(known, all, briefActorNames(known, ofCopies));
    for (const QString& dot : apart) {
        QString name = names.value(partsOfDot(dot).first);
        while (!names.key(name).isEmpty())
            name += u'\'';
        names.insert(dot, name);
    }
    return names;
}

// Long names of nodes mostly differ at their ends.
ClockCell emptyCell(const QString& name, const QString& node, const NodeHues& hues)
{
    const bool isLong = (node.isEmpty() ? name : node).size() > mostHeadCharacters;
    const qsizetype primes = node.isEmpty() ? 0 : name.size() - node.size();
    return {.name = name,
            .head = isLong ? QString(ellipsis + name.right(mostHeadCharacters - 1 + primes)) : name,
            .hue = node.isEmpty() ? std::nullopt : std::optional(hues.hueOf(node))};
}

void appendColumn(QList<ShownClock>& clocks, const ClockCell& empty, const QString& actor,
                  const VersionClocks& versions)
{
    qsizetype widest = 1;
    auto version = versions.cbegin();
    for (ShownClock& clock : clocks) {
        ClockCell& cell = clock.emplaceBack(empty);
        cell.count = (version++)->counters.value(actor);
        cell.text = QString::number(cell.count);
        widest = std::max(widest, cell.text.size());
    }
    for (ShownClock& clock : clocks)
        clock.last().widest = widest;
}

// The siblings are the held versions that no other held one includes; a stale copy is none.
void markAhead(QList<ShownClock>& clocks, const QList<bool>& areHeld)
{
    QList<qsizetype> siblings;
    for (qsizetype at = 0; at < clocks.size(); ++at) {
        bool isSibling = areHeld.at(at);
        for (qsizetype other = 0; isSibling && other < clocks.size(); ++other)
            isSibling = other == at || !areHeld.at(other) || !includes(clocks.at(other), clocks.at(at));
        if (isSibling)
            siblings.append(at);
    }
    for (const qsizetype at : siblings.size() > 1 ? siblings : QList<qsizetype>()) {
        for (qsizetype column = 0; column < clocks.at(at).size(); ++column) {
            const quint64 count = clocks.at(at).at(column).count;
            const bool isAhead = std::ranges::all_of(siblings, [&](qsizetype other) {
                return other == at || clocks.at(other).at(column).count < count;
            });
            clocks[at][column].isAhead = isAhead;
        }
    }
}

} // namespace

KeyClocks::KeyClocks(const Sources& sources, const ActorNames& actors, const NodeHues& hues)
{
    const auto isTooLarge = [](const auto& versions) { return versions.size() > mostVersions; };
    if (isTooLarge(sources.history) || std::ranges::any_of(sources.copies, isTooLarge))
        return;
    VersionClocks versions = pastsOfVersions(sources);
    const QStringList apart = addOwnDots(versions);
    if (sources.countsFromOne)
        countFromOne(versions, apart);
    const NamesByActor names = namesOfColumns(versions, apart, actors);
    QList<std::pair<ClockCell, QString>> columns; // with their actors
    for (auto name = names.cbegin(); name != names.cend(); ++name)
        columns.emplaceBack(emptyCell(*name, actors.nameOf(partsOfDot(name.key()).first).node, hues),
                            name.key());
    for (const QString& node : sources.primaries) {
        if (sources.primaries.size() <= mostPrimariesInFull && names.key(node).isEmpty())
            columns.emplaceBack(emptyCell(node, node, hues), QString());
    }
    std::ranges::sort(columns, isEntryBefore, [](const auto& column) { return column.first.name; });
    QList<ShownClock> clocks(versions.size());
    for (const auto& [empty, actor] : columns)
        appendColumn(clocks, empty, actor, versions);
    QList<bool> areHeld;
    std::ranges::transform(versions, std::back_inserter(areHeld), &VersionClock::isHeld);
    markAhead(clocks, areHeld);
    for (auto version = versions.cbegin(); version != versions.cend(); ++version)
        m_clocks.insert(version.key(), clocks.at(m_clocks.size()));
}

ShownClock KeyClocks::joined(const QStringList& dots) const
{
    ShownClock largest = of(dots.value(0));
    for (const QString& dot : dots) {
        const ShownClock clock = of(dot);
        if (clock.size() != largest.size())
            return {};
        for (qsizetype column = 0; column < clock.size(); ++column) {
            if (clock.at(column).count > largest.at(column).count)
                largest[column] = clock.at(column);
            largest[column].isAhead = false;
        }
    }
    return largest;
}

bool includes(const ShownClock& later, const ShownClock& earlier)
{
    return !later.isEmpty() &&
           std::ranges::equal(later, earlier, std::greater_equal(), &ClockCell::count, &ClockCell::count);
}

} // namespace ringmaster
