// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/story_tokens.h"

#include "nodecore/engine/ring/partitioner.h"

#include <algorithm>
#include <numeric>

namespace ringmaster::scenario {

namespace {

constexpr int ringSlots = static_cast<int>(slotCount);
// A round has one token of each node.
constexpr int roundsOnRing = 3;
// Keys that are nearer to each other than this share a range.
constexpr int leastRoundSlots = ringSlots / 12;

Slot slotNumbered(int number)
{
    return Slot{static_cast<quint16>(number % ringSlots)};
}

// Every second round has another order, so that some walks meet a node twice.
QList<int> ownersInRound(int round, int nodes)
{
    QList<int> owners(nodes);
    std::iota(owners.begin(), owners.end(), 0);
    if (round % 2 == 1)
        std::ranges::stable_partition(owners, [](int node) { return node % 2 == 1; });
    return owners;
}

// Returns where the arcs between these slots begin, and their lengths.
QList<std::pair<int, int>> arcsBetween(QList<int> points)
{
    std::ranges::sort(points);
    points.append(points.first() + ringSlots);
    QList<std::pair<int, int>> arcs;
    for (qsizetype i = 1; i < points.size(); ++i)
        arcs.append({points.at(i - 1), points.at(i) - points.at(i - 1)});
    return arcs;
}

} // namespace

// A key lies in the range of the next token. So each arc between two keys begins with a round in the nodes'
// order.
QList<QList<Slot>> storyTokens(const QList<ScriptKey>& keys, int nodes)
{
    QList<int> bound;
    for (const ScriptKey& key : keys) {
        if (!key.isAnywhere)
            bound.append(slotOf(Partitioner::Md5, *Key::fromBytes(key.name)).value);
    }
    QList<QList<Slot>> tokens(nodes);
    for (const auto& [from, length] : arcsBetween(bound.isEmpty() ? QList<int>{0} : bound)) {
        if (length < leastRoundSlots)
            continue;
        const int rounds = std::max(1, (length * roundsOnRing + ringSlots / 2) / ringSlots);
        int index = 0;
        for (int round = 0; round < rounds; ++round) {
            for (const int node : ownersInRound(round, nodes))
                tokens[node].append(slotNumbered(from + (2 * index++ + 1) * length / (2 * rounds * nodes)));
        }
    }
    return tokens;
}

QList<Slot> joinerTokens(const QList<QList<Slot>>& tokens)
{
    QList<int> taken;
    for (const QList<Slot>& ofNode : tokens) {
        for (const Slot token : ofNode)
            taken.append(token.value);
    }
    const QList<std::pair<int, int>> ranges = arcsBetween(taken);
    QList<Slot> chosen;
    for (int part = 0; part < roundsOnRing; ++part) {
        const auto begin = ranges.begin() + ranges.size() * part / roundsOnRing;
        const auto end = ranges.begin() + ranges.size() * (part + 1) / roundsOnRing;
        const auto largest = std::ranges::max_element(begin, end, {}, &std::pair<int, int>::second);
        chosen.append(slotNumbered(largest->first + largest->second / 2));
    }
    return chosen;
}

} // namespace ringmaster::scenario
