// SPDX-License-Identifier: GPL-3.0-or-later
// A kept-alive HTTP/1.1 connection to a node. Handles one request at a time, and never sends a request twice.
//
// QNetworkAccessManager is unsuitable: it repeats a request when a kept-alive connection breaks, and a
// repeated write leaves an unwanted sibling.
#pragma once

#include "nodecore/io/httpclient/node_socket.h"
#include "nodecore/io/httpclient/response_parser.h"

#include <QObject>
#include <QTimer>

#include <chrono>
#include <functional>

namespace ringmaster {

class NodeConnection : public QObject {
    Q_OBJECT
public:
    using Done = std::function<void(NodeResult)>;

    explicit NodeConnection(QUrl node, QObject* parent = nullptr);

    // Sends the request, after connecting if necessary. REQUIRES: !isBusy(). Calls done exactly once, from
    // the event loop. done may delete this object only with deleteLater(). credentials: see NodeSocket; a
    // connection that was made with other ones is replaced.
    void send(NodeRequest request, const std::shared_ptr<const Credentials>& credentials,
              std::chrono::milliseconds timeout, Done done);

    bool isBusy() const { return static_cast<bool>(m_done); }
    // Returns true if the connection is idle and open, so that a request needs no new connection.
    bool isOpen() const { return !isBusy() && m_socket && m_socket->isReady(); }

    static constexpr qsizetype maxAnswerBytes = 64 * 1024 * 1024;
    static constexpr std::chrono::milliseconds connectTimeout{2000};
    static constexpr std::chrono::milliseconds connectTimeoutWithTls{5000};

private:
    void connected();
    void readAnswer();
    void ended();
    void timedOut();
    void fail(const NodeFailure& failure);
    void finish(NodeResult result);

    QUrl m_node;
    std::unique_ptr<NodeSocket> m_socket;
    QTimer m_timer;
    HttpResponseParser m_parser{maxAnswerBytes};
    NodeRequest m_request; // until it is sent
    bool m_sent = false;
    std::chrono::milliseconds m_timeout{0};
    Done m_done;
};

} // namespace ringmaster
