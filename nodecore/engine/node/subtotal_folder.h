// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the subtotals of retired actors from piling up in counters and maps. For each sealed value that this
// node updates, it asks all members for their copies until it has a FoldProof. The value's next update then
// folds. So the folder writes nothing itself, and a value that takes no updates neither grows nor shrinks.
//
// See version/crdt/README.md. On the node's thread. A restart begins all proofs anew.
#pragma once

#include "nodecore/base/env/timers.h"
#include "nodecore/engine/repair/reaping/reap_rules.h"
#include "nodecore/engine/request/coordinator.h"
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/engine/version/crdt/folding.h"

#include <QHash>

#include <functional>
#include <optional>
#include <vector>

namespace ringmaster {

class SubtotalFolder {
public:
    // The references must outlive the folder.
    struct Ports {
        Timers& timers;
        Store& store;
        Coordinator& coordinator;
        std::function<std::vector<NodeId>()> members; // all that may hold data
    };
    // Attaches itself to the coordinator, unless the rules turn reaping off.
    SubtotalFolder(Ports ports, ReapRules rules);
    Q_DISABLE_COPY_MOVE(SubtotalFolder)
    ~SubtotalFolder() = default;

private:
    struct Attempt {
        crdt::FoldProof proof = {};
        quint64 rings = 0; // their digest
        std::vector<NodeId> members = {};
    };

    void prepare(const Key& key, Edit& update);
    void begin(const Key& key);
    void askAfter(Duration wait, const Key& key);
    void ask(const Key& key);
    void takeAnswers(const Key& key, const PlacementView& answers);
    bool isClusterUnchanged(const Attempt& attempt) const;
    // Returns nothing unless all members have answered, and only the primaries hold the key.
    std::optional<std::vector<SiblingSet>> copiesOfPrimaries(const Key& key,
                                                             const PlacementView& answers) const;

    Ports m_ports;
    const OperationPorts& m_node;
    ReapRules m_rules;
    Preloader m_preloader;
    QHash<Key, Attempt> m_running; // each has one timer or request
    QHash<Key, crdt::FoldProof> m_complete;
};

} // namespace ringmaster
