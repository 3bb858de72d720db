// SPDX-License-Identifier: GPL-3.0-or-later
// Clients that write new keys and read them back without pause. A failed request is sent once more, to the
// next node; a second failure is recorded.
#pragma once

#include "nodecore/client/node_client.h"

namespace ringmaster {

class RetryingClients : public QObject {
public:
    explicit RetryingClients(const QList<QUrl>& nodes)
    {
        for (const QUrl& node : nodes)
            m_nodes.push_back(std::make_unique<NodeClient>(QList<QUrl>{node}));
        for (size_t client = 0; client < 2 * m_nodes.size(); ++client)
            writeNext();
    }

    void stop() { m_isStopping = true; }
    bool isIdle() const { return m_running == 0; }

    QList<Key> acknowledged; // each has its own name as its value
    int retries = 0;
    QStringList failures;

private:
    using Send = std::function<void(NodeClient&, ClientCallback<ClientValue>)>;

    void sendWithRetry(const Send& send, const ClientCallback<ClientValue>& done)
    {
        const size_t first = m_requests++ % m_nodes.size();
        send(*m_nodes[first], [this, first, send, done](const ClientResult<ClientValue>& answer) {
            if (answer)
                return done(answer);
            ++retries;
            send(*m_nodes[(first + 1) % m_nodes.size()],
                 [this, answer, done](ClientResult<ClientValue> again) {
                     if (!again)
                         failures.append(answer.error().message + QStringLiteral(" Then: ") +
                                         again.error().message);
                     done(std::move(again));
                 });
        });
    }

    void writeNext()
    {
        if (m_isStopping)
            return;
        ++m_running;
        const Key key = *Key::fromBytes("key " + QByteArray::number(m_keys++));
        sendWithRetry([this, key](NodeClient& node,
                                  auto done) { node.put(key, {.bytes = key.bytes()}, {}, {}, this, done); },
                      [this, key](const ClientResult<ClientValue>& written) {
                          if (!written)
                              return next();
                          acknowledged.append(key);
                          readBack(key);
                      });
    }

    void readBack(const Key& key)
    {
        sendWithRetry([this, key](NodeClient& node, auto done) { node.get(key, {}, this, done); },
                      [this, key](const ClientResult<ClientValue>& read) {
                          if (read && read->siblings.value(0).value != key.bytes())
                              failures.append(QString::fromUtf8("a read has missed " + key.bytes()));
                          next();
                      });
    }

    void next()
    {
        --m_running;
        writeNext();
    }

    std::vector<std::unique_ptr<NodeClient>> m_nodes;
    size_t m_requests = 0;
    int m_keys = 0;
    int m_running = 0;
    bool m_isStopping = false;
};

} // namespace ringmaster
