// SPDX-License-Identifier: GPL-3.0-or-later
// A STUB of a Consul agent, not Consul: the part of its documented HTTP API that a node uses. Services with a
// TTL check, their health, the key-value store with check-and-set, blocking queries, and one ACL token.
// registries_test runs the same cases against a real agent where there is one. Runs in the test's event loop.
#pragma once

#include <QDeadlineTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPointer>
#include <QRegularExpression>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTimer>
#include <QUrlQuery>

namespace ringmaster {

using namespace Qt::StringLiterals;

class ConsulStub {
public:
    ConsulStub(quint16 port, QByteArray token)
        : m_token(std::move(token))
    {
        if (!m_server.listen(QHostAddress::LocalHost, port))
            qFatal("the Consul stub cannot listen: %s", qPrintable(m_server.errorString()));
        QObject::connect(&m_server, &QTcpServer::newConnection, [this] {
            while (QTcpSocket* socket = m_server.nextPendingConnection()) {
                QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { read(*socket); });
                QObject::connect(socket, &QTcpSocket::disconnected, socket, &QObject::deleteLater);
            }
        });
        m_expiry.callOnTimeout([this] {
            for (Service& service : m_services) {
                if (service.deadline.hasExpired())
                    setStatus(service, u"critical"_s);
            }
        });
        m_expiry.start(100);
    }

    // Unlike Consul: from now on the health of every service is this body.
    void lieAboutHealth(const QByteArray& body)
    {
        m_lie = body;
        changed(m_health);
    }

private:
    struct Answer {
        int status = 200;
        QByteArray body = {};
        std::optional<quint64> index = {};
    };
    struct Service {
        QJsonObject definition;
        std::chrono::seconds ttl{0};
        QString status = {};
        QDeadlineTimer deadline = {};
    };
    // What a blocking query waits for.
    struct Table {
        quint64 index = 1;
        QList<std::pair<QPointer<QTcpSocket>, QUrl>> waiting;
    };

    void read(QTcpSocket& socket)
    {
        static const QRegularExpression lengthField(u"\r\nContent-Length: (\\d+)"_s,
                                                    QRegularExpression::CaseInsensitiveOption);
        const QByteArray bytes = socket.peek(socket.bytesAvailable());
        const qsizetype bodyAt = bytes.indexOf("\r\n\r\n") + 4;
        const QString head = QString::fromLatin1(bytes.left(bodyAt));
        const qsizetype size = bodyAt + lengthField.match(head).captured(1).toInt();
        if (bodyAt < 4 || bytes.size() < size)
            return;
        const QByteArray body = socket.read(size).mid(bodyAt);
        const QUrl url(head.section(u' ', 1, 1));
        if (!head.contains(u"\r\nX-Consul-Token: %1\r\n"_s.arg(QLatin1StringView(m_token)),
                           Qt::CaseInsensitive))
            return send(socket, {403, "ACL not found"});
        if (head.startsWith(u"PUT "))
            return send(socket, put(url, body));
        Table& table = url.path().startsWith(u"/v1/kv/") ? m_store : m_health;
        if (QUrlQuery(url).queryItemValue(u"index"_s).toULongLong() >= table.index)
            return table.waiting.append({&socket, url});
        send(socket, get(url));
        if (head.contains(u" HTTP/1.0\r\n"))
            socket.disconnectFromHost();
    }

    static void send(QTcpSocket& socket, const Answer& answer)
    {
        socket.write("HTTP/1.1 " + QByteArray::number(answer.status) + " Stub\r\n");
        if (answer.index)
            socket.write("X-Consul-Index: " + QByteArray::number(*answer.index) + "\r\n");
        socket.write("Content-Length: " + QByteArray::number(answer.body.size()) + "\r\n\r\n" + answer.body);
    }

    void changed(Table& table)
    {
        table.index = ++m_index;
        for (const auto& [socket, url] : std::exchange(table.waiting, {})) {
            if (socket)
                send(*socket, get(url));
        }
    }

    void setStatus(Service& service, const QString& status)
    {
        service.deadline.setRemainingTime(service.ttl);
        if (std::exchange(service.status, status) != status)
            changed(m_health);
    }

    Answer put(const QUrl& url, const QByteArray& body)
    {
        const QString path = url.path();
        const QString last = path.section(u'/', -1);
        if (path == u"/v1/agent/service/register") {
            const QJsonObject service = QJsonDocument::fromJson(body).object();
            const QJsonValue check = service[u"Check"];
            const std::chrono::seconds ttl(check[u"TTL"].toString().remove(u's').toInt());
            setStatus(m_services[service[u"ID"].toString()] = Service{service, ttl},
                      check[u"Status"].toString(u"critical"_s));
        } else if (path.startsWith(u"/v1/agent/service/deregister/")) {
            m_services.remove(last);
            changed(m_health);
        } else if (path.startsWith(u"/v1/agent/check/")) {
            const auto service = m_services.find(last.section(u':', 1));
            if (service == m_services.end())
                return {500, u"CheckID \"%1\" does not have associated TTL"_s.arg(last).toUtf8()};
            setStatus(*service, path.contains(u"/pass/") ? u"passing"_s : u"warning"_s);
        } else if (path.startsWith(u"/v1/kv/")) {
            const QString key = path.section(u'/', 3);
            if (url.query() == u"cas=0" && m_keys.contains(key))
                return {200, "false\n"};
            m_keys[key] = body;
            changed(m_store);
            return {200, "true\n"};
        } else {
            return {404};
        }
        return {};
    }

    Answer get(const QUrl& url) const
    {
        if (url.path().startsWith(u"/v1/kv/"))
            return keysBelow(url.path().section(u'/', 3));
        if (!url.path().startsWith(u"/v1/health/service/"))
            return {404};
        const bool onlyPassing = QUrlQuery(url).queryItemValue(u"passing"_s) == u"true";
        QJsonArray instances;
        for (const Service& service : m_services) {
            if (service.definition[u"Name"] != url.fileName() ||
                (onlyPassing && service.status != u"passing"))
                continue;
            QJsonObject shown = service.definition;
            shown.remove(u"Check");
            shown.insert(u"Service", shown.take(u"Name"));
            const QJsonArray checks{QJsonObject{{u"Status"_s, u"passing"_s}}, // the agent's own
                                    QJsonObject{{u"Status"_s, service.status}}};
            instances.append(QJsonObject{{u"Service"_s, shown}, {u"Checks"_s, checks}});
        }
        return {200, m_lie.value_or(QJsonDocument(instances).toJson()), m_health.index};
    }

    Answer keysBelow(const QString& prefix) const
    {
        QJsonArray pairs;
        for (const auto& [key, value] : m_keys.asKeyValueRange()) {
            if (key.startsWith(prefix))
                pairs.append(
                    QJsonObject{{u"Key"_s, key}, {u"Value"_s, QString::fromLatin1(value.toBase64())}});
        }
        if (pairs.isEmpty())
            return {404, {}, m_store.index};
        return {200, QJsonDocument(pairs).toJson(), m_store.index};
    }

    QByteArray m_token;
    quint64 m_index = 1;
    Table m_health;
    Table m_store;
    QMap<QString, Service> m_services; // by id
    QMap<QString, QByteArray> m_keys;
    std::optional<QByteArray> m_lie;
    QTimer m_expiry;
    QTcpServer m_server; // owns the sockets
};

} // namespace ringmaster
