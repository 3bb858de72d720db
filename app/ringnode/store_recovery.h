// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the node's store, and decides when a damaged one is rebuilt (nodecore/io/sqlite/damage/rebuild.h).
//
// The node rebuilds its store by itself if that loses nothing, or if other members have what is lost. All
// other cases need an operator's word: --rejoin, --rebuild or --trust-copy.
#pragma once

#include "app/ringnode/options/node_options.h"
#include "nodecore/io/sqlite/sqlite_store.h"

#include <QDeadlineTimer>

#include <chrono>
#include <functional>
#include <memory>

namespace ringmaster {

class StoreRecovery {
public:
    // Both must outlive this object.
    StoreRecovery(const cli::NodeOptions& options, Log& log)
        : m_options(options)
        , m_log(log)
    {}

    struct Opened {
        std::unique_ptr<SqliteStore> store;
        bool hasUsedRejoin = false; // the store is new, because --rejoin has set the damaged one aside
    };
    // For the start of the process. Errors: those of SqliteStore::open().
    [[nodiscard]] Result<Opened> open();
    // For a store that was found damaged while the node ran, and is closed now. If the rebuild fails, this
    // opens the damaged store again.
    [[nodiscard]] Result<std::unique_ptr<SqliteStore>> rebuildAndOpen();

    // Calls `due` once, when the cluster can do without the node for the time of a rebuild, unless the host
    // is destroyed before. Meanwhile the node serves what it can read, and logs what it waits for.
    void awaitMomentToRebuild(NodeHost& host, const std::function<void()>& due);
    // False soon after a rebuild: a disk that keeps failing must not keep the node down.
    bool mayRebuildNow() const { return m_pauseEnds.hasExpired(); }
    quint64 rebuilds() const { return m_rebuilds; }

    // What an operator can do about a store that is refused as damaged.
    QString advice() const;

private:
    enum class Consent { None, Operator };

    Result<void> rebuild(Consent consent);
    Result<Opened> openDespite(Error refusal);
    QString whyRebuildWaits(const Node& node) const;
    std::chrono::milliseconds calmBeforeRebuild(const Node& node) const;
    void logDamage(const QString& reason);

    const cli::NodeOptions& m_options;
    Log& m_log;
    quint64 m_rebuilds = 0;
    std::chrono::minutes m_pause{1};
    QDeadlineTimer m_pauseEnds;
};

} // namespace ringmaster
