// SPDX-License-Identifier: GPL-3.0-or-later
// One connection to a node: TCP for an http address, TLS for an https address. Connects once.
//
// This class decides when credentials may be sent: only after the node's certificate was verified. An http
// address never gets any, also not on loopback, because a node without TLS asks for none.
#pragma once

#include "nodecore/io/httpclient/node_request.h"

#include <QHostAddress>
#include <QTcpSocket>
#include <QUrl>

#include <memory>
#include <optional>

class QSslSocket;

namespace ringmaster {

class Credentials;

class NodeSocket : public QObject {
    Q_OBJECT
public:
    // credentials: for an https address; null is Credentials::anonymous().
    NodeSocket(const QUrl& node, std::shared_ptr<const Credentials> credentials);
    ~NodeSocket() override;

    void open();
    bool isReady() const;
    bool isClosed() const;
    const std::shared_ptr<const Credentials>& credentials() const { return m_credentials; }

    // Returns the bytes of the request, with Host and Authorization. REQUIRES: isReady().
    QByteArray serialised(const NodeRequest& request) const;
    void write(const QByteArray& bytes);
    QByteArray readAll() { return m_socket->readAll(); }
    void close();
    void abort();

    // After ended(): the reason if TLS has failed. The node has then read no request.
    std::optional<NodeFailure> tlsFailure() const;
    QString errorString() const;

Q_SIGNALS:
    void ready();
    void readyRead();
    void ended(); // by an error, or by the node

private:
    void lookUpHost();
    void connectToNextAddress();
    void connectTo(const QString& host, quint16 port);
    void takeError();

    QUrl m_node;
    QByteArray m_hostField;
    std::shared_ptr<const Credentials> m_credentials;
    std::unique_ptr<QTcpSocket> m_socket;
    QSslSocket* m_tls = nullptr; // the same socket, for an https address
    // The context of the lookup and of the attempts at its addresses; null when they are over.
    std::unique_ptr<QObject> m_opening;
    QList<QHostAddress> m_untried;
    QString m_lookupProblem;
    bool m_isConnected = false; // TCP has connected
    bool m_wasReady = false;
    QString m_refusal; // why the node has refused the client's certificate
};

} // namespace ringmaster
