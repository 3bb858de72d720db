// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and writes many keys with few requests: takes single calls, and sends them in batches.
//
// A batch is sent at the end of a turn of the event loop, if it is full or little is under way. Batches grow
// while they are answered quickly, and shrink while they are not, so that a slow cluster can answer before
// the time is over. Large values travel by themselves.
// Each call runs its callback exactly once, unless the batcher is destroyed first.
#pragma once

#include "nodecore/client/node_client.h"

#include <QElapsedTimer>
#include <QTimer>

#include <deque>
#include <memory>
#include <vector>

namespace ringmaster {

class KeyBatcher : public QObject {
    Q_OBJECT
public:
    // Spreads the batches over the nodes. If a node fails, its batches go to the others.
    // reading, writing: the options of all reads and of all writes; their idempotency ids are ignored.
    KeyBatcher(const QList<QUrl>& nodes, ClientOptions reading, ClientOptions writing,
               QObject* parent = nullptr);
    ~KeyBatcher() override;

    // REQUIRES: no other call for this key is under way. This holds for all functions.
    void get(const Key& key, ClientCallback<ClientValue> done);
    // idempotencyId: as in ClientOptions; may be empty.
    void put(const Key& key, const WholeValue& value, const QByteArray& ringContext,
             const QByteArray& idempotencyId, ClientCallback<ClientValue> done);
    // Like put(), with ClientOptions::ifUnchanged.
    void putIfUnchanged(const Key& key, const WholeValue& value, const QByteArray& ringContext,
                        const QByteArray& idempotencyId, ClientCallback<ClientValue> done);
    void overwrite(const Key& key, const WholeValue& value, ClientCallback<ClientValue> done);
    void remove(const Key& key, const QByteArray& ringContext, const QByteArray& idempotencyId,
                ClientCallback<ClientValue> done);

private:
    using Done = ClientCallback<ClientValue>;
    using Results = QList<ClientResult<ClientValue>>;
    struct Call {
        ClientBatchEntry entry;
        Done done;
    };
    struct Batch {
        QList<ClientBatchEntry> entries;
        std::vector<Done> done; // one for each entry
        QElapsedTimer clock;
    };

    void add(std::deque<Call>& to, ClientBatchEntry entry, Done done);
    void sendWaiting();
    bool mayBeSent(const std::deque<Call>& waiting) const;
    void sendSome(std::deque<Call>& waiting);
    void answered(Batch& batch, const ClientResult<Results>& results);
    void adaptSize(const ClientResult<Results>& results, std::chrono::milliseconds took);
    void sendSingly(const ClientBatchEntry& entry, Done done);
    NodeClient& nextNode();

    std::vector<std::unique_ptr<NodeClient>> m_nodes; // each tries another node first
    size_t m_nextNode = 0;
    ClientOptions m_reading;
    ClientOptions m_writing;
    std::deque<Call> m_reads;  // waiting
    std::deque<Call> m_writes; // waiting
    QTimer m_endOfTurn;
    size_t m_full;      // entries of a full batch
    qsizetype m_bytes;  // of their keys and values, at most
    int m_inFlight = 0; // batches
};

} // namespace ringmaster
