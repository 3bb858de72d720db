// SPDX-License-Identifier: GPL-3.0-or-later
// Clients that read, overwrite and delete a few keys with strict quorums, and keep a ledger of what they were
// told.
//
// Every value is unique. A value is *owed* from its acknowledgement until a write that has seen it is sent.
// It is *dead* once such a write is acknowledged. The ledger knows nothing of dots, stores or members.
#pragma once

#include "tests/support/virtual_cluster.h"

#include <set>

namespace ringmaster::sim {

class LedgerClients {
public:
    struct Events {
        std::function<bool(int node)> mayAsk; // the node runs, as a member of the clients' cluster
        // A read has called a key absent, or lacked a value at the end, although the value is owed.
        std::function<void(const QString& what)> missed;
        std::function<void(const QString& what)> returned; // a dead value is back at the end
        std::function<void(const QString& what)> invented; // no client has written this value
    };

    // The cluster must outlive this object, and must not run after it is destroyed.
    LedgerClients(VirtualCluster& cluster, quint64 seed, Events events);

    void start();
    // Sends no further request. Requests under way end within their timeout.
    void stop() { ++m_shift; }
    // Reads every key from all its replicas and compares it with the ledger, which then continues from what
    // was found. Returns false if a read fails.
    [[nodiscard]] bool audit();

    const std::vector<QByteArray>& keys() const { return m_keys; }

private:
    struct Account {
        std::set<QByteArray> written;
        std::set<QByteArray> owed;
        std::set<QByteArray> overwritten; // seen by a write that was sent
        std::set<QByteArray> dead;
    };

    void nextLater();
    void read(int node, const QByteArray& key);
    void write(int node, const QByteArray& key, const SiblingSet& found);
    std::set<QByteArray> valuesIn(const QByteArray& key, const SiblingSet& found);

    VirtualCluster& m_cluster;
    SeededRandom m_random;
    Events m_events;
    std::vector<QByteArray> m_keys;
    std::map<QByteArray, Account> m_accounts;
    int m_writes = 0;
    int m_shift = 0; // requests are sent only for the present one
};

} // namespace ringmaster::sim
