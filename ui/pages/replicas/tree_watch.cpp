// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/replicas/tree_watch.h"

#include "ui/session/words.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr std::chrono::seconds treeInterval{1};
constexpr qint64 mostListedKeys = 200; // a branch with more is listed further down
constexpr int mostPages = 16;

// Returns the part of `slots` that lies in the range; of a range that wraps around, in its part around `at`.
std::optional<SlotRange> clippedTo(SlotRange range, SlotRange slots, Slot at)
{
    if (range.first > range.last)
        range = at > range.last ? SlotRange{range.first, lastSlot} : SlotRange{Slot{0}, range.last};
    const SlotRange both{std::max(range.first, slots.first), std::min(range.last, slots.last)};
    return both.first <= both.last ? std::optional(both) : std::nullopt;
}

} // namespace

TreeWatch::TreeWatch(Session& session)
    : m_session(session)
{
    connect(&m_next, &QTimer::timeout, this, [this] {
        if (!m_treeCalls)
            askTrees();
    });
}

void TreeWatch::compare(const NodePair& nodes, std::optional<SlotRange> range)
{
    m_nodes = nodes;
    m_range = range;
    m_trees.reset();
    m_keys.reset();
    m_keyCalls.reset();
    m_problem.clear();
    moveTo({});
    Q_EMIT changed();
}

void TreeWatch::setActive(bool isActive)
{
    if (isActive)
        m_next.start(treeInterval);
    else
        m_next.stop();
    askTrees();
}

void TreeWatch::moveTo(TreePlace place)
{
    m_cursor = place;
    m_knownLevels = place.level;
    askTrees();
}

void TreeWatch::moveSideways(int children)
{
    const int level = std::max(1, m_cursor.level);
    const int child = std::clamp(childOnPath(m_cursor.slot, level) + children, 0, HashTree::fanOut - 1);
    moveTo({throughChild(m_cursor.slot, level, child), level});
}

void TreeWatch::moveDown(int levels)
{
    m_cursor.level = std::clamp(m_cursor.level + levels, 0, HashTree::leafLevel);
    if (m_trees && !m_treeCalls)
        listKeys();
    Q_EMIT changed();
}

void TreeWatch::moveToNextDifference()
{
    if (!m_trees)
        return;
    const bool isAboveOne =
        m_cursor.level < HashTree::leafLevel && m_trees->differsOnPath(HashTree::leafLevel);
    moveTo(isAboveOne ? TreePlace{m_trees->slot, HashTree::leafLevel} : nextDifference(*m_trees));
    m_cursor.level = HashTree::leafLevel;
}

void TreeWatch::askTrees()
{
    m_treeCalls.reset();
    if (!m_next.isActive() || m_nodes[1].isEmpty())
        return;
    m_treeCalls = std::make_unique<QObject>();
    const auto trees = std::make_shared<TreePair>(TreePair{m_cursor.slot, {}});
    const auto missing = std::make_shared<size_t>(m_nodes.size());
    for (size_t side = 0; side < m_nodes.size(); ++side) {
        const auto take = [this, side, trees, missing](const ClientResult<ClientTreePath>& path) {
            if (!path)
                return fail(side, path.error());
            trees->paths[side] = *path;
            if (--*missing == 0)
                takeTrees(*trees);
        };
        askTreePath(m_session.source().clientOf(m_nodes[side]),
                    sharedWith(side, m_range.value_or(slotsBelow({}, 0))), trees->slot, m_treeCalls.get(),
                    take);
    }
}

void TreeWatch::takeTrees(const TreePair& trees)
{
    m_treeCalls.reset();
    // While the cursor rests on the root, the path leaves a slot that is equal if another one differs.
    if (m_cursor.level == 0 && m_knownLevels == HashTree::leafLevel && trees.differsOnPath(0) &&
        !trees.differsOnPath(HashTree::leafLevel))
        m_knownLevels = 0;
    bool hasTurned = false;
    while (m_knownLevels < HashTree::leafLevel && !hasTurned) {
        const int level = ++m_knownLevels;
        const int child = trees.mostTellingChild(level);
        hasTurned = child != childOnPath(trees.slot, level);
        if (hasTurned)
            m_cursor.slot = throughChild(trees.slot, level, child);
    }
    if (m_knownLevels < HashTree::leafLevel)
        return askTrees(); // the levels below belong to another branch
    m_trees = {m_cursor.slot, trees.paths};
    m_problem.clear();
    listKeys();
    Q_EMIT changed();
}

void TreeWatch::fail(size_t side, const ClientError& error)
{
    m_problem = error.status == 0
                    ? tr("%1 does not answer. Choose another node, or wait for it.").arg(m_nodes[side])
                    : tr("%1 cannot show its tree: %2").arg(m_nodes[side], visibleText(error.message));
    m_treeCalls.reset();
    m_keyCalls.reset();
    m_trees.reset();
    m_keys.reset();
    Q_EMIT changed();
}

void TreeWatch::listKeys()
{
    int level = m_cursor.level;
    while (level < HashTree::leafLevel &&
           std::max(m_trees->onPath(0, level).objects, m_trees->onPath(1, level).objects) > mostListedKeys)
        ++level;
    const SlotRange below = slotsBelow(m_trees->slot, level);
    const std::optional<SlotRange> slots = m_range ? clippedTo(*m_range, below, m_trees->slot) : below;
    if (!slots) {
        m_keyCalls.reset();
        m_keys = ListedKeys{below};
        return;
    }
    const std::array branches{m_trees->onPath(0, level), m_trees->onPath(1, level)};
    if (m_keyCalls && *slots == m_listedSlots && (branches == m_listedBranches || m_sidesListing > 0))
        return;
    m_listedSlots = *slots;
    m_listedBranches = branches;
    m_listings = {};
    m_sidesListing = 2;
    m_keyCalls = std::make_unique<QObject>();
    askPage(0, {}, mostPages);
    askPage(1, {}, mostPages);
}

void TreeWatch::askPage(size_t side, const QString& cursor, int pagesLeft)
{
    const auto take = [this, side, pagesLeft](const ClientResult<ClientCopiesPage>& page) {
        if (!page) {
            m_keys = {.slots = m_listedSlots,
                      .problem = tr("%1 cannot list these keys: %2")
                                     .arg(m_nodes[side], visibleText(page.error().message))};
            m_keyCalls.reset();
            Q_EMIT changed();
            return;
        }
        CopyListing& listing = m_listings[side];
        listing.copies += page->copies;
        listing.isComplete = page->next.cursor.isEmpty();
        if (!listing.isComplete && pagesLeft > 1)
            return askPage(side, page->next.cursor, pagesLeft - 1);
        if (--m_sidesListing > 0)
            return;
        m_keys = ListedKeys{m_listedSlots, comparedKeys(m_listings),
                            m_listings[0].isComplete && m_listings[1].isComplete};
        Q_EMIT changed();
    };
    askCopies(m_session.source().clientOf(m_nodes[side]), sharedWith(side, m_listedSlots), cursor,
              m_keyCalls.get(), take);
}

} // namespace ringmaster
