// SPDX-License-Identifier: GPL-3.0-or-later
// Clients that write new keys and read them back without pause, over connections that they keep where they
// may. They never repeat a request, so every failure is seen.
#pragma once

#include "nodecore/io/httpclient/node_pool.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace ringmaster {

class SteadyClients {
public:
    static constexpr int count = 4;

    struct Failure {
        QByteArray method;
        QByteArray target;
        int status = 0; // 0: no answer
        QString detail;
    };

    explicit SteadyClients(QUrl server)
        : m_server(std::move(server))
    {
        for (NodePool& client : m_clients)
            write(client);
    }

    int requests() const { return m_requests; }
    QList<Failure> takeFailures() { return std::exchange(m_failures, {}); }

private:
    void write(NodePool& client)
    {
        const QByteArray target = "/api/v1/kv/key-" + QByteArray::number(m_keys++);
        send(client, {"PUT", target, {}, target},
             [this, &client, target](const QByteArray&) { read(client, target); });
    }

    // A write that the load balancer has repeated would be a second sibling.
    void read(NodePool& client, const QByteArray& target)
    {
        send(client, {"GET", target, {}, {}}, [this, &client, target](const QByteArray& body) {
            const QJsonArray siblings = QJsonDocument::fromJson(body)[u"siblings"].toArray();
            if (siblings.size() != 1 || siblings[0][u"value"].toString().toUtf8() != target)
                m_failures.append({"GET", target, 200, QString::fromUtf8(body)});
            write(client);
        });
    }

    void send(NodePool& client, const NodeRequest& request,
              const std::function<void(const QByteArray&)>& next)
    {
        client.send(m_server, request, std::chrono::seconds(30),
                    [this, &client, request, next](const NodeResult& answer) {
                        ++m_requests;
                        if (answer && answer->status == 200)
                            return next(answer->body);
                        m_failures.append(
                            {request.method, request.target, answer ? answer->status : 0,
                             answer ? QString::fromUtf8(answer->body).simplified() : answer.error().detail});
                        write(client);
                    });
    }

    const QUrl m_server;
    int m_keys = 0;
    int m_requests = 0;
    QList<Failure> m_failures;
    std::array<NodePool, count> m_clients;
};

} // namespace ringmaster
