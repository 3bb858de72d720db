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

using Counters = QMap<QString, quint64>; // by actor

struct VersionClock {
    Counters counters = {};
    bool isHeld = false;
    std::optional<quint64> readUpTo = {}; // of its own actor, if a later write of that actor was not read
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
// one.
void addOwnDots(VersionClocks& versions)
{
    QMap<QString, std::set<quint64>> written; // by actor
    for (const QString& dot : versions.keys())
        written[partsOfDot(dot).first].insert(partsOfDot(dot).second);
    for (const auto& [dot, version] : versions.asKeyValueRange()) {
        const auto [actor, counter] = partsOfDot(dot);
        const auto unread = written[actor].upper_bound(version.counters.value(actor));
        if (unread != written[actor].end() && *unread < counter)
            version.readUpTo = version.counters.value(actor);
        version.counters = withDot(version.counters, dot);
    }
}

void countFromOne(VersionClocks& versions)
{
    const QStringList dots = versions.keys();
    const auto writesUpTo = [&dots](const QString& actor, quint64 counter) {
        return static_cast<quint64>(std::ranges::count_if(dots, [&](const QString& dot) {
            return hasDot({{actor, counter}}, dot);
        }));
    };
    for (const auto& [dot, version] : versions.asKeyValueRange()) {
        for (const auto& [actor, counter] : version.counters.asKeyValueRange())
            counter = writesUpTo(actor, counter);
        if (version.readUpTo)
            version.readUpTo = writesUpTo(partsOfDot(dot).first, version.readUpTo.value_or(0));
    }
}

// The actors of the copies are named first, because a read names only these.
NamesByActor namesOfColumns(const VersionClocks& versions, const ActorNames& known)
{
    QStringList ofCopies;
    QStringList all;
    for (const VersionClock& version : versions) {
        for (auto entry = version.counters.cbegin(); entry != version.counters.cend(); ++entry) {
            if (*entry > 0)
                (version.isHeld ? ofCopies : all).append(entry.key());
        }
    }
    return briefActorNames(known, all, briefActorNames(known, ofCopies));
}

bool cellIncludes(const ClockCell& later, const ClockCell& earlier)
{
    return earlier.count <= later.readUpTo.value_or(later.count) ||
           (earlier.count == later.count && earlier.readUpTo);
}

// Long names of nodes mostly differ at their ends.
ClockCell emptyCell(const QString& name, const QString& node, const NodeHues& hues)
{
    const bool isLong = node.size() > mostHeadCharacters;
    const qsizetype primes = name.size() - node.size();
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
        cell.count = version->counters.value(actor);
        cell.readUpTo = partsOfDot(version.key()).first == actor ? version->readUpTo : std::nullopt;
        cell.text = cell.readUpTo ? counterWithGap(cell.readUpTo.value_or(0), cell.count)
                                  : QString::number(cell.count);
        ++version;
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
            const bool isAhead = std::ranges::all_of(siblings, [&](qsizetype other) {
                return other == at || !cellIncludes(clocks.at(other).at(column), clocks.at(at).at(column));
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
    addOwnDots(versions);
    if (sources.countsFromOne)
        countFromOne(versions);
    const NamesByActor names = namesOfColumns(versions, actors);
    QList<std::pair<ClockCell, QString>> columns; // with their actors
    for (auto name = names.cbegin(); name != names.cend(); ++name)
        columns.emplaceBack(emptyCell(*name, actors.nameOf(name.key()).node, hues), name.key());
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
            largest[column].readUpTo.reset();
            largest[column].text = QString::number(largest.at(column).count);
        }
    }
    return largest;
}

bool includes(const ShownClock& later, const ShownClock& earlier)
{
    return !later.isEmpty() && std::ranges::equal(later, earlier, cellIncludes);
}

} // namespace ringmaster
