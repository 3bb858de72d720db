// SPDX-License-Identifier: GPL-3.0-or-later
// A connection to another node, from its handshake to its end. PeerLinks controls it.
#pragma once

#include "nodecore/engine/wire/hello.h"
#include "nodecore/io/peer/connection.h"
#include "nodecore/io/peer/datagram_keys.h"

#include <QElapsedTimer>
#include <QTimer>

namespace ringmaster {

class PeerLink final : public PeerConnection {
    Q_OBJECT
public:
    enum class Stage {
        AwaitHello,   // if this node dialled, its Hello has been sent
        AwaitWelcome, // the peer is known and accepted; its welcome is missing
        Ready,        // only if this node decides: both sides have accepted each other
        Up,
        Refused, // a Refusal is being sent
    };

    // dialledAddress: empty for accepted connections.
    PeerLink(Owner& owner, MemoryBudget& budget, std::unique_ptr<ByteStream> stream, qsizetype maxHelloBytes,
             QString dialledAddress, QObject* parent);

    bool wasDialled() const { return !dialled.isEmpty(); }
    // Returns a name for the log, from what is known about the peer so far.
    QString description() const;
    // Returns a name that stays the same when the peer connects again.
    QString identity() const;

    const QString dialled;
    const QString remoteHost;
    Stage stage = Stage::AwaitHello;
    ProtocolOffer offered; // sent in this node's Hello
    Hello peer;            // valid from AwaitWelcome on, like `terms`
    LinkTerms terms;
    DatagramSessionId datagramSession; // only in a closed cluster
    QTimer deadline;
    QElapsedTimer upSince;
    bool isDirty = false; // messages were added in this turn of the event loop
};

} // namespace ringmaster
