// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/peer_port.h"

#include "nodecore/engine/membership/swim/message.h"
#include "nodecore/engine/node/node.h"
#include "nodecore/io/stream/reserved_port.h"
#include "nodecore/server/host/node_faults.h"
#include "nodecore/server/host/upgrade/cluster_protocol.h"

#include <utility>

namespace ringmaster {

PeerPort::PeerPort(const PeerTransportOptions& options, Log& log)
    : m_log(log)
    , m_transport(options)
{
    if (options.datagramKeys)
        m_datagrams.sealWith(*options.datagramKeys);
}

Result<void> PeerPort::listen(const HostPort& wanted, const QHostAddress& resolved)
{
    const auto listenOn = [&](quint16 port) -> Result<void> {
        if (auto taken = m_datagrams.listen(resolved, port); !taken)
            return taken;
        return m_transport.listen(HostPort{wanted.host, port}.toString());
    };
    if (wanted.port != 0)
        return listenOn(wanted.port);
    // TCP chooses the port. A free UDP port may be a ReservedPort, which the listener would take over.
    constexpr int attempts = 16;
    Result<void> listening;
    for (int i = 0; i < attempts; ++i) {
        const Result<ReservedPort> reserved = ReservedPort::on(resolved);
        if (!reserved)
            return std::unexpected(reserved.error());
        listening = listenOn(reserved->port());
        if (listening)
            break;
    }
    return listening;
}

void PeerPort::start(Receivers receivers)
{
    m_to = std::move(receivers);
    m_transport.attach(this);
    m_datagrams.setReceiver([this](const QString& from, QByteArrayView datagram) {
        if (!m_to.faults || m_to.faults->datagrams().admits(SwimMessage::senderOf(datagram)))
            m_to.node->receiveDatagram(from, datagram);
    });
}

void PeerPort::close()
{
    m_datagrams.setReceiver({});
    m_transport.attach(nullptr);
}

Hello PeerPort::hello() const
{
    return m_to.node->hello();
}

void PeerPort::greeted(const Hello& peer)
{
    m_to.node->greeted(peer);
}

std::optional<Error> PeerPort::judge(const Hello& peer) const
{
    return m_to.node->judge(peer);
}

void PeerPort::linkUp(const Hello& peer)
{
    m_to.protocol->peerOffers(peer.node, peer.offer);
    m_to.node->linkUp(peer);
}

void PeerPort::offerChanged(NodeId peer, const ProtocolOffer& offer)
{
    m_to.protocol->peerOffers(peer, offer);
}

void PeerPort::linkDown(NodeId peer)
{
    m_to.protocol->linkDown(peer);
    if (m_to.faults)
        m_to.faults->transport().linkLost(peer);
    m_to.node->linkDown(peer);
}

bool PeerPort::receive(NodeId from, QByteArrayView message)
{
    const bool isLost = m_to.faults && !m_to.faults->transport().admits(from);
    return isLost || m_to.node->receive(from, message);
}

void PeerPort::refused(const QString& address, const Refusal& why)
{
    m_to.node->refused(address, why);
    m_to.refused(address, why);
}

void PeerPort::linkFailed(const QString& address, const QString& why)
{
    m_to.node->linkFailed(address, why);
}

void PeerPort::logged(const LogEntry& entry)
{
    m_log.write(entry);
}

} // namespace ringmaster
