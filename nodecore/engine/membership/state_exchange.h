// SPDX-License-Identifier: GPL-3.0-or-later
// Exchanges each node's view of the cluster (wire::RingState): the change of the ring that it sees, whether
// it has the data for it, which members it cannot reach, and whether it grants the peer a part of its lease.
#pragma once

#include "nodecore/engine/membership/changes/absences.h"
#include "nodecore/engine/membership/exchange/store_check.h"
#include "nodecore/engine/membership/exchange/table_exchange.h"

namespace ringmaster {

class StateExchange {
public:
    // All references must outlive this object.
    StateExchange(const MemberRecords& records, const ClusterPicture& picture, Absences& absences,
                  const TableExchange& tables, const StoreCheck& stores, const PeerWatch& watch,
                  const Clock& clock, Transport& transport)
        : m_records(records)
        , m_picture(picture)
        , m_absences(absences)
        , m_tables(tables)
        , m_stores(stores)
        , m_watch(watch)
        , m_clock(clock)
        , m_transport(transport)
    {}

    void sendTo(NodeId peer) { send(peer, false, {}); }
    void ask(NodeId peer) { send(peer, true, {}); } // also tells
    void sendToAll();                               // all linked peers
    void askAll();
    void answer(NodeId peer, const wire::RingState& question);
    // Returns true if this node's progress has changed since it last told its peers.
    bool hasNews() const { return m_picture.change().own() != m_lastReport; }

private:
    void send(NodeId to, bool wantsReply, std::optional<MonoTime> question);

    const MemberRecords& m_records;
    const ClusterPicture& m_picture;
    Absences& m_absences;
    const TableExchange& m_tables;
    const StoreCheck& m_stores;
    const PeerWatch& m_watch;
    const Clock& m_clock;
    Transport& m_transport;
    RingChange::Report m_lastReport;
};

} // namespace ringmaster
