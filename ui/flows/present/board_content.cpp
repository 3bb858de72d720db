// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/board_content.h"

#include "nodecore/client/cluster_ring.h"
#include "nodecore/engine/ring/partitioner.h"
#include "ui/flows/present/story_scene.h"

#include <QCoreApplication>
#include <QCryptographicHash>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int mostGenerations = 5;
constexpr qsizetype mostInFamily = 16;
constexpr qsizetype mostTokensListed = 16;
constexpr qsizetype tokensListedBeforeKey = 2;

struct WalkText {
    Q_DECLARE_TR_FUNCTIONS(BoardContent)
};

quint64 writesIn(const ShownClock& clock)
{
    quint64 writes = 0;
    for (const ClockCell& cell : clock)
        writes += cell.count;
    return writes;
}

// A version includes more writes than each of its ancestors, so these come first.
FamilyTree wholeFamily(QList<ClientVersion> versions, const KeyClocks& clocks)
{
    std::ranges::stable_sort(versions, {},
                             [&](const ClientVersion& each) { return writesIn(clocks.of(each.dot)); });
    FamilyTree family;
    for (const ClientVersion& written : std::as_const(versions)) {
        FamilyTree::Version version{.value = valueOnSlide(scenario::KeyKind::Plain, written),
                                    .clock = clocks.of(written.dot)};
        for (auto at = static_cast<int>(family.versions.size()) - 1; at >= 0; --at) {
            const ShownClock earlier = family.versions.at(at).clock;
            const auto isNearer = [&](int parent) {
                return includes(family.versions.at(parent).clock, earlier);
            };
            if (!includes(version.clock, earlier) || std::ranges::any_of(version.parents, isNearer))
                continue;
            version.parents.append(at);
            version.generation = std::max(version.generation, family.versions.at(at).generation + 1);
            family.versions[at].isReplaced = true;
        }
        family.versions.append(version);
    }
    return family;
}

QStringList primariesAt(Slot slot, const ClusterRing& ring, const ClusterSnapshot& cluster)
{
    QStringList names;
    for (const int member : ring.primaries(slot))
        names.append(cluster.members.at(member).name);
    return names;
}

// Notes what the walk does at each token, up to the first fallback after the primaries.
void noteWalk(QList<KeyWalk::Token>& tokens, qsizetype first, const QStringList& primaries)
{
    QStringList met;
    for (qsizetype step = 0; step < tokens.size(); ++step) {
        KeyWalk::Token& token = tokens[(first + step) % tokens.size()];
        if (met.contains(token.node)) {
            token.remark = WalkText::tr("again: skipped");
            continue;
        }
        met.append(token.node);
        token.copy = static_cast<int>(primaries.indexOf(token.node)) + 1;
        token.remark = token.copy > 0 ? WalkText::tr("copy %1").arg(token.copy) : WalkText::tr("fallback");
        const auto isMet = [&](const QString& node) { return met.contains(node); };
        if (token.copy == 0 && std::ranges::all_of(primaries, isMet))
            return;
    }
}

} // namespace

FamilyTree familyTree(const QString& key, QList<ClientVersion> versions, const KeyClocks& clocks)
{
    versions.removeIf([&](const ClientVersion& version) { return clocks.of(version.dot).isEmpty(); });
    const qsizetype all = versions.size();
    const auto age = [&](const ClientVersion& version) {
        return std::pair(!version.supersededMs, writesIn(clocks.of(version.dot)));
    };
    const auto dropOldest = [&] { versions.erase(std::ranges::min_element(versions, {}, age)); };
    while (versions.size() > mostInFamily)
        dropOldest();
    FamilyTree family = wholeFamily(versions, clocks);
    const auto isTooLate = [](const FamilyTree::Version& version) {
        return version.generation >= mostGenerations;
    };
    while (std::ranges::any_of(family.versions, isTooLate)) {
        dropOldest();
        family = wholeFamily(versions, clocks);
    }
    family.key = key;
    family.leftOut = all - versions.size();
    return family;
}

