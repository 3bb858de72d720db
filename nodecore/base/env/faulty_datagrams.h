// SPDX-License-Identifier: GPL-3.0-or-later
// Datagrams with the faults of a FaultyTransport: its cuts and losses apply to datagrams too, its delays do
// not. Datagrams can also be cut alone.
#pragma once

#include "nodecore/base/env/datagrams.h"
#include "nodecore/base/env/faulty_transport.h"

namespace ringmaster {

class FaultyDatagrams final : public Datagrams {
public:
    // Both references must outlive this object.
    FaultyDatagrams(Datagrams& under, FaultyTransport& links)
        : m_under(under)
        , m_links(links)
    {}

    void send(NodeId to, const QString& address, const QByteArray& datagram) override
    {
        const LinkFault fault = m_links.faultOf(to);
        if (!fault.cutOut && !fault.datagramsCutOut && !m_links.isLost(fault.loss))
            m_under.send(to, address, datagram);
    }

    // Returns false if a datagram from this peer must be dropped.
    bool admits(NodeId from) const
    {
        const LinkFault fault = m_links.faultOf(from);
        return !fault.cutIn && !fault.datagramsCutIn;
    }

private:
    Datagrams& m_under;
    FaultyTransport& m_links;
};

} // namespace ringmaster
