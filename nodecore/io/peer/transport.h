// SPDX-License-Identifier: GPL-3.0-or-later
// The Transport of a real node: one TCP connection between each two nodes.
//
// Either side may dial. Frames consist of a 4-byte big-endian length and that many bytes; a length above the
// limit closes the connection before memory is allocated. Everything sent in one turn of the event loop is
// written in one call. A link whose queue exceeds its limit accepts no messages until the queue is shorter.
// Failed attempts to dial are repeated after 100 ms to 2 s, with a random variation.
//
// The first frame in each direction is a Hello, starting with the node that dialled. A node that does not
// accept the other one sends a Refusal and closes the connection. Then each side sends an empty frame, the
// welcome. The member with the larger NodeId sends it first. The one with the smaller id sends it last and
// over only one connection at a time, which decides between simultaneous connections; it prefers the one that
// it dialled. See PeerLinks.
#pragma once

#include "nodecore/base/env/transport.h"
#include "nodecore/base/result.h"
#include "nodecore/io/peer/handler.h"
#include "nodecore/io/stream/memory_budget.h"
#include "nodecore/io/stream/socket_stream.h"

#include <QObject>

#include <memory>

class QTcpServer;

namespace ringmaster {

class DatagramKeys;
class PeerDialer;
class PeerLinks;

struct PeerTransportOptions {
    qsizetype maxFrameBytes = 72 * 1024 * 1024; // a sibling set of maximum size, and its envelope
    qsizetype maxHelloBytes = 4096;
    qsizetype maxQueuedBytes = 16 * 1024 * 1024; // per link; a single message may be larger
    // Limit for all links together: incomplete frames, and messages that were not accepted yet. It must allow
    // several frames of maximum size, because otherwise the link of their sender would be closed.
    qint64 maxHeldBytes = 256 * 1024 * 1024;
    Duration helloTimeout = std::chrono::seconds(5);
    StreamMaker makeStream = SocketStream::over;
    // Set in a closed cluster, and must outlive the transport. A peer must then prove its name with the
    // certificate of a node, and each link adds keys for the datagrams.
    DatagramKeys* datagramKeys = nullptr;
    ProtocolOffer speaks; // tests offer less, to simulate earlier versions
    int maxConnections = 2048;
};

class PeerTransport : public QObject, public Transport {
    Q_OBJECT
public:
    explicit PeerTransport(PeerTransportOptions options = {}, QObject* parent = nullptr);
    ~PeerTransport() override;

    // Binds the address for peers; port 0 picks a free one. Returns Unavailable, with what to do, if it is
    // not available. Peers wait in the system's queue until attach().
    [[nodiscard]] Result<void> listen(const QString& address);
    // From now on peers are refused at once, and do not wait in the system's queue.
    void stopListening();
    // The given host with the actual port; empty if not listening.
    QString listeningAddress() const;

    // Starts to accept and dial connections for the handler, which must outlive this object or be detached
    // with attach(nullptr). Detaching closes all links without calling the handler.
    void attach(PeerHandler* handler);

    [[nodiscard]] SendResult send(NodeId to, const QByteArray& message) override;
    LinkTerms termsWith(NodeId to) const override;
    std::optional<quint16> versionInUse() const override;
    qint64 queuedBytes(NodeId to) const override;
    void setPeers(const QList<QString>& addresses) override;
    // Sets further addresses to dial, besides those of setPeers(). Replaces the previous ones; links remain.
    void setSeeds(const QList<QString>& addresses);
    // Returns the node that has answered at this address: this node itself, or one whose link is up.
    std::optional<NodeId> nodeAt(const QString& address) const;

    // Replaces PeerTransportOptions::speaks. Links stay up and get new terms; a link without a common version
    // is closed.
    void setOffer(const ProtocolOffer& offer);
    // Sets what versionInUse() returns while the offer names none. The default is the offer's newest version.
    void assumeVersionInUse(quint16 version);

    int linkCount() const;
    // Bytes of all links that wait to be written.
    qint64 queuedBytes() const;
    HeldStats held() const;
    // Number of links, including accepted or dialled connections that are not links yet.
    int connectionCount() const;

private:
    void accept(int descriptor);
    void updateAccepting();
    void updateDialer();
    void startLinks(PeerHandler& handler);

    PeerTransportOptions m_options;
    std::optional<quint16> m_assumedVersion;
    QString m_host;
    QList<QString> m_addresses;
    QList<QString> m_seeds;
    // The dialer uses the links, so it is destroyed first.
    std::unique_ptr<PeerLinks> m_links;
    std::unique_ptr<PeerDialer> m_dialer;
    std::unique_ptr<QTcpServer> m_listener;
};

} // namespace ringmaster
