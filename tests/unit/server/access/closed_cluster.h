// SPDX-License-Identifier: GPL-3.0-or-later
// Closed nodes in the test's process, and clients that speak TLS to them.
#pragma once

#include "nodecore/server/api/dialects/bitacora/avro/server.h"
#include "tests/support/hosted_node.h"
#include "tests/support/http_raw_client.h"
#include "tests/support/patience.h"
#include "tests/support/test_pki.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QSslSocket>

namespace ringmaster {

inline std::unique_ptr<QTcpSocket> dialTls(const QString& address, const QSslConfiguration& configuration)
{
    auto socket = std::make_unique<QSslSocket>();
    socket->setSslConfiguration(configuration);
    socket->connectToHostEncrypted(QStringLiteral("127.0.0.1"), address.section(u':', -1).toUShort());
    return socket;
}

// The same from another loopback address, which the node takes for another machine.
inline std::unique_ptr<QTcpSocket> dialTlsFrom(const QString& source, const QString& address,
                                               const QSslConfiguration& configuration)
{
    auto socket = std::make_unique<QSslSocket>();
    socket->setSslConfiguration(configuration);
    socket->bind(QHostAddress(source));
    socket->connectToHostEncrypted(QStringLiteral("127.0.0.1"), address.section(u':', -1).toUShort());
    return socket;
}

inline std::unique_ptr<QTcpSocket> dialTlsFromElsewhere(const QString& address,
                                                        const QSslConfiguration& configuration)
{
    return dialTlsFrom(QStringLiteral("127.0.0.2"), address, configuration);
}

// line: "METHOD path". fields: each with its "\r\n".
inline QByteArray requestText(const QByteArray& line, const QByteArray& fields = {},
                              const QByteArray& body = {})
{
    const QByteArray length =
        body.isEmpty() ? "" : "Content-Length: " + QByteArray::number(body.size()) + "\r\n";
    return line + " HTTP/1.1\r\nHost: localhost\r\n" + fields + length + "\r\n" + body;
}

inline QByteArray bearer(const QByteArray& token)
{
    return "Authorization: Bearer " + token + "\r\n";
}

inline QByteArray basic(const QByteArray& user, const QByteArray& password)
{
    return "Authorization: Basic " + (user + ':' + password).toBase64() + "\r\n";
}

inline QByteArray textIn(const RawAnswer& answer, const char* field)
{
    return QJsonDocument::fromJson(answer.body)[QLatin1StringView(field)].toString().toUtf8();
}

// One kept connection.
class TlsCaller : public HttpRawClient {
public:
    TlsCaller(const QString& address, const QSslConfiguration& configuration, QByteArray fields = {})
        : HttpRawClient(dialTls(address, configuration))
        , m_fields(std::move(fields))
    {}

    RawAnswer call(const QByteArray& line, const QByteArray& body = {})
    {
        return ask(requestText(line, m_fields, body));
    }

private:
    QByteArray m_fields;
};

class ClosedCluster {
public:
    using Prepare = std::function<void(NodeHostOptions&)>;

    explicit ClosedCluster(int size, const Prepare& prepare = {})
    {
        for (int i = 1; i <= size; ++i) {
            const QString name = QStringLiteral("n%1").arg(i);
            const auto join =
                nodes.empty() ? QList<QString>() : QList<QString>{nodes[0]->host->peerAddress()};
            nodes.push_back(
                std::make_unique<HostedNode>(name, join, [&](NodeHostOptions& options, MemoryStore&) {
                    options.tls = pki.node(name);
                    options.node.replicas = size;
                    options.node.tokens = 4;
                    options.redisAddress = QStringLiteral("127.0.0.1:0");
                    if (checkAvroLibrary())
                        options.avroAddress = options.redisAddress;
                    options.access.passwordCost = {.memoryKib = 64, .passes = 1};
                    if (prepare)
                        prepare(options);
                }));
            if (!QTest::qWaitFor([this] { return isSettled(); }, patienceMs))
                qFatal("%s does not serve:\n%s", qPrintable(name), qPrintable(nodes.back()->log.join(u'\n')));
        }
    }

    NodeHost& host(size_t node = 0) { return *nodes[node]->host; }
    TlsCaller caller(const QByteArray& fields = {}, size_t node = 0)
    {
        return {host(node).httpAddress(), pki.clientConfiguration(), fields};
    }
    RawAnswer asRoot(const QByteArray& line, const QByteArray& body = {}, size_t node = 0)
    {
        return TlsCaller(host(node).httpAddress(), m_root).call(line, body);
    }

    // Creates the user, whose password is "secret of NAME", and returns a token.
    QByteArray addUser(const QByteArray& name, const QByteArray& role, const QByteArray& grants = "[]")
    {
        const QByteArray path = "PUT /api/v1/users/" + name;
        asRoot(path, R"({"role":")" + role + R"(","password":"secret of )" + name + "\"}");
        asRoot(path + "/grants", R"({"grants":)" + grants + '}');
        return textIn(addToken(name), "token");
    }
    RawAnswer addToken(const QByteArray& user, int seconds = 3600)
    {
        const RawAnswer made = asRoot("POST /api/v1/tokens", R"({"user":")" + user + R"(","ttl_s":)" +
                                                                 QByteArray::number(seconds) + '}');
        if (made.status != 200)
            qFatal("no token for %s: %s", user.constData(), made.body.constData());
        return made;
    }

    TestPki pki;
    std::vector<std::unique_ptr<HostedNode>> nodes;

private:
    bool isSettled() const
    {
        return std::all_of(nodes.begin(), nodes.end(), [this](const auto& each) {
            return each->node().status().isServing() &&
                   each->node().status().ring().nodes().size() == nodes.size();
        });
    }

    QSslConfiguration m_root = pki.clientConfiguration(pki.user(QStringLiteral("root")));
};

} // namespace ringmaster