KeyWalk keyWalk(const scenario::RunKey& key, const ClusterSnapshot& cluster, const NodeHues& hues)
{
    KeyWalk walk{.key = shownName(key), .slot = slotOf(key.position)};
    if (partitionerNamed(cluster.partitioner) == Partitioner::Md5)
        walk.digest = QString::fromLatin1(
            QCryptographicHash::hash(key.stored.bytes(), QCryptographicHash::Md5).toHex());
    for (const TokenSnapshot& token : cluster.tokens) {
        const QString node = cluster.members.value(token.member).name;
        walk.tokens.append({.slot = token.slot, .node = node, .hue = hues.hueOf(node)});
    }
    walk.tokensBeforeKey =
        std::ranges::lower_bound(walk.tokens, walk.slot, {}, &KeyWalk::Token::slot) - walk.tokens.begin();
    noteWalk(walk.tokens, walk.tokensBeforeKey, primariesAt(walk.slot, ClusterRing(cluster), cluster));
    if (const qsizetype count = walk.tokens.size(); count > mostTokensListed) {
        const qsizetype first = (walk.tokensBeforeKey + count - tokensListedBeforeKey) % count;
        walk.tokens = (walk.tokens.mid(first) + walk.tokens).first(mostTokensListed - 4);
        walk.tokensBeforeKey = tokensListedBeforeKey;
    }
    return walk;
}

RingMoves ringMoves(const ClusterSnapshot& before, const ClusterSnapshot& after, const NodeHues& hues)
{
    RingMoves moves;
    for (const TokenSnapshot& token : after.tokens) {
        if (std::ranges::count(before.tokens, token.slot, &TokenSnapshot::slot) == 0)
            moves.node = after.members.value(token.member).name;
    }
    moves.hue = hues.hueOf(moves.node);
    const ClusterRing oldRing(before);
    const ClusterRing newRing(after);
    QMap<QString, double> shares;
    for (qsizetype at = 0; at < after.tokens.size(); ++at) {
        const Slot last = after.tokens.at(at).slot;
        const Slot previous = after.tokens.at((at + after.tokens.size() - 1) % after.tokens.size()).slot;
        const QStringList holders = primariesAt(last, newRing, after);
        if (!holders.contains(moves.node))
            continue;
        moves.ranges.append({Slot{static_cast<quint16>(previous.value + 1)}, last});
        for (const QString& node : primariesAt(last, oldRing, before)) {
            if (!holders.contains(node))
                shares[node] +=
                    static_cast<quint16>(last.value - previous.value) / static_cast<double>(slotCount);
        }
    }
    for (auto share = shares.cbegin(); share != shares.cend(); ++share)
        moves.givers.append({share.key(), hues.hueOf(share.key()), *share});
    return moves;
}

// A slot's four hexadecimal digits say which child its path takes.
TreeComparison treeComparison(const scenario::RunKey& key, const scenario::TreeSight& trees)
{
    TreeComparison comparison{.nodes = trees.nodes, .key = shownName(key)};
    if (trees.paths.size() < 2)
        return comparison;
    const ClientTreePath& first = trees.paths.first();
    const ClientTreePath& second = trees.paths.last();
    comparison.levels.append(TreeComparison::Level{.differs = {first.root != second.root}});
    int slotsBelow = slotCount;
    for (size_t depth = 0; depth < first.children.size(); ++depth) {
        const auto branches = static_cast<int>(first.children.at(depth).size());
        slotsBelow /= branches;
        TreeComparison::Level level{.differs = {},
                                    .onPath = slotOf(key.position).value / slotsBelow % branches};
        for (size_t at = 0; at < first.children.at(depth).size(); ++at)
            level.differs.append(first.children.at(depth).at(at) != second.children.at(depth).at(at));
        comparison.levels.append(level);
    }
    return comparison;
}

} // namespace ringmaster
