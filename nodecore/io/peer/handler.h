// SPDX-License-Identifier: GPL-3.0-or-later
// The user of a PeerTransport: usually a Node (see NodeHost), or a test.
#pragma once

#include "nodecore/base/env/log.h"
#include "nodecore/base/result.h"
#include "nodecore/engine/wire/hello.h"

#include <QByteArrayView>

#include <optional>

namespace ringmaster {

// Called on the transport's thread, from its event loop. Callbacks may call send(), setPeers() and
// setOffer(), but must not destroy or detach the transport, or run an event loop.
class PeerHandler {
public:
    virtual ~PeerHandler() = default;

    // Returns the Hello of this node. Its node id and process number never change.
    virtual Hello hello() const = 0;
    // Called for the hello of every other node, before judge().
    virtual void greeted(const Hello& /*peer*/) {}
    // Returns why this node refuses the peer, which is told the reason; nothing if the peer is accepted.
    [[nodiscard]] virtual std::optional<Error> judge(const Hello& peer) const = 0;
    // Each member has at most one link, so linkUp and linkDown of a member alternate.
    virtual void linkUp(const Hello& peer) = 0;
    virtual void linkDown(NodeId peer) = 0;
    // The peer has replaced the offer of its Hello while the link is up.
    virtual void offerChanged(NodeId /*peer*/, const ProtocolOffer& /*offer*/) {}
    // message: valid only during the call. Returning false closes the link.
    [[nodiscard]] virtual bool receive(NodeId from, QByteArrayView message) = 0;

    // This node dialled the address, and one of the two nodes refused the other. Called only when the reason
    // changes.
    virtual void refused(const QString& address, const Refusal& why) = 0;
    // The link to the peer at this address broke or could not be opened. why: for example "Connection
    // refused". Called only when the reason changes.
    virtual void linkFailed(const QString& /*address*/, const QString& /*why*/) {}
    virtual void logged(const LogEntry& entry) = 0;
};

} // namespace ringmaster
