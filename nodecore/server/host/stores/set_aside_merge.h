// SPDX-License-Identifier: GPL-3.0-or-later
// Merges a store that was set aside back into the running node, a page at a time, beside its clients.
//
// Keys and hints are merged as repair merges them, so no later write is replaced, and merging twice does no
// harm. But a value whose delete has been reaped returns. Users and tokens are left out: a revoked token must
// not return. Strict keys go through strict_merge.h, and counters and maps through checkCounters(). The
// folder is kept, and marked as merged if nothing was skipped.
//
// Runs on the node's thread.
#pragma once

#include "nodecore/engine/node/node.h"
#include "nodecore/io/sqlite/set_aside.h"
#include "nodecore/io/sqlite/sqlite_store.h"
#include "nodecore/server/host/stores/key_list.h"
#include "nodecore/server/host/stores/set_aside_reader.h"
#include "nodecore/server/host/stores/strict_merge.h"

#include <QObject>

#include <thread>

namespace ringmaster {

class ClusterProtocol;

class SetAsideMerge {
public:
    struct SkippedKey {
        Key key;
        QString why;
    };
    struct Progress {
        static constexpr size_t mostListed = 1000;
        QString folder; // its name; empty before the first merge
        bool isRunning = false;
        quint64 merged = 0;  // keys and hints
        quint64 skipped = 0; // the folder may have their only copy
        std::vector<SkippedKey> firstSkipped;
        // Not 0: strict keys were skipped until the cluster has skipped the numbers up to this one, and
        // strict::versionMargin more.
        quint64 strictVersion = 0;
        QString problem; // why the merge stopped
    };

    // All must outlive this object. The node's store must not run callbacks after it is destroyed.
    SetAsideMerge(Node& node, const ClusterProtocol& protocol, Log& log)
        : m_node(node)
        , m_protocol(protocol)
        , m_log(log)
    {}

    // Returns Conflict while a merge runs or the node does not serve, and the errors of opening a store.
    [[nodiscard]] Result<void> start(const SetAsideStore& folder);
    const Progress& progress() const { return m_progress; }

private:
    void upgradeSource();
    Result<void> openSource();
    void identifySource();
    void continueLater();
    void mergeNext();
    bool needsDecision(const ReceivedSet& saved) const;
    void checkPage(std::vector<ReceivedSet> sets);
    void mergeOrdinary();
    void skipTooNew();
    void mergeStrict();
    bool mustSkipVersionsFor(const ReceivedSet& saved);
    void count(const Key& key, const Result<KeyMerge>& merge);
    void skip(const Key& key, const QString& why);
    void finish(const Result<void>& outcome);

    Node& m_node;
    const ClusterProtocol& m_protocol;
    Log& m_log;
    Progress m_progress;
    QString m_path;
    std::unique_ptr<SqliteStore> m_source;
    std::optional<SetAsideReader> m_reader;
    // Strict keys with one value in the folder and another in the cluster. Their next write gets a larger
    // number, and would seem to have replaced the folder's value.
    KeyList m_disputed;
    // Strict versions that are merged. Merging one again would bring back a lock that was released since.
    KeyList m_taken;
    quint64 m_sourceCeiling = 0; // of the numbers that the folder's node has promised
    StoreOrigin m_origin = StoreOrigin::OtherCluster;
    std::optional<StrictPrefixes> m_sourcePrefixes; // nothing: unknown
    std::vector<ReceivedSet> m_sets;                // read, but not merged yet
    std::vector<ReceivedSet> m_strictSets;          // likewise, for mergeStrictKey()
    QObject m_timers;
    std::jthread m_upgrade; // of an earlier release's store, which would block the node
};

} // namespace ringmaster
