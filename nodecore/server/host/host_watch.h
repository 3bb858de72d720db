// SPDX-License-Identifier: GPL-3.0-or-later
// Compares a node and its store with what they were at the last look. Logs the changes of the store's health,
// and emits the host's signal for each change that the program must act on. On the node's thread.
#pragma once

#include "nodecore/engine/storage/store.h"

namespace ringmaster {

class Log;
class NodeHost;

class HostWatch {
public:
    // All must outlive the watch.
    HostWatch(NodeHost& host, const Store& store, Log& log);

    // Cheap if nothing has changed.
    void look();

private:
    void lookAtStore();

    NodeHost& m_host;
    const Store& m_store;
    Log& m_log;
    bool m_wasServing = false;
    bool m_wasRemoved = false;
    bool m_wasRejected = false;
    bool m_wasDamaged = false;
    StoreHealth::State m_lastHealth = StoreHealth::State::Ok;
};

} // namespace ringmaster
