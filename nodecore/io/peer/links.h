// SPDX-License-Identifier: GPL-3.0-or-later
// All connections between this node and others: their handshakes, the choice of one link per member, and the
// traffic over the links.
//
// If two members have several connections, the one with the smaller NodeId decides which of them becomes the
// link, so both agree: it sends its welcome last, and over only one connection at a time. It prefers a
// connection that it dialled itself if it knows of several at that moment. A working link is replaced only if
// the other side has restarted (another Hello::process) or has evidently lost the link: a member with a link
// does not complete a handshake that it dialled.
//
// The node that dialled sends its Hello first.
#pragma once

#include "nodecore/base/env/transport.h"
#include "nodecore/io/peer/handler.h"
#include "nodecore/io/peer/link.h"
#include "nodecore/io/peer/strangers.h"
#include "nodecore/io/peer/transport.h"
#include "nodecore/io/stream/turn_end.h"

#include <QHash>
#include <QSet>

#include <vector>

namespace ringmaster {

class PeerLinks final : public QObject, private PeerConnection::Owner {
    Q_OBJECT
public:
    // handler: must outlive this object. The destructor closes all connections without calling it.
    PeerLinks(const PeerTransportOptions& options, PeerHandler& handler);
    ~PeerLinks() override;

    // Takes ownership of a connected descriptor. dialledAddress: empty for accepted connections.
    void adopt(int descriptor, const QString& dialledAddress);
    [[nodiscard]] SendResult send(NodeId to, const QByteArray& message);
    void setOffer(const ProtocolOffer& offer); // see PeerTransport::setOffer

    // See PeerTransport::nodeAt().
    std::optional<NodeId> nodeAt(const QString& address) const;
    LinkTerms termsWith(NodeId member) const;
    int linkCount() const { return static_cast<int>(m_up.size()); }
    int connectionCount() const { return static_cast<int>(m_links.size()); }
    qint64 queuedBytes() const;
    qint64 queuedBytes(NodeId to) const;
    HeldStats held() const { return m_budget.stats(); }

Q_SIGNALS:
    // A dialled connection has ended. lasted: it was a working link for longer than a moment.
    void dialledConnectionEnded(const QString& address, bool lasted);
    void linkLost();

private:
    using Stage = PeerLink::Stage;

    void frameArrived(PeerConnection& from, QByteArrayView frame) override;
    void connectionLost(PeerConnection& from, const QString& why) override;

    void introduceTo(PeerLink& link);
    void updateOffer(PeerLink& link);
    void updateArrived(PeerLink& link, const ProtocolOffer& offer);
    bool renewTerms(PeerLink& link);
    void helloArrived(PeerLink& link, QByteArrayView frame);
    std::optional<Error> judge(const Hello& peer) const;
    void welcomeArrived(PeerLink& link, QByteArrayView frame);
    void refusalArrived(PeerLink& link, const Refusal& refusal);
    void refuse(PeerLink& link, const Error& error);
    bool isClosed() const { return m_options.datagramKeys != nullptr; }
    bool isStranger(const PeerLink& link) const;
    bool addDatagramSession(PeerLink& link);

    bool decidesFor(const PeerLink& link) const { return m_self.node < link.peer.node; }
    bool isSameProcessUp(const Hello& peer) const;
    void decide(NodeId member);
    PeerLink* preferred(NodeId member) const;
    bool keepsExisting(const PeerLink& candidate) const;
    void goUp(PeerLink& link);
    void forgetRefusalsOf(const PeerLink& link);

    // descriptor: of the new connection.
    bool makeRoom(int descriptor, bool isAccepted);
    void push(PeerLink& link, const QByteArray& message);
    void flushTurn();
    void dropBroken(PeerLink& link, const QString& why);
    void remove(PeerLink& link, const QString& why);
    bool report(QHash<QString, QString>& last, const PeerLink& link, const QString& line);

    PeerTransportOptions m_options;
    PeerHandler& m_handler;
    Hello m_self;
    MemoryBudget m_budget;
    bool m_isOutOfDescriptors = false;
    StrangerLog m_strangers;
    std::vector<PeerLink*> m_links; // in order of creation; children of this object
    QHash<NodeId, PeerLink*> m_up;
    QHash<QString, NodeId> m_memberAt; // by dialled address
    QSet<QString> m_ownAddresses;
    QHash<QString, QString> m_lastRefusal;   // last logged refusal, by PeerLink::identity()
    QHash<QString, QString> m_lastRefusedBy; // the same for refusals by the peer
    std::vector<PeerLink*> m_dirty;
    std::vector<PeerLink*> m_flushing; // kept only to reuse its memory
    TurnEnd m_turnEnd;
};

} // namespace ringmaster
