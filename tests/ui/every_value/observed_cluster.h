// SPDX-License-Identifier: GPL-3.0-or-later
// Real nodes, and an observer that writes and reads their keys with nothing but a socket and the HTTP API.
// A step that fails throws, which fails the present row of the test.
#pragma once

#include "tests/cluster/ringnode_process.h"
#include "tests/support/patience.h"
#include "tests/ui/every_value/value.h"

#include <QJsonDocument>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QUrl>

#include <csignal>
#include <functional>
#include <memory>
#include <stdexcept>
#include <vector>

namespace ringmaster::every_value {

inline constexpr int longestRequestMs = 60'000; // the most that a node accepts

inline void require(bool isSo, const QString& problem)
{
    if (!isSo)
        throw std::runtime_error(problem.toStdString());
}

inline void waitUntil(const char* what, const std::function<bool()>& isSo)
{
    require(QTest::qWaitFor(isSo, patienceMs), u"Waited in vain until %1."_s.arg(QLatin1StringView(what)));
}

// Returns all that the server sends until it closes the connection. address: HOST:PORT
inline QByteArray exchange(const QString& address, const QByteArray& request)
{
    QTcpSocket socket;
    socket.connectToHost(address.section(u':', 0, 0), address.section(u':', 1).toUShort());
    require(socket.waitForConnected(patienceMs), address + u": "_s + socket.errorString());
    socket.write(request);
    socket.waitForDisconnected(patienceMs);
    return socket.readAll();
}

class ObservedCluster {
public:
    static constexpr QLatin1StringView strictPrefix{"strict/"};
    static constexpr int maxValueBytes = 4096;
    enum class Prefixes { Strict, None };

    // Each of the nodes holds every key.
    ObservedCluster(int nodes, Prefixes prefixes)
        : m_replicas(QString::number(nodes))
    {
        QStringList founding{u"--first-start"_s};
        if (prefixes == Prefixes::Strict)
            founding << u"--strict"_s << strictPrefix;
        launch(founding);
        for (int more = nodes - 1; more > 0; --more)
            addNode();
        awaitRest();
    }

    // Returns when the node has joined the ring.
    void addNode()
    {
        launch({u"--join"_s, address(u"peer"_s)});
        awaitRest();
    }
    // Stops the oldest node, and returns its data folder.
    QString stopNode()
    {
        m_nodes.front().process->signal(SIGTERM);
        require(m_nodes.front().process->waitForEnd(), u"The node does not stop."_s);
        const QString stopped = folder();
        m_nodes.erase(m_nodes.begin());
        return stopped;
    }

    void indexAllKeys() const
    {
        waitUntil("the index is complete", [this] {
            const QJsonObject answer = ask(m_nodes.front(), "PUT", u"indexes?prefix="_s);
            return answer[u"indexes"][0][u"complete"].toBool();
        });
    }

    // Of the oldest node.
    QString address(const QString& port) const { return m_nodes.front().process->listening(port); }
    QString url() const { return u"http://"_s + address(u"http"_s); }
    QString folder() const { return m_folder.filePath(m_nodes.front().name); }

    Value read(const QString& key) const
    {
        const QJsonObject answer = readAnswer(key);
        return {versionsIn(answer[u"siblings"].toArray()), answer.contains(u"version")};
    }
    // Replaces nothing of an ordinary key.
    void add(const QString& key, const Version& version) const { write("PUT", key, version, {}); }
    void replace(const QString& key, const Version& version) const
    {
        write("PUT", key, version, contextOf(key));
    }
    void remove(const QString& key) const { write("DELETE", key, {}, contextOf(key)); }
    // Makes the update of becomes::updatedWith(). held: the JSON of the key's counter, set or map.
    void update(const QString& key, const QByteArray& held, const QByteArray& digits) const
    {
        QString path = u"counter/%1?by="_s.arg(key) + QString::fromLatin1(digits) + u'&';
        QByteArray body;
        if (held.startsWith('[')) {
            path = u"set/%1?"_s.arg(key);
            body = R"({"add":[")" + digits + R"("]})";
        } else if (held.startsWith('{')) {
            path = u"map/%1?"_s.arg(key);
            body = R"({"set":{")" + digits + R"(":")" + digits + R"("}})";
        }
        const QJsonObject answer =
            ask(m_nodes.front(), "POST", path + u"timeout_ms=%1"_s.arg(longestRequestMs), {}, body);
        require(answer.contains(u"dot"), u"Updating %1: %2"_s.arg(key, answer[u"message"].toString()));
    }

private:
    struct Member {
        QString name;
        std::unique_ptr<RingnodeProcess> process;
    };

