// SPDX-License-Identifier: GPL-3.0-or-later
// The Datagrams of a real node: a UDP socket with the same port number as the TCP port for peers.
//
// A datagram goes to the last known address of its host name, and starts a new lookup if that address is
// older than a second. Datagrams to a name that was never resolved are lost. Anybody may send datagrams, so
// each turn of the event loop reads only a limited number. Their content cannot be trusted unless they are
// sealed.
#pragma once

#include "nodecore/base/env/datagrams.h"
#include "nodecore/base/result.h"

#include <QElapsedTimer>
#include <QHash>
#include <QHostAddress>
#include <QObject>
#include <QUdpSocket>

#include <functional>
#include <optional>

namespace ringmaster {

class DatagramKeys;

class PeerDatagrams final : public QObject, public Datagrams {
    Q_OBJECT
public:
    using Receiver = std::function<void(const QString& fromAddress, QByteArrayView datagram)>;

    explicit PeerDatagrams(QObject* parent = nullptr);

    // Binds the port; 0 picks a free one. May be called again if the port turned out to be unsuitable.
    // Returns Unavailable if the port is not available.
    [[nodiscard]] Result<void> listen(const QHostAddress& address, quint16 port);
    quint16 port() const { return m_socket.localPort(); }

    // Sets the function that gets each datagram, from the event loop. Without one, datagrams wait in the
    // system's buffer or are lost there.
    void setReceiver(Receiver receiver);

    // From now on seals each datagram, and silently drops those that the keys do not open or that name
    // another sender than the keys do. Datagrams to a member without keys are lost. keys must outlive this
    // object.
    void sealWith(DatagramKeys& keys) { m_keys = &keys; }

    void send(NodeId to, const QString& address, const QByteArray& datagram) override;

private:
    struct Place {
        QHostAddress host; // null until the name is resolved
        quint16 port = 0;
        QElapsedTimer lookedUp; // invalid for a numeric address, and during a lookup
    };
    static constexpr qsizetype maxPlaces = 8192;

    Place* placeOf(const QString& address);
    void lookUp(const QString& address, const QString& name);
    void readSome();
    std::optional<QByteArrayView> contentOf(QByteArrayView datagram);

    QUdpSocket m_socket;
    Receiver m_receiver;
    DatagramKeys* m_keys = nullptr;
    QHash<QString, Place> m_places;
};

} // namespace ringmaster
