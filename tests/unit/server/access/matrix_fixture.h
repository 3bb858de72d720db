// SPDX-License-Identifier: GPL-3.0-or-later
// For matrix_test: a closed node with a user of each role, and the ways to come to it.
#pragma once

#include "tests/support/patience.h"
#include "tests/unit/server/access/door_requests.h"

#include <QRegularExpression>

namespace ringmaster {

// Each is also the name of a user. "none" has grants.
inline const QByteArrayList roles{"none", "reader", "writer", "operator", "admin"};
inline const QByteArray cartGrants =
    R"([{"prefix":"cart/","role":"writer"},{"prefix":"shop/","role":"reader"}])";
inline const QByteArray reservedInUrl = "%FFringmaster%2Fusers";

// Indexed by Permission: whether each of `roles` has it.
inline constexpr const char* holdersOf[] = {"xxxxx", "xxxxx", "xxxxx", "x.xxx",
                                            ".xxxx", "..xxx", "...xx", "....x"};

// The unknown parameter makes a permitted request fail with 400, so no handler runs.
inline QByteArray probeOf(const RouteFigures& route, const QByteArray& fields)
{
    static const QRegularExpression parameter(QStringLiteral(R"(\{[^}]*\})"));
    const QByteArray path = QString::fromUtf8(route.path).replace(parameter, QStringLiteral("x")).toUtf8();
    // The Rails dialect ignores unknown parameters, but not a repeated one.
    const char* repeated = path.startsWith("/node/") ? "&correlation_id=1&correlation_id=2" : "";
    return requestText(route.method.toByteArray() + ' ' + path + "?probe=1" + repeated, fields);
}

// Repeats the request until it gets this status or the connection ends. Returns false if neither happens.
inline bool becomes(TlsCaller& caller, const QByteArray& line, int status)
{
    return QTest::qWaitFor([&] { return caller.call(line).status == status || caller.hasEnded(); },
                           patienceMs);
}

class MatrixFixture {
protected:
    struct Proof {
        TlsFiles files;
        QByteArray fields; // of the request's head
    };

    void startWithUsers()
    {
        m_cluster = std::make_unique<ClosedCluster>(1, [](NodeHostOptions& options) {
            options.http.allowedOrigins = {QStringLiteral("https://app.example.org")};
            options.http.mayBeCleared = true;
            options.node.history.versions = 4;
        });
        for (const QByteArray& role : roles) {
            m_tokens[role] = m_cluster->addUser(role, role, role == "none" ? cartGrants : "[]");
            m_tokens[role + " expired token"] = textIn(m_cluster->addToken(role, 1), "token");
            const RawAnswer revoked = m_cluster->addToken(role);
            m_tokens[role + " revoked token"] = textIn(revoked, "token");
            QCOMPARE(m_cluster->asRoot("DELETE /api/v1/tokens/" + textIn(revoked, "id")).status, 200);
        }
        QTRY_COMPARE(call("admin expired token", {"GET /api/v1/whoami"}).status, 401);
    }

    RawAnswer call(const QByteArray& user, const KeyRequest& request)
    {
        const QByteArray type = request.body.startsWith('{') ? "Content-Type: application/json\r\n" : "";
        if (!m_kept)
            m_kept.reset(new TlsCaller(m_cluster->caller()));
        const RawAnswer answer =
            m_kept->ask(requestText(request.line, bearer(m_tokens.at(user)) + type, request.body));
        if (answer.has("Connection: close"))
            m_kept.reset();
        return answer;
    }

    std::unique_ptr<QTcpSocket> dialAs(const QString& address, const char* user = nullptr)
    {
        const TestPki& pki = m_cluster->pki;
        return dialTls(address,
                       pki.clientConfiguration(user ? pki.user(QLatin1StringView(user)) : TlsFiles()));
    }

    bool isAnswered(const QByteArray& user, const std::vector<KeyRequest>& requests, int status)
    {
        return std::all_of(requests.begin(), requests.end(), [&](const KeyRequest& request) {
            const RawAnswer answer = call(user, request);
            if (answer.status != status)
                qWarning("%s: %d %s", request.line.constData(), answer.status, answer.body.constData());
            return answer.status == status;
        });
    }

    // way: a column of the matrix, such as "expired token". Certificates come from pki.
    Proof proofOf(const QByteArray& user, const QByteArray& way, const TestPki& pki) const
    {
        const QString name = QString::fromUtf8(user);
        if (way == "node's certificate")
            return {pki.node(name), {}};
        if (way.endsWith("certificate") || way == "wrong authority")
            return {pki.user(name, way == "expired certificate" ? -1 : 1), {}};
        if (way == "password")
            return {{}, basic(user, "secret of " + user)};
        if (way == "TLS")
            return {};
        return {{}, bearer(m_tokens.at(way.endsWith(" token") ? user + ' ' + way : user))};
    }

    std::unique_ptr<HttpRawClient> dial(const QByteArray& way, const QSslConfiguration& configuration)
    {
        if (way == "plain bytes")
            return std::make_unique<HttpRawClient>(m_cluster->nodes[0]->httpPort());
        return std::make_unique<HttpRawClient>(dialTls(m_cluster->host().httpAddress(), configuration));
    }

    // Asks whoami from another address than 127.0.0.1.
    RawAnswer fromElsewhere(const QByteArray& fields)
    {
        return HttpRawClient(dialTlsFromElsewhere(m_cluster->host().httpAddress(),
                                                  m_cluster->pki.clientConfiguration()))
            .ask(requestText("GET /api/v1/whoami", fields));
    }

    std::unique_ptr<ClosedCluster> m_cluster;
    std::unique_ptr<TlsCaller> m_kept;         // call() shares one connection, which saves handshakes
    std::map<QByteArray, QByteArray> m_tokens; // by "ROLE", "ROLE expired token" and "ROLE revoked token"
};

} // namespace ringmaster
