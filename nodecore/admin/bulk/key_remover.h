// SPDX-License-Identifier: GPL-3.0-or-later
// Deletes many keys in parallel. Each delete carries the context of a read, so later writes survive. But a
// context cannot name a part of a counter, so a counter that has moved since the remover's read goes whole.
#pragma once

#include "nodecore/admin/bulk/removed_key.h"
#include "nodecore/admin/bulk/retries.h"
#include "nodecore/admin/bulk/write_options.h"
#include "nodecore/client/batch/key_batcher.h"

#include <QObject>

#include <memory>

namespace ringmaster {

struct KeyToRemove {
    QByteArray key;
    std::optional<QByteArray> context = {}; // of an earlier read; without it the key is read first
};

class KeyRemover : public QObject {
    Q_OBJECT
public:
    static constexpr int maxInFlight = 2000;

    // Spreads the keys over the nodes. If a node fails, its keys go to the others.
    // retries: must outlive the remover.
    KeyRemover(const QList<QUrl>& nodes, Retries& retries, Writes writes = Writes::Real);

    // While hasRoom() is false, further keys queue in memory: stop adding.
    bool hasRoom() const { return m_pending < maxInFlight; }
    bool isIdle() const { return m_pending == 0; }
    // REQUIRES: a valid key that is not being removed.
    void add(const KeyToRemove& key);

Q_SIGNALS:
    // What a KeyReviver needs, if the remover has read values of the key. The delete is sent afterwards,
    // unless the retries are cancelled by then.
    void aboutToRemove(const ringmaster::RemovedKey& removed);
    // wasAbsent: the remover's read has found no value.
    void keyRemoved(const QByteArray& key, bool wasAbsent);
    // The remover has given the key up before a delete, because the retries are cancelled.
    void keySpared();
    // The key may still exist.
    void keyFailed(const QByteArray& key, const ringmaster::ClientError& error);

private:
    struct Job {
        KeyToRemove todo;
        QByteArray name;            // idempotency id of the retries; empty before the first one
        QList<RemovedValue> values; // that its reads have returned
        Backoff backoff;
        int conflicts = 0; // with updates of its counter
        bool hasMergingValue = false;
        bool wasAbsent = false;
        bool hasSentDelete = false;
        bool hasMore = false; // the read did not show all siblings, so its context does not cover them
    };
    using JobPtr = std::shared_ptr<Job>;

    void attempt(const JobPtr& job);
    void remove(const JobPtr& job);
    void failUnlessAbsent(const JobPtr& job, const ClientError& refusal);
    void removeWhole(const JobPtr& job);
    void retryOrFail(const JobPtr& job, const ClientError& error);
    void finishRemoved(const JobPtr& job);

    Retries& m_retries;
    const Writes m_writes;
    KeyBatcher m_keys;
    NodeClient m_client;
    int m_pending = 0;
};

} // namespace ringmaster
