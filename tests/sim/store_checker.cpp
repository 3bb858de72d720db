// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/store_checker.h"

#include "tests/sim/trace.h"

#include <algorithm>
#include <limits>

namespace ringmaster::sim {

namespace {

QString textOf(const Key& key)
{
    return QString::fromUtf8(key.bytes());
}

Handovers::View viewOf(VirtualCluster& cluster, int node)
{
    return {node, cluster.node(node).status().rings().digest()};
}

std::set<Handovers::View> viewsIn(VirtualCluster& cluster)
{
    std::set<Handovers::View> views;
    for (int i = 0; i < cluster.size(); ++i) {
        if (cluster.isUp(i))
            views.insert(viewOf(cluster, i));
    }
    return views;
}

// For a node with a durable copy: true if the node has removed the key, but not committed that.
bool isDropping(VirtualCluster& cluster, int node, const Key& key)
{
    if (!cluster.isUp(node))
        return false;
    const auto latest = cluster.disk(node).store().latestObject(slotOf(Partitioner::Md5, key), key);
    return latest && !*latest;
}

std::optional<QString> whoLacks(const std::set<int>& owners, const std::set<int>& covered)
{
    const auto found = std::ranges::find_if(owners, [&](int owner) { return !covered.contains(owner); });
    return found == owners.end() ? std::nullopt : std::optional(nodeName(*found));
}

} // namespace

StoreChecker::StoreChecker(VirtualCluster& cluster, HintLimits limits, Told told, Object object)
    : m_cluster(cluster)
    , m_limits(limits)
    , m_told(std::move(told))
    , m_object(std::move(object))
{
    m_cluster.watchWrites([this](int node, const WriteBatch& batch) { checkBatch(node, batch); });
}

void StoreChecker::checkBatch(int node, const WriteBatch& batch)
{
    for (const WriteBatch::ObjectChange& change : batch.objects) {
        if (!change.bytes)
            checkRemoval(node, change.slot, change.key);
        else
            m_largest = std::max(m_largest, change.bytes->size());
    }
    size_t hints = 0;
    for (const WriteBatch::SideChange& change : batch.side) {
        hints += change.table == SideTable::Hints && change.bytes ? 1 : 0;
        m_largest = std::max(m_largest, change.bytes ? change.bytes->size() : 0);
    }
    if (hints > 0)
        checkHints(node, hints);
}

void StoreChecker::checkHints(int node, size_t added)
{
    constexpr quint64 few = 1000; // avoids counting many hints at each write
    const bool isRefused = m_cluster.disk(node).store().health().state != StoreHealth::State::Ok;
    if (m_limits.hints > few || isRefused)
        return;
    constexpr int all = std::numeric_limits<int>::max();
    const auto held = m_cluster.disk(node).store().sideScan(SideTable::Hints, {}, all);
    const size_t hints = held ? held->size() + added : 0;
    if (hints > m_limits.hints)
        m_object(10, QStringLiteral("%1 keeps %2 hints").arg(nodeName(node)).arg(hints));
}

void StoreChecker::checkRemoval(int node, Slot slot, const Key& key)
{
    const auto held = m_cluster.disk(node).store().latestObject(slot, key);
    if (!held || !*held || !m_cluster.isUp(node))
        return;
    const std::optional<SiblingSet> removed = readSet(key, **held);
    if (!removed)
        return;
    const std::vector<Copy> copies = durableCopies(m_cluster, key);
    const HashRing& ring = m_cluster.node(node).status().rings().current();
    const std::set<int> owners = indexesOf(ring.preferenceList(slot));
    const bool isOwner = owners.contains(node);
    const std::set<int> covered = m_handovers.coveredNodes(
        key, *removed, otherHolders(node, key, *removed, copies), viewOf(m_cluster, node));
    const std::optional<QString> lacks = whoLacks(owners, covered);
    if (!isOwner && !lacks)
        return m_handovers.add(key, node, {*removed, owners, viewsIn(m_cluster)});
    if (removed->hasValue()) {
        if (isKnownToOthers(node, key, *removed, copies)) {
            m_object(9, QStringLiteral("%1 drops %2, %3")
                            .arg(nodeName(node), textOf(key),
                                 isOwner ? QStringLiteral("which it owns")
                                         : *lacks + QStringLiteral(" lacks some of it")));
        }
        return;
    }
    if (const std::optional<QString> past = whoHoldsPast(node, *removed, copies))
        m_object(9, QStringLiteral("%1 lets the tombstone of %2 go, and %3 holds its past")
                        .arg(nodeName(node), textOf(key), *past));
}

std::set<int> StoreChecker::indexesOf(const std::vector<NodeId>& nodes) const
{
    std::set<int> indexes;
    for (int i = 0; i < m_cluster.size(); ++i) {
        if (std::ranges::count(nodes, nodeIdOf(i)) > 0)
            indexes.insert(i);
    }
    return indexes;
}

std::set<int> StoreChecker::otherHolders(int node, const Key& key, const SiblingSet& removed,
                                         const std::vector<Copy>& copies) const
{
    std::set<int> holders;
    if (m_taken)
        holders.insert(*m_taken);
    for (const Copy& copy : copies) {
        if (!copy.isHint && hasSeenAll(copy.set, removed) && !isDropping(m_cluster, copy.node, key))
            holders.insert(copy.node);
    }
    holders.erase(node);
    return holders;
}

// A node whose actor is no longer valid withdraws its unpublished dots and mints new ones.
bool StoreChecker::isKnownToOthers(int node, const Key& key, const SiblingSet& removed,
                                   const std::vector<Copy>& copies) const
{
    const std::vector<Sibling> siblings = removed.allSiblings();
    return std::any_of(siblings.begin(), siblings.end(), [&](const Sibling& sibling) {
        const Label dot = labelOf(sibling);
        return m_told(key, dot) || std::any_of(copies.begin(), copies.end(), [&](const Copy& copy) {
                   return (copy.node != node || copy.isHint) && hasSeen(copy.set, dot);
               });
    });
}

// A value that the tombstone supersedes, where any member may bring it back.
std::optional<QString> StoreChecker::whoHoldsPast(int node, const SiblingSet& removed,
                                                  const std::vector<Copy>& copies) const
{
    const std::vector<MemberView> members = m_cluster.node(node).status().members().members;
    for (const Copy& copy : copies) {
        const auto member = std::find_if(members.begin(), members.end(), [&copy](const MemberView& view) {
            return view.member.name == nodeName(copy.node);
        });
        if (member == members.end() || member->member.state == MemberState::Removed || m_taken == copy.node)
            continue;
        for (const Sibling& sibling : copy.set.allSiblings()) {
            if (!sibling.tombstone && hasSeen(removed, labelOf(sibling)))
                return nodeName(copy.node) + (copy.isHint ? QStringLiteral("'s hint") : QString());
        }
    }
    return std::nullopt;
}

} // namespace ringmaster::sim
