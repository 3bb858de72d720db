// SPDX-License-Identifier: GPL-3.0-or-later
// The port for messages to other nodes: complete messages, addressed by member id, over links that come and
// go.
//
// The transport opens links: it dials the addresses that it was given, exchanges handshakes, and then
// announces the link to the node. Messages over one link arrive in order or not at all. When a link breaks,
// messages in flight are lost and the node is told. Calls do not block. Single-threaded: all calls and
// announcements happen on the node's thread.
#pragma once

#include "nodecore/base/env/link_terms.h"
#include "nodecore/base/types.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <optional>

namespace ringmaster {

enum class SendResult {
    Queued,     // will arrive unless the link breaks
    NoLink,     // nothing was sent
    Overloaded, // the link's queue is full; nothing was sent
};

class Transport {
public:
    virtual ~Transport() = default;

    // message: one encoded wire message, without framing.
    [[nodiscard]] virtual SendResult send(NodeId to, const QByteArray& message) = 0;

    // Returns the terms for messages to this node; version 0 if there is no link.
    virtual LinkTerms termsWith(NodeId /*to*/) const { return {}; }
    bool isLinked(NodeId to) const { return termsWith(to).version != 0; }

    // Returns the protocol version that the whole cluster speaks (resources/manual/internals/formats.md);
    // nothing if that is the newest one because the transport knows no versions.
    virtual std::optional<quint16> versionInUse() const { return std::nullopt; }

    // Returns the number of bytes that wait to be sent to this node; 0 if there is no link or no queue.
    virtual qint64 queuedBytes(NodeId /*to*/) const { return 0; }

    // Sets the complete list of addresses ("host:port") to keep links with. Replaces the previous list.
    // Existing links with other members remain until they break.
    virtual void setPeers(const QList<QString>& addresses) = 0;
};

} // namespace ringmaster