    void launch(const QStringList& options)
    {
        const QString name = u"n%1"_s.arg(++m_launched);
        const QString common =
            u"--replicas %1 --max-value-bytes %2 --durability relaxed --history 4 --change-log 8M --redis 127.0.0.1:0"_s;
        auto node = std::make_unique<RingnodeProcess>(RingnodeProcess::alone(name, m_folder.filePath(name)) +
                                                      common.arg(m_replicas).arg(maxValueBytes).split(u' ') +
                                                      options);
        require(node->waitUntilServing(), node->log());
        m_nodes.push_back({name, std::move(node)});
    }

    void awaitRest() const
    {
        waitUntil("the ring is at rest", [this] {
            return std::ranges::all_of(m_nodes, [](const Member& node) {
                const QJsonObject progress = ask(node, "GET", u"cluster/progress"_s);
                return progress[u"agreed"].toBool() && !progress[u"changing"].toBool();
            });
        });
        waitUntil("strict keys can be read", [this] {
            return ask(m_nodes.front(), "GET", u"kv/"_s + strictPrefix).contains(u"context");
        });
    }

    static QJsonObject ask(const Member& node, const QByteArray& method, const QString& path,
                           const QByteArray& fields = {}, const QByteArray& body = {})
    {
        const QByteArray head = method + " /api/v1/" + path.toUtf8() + " HTTP/1.0\r\nHost: localhost\r\n" +
                                fields + "Content-Length: " + QByteArray::number(body.size()) + "\r\n\r\n";
        const QByteArray answer = exchange(node.process->listening(u"http"_s), head + body);
        return QJsonDocument::fromJson(answer.mid(answer.indexOf("\r\n\r\n"))).object();
    }

    QJsonObject readAnswer(const QString& key) const
    {
        const QJsonObject answer =
            ask(m_nodes.front(), "GET", u"kv/%1?timeout_ms=%2"_s.arg(key).arg(longestRequestMs));
        require(answer.contains(u"context"), u"Reading %1: %2"_s.arg(key, answer[u"message"].toString()));
        return answer;
    }
    QByteArray contextOf(const QString& key) const
    {
        return readAnswer(key)[u"context"].toString().toLatin1();
    }

    void write(const QByteArray& method, const QString& key, const Version& version,
               const QByteArray& context) const
    {
        QString path = u"kv/%1?timeout_ms=%2&w=%3"_s.arg(key, QString::number(longestRequestMs), m_replicas);
        if (version.ttl != 0s)
            path += u"&ttl_s=%1"_s.arg(version.ttl.count());
        QByteArray fields = "X-Ring-Context: " + context + "\r\n";
        if (!version.type.isEmpty())
            fields += "Content-Type: " + version.type + "\r\n";
        const QJsonObject answer = ask(m_nodes.front(), method, path, fields, version.bytes);
        require(answer.contains(u"dot"), u"Writing %1: %2"_s.arg(key, answer[u"message"].toString()));
    }

    QTemporaryDir m_folder;
    QString m_replicas;
    int m_launched = 0;
    std::vector<Member> m_nodes;
};

} // namespace ringmaster::every_value
