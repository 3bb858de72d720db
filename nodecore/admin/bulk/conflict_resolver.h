// SPDX-License-Identifier: GPL-3.0-or-later
// Resolves the siblings of many keys by one rule, in two steps: preview() reads the keys and decides, and
// apply() writes exactly what was decided. A key that has changed in between is left alone. Asynchronous, on
// one thread. Use an object for one preview.
#pragma once

#include "nodecore/admin/bulk/history_finder.h"
#include "nodecore/admin/bulk/merge_rule.h"
#include "nodecore/client/batch/key_batcher.h"

namespace ringmaster {

struct KeyResolution {
    static constexpr qsizetype shownBytes = 200;
    static constexpr qsizetype shownSiblings = 8;

    enum class State : quint8 {
        Unread,
        Decided,    // apply() writes the resolution; `why` may hold a caveat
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
    qint64 readAtMs = 0;     // since the preview began
};

class ConflictResolver : public QObject {
    Q_OBJECT
public:
    static constexpr int maxInFlight = 64;
    static constexpr qint64 maxDecidedBytes = 64 * 1024 * 1024; // further keys stay undecided

    // cluster: with its tokens. nodes: take the reads and writes.
    ConflictResolver(const ClusterSnapshot& cluster, const QList<QUrl>& nodes, ActorNames actors,
                     QObject* parent = nullptr);

    // finished() follows each of these two, from the event loop. REQUIRES: !isBusy(); each key once.
    void preview(const QList<Key>& keys, const MergeRule& rule);
    void apply();
    // Begins no further key. Requests under way still end, and finished() follows.
    void cancel() { m_todo.clear(); }

    bool isBusy() const { return m_isBusy; }
    double share() const; // of the running step, 0 to 1
    const QList<KeyResolution>& keys() const { return m_keys; }
    qsizetype count(KeyResolution::State state) const;

Q_SIGNALS:
    void keyDone(qsizetype index);
    void finished();

private:
    void beginStep(KeyResolution::State of);
    void beginMore();
    void read(qsizetype index);
    void decide(qsizetype index, const ClientValue& present, const QList<ClientVersion>& history);
    void write(qsizetype index);
    void finish(qsizetype index, KeyResolution::State state, const QString& why = {});

    KeyBatcher m_batcher;
    NodeClient m_client; // for deletes: a batch has no conditional ones
    HistoryFinder m_histories;
    ActorNames m_actors;
    MergeRule m_rule;
    QList<KeyResolution> m_keys;
    QList<qsizetype> m_todo; // indices in m_keys
    QElapsedTimer m_clock;
    qsizetype m_stepSize = 0;
    qint64 m_decidedBytes = 0;
    int m_pending = 0;
    bool m_isBusy = false;
};

} // namespace ringmaster
