// SPDX-License-Identifier: GPL-3.0-or-later
// A client that owns its keys, and sends one request at a time through any node. It leaves each key after a
// few writes, so that no later write hides a fault.
#pragma once

#include "tests/sim/judges.h"
#include "tests/sim/owners/key_model.h"
#include "tests/sim/owners/named_exceptions.h"
#include "tests/sim/owners/owners_tally.h"
#include "tests/sim/scenario.h"

#include <deque>
#include <functional>
#include <vector>

namespace ringmaster::sim {

inline constexpr QByteArrayView ownedStrictPrefix = "strict/";
inline constexpr QByteArrayView ownedIndexedPrefix = "indexed/";

class Owner {
public:
    // All must outlive the owner, and the owner the events in the cluster's queue.
    struct Ports {
        VirtualCluster& cluster;
        const Scenario& scenario;
        NamedExceptions& exceptions;
        Trace& trace;
        std::vector<Violation>& violations;
        OwnersTally& tally;
    };
    Owner(Ports ports, int number);
    Q_DISABLE_COPY_MOVE(Owner)

    void workUntil(MonoTime end);
    void nodeCrashed(int node);
    // The node that owes an answer.
    std::optional<int> awaitedNode() const { return m_awaited; }
    std::vector<QByteArray> keys() const;
    // Reads each key, and compares it with its model. REQUIRES: convergence, and short TTLs are over.
    void audit();

private:
    struct OwnedKey {
        Key key;
        int writesLeft = 0;
        KeyModel model = {};
        std::vector<EarlierWrite> latest = {}; // several after a split
        QStringList story = {};
        bool isJudged = true;

        bool isStrict() const { return key.bytes().startsWith(ownedStrictPrefix); }
    };

    MonoTime now() const { return m_ports.cluster.queue().now(); }
    void pause();
    void act();
    OwnedKey& pickKey();
    void askAnyNode(const std::function<void(Node&)>& ask);
    void readAndWrite(OwnedKey& owned, const OwnedWrite& write);
    void send(OwnedKey& owned, const OwnedWrite& write, const VersionVector& context);
    void acknowledged(OwnedKey& owned, const OwnedWrite& write, const PutResponse& response);
    void refused(OwnedKey& owned, const OwnedWrite& write, const RequestFailure& failure);
    bool mayUseOneDisk(const OwnedKey& owned) const;
    bool isOnlyOneDiskFull() const;
    NamedException exceptionFor(const OwnedKey& owned, const QuorumReport& report);
    void note(OwnedKey& owned, const QString& what);
    void giveUp(OwnedKey& owned, quint64 OwnersTally::*reason);
    void object(int rule, const OwnedKey& owned, const QString& what);

    Ports m_ports;
    int m_number;
    SeededRandom m_random;
    MonoTime m_end;
    std::deque<OwnedKey> m_keys;
    std::vector<OwnedKey*> m_inUse; // the first one was used last

    // Of the request that is under way.
    std::optional<int> m_awaited;
    OwnedKey* m_written = nullptr;
    bool m_mustSucceed = false;
    MonoTime m_decidedAt; // before the read of the context
    NamedExceptions::Outset m_outset;
};

} // namespace ringmaster::sim
