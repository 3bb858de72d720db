// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/replicas/pair_search.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr size_t mostComparedPairs = 66; // all pairs of twelve nodes

struct PairRoots {
    NodePair nodes;
    std::array<std::optional<ClientTreePath::Branch>, 2> roots = {};

    // Returns -1 unless both nodes have answered, with different roots.
    qint64 keysApart() const
    {
        const auto& [left, right] = roots;
        return left && right && *left != *right ? std::abs(left->objects - right->objects) : -1;
    }
};

// Neighbours in the list come first, so that many nodes are in some pair.
std::vector<PairRoots> pairsAmong(const QStringList& nodes)
{
    std::vector<PairRoots> pairs;
    for (qsizetype distance = 1; distance < nodes.size(); ++distance) {
        for (qsizetype i = 0; i + distance < nodes.size() && pairs.size() < mostComparedPairs; ++i)
            pairs.push_back({.nodes = {nodes.at(i), nodes.at(i + distance)}});
    }
    return pairs;
}

QList<NodePair> differingAmong(std::vector<PairRoots> pairs)
{
    std::ranges::stable_sort(pairs, std::greater(), &PairRoots::keysApart);
    QList<NodePair> differing;
    for (const PairRoots& pair : pairs) {
        if (pair.keysApart() >= 0)
            differing.append(pair.nodes);
    }
    return differing;
}

} // namespace

void findDifferingPair(ClusterSource& source, const QStringList& nodes, QObject* context,
                       const std::function<void(const QList<NodePair>&)>& found)
{
    const auto pairs = std::make_shared<std::vector<PairRoots>>(pairsAmong(nodes));
    const auto awaited = std::make_shared<size_t>(2 * pairs->size());
    for (PairRoots& pair : *pairs) {
        for (size_t side = 0; side < pair.nodes.size(); ++side) {
            const auto take = [pairs, awaited, found,
                               root = &pair.roots.at(side)](const ClientResult<ClientTreePath>& path) {
                if (path)
                    *root = path->root;
                if (--*awaited > 0)
                    return;
                if (const QList<NodePair> differing = differingAmong(*pairs); !differing.isEmpty())
                    found(differing);
            };
            askTreePath(source.clientOf(pair.nodes.at(side)), {.peer = pair.nodes.at(1 - side)}, {}, context,
                        take);
        }
    }
}

} // namespace ringmaster
