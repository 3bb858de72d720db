// SPDX-License-Identifier: GPL-3.0-or-later
// Fault injection for one node: wraps its ports and keeps the current faults. Used only if fault injection is
// enabled; see NodeHostOptions::faultInjection, and the faults in resources/manual/clients/http-api.md.
//
// Runs on the node's thread. The owner calls timePassed() at nextDue(), and reports broken links to
// transport().
#pragma once

#include "nodecore/base/env/faulty_clock.h"
#include "nodecore/base/env/faulty_datagrams.h"
#include "nodecore/server/api/fault_port.h"

#include <QTimer>

namespace ringmaster {

class NodeFaults final : public FaultPort {
public:
    // All references must outlive this object.
    NodeFaults(const Clock& clock, Random& random, Transport& transport, Datagrams& datagrams, Store& store);

    // The ports for the node.
    FaultyClock& clock() { return m_clock; }
    FaultyTransport& transport() { return m_transport; }
    FaultyDatagrams& datagrams() { return m_datagrams; }
    FaultyStore& store() { return m_store; }

    [[nodiscard]] Result<void> apply(const FaultBody& body, const ClusterSight& cluster) override;
    void writeInto(JsonWriter& json, const ClusterSight& cluster) const override;

    void timePassed();
    std::optional<MonoTime> nextDue() const;

private:
    FaultyClock m_clock;
    FaultyTransport m_transport;
    FaultyDatagrams m_datagrams;
    FaultyStore m_store;
    QTimer m_pauseTimer;
    Duration m_pause{0};
};

} // namespace ringmaster
