// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/clocks/key_clocks.h"

#include "ui/widgets/clocks/write_lanes.h"

#include <algorithm>
#include <tuple>

namespace ringmaster {
namespace {

constexpr qsizetype mostPrimariesInFull = 5;
constexpr qsizetype mostHeadCharacters = 4;
constexpr qsizetype mostDigitsInFull = 3;
constexpr QChar ellipsis(0x2026);

QList<WriteLanes::Lane> columnsOf(const WriteLanes& writes, const QStringList& primaries)
{
    QList<WriteLanes::Lane> columns = writes.lanes;
    for (const QString& node : primaries.size() <= mostPrimariesInFull ? primaries : QStringList()) {
        if (std::ranges::count(columns, node, &WriteLanes::Lane::node) == 0)
            columns.append({node, QList<quint64>(writes.dots.size())});
    }
    // So n2 stands before n10, and unknown nodes at the end.
    std::ranges::stable_sort(columns, {}, [](const WriteLanes::Lane& lane) {
        return std::tuple(lane.node.isEmpty(), lane.node.size(), lane.node);
    });
    return columns;
}

// Long names of nodes mostly differ at their ends.
ClockCell emptyCell(const QString& node, qsizetype lane, const NodeHues& hues)
{
    const QString whole = node.isEmpty() ? QStringLiteral("?") : node;
    const QString brief =
        whole.size() > mostHeadCharacters ? QString(ellipsis + whole.right(mostHeadCharacters - 1)) : whole;
    const QString letter =
        lane < 26 ? QString(QLatin1Char(static_cast<char>('a' + lane))) : QString::number(lane + 1);
    const QString suffix = lane == 0 ? QString() : QString(QChar(0xB7) + letter);
    return {.name = whole + suffix,
            .head = brief + suffix,
            .hue = node.isEmpty() ? std::nullopt : std::optional(hues.hueOf(node))};
}

// Returns the number of leading digits that all counts above 0 share, if they are long.
qsizetype sharedDigits(QList<quint64> counts)
{
    counts.removeAll(0);
    if (counts.isEmpty())
        return 0;
    const QString least = QString::number(std::ranges::min(counts));
    const QString most = QString::number(std::ranges::max(counts));
    if (least.size() != most.size() || most.size() <= mostDigitsInFull)
        return 0;
    const qsizetype shared =
        std::min<qsizetype>(std::ranges::mismatch(least, most).in1 - least.begin(), most.size() - 2);
    return shared > 1 ? shared : 0;
}

void appendColumn(QList<ShownClock>& clocks, const ClockCell& empty, const QList<quint64>& counts)
{
    const qsizetype shared = sharedDigits(counts);
    qsizetype widest = 1;
    for (qsizetype at = 0; at < clocks.size(); ++at) {
        ClockCell& cell = clocks[at].emplaceBack(empty);
        cell.count = counts.at(at);
        cell.text = QString::number(cell.count);
        if (shared > 0 && cell.count > 0)
            cell.text.replace(0, shared, ellipsis);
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
    const WriteLanes writes = writeLanes(sources, actors);
    QList<ShownClock> clocks(writes.dots.size());
    QHash<QString, qsizetype> lanes; // so far, by node
    for (const WriteLanes::Lane& column : columnsOf(writes, sources.primaries))
        appendColumn(clocks, emptyCell(column.node, lanes[column.node]++, hues), column.counts);
    markAhead(clocks, writes.areHeld);
    for (qsizetype at = 0; at < clocks.size(); ++at)
        m_clocks.insert(writes.dots.at(at), clocks.at(at));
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
