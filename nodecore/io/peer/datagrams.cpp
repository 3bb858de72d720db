// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/peer/datagrams.h"

#include "nodecore/engine/membership/swim/message.h"
#include "nodecore/io/peer/datagram_keys.h"
#include "nodecore/io/stream/address.h"
#include "nodecore/io/stream/name_lookup.h"

#include <QNetworkDatagram>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int datagramsATurn = 128;
// A member that returns at a new address seems down for this long after DNS has the address.
constexpr qint64 lookUpEveryMs = 1000;

// Returns the address in the form that members use. An IPv4 address received through an IPv6 socket is shown
// as IPv4.
QString plain(const QHostAddress& address)
{
    bool isV4 = false;
    const quint32 v4 = address.toIPv4Address(&isV4);
    return isV4 ? QHostAddress(v4).toString() : address.toString();
}

} // namespace

PeerDatagrams::PeerDatagrams(QObject* parent)
    : QObject(parent)
{
    connect(&m_socket, &QUdpSocket::readyRead, this, &PeerDatagrams::readSome);
}

Result<void> PeerDatagrams::listen(const QHostAddress& address, quint16 port)
{
    m_socket.close();
    if (m_socket.bind(address, port, QAbstractSocket::DontShareAddress))
        return {};
    return failure(ErrorCode::Unavailable,
                   QStringLiteral("Cannot receive datagrams on %1: %2. If another program uses this UDP "
                                  "port, stop it, or choose another peer address.")
                       .arg(HostPort{address.toString(), port}.toString(), m_socket.errorString()));
}

void PeerDatagrams::setReceiver(Receiver receiver)
{
    m_receiver = std::move(receiver);
    readSome();
}

void PeerDatagrams::send(NodeId to, const QString& address, const QByteArray& datagram)
{
    const Place* place = placeOf(address);
    if (place == nullptr || place->host.isNull() || datagram.size() > maxBytes)
        return;
    if (const auto sent = m_keys ? m_keys->seal(to, datagram, std::chrono::steady_clock::now()) : datagram)
        (void)m_socket.writeDatagram(*sent, place->host, place->port); // may fail: datagrams may be lost
}

PeerDatagrams::Place* PeerDatagrams::placeOf(const QString& address)
{
    const auto found = m_places.find(address);
    if (found != m_places.end()) {
        if (found->lookedUp.isValid() && found->lookedUp.hasExpired(lookUpEveryMs))
            lookUp(address, address.left(address.lastIndexOf(QLatin1Char(':'))));
        return &*found;
    }
    const auto parsed = HostPort::parse(address);
    if (!parsed)
        return nullptr;
    if (m_places.size() >= maxPlaces)
        m_places.clear(); // Answers to forged addresses must not fill the memory.
    const QHostAddress numeric(parsed->host);
    Place* place = &*m_places.insert(address, {numeric, parsed->port, {}});
    if (numeric.isNull())
        lookUp(address, parsed->host);
    return place;
}

void PeerDatagrams::lookUp(const QString& address, const QString& name)
{
    m_places[address].lookedUp.invalidate();
    lookUpName(name, this, [this, address](const HostAddresses& addresses) {
        const auto place = m_places.find(address);
        if (place == m_places.end())
            return;
        place->lookedUp.start();
        if (!addresses)
            return; // the last address may still be right
        const auto usable =
            std::ranges::find(*addresses, m_socket.localAddress().protocol(), &QHostAddress::protocol);
        place->host = usable != addresses->end() ? *usable : addresses->first();
    });
}

void PeerDatagrams::readSome()
{
    for (int i = 0; i < datagramsATurn && m_receiver && m_socket.hasPendingDatagrams(); ++i) {
        const QNetworkDatagram datagram =
            m_socket.receiveDatagram(maxBytes + (m_keys ? DatagramKeys::addedBytes : 0) + 1);
        if (!datagram.isValid())
            return;
        const auto port = static_cast<quint16>(datagram.senderPort());
        const QByteArray bytes = datagram.data();
        if (const auto content = contentOf(bytes))
            m_receiver(HostPort{plain(datagram.senderAddress()), port}.toString(), *content);
    }
}

std::optional<QByteArrayView> PeerDatagrams::contentOf(QByteArrayView datagram)
{
    if (!m_keys)
        return datagram;
    const auto opened = m_keys->open(datagram, std::chrono::steady_clock::now());
    if (!opened || SwimMessage::senderOf(opened->content) != opened->from)
        return std::nullopt;
    return opened->content;
}

} // namespace ringmaster
