// SPDX-License-Identifier: GPL-3.0-or-later
// The port for datagrams to other nodes. A datagram arrives complete or not at all, in any order, perhaps
// twice. The sender does not learn of a loss.
//
// `to` names the receiver, `address` its "host:port" from the member record, or the address from which a
// datagram arrived. Calls do not block. Single-threaded, like Transport.
#pragma once

#include "nodecore/base/types.h"

#include <QByteArray>
#include <QString>

namespace ringmaster {

class Datagrams {
public:
    // Fits into an Ethernet frame of 1 500 bytes together with IPv6, UDP and a tunnel. If a datagram is
    // split, the loss of one fragment loses all of it.
    static constexpr qsizetype maxBytes = 1400;

    virtual ~Datagrams() = default;
    // Drops datagrams that are larger than maxBytes or cannot be sent now.
    virtual void send(NodeId to, const QString& address, const QByteArray& datagram) = 0;
};

} // namespace ringmaster
