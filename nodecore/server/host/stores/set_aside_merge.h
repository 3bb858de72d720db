// SPDX-License-Identifier: GPL-3.0-or-later
// Merges a store that was set aside back into the running node, a page at a time, beside its clients.
//
// Keys and hints are merged as repair merges them, so no later write is replaced, and merging twice does no
// harm. But a value whose delete has been reaped returns. Users and tokens are left out: a revoked token must
// not return. The folder is kept, and marked as merged if nothing was skipped.
//
// Runs on the node's thread.
#pragma once

#include "nodecore/engine/node/node.h"
#include "nodecore/io/sqlite/set_aside.h"
#include "nodecore/io/sqlite/sqlite_store.h"

#include <QObject>

namespace ringmaster {

class SetAsideMerge {
public:
    struct Progress {
        QString folder; // its name; empty before the first merge
        bool isRunning = false;
        quint64 merged = 0;  // keys and hints
        quint64 skipped = 0; // damaged, or too large
        QString problem;     // why the merge stopped
    };

    // Both must outlive this object. The node's store must not run callbacks after it is destroyed.
    SetAsideMerge(Node& node, Log& log)
        : m_node(node)
        , m_log(log)
    {}

    // Returns Conflict while a merge runs or the node does not serve, and the errors of opening a store.
    [[nodiscard]] Result<void> start(const SetAsideStore& folder);
    const Progress& progress() const { return m_progress; }

private:
    void continueLater();
    void mergeNext();
    [[nodiscard]] Result<void> readObjects();
    [[nodiscard]] Result<void> readHints();
    void finish(const Result<void>& outcome);

    Node& m_node;
    Log& m_log;
    Progress m_progress;
    QString m_path;
    std::unique_ptr<SqliteStore> m_source;
    std::optional<ObjectCursor> m_nextObject; // nothing: all objects were read
    std::optional<QByteArray> m_lastHint;     // nothing: all hints were read
    std::vector<Replica::Received> m_sets;    // read, but not merged yet
    QObject m_timers;
};

} // namespace ringmaster
