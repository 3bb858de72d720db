// SPDX-License-Identifier: GPL-3.0-or-later
// Tells in sentences what happens in the cluster, from its event stream and from what has changed between two
// looks at it. What belongs together is one line: the cuts of a split, and equal events in a row. So are
// all failed requests, and all hints for one node, until something else happens.
#pragma once

#include "ui/flows/logs/log_model.h"
#include "ui/session/cluster_facts.h"

#include <QJsonObject>

namespace ringmaster {

class EventLog {
public:
    // timeline: gets the events, and must outlive the log.
    explicit EventLog(LogModel& timeline)
        : m_timeline(timeline)
    {}

    void takeFacts(const ClusterFacts& facts, qint64 nowMs);
    void takeMessage(const QJsonObject& message, qint64 nowMs);

private:
    struct Tally {
        qint64 beganMs = 0;
        qint64 lastMs = 0;
        qint64 number = 0; // of its event
        qint64 sum = 0;
    };

    // node: the one that the event is about; may be empty.
    LogRecord add(qint64 nowMs, const QString& words, const QString& node, LogEvent event = {});
    // Adds to the subject's line, which `words` writes for the sum so far.
    LogRecord tally(const QString& subject, qint64 count, LogRecord line,
                    const std::function<QString(qint64)>& words);
    void compare(const NodeRow& before, const NodeRow& now, qint64 nowMs);
    void compareNetwork(const ClusterFacts& facts, qint64 nowMs);

    LogModel& m_timeline;
    qint64 m_lastNumber = 0;
    QHash<QString, Tally> m_tallies;  // by subject, since the last change in the cluster
    std::optional<LogRecord> m_split; // the line of the present cuts
    QList<NodeRow> m_nodes;           // as last seen
    QString m_ring;                   // its digest
    QList<TokenSnapshot> m_tokens;    // of that ring
    QList<QStringList> m_sides;       // their members
    QList<CutLink> m_cuts;
    bool m_hasLooked = false;
};

} // namespace ringmaster
