// SPDX-License-Identifier: GPL-3.0-or-later
// Checks rule 9 (what a store may delete) and the number of hints in rule 10. Examines each batch when a node
// writes it, and compares it with all disks.
#pragma once

#include "nodecore/engine/storage/hint_store.h"
#include "tests/sim/copies.h"
#include "tests/sim/handovers.h"

namespace ringmaster::sim {

class StoreChecker {
public:
    using Object = std::function<void(int rule, const QString& what)>;
    // Returns whether an answer to a client contained this dot of the key.
    using Told = std::function<bool(const Key& key, Label dot)>;
    // cluster must outlive this object. object: called for each violation.
    StoreChecker(VirtualCluster& cluster, HintLimits limits, Told told, Object object);

    // Ignores this disk from now on, because it was lost or restored to an older state. At most one per run.
    void ignoreDisk(int node) { m_taken = node; }
    // The largest object written so far, in bytes.
    qsizetype largestObject() const { return m_largest; }

private:
    void checkBatch(int node, const WriteBatch& batch);
    void checkHints(int node, size_t added);
    void checkRemoval(int node, Slot slot, const Key& key);
    std::set<int> indexesOf(const std::vector<NodeId>& nodes) const;
    std::set<int> otherHolders(int node, const Key& key, const SiblingSet& removed,
                               const std::vector<Copy>& copies) const;
    bool isKnownToOthers(int node, const Key& key, const SiblingSet& removed,
                         const std::vector<Copy>& copies) const;
    std::optional<QString> whoHoldsPast(int node, const SiblingSet& removed,
                                        const std::vector<Copy>& copies) const;

    VirtualCluster& m_cluster;
    HintLimits m_limits;
    Told m_told;
    Object m_object;
    Handovers m_handovers;
    std::optional<int> m_taken;
    qsizetype m_largest = 0;
};

} // namespace ringmaster::sim
