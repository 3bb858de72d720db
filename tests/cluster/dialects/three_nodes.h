// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster of three real ringnode processes, asked over HTTP as clients of an older system ask theirs.
#pragma once

#include "tests/cluster/ringnode_process.h"
#include "tests/support/answer_fields.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/patience.h"

#include <QTemporaryDir>

#include <array>

namespace ringmaster {

inline constexpr const char* jsonType = "application/json";
inline constexpr const char* formType = "application/x-www-form-urlencoded";

class ThreeNodes {
public:
    // arguments: for n1, n2 and n3, beside those that every node needs.
    [[nodiscard]] bool start(const std::array<QStringList, 3>& arguments = {})
    {
        for (size_t i = 0; i < m_nodes.size(); ++i) {
            const QString name = QStringLiteral("n%1").arg(i + 1);
            QStringList all = RingnodeProcess::alone(name, m_folder.filePath(name)) + arguments.at(i);
            if (i > 0)
                all += {QStringLiteral("--join"), m_nodes.front()->listening(QStringLiteral("peer"))};
            m_arguments.at(i) = all;
            if (!launch(i))
                return false;
        }
        return waitUntilSettled();
    }
    [[nodiscard]] bool restart(size_t node)
    {
        m_nodes.at(node)->signal(SIGTERM);
        return m_nodes.at(node)->waitForEnd() && launch(node) && waitUntilSettled();
    }
    // Returns when no other node reaches it.
    [[nodiscard]] bool kill(size_t node)
    {
        m_nodes.at(node)->signal(SIGKILL);
        return m_nodes.at(node)->waitForEnd() &&
               QTest::qWaitFor([&] { return !isReached(QStringLiteral("n%1").arg(node + 1)); }, patienceMs);
    }

    // body: sent with contentType, if that is given. Returns a JSON object in the answer, if it is one.
    QJsonObject ask(size_t node, const QByteArray& method, const QByteArray& path,
                    const QByteArray& body = {}, const QByteArray& contentType = {})
    {
        HttpApiClient client(port(node));
        const QByteArray fields = contentType.isEmpty() ? "" : "Content-Type: " + contentType + "\r\n";
        const QJsonObject answer = client.ask(method, path, body, {}, fields);
        last = client.last;
        return answer;
    }
    QJsonObject get(size_t node, const QByteArray& path) { return ask(node, "GET", path); }
    QJsonObject sendJson(size_t node, const QByteArray& method, const QByteArray& path,
                         const QJsonObject& body)
    {
        return ask(node, method, path, QJsonDocument(body).toJson(QJsonDocument::Compact), jsonType);
    }

    // Returns the status.
    int head(size_t node, const QByteArray& path)
    {
        HttpRawClient client(port(node));
        client.send("HEAD " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
        return client.next(true).status;
    }

    // host:port
    QByteArray address(size_t node) { return m_nodes.at(node)->listening(QStringLiteral("http")).toLatin1(); }
    quint16 port(size_t node) { return address(node).split(':').last().toUShort(); }
    RingnodeProcess& process(size_t node) { return *m_nodes.at(node); }

    RawAnswer last;

private:
    bool launch(size_t node)
    {
        m_nodes.at(node) = std::make_unique<RingnodeProcess>(m_arguments.at(node));
        return m_nodes.at(node)->waitForLog(QStringLiteral(" listening "));
    }
    bool waitUntilSettled()
    {
        return QTest::qWaitFor([this] { return isSettled(); }, patienceMs);
    }
    bool isReached(const QString& name)
    {
        for (size_t i = 0; i < m_nodes.size(); ++i) {
            if (!m_nodes.at(i)->isRunning())
                continue;
            const QJsonArray members = at(get(i, "/api/v1/members"), "members").toArray();
            for (const QJsonValue& each : members) {
                if (text(each.toObject(), "name") == name && at(each.toObject(), "reachable").toBool())
                    return true;
            }
        }
        return false;
    }
    // Every node can reach all others, and all see the same ring, which is not changing.
    bool isSettled()
    {
        std::set<QString> rings;
        for (size_t i = 0; i < m_nodes.size(); ++i) {
            const QJsonObject progress = get(i, "/api/v1/cluster/progress");
            if (!at(progress, "agreed").toBool() || at(progress, "changing").toBool())
                return false;
            rings.insert(text(progress, "digest"));
            const QJsonArray members = at(get(i, "/api/v1/members"), "members").toArray();
            for (const QJsonValue& each : members) {
                const QJsonObject member = each.toObject();
                const QString state = text(member, "state");
                if (!at(member, "reachable").toBool() || (state != u"READY" && state != u"STANDBY"))
                    return false;
            }
            if (members.size() != static_cast<qsizetype>(m_nodes.size()))
                return false;
        }
        return rings.size() == 1;
    }

    QTemporaryDir m_folder;
    std::array<QStringList, 3> m_arguments;
    std::array<std::unique_ptr<RingnodeProcess>, 3> m_nodes;
};

} // namespace ringmaster
