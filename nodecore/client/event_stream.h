// SPDX-License-Identifier: GPL-3.0-or-later
// Receives the events of a node over a WebSocket, with a limit for their size. An https address
// gets the credentials of the keyring.
#pragma once

#include <QElapsedTimer>
#include <QJsonObject>
#include <QObject>
#include <QUrl>
#include <QWebSocket>

#include <chrono>

namespace ringmaster {

class EventStream : public QObject {
    Q_OBJECT
public:
    static constexpr quint64 maxMessageBytes = 8 * 1024 * 1024;

    explicit EventStream(QObject* parent = nullptr);
    ~EventStream() override;

    // Connects to this node instead of the previous one. Does nothing if the stream already follows it.
    void follow(const QUrl& node);
    // Ends the connection without emitting lost().
    void close();
    // Returns true if an event has arrived within this time.
    bool isFlowing(std::chrono::milliseconds within) const;

Q_SIGNALS:
    void eventReceived(const QJsonObject& event);
    void lost(); // the connection has ended

private:
    void take(const QString& message);

    QWebSocket m_socket;
    QUrl m_node;
    bool m_open = false;
    QElapsedTimer m_sinceEvent;
    QElapsedTimer m_sinceAttempt;
};

} // namespace ringmaster
