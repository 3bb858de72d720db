// SPDX-License-Identifier: GPL-3.0-or-later
// Resolves the siblings of many keys by one rule, with two jobs. The dry run reads the keys and decides. The
// real job gets its keys, and writes exactly what was decided. A key that has changed in between is left
// alone.
#pragma once

#include "nodecore/admin/bulk/history_finder.h"
#include "nodecore/admin/bulk/jobs/bulk_job.h"
#include "nodecore/admin/bulk/merge_rule.h"
#include "nodecore/client/batch/key_batcher.h"

namespace ringmaster {

struct KeyResolution {
    static constexpr qsizetype shownBytes = 200;
    static constexpr qsizetype shownSiblings = 8;

    enum class State : quint8 {
        Unread,
        Decided,    // the real job writes the resolution; `why` may hold a caveat
        Undecided,  // see `why`
        NoConflict, // the key has at most one value
        Written,
        Changed, // since the preview; nothing was written
        Failed,  // see `why`
    };

    Key key;
    State state = State::Unread;
    int siblingCount = 0;
    QList<ClientSibling> siblings = {}; // the first shownSiblings, with the first shownBytes of each value
    Resolution resolution = {};
    QString why = {};
    QByteArray context = {}; // of the preview's read
    QElapsedTimer sinceRead = {};
};

class ResolveJob : public BulkJob {
    Q_OBJECT
public:
    static constexpr qint64 maxDecidedBytes = qint64{64} << 20; // further keys stay undecided

    struct Request {
        QList<Key> keys; // each once
        MergeRule rule;
        ActorNames actors;
    };
    // Makes the dry run. cluster: with its tokens.
    ResolveJob(const ClusterSnapshot& cluster, const QList<QUrl>& nodes, Request request,
               std::chrono::milliseconds patience = usualPatience);
    // Makes the real job. REQUIRES: the dry run is finished.
    std::unique_ptr<ResolveJob> realJob() const;

    const QList<KeyResolution>& keys() const { return m_keys; }
    qsizetype count(KeyResolution::State state) const;

Q_SIGNALS:
    void keyDone(qsizetype index);

private:
    struct Step {
        qsizetype index = 0; // in m_keys
        Backoff backoff = {};
        bool mayBeStored = false; // a write has failed, but may have been carried out
    };
    using StepPtr = std::shared_ptr<Step>;

    ResolveJob(const QList<QUrl>& nodes, QList<KeyResolution> decided, std::chrono::milliseconds patience);

    bool beginMore() override;
    bool isIdle() const override { return m_pending == 0; }
    double share() const override { return shareOf(m_next - m_pending, m_keys.size()); }

    void read(const StepPtr& step);
    void decide(const StepPtr& step, const ClientValue& present, const QList<ClientVersion>& history);
    void write(const StepPtr& step);
    void lookForOwnWrite(const StepPtr& step);
    void retryWrite(const StepPtr& step, const ClientError& error);
    void finish(const StepPtr& step, KeyResolution::State state, const QString& why = {});

    KeyBatcher m_batcher;
    std::unique_ptr<HistoryFinder> m_histories; // only in the dry run
    ActorNames m_actors;
    MergeRule m_rule;
    QList<KeyResolution> m_keys;
    qsizetype m_next = 0; // index of the first key that has not begun
    qint64 m_decidedBytes = 0;
    int m_pending = 0;
};

} // namespace ringmaster
