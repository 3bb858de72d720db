// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/prefix_rows.h"

#include "ui/session/words.h"

#include <algorithm>
#include <set>

namespace ringmaster {

namespace {

TextCell indexCellOf(const ClientIndex::OnMember& member)
{
    if (member.stage == IndexView::Stage::Complete)
        return {.text = PrefixRows::tr("complete"), .health = Health::Good};
    if (member.stage == IndexView::Stage::Unreachable)
        return {.text = PrefixRows::tr("unreachable"), .health = Health::Warning};
    if (member.stage == IndexView::Stage::DiskFull)
        return {.text = PrefixRows::tr("disk full at %1 %").arg(member.percent), .health = Health::Bad};
    return {.text = PrefixRows::tr("building: %1 %").arg(member.percent)};
}

// Of the reachable members, the one that is furthest behind speaks for the index.
TextCell indexCellOf(const ClientIndex& index)
{
    const auto slowest = std::ranges::min_element(index.members, {}, [](const ClientIndex::OnMember& member) {
        return std::tuple(member.stage == IndexView::Stage::Unreachable,
                          member.stage == IndexView::Stage::Complete, member.percent);
    });
    return slowest == index.members.end() ? TextCell() : indexCellOf(*slowest);
}

TextCell coverageCell(const QByteArray& prefix, const QByteArrayList& declared)
{
    if (declared.contains(prefix))
        return {.text = PrefixRows::tr("yes")};
    return {.text = startsWithAny(prefix, declared) ? PrefixRows::tr("inherited") : PrefixRows::tr("no"),
            .font = FontRole::Secondary};
}

} // namespace

QList<TextRow> PrefixRows::ofCluster(const ClusterSnapshot& cluster, const QList<ClientIndex>& indexes)
{
    const QByteArrayList declared = cluster.strict.all() + cluster.indexed;
    QList<TextRow> rows;
    for (const QByteArray& prefix : std::set(declared.begin(), declared.end())) {
        const auto index = std::ranges::find(indexes, prefix, &ClientIndex::prefix);
        const bool hasState = index != indexes.end() && cluster.indexed.contains(prefix);
        rows.append({idOf(prefix),
                     {{prefix.isEmpty() ? tr("(all keys)") : visibleBytes(prefix)},
                      coverageCell(prefix, cluster.strict.all()),
                      hasState ? indexCellOf(*index) : coverageCell(prefix, cluster.indexed)}});
    }
    return rows;
}

QList<TextRow> PrefixRows::ofProgress(const ClientIndex& index, const NodeHues& hues)
{
    QList<TextRow> rows;
    bool isEverywhere = true;
    for (const ClientIndex::OnMember& member : index.members) {
        rows.append(
            {member.node.toUtf8(),
             {{.text = visibleText(member.node), .hue = hues.hueOf(member.node)}, indexCellOf(member)}});
        isEverywhere &= member.stage == IndexView::Stage::Complete;
    }
    return isEverywhere ? QList<TextRow>() : rows;
}

QString PrefixRows::keysUnder(const QByteArray& prefix)
{
    return prefix.isEmpty() ? tr("all keys") : tr("the keys under “%1”").arg(visibleBytes(prefix));
}

} // namespace ringmaster
