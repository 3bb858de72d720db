// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster as one run of a script knows it: its members and their clients, the keys and roles of the
// script, and the faults that the run has injected. One thread; destroying it cancels its requests.
#pragma once

#include "nodecore/client/member_calls.h"
#include "nodecore/lab/scenario/cluster_port.h"
#include "nodecore/lab/scenario/fault_ledger.h"
#include "nodecore/lab/scenario/run_keys.h"
#include "nodecore/lab/scenario/tasks.h"

namespace ringmaster::scenario {

using Answer = ClientResult<ClientValue>;
using Answers = ClientResult<QList<Answer>>;

class RunCluster : public QObject {
public:
    // port and script: must outlive the object.
    RunCluster(ClusterPort& port, const Script& script);

    // The steps of opening, in this order.
    void readRing(const QList<QUrl>& nodes, const Done& done);
    void checkAbilities(const Done& done);
    void assignKeysAndRoles(const Done& done);
    // Starts another node, which gets the role "new".
    void join(const Done& done);

    ClusterPort& port() { return m_port; }
    const ClusterSnapshot& atStart() const { return m_cluster; }
    // In the order of the first key's walk around the ring.
    const QStringList& members() const { return m_members; }
    QStringList runningNodes() const;
    const Cast& cast() const { return m_cast; }
    FaultLedger& faults() { return m_faults; }
    // Begins the keys of the load, and keys without a short name.
    const QByteArray& randomName() const { return m_randomName; }
    const QList<RunKey>& keys() const { return m_keys; }
    const RunKey& keyOf(const Statement& statement) const;

    NodeClient& client(const QString& node) { return m_clients.of(node); }
    NodeClient& anyNode() { return m_anyNode; }
    // Returns options whose quorum is N, or the number of running nodes if that is smaller.
    ClientOptions fromAllReplicas() const;
    void readAll(const QList<Key>& keys, const std::function<void(const Answers&)>& done);

private:
    void addMember(const MemberSnapshot& member);

    ClusterPort& m_port;
    const Script& m_script;
    const QByteArray m_randomName;
    QList<RunKey> m_keys;
    NodeClient m_anyNode{{}};
    ClusterSnapshot m_cluster;
    QStringList m_members;
    MemberClients m_clients;
    Cast m_cast;
    FaultLedger m_faults;
};

} // namespace ringmaster::scenario
