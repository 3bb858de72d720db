// SPDX-License-Identifier: GPL-3.0-or-later
// This node's copy of the UserDirectory, and the way to change the replicated one.
//
// Reads and writes need a majority of the key's primaries, whatever the cluster's R and W are. Requests never
// cause a read of their own: all that wait share one. On the node's thread; callbacks run later, from the
// event loop, and not after the cache is destroyed.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/log.h"
#include "nodecore/engine/node/services.h"
#include "nodecore/server/access/access_options.h"
#include "nodecore/server/access/user_directory.h"

#include <QTimer>

#include <deque>

namespace ringmaster {

// The reserved key of the directory.
const Key& userDirectoryKey();

class DirectoryCache : public QObject {
public:
    // All must outlive the cache.
    struct Ports {
        KeyService& keys;
        std::function<int()> replicas; // how many nodes hold each key now
        const Clock& clock;
        Log& log;
    };
    using Change = std::function<Result<void>(UserDirectory&)>;
    using Done = std::function<void(const Result<void>&)>;

    // On a closed node the cache begins to refresh itself.
    DirectoryCache(Ports ports, const AccessOptions& options);

    // Null if no read has succeeded within the grace.
    const UserDirectory* usable() const;
    // Changes whenever the content does; never 0.
    quint64 generation() const { return m_generation; }

    // Calls `done` with the outcome of a read that begins after this call.
    void refresh(Done done);
    // Applies the change to the latest directory and stores the result, one change after another. `change`
    // runs again if another node was faster.
    void change(Change change, Done done);
    size_t queuedChanges() const { return m_changes.size(); }

private:
    struct Read {
        UserDirectory directory;
        VersionVector context;
    };
    struct QueuedChange {
        Change change;
        Done done;
        int attempts = 0;
    };

    RequestOptions majority() const;
    void read(std::function<void(Result<Read>)> done);
    void adopt(const UserDirectory& directory, MonoTime asOf);
    void scheduleRefresh();
    void beginRefresh();
    void logOutcome(const Result<void>& outcome);
    void beginChange();
    void write(const Read& changed);
    void endChange(const Result<void>& outcome);

    Ports m_ports;
    AccessOptions m_options;
    UserDirectory m_directory;
    quint64 m_generation = 1;
    std::optional<MonoTime> m_asOf; // m_directory contains every change that was acknowledged before
    std::optional<MonoTime> m_lastRefresh;
    bool m_isRefreshing = false;
    bool m_hasWarned = false;
    std::vector<Done> m_waiting; // for the next refresh
    std::deque<QueuedChange> m_changes;
    QTimer m_timer;
};

} // namespace ringmaster
