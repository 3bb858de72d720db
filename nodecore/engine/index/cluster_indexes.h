// SPDX-License-Identifier: GPL-3.0-or-later
// The cluster's indexes as one node knows them: stores the catalog, lets the builder follow it, and exchanges
// the catalog and the builder's progress with all peers. A cluster that never had an index sends nothing.
#pragma once

#include "nodecore/engine/index/expired_names.h"
#include "nodecore/engine/index/index_builder.h"
#include "nodecore/engine/index/index_catalog.h"
#include "nodecore/engine/request/range_request.h"

#include <map>
#include <vector>

namespace ringmaster {

class ClusterIndexes {
public:
    // Writes nothing before start().
    explicit ClusterIndexes(const IndexPorts& ports);
    // founding: see IndexCatalog::found().
    void start(const QByteArrayList& founding);

    // See IndexService.
    void add(const QByteArray& prefix, Store::WriteDone done);
    void remove(const QByteArray& prefix, Store::WriteDone done);
    std::vector<IndexView> views() const;
    const QByteArrayList& prefixes() const { return m_prefixes; }

    IndexBuilder& builder() { return m_builder; }

    void handle(NodeId from, const wire::IndexState& state);
    void becameReachable(NodeId peer) const { sendState({peer}); }
    void linkLost(NodeId peer) { m_states.erase(peer); }

private:
    void commit(const IndexCatalog& next, Store::WriteDone done);
    void refresh();
    wire::IndexState ownState() const;
    void announceNews();
    void sendState(const std::vector<NodeId>& peers) const;
    IndexView::OnMember progressOf(NodeId member, const QByteArray& prefix) const;

    const IndexPorts& m_ports;
    IndexBuilder m_builder{m_ports, [this] { announceNews(); }};
    ExpiredNames m_expired{m_ports};
    IndexCatalog m_catalog;
    bool m_isUnstored = false; // the store has refused the catalog
    QByteArrayList m_prefixes;
    wire::IndexState m_announced;
    std::map<NodeId, wire::IndexState> m_states; // the latest of each reachable peer
    TimerId m_refresh;
};

} // namespace ringmaster
