// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/keys/key_rankings.h"

#include <QSet>

namespace ringmaster {

namespace {

// Nodes count for different times, so their counts are scaled to this time before they are added up.
constexpr quint64 commonSeconds = 1000;
constexpr qint64 leastCoveredMs = 1000;

template <class Item>
FrequentItems<Item> scaledToCommonTime(FrequentItems<Item> items, qint64 coveredMs)
{
    const auto scale = [ms = static_cast<quint64>(std::max(coveredMs, leastCoveredMs))](quint64& count) {
        count = count * commonSeconds * 1000 / ms;
    };
    scale(items.total);
    scale(items.othersAtMost);
    for (auto& entry : items.entries) {
        scale(entry.count);
        scale(entry.error);
    }
    return items;
}

template <class Item>
HotRanking<Item> rankingOf(const std::map<QString, ClientHotSpots>& answers, const QString& node,
                           FrequentItems<Item> ClientHotSpots::*list)
{
    std::vector<FrequentItems<Item>> parts;
    for (const auto& [name, spots] : answers) {
        if (node.isEmpty() || name == node)
            parts.push_back(scaledToCommonTime(spots.*list, spots.coveredMs));
    }
    const FrequentItems<Item> merged = mergedFrequentItems(parts, std::numeric_limits<size_t>::max());
    HotRanking<Item> ranking{{}, static_cast<double>(merged.total) / commonSeconds};
    for (const auto& entry : merged.entries) {
        const quint64 least = entry.count - entry.error;
        const double rate = static_cast<double>(least) / commonSeconds;
        if (least > merged.othersAtMost && merged.total > 0)
            ranking.entries.append({entry.item, rate, rate / ranking.totalRate});
    }
    std::stable_sort(ranking.entries.begin(), ranking.entries.end(),
                     [](const auto& a, const auto& b) { return a.rate > b.rate; });
    ranking.entries = ranking.entries.mid(0, rankedKeys);
    return ranking;
}

} // namespace

HotRankings hotRankings(const std::map<QString, ClientHotSpots>& answers, const QString& node)
{
    return {rankingOf(answers, node, &ClientHotSpots::keys),
            rankingOf(answers, node, &ClientHotSpots::slots)};
}

QList<ClientKeySize> largestOf(QList<ClientKeySize> known, const QList<ClientKeySize>& found,
                               qint64 ClientKeySize::*measure)
{
    known += found;
    std::sort(known.begin(), known.end(), [measure](const ClientKeySize& a, const ClientKeySize& b) {
        return a.*measure != b.*measure ? a.*measure > b.*measure : a.key < b.key;
    });
    QList<ClientKeySize> largest;
    QSet<QByteArray> taken;
    for (const ClientKeySize& size : std::as_const(known)) {
        if (largest.size() < rankedKeys && !taken.contains(size.key))
            largest.append(size);
        taken.insert(size.key);
    }
    return largest;
}

} // namespace ringmaster
