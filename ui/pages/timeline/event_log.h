// SPDX-License-Identifier: GPL-3.0-or-later
// Tells in sentences what happens in the cluster, from its event stream and from what has changed between two
// looks at it. What belongs together is one line: the cuts of a split, failed requests in a row, and equal
// events.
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
    // node: the one that the event is about; may be empty.
    void add(qint64 nowMs, const QString& words, const QString& node, LogEvent event = {});
    void compare(const NodeRow& before, const NodeRow& now, qint64 nowMs);
    void compareNetwork(const ClusterFacts& facts, qint64 nowMs);

    LogModel& m_timeline;
    qint64 m_lastNumber = 0;
    LogRecord m_latest;               // as it was first told
    qint64 m_repeats = 0;             // of m_latest
    std::optional<LogRecord> m_split; // the line of the present cuts
    QList<NodeRow> m_nodes;           // as last seen
    QString m_ring;                   // its digest
    QList<TokenSnapshot> m_tokens;    // of that ring
    QList<QStringList> m_sides;       // their members
    QList<CutLink> m_cuts;
    bool m_hasLooked = false;
};

} // namespace ringmaster
