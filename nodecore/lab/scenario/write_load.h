// SPDX-License-Identifier: GPL-3.0-or-later
// The load of "load start": one client that rewrites a fixed set of keys through all nodes in turn, and
// remembers what was acknowledged. At most 100 writes a second. Each value is the number of its write.
// Writes that wait for a cut link do not hold up the others, but a key has one write at a time.
#pragma once

#include "nodecore/client/node_client.h"

#include <QTimer>

namespace ringmaster::scenario {

class WriteLoad : public QObject {
public:
    static constexpr int keyCount = 200;
    static constexpr int mostInFlight = 64;

    // prefix: of the keys; must be unused. nextNode: returns the node for the next write, or null if none
    // runs; the client must outlive this object.
    WriteLoad(QByteArray prefix, std::function<NodeClient*()> nextNode);

    void start() { m_beat.start(); }
    // Writes that are under way continue; see isWriting().
    void stop() { m_beat.stop(); }
    bool isWriting() const { return m_inFlight > 0; }

    qint64 acknowledged() const { return m_acknowledged; }
    qint64 failed() const { return m_failed; }
    const QString& lastError() const { return m_lastError; }

    struct Written {
        Key key;
        QByteArray context = {};
        qint64 number = 0; // of the last acknowledged write; 0: none
        bool isInFlight = false;
    };
    // All keys that the load may have left in the cluster.
    const QList<Written>& written() const { return m_written; }
    // Returns true if the read has the last acknowledged write of the key, or a later one.
    static bool isKept(const Written& written, const ClientValue& read);

private:
    void writeNext();

    const QByteArray m_prefix;
    const std::function<NodeClient*()> m_nextNode;
    QList<Written> m_written;
    qint64 m_acknowledged = 0;
    qint64 m_failed = 0;
    QString m_lastError;
    qint64 m_turns = 0;
    int m_inFlight = 0;
    QTimer m_beat;
};

} // namespace ringmaster::scenario
