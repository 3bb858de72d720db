// SPDX-License-Identifier: GPL-3.0-or-later
// Reads and writes at a steady rate through all running nodes, so that there is something to watch.
//
// The keys have a prefix of their own, and are removed when the traffic ends. Each value also expires by
// itself, in case the window is killed or a node is away then. GUI thread.
//
// The traffic makes no conflicts, not even in a split: each write or delete carries the context of the key's
// previous write. A write that fails but may exist gives no context, so a new key takes the place of its key.
#pragma once

#include "nodecore/admin/bulk/key_remover.h"
#include "ui/session/session.h"

#include <QElapsedTimer>

namespace ringmaster {

class Traffic : public QObject {
    Q_OBJECT
public:
    static constexpr int keyCount = 400;
    static constexpr std::chrono::minutes valuesLast{10};

    // session: must outlive the traffic.
    explicit Traffic(Session& session);

    const QByteArray& prefix() const { return m_prefix; }
    int rate() const { return m_rate; }
    // perSecond: 0 ends the traffic and removes its keys.
    void setRate(int perSecond);
    // Nothing is being sent or removed.
    bool isIdle() const { return m_rate == 0 && m_inFlight == 0 && !m_remover; }

Q_SIGNALS:
    void changed(); // rate() or isIdle()
    void said(const QString& message);

private:
    struct Cell {
        std::optional<Key> key; // chosen by the first write
        QByteArray context;     // of the last write; empty before the first has succeeded
        bool isInFlight = false;
    };
    struct DoubtfulWrite {
        Key key;
        QByteArray value;
        QString node;
    };

    void beat();
    void send(const QString& node);
    void write(Cell& cell, const QString& node);
    void endRequest(Cell& cell, const ClientResult<ClientValue>& result);
    void removeKeys();
    void removeIfKnown(const DoubtfulWrite& write);
    void endRemoval();

    Session& m_session;
    const QByteArray m_prefix;
    std::vector<Cell> m_cells{keyCount};
    QList<DoubtfulWrite> m_doubtful; // at most keyCount; the keys of further ones expire
    qint64 m_keysUsed = 0;
    int m_rate = 0;
    int m_inFlight = 0;
    qint64 m_turns = 0;
    double m_due = 0; // requests
    QElapsedTimer m_sinceBeat;
    QTimer m_beat;
    Retries m_retries{std::chrono::seconds(2)};
    std::unique_ptr<KeyRemover> m_remover;
    int m_notRemoved = 0;
    QString m_refusal; // why the user may not send these requests
};

} // namespace ringmaster
