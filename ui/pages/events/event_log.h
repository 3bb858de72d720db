// SPDX-License-Identifier: GPL-3.0-or-later
// What has happened in the cluster, in sentences: made from its event stream, and from what changed between
// two looks at it. Bounded; equal events in a row are one entry with a count.
#pragma once

#include "ui/session/cluster_facts.h"

#include <QJsonObject>
#include <QList>

namespace ringmaster {

struct ClusterEvent {
    enum class Kind { Node, Ring, Data, Request };

    qint64 atMs = 0; // when this program heard of it; of several, the last
    Kind kind = Kind::Node;
    Health health = Health::Unknown;
    QString words;    // "n4 went down."
    QString subject;  // the node or trace that it is about; empty: none
    QString key = {}; // of a request
    int count = 1;
    friend bool operator==(const ClusterEvent&, const ClusterEvent&) = default;
};

class EventLog {
public:
    static constexpr qsizetype mostKept = 5000;

    // The latest first.
    const QList<ClusterEvent>& events() const { return m_events; }

    // Both return whether an event was added.
    bool takeFacts(const ClusterFacts& facts, qint64 nowMs);
    bool takeMessage(const QJsonObject& message, qint64 nowMs);

private:
    void add(ClusterEvent event);
    void compare(const NodeRow& before, const NodeRow& now, qint64 nowMs);
    void compareNetwork(const ClusterFacts& facts, qint64 nowMs);

    QList<ClusterEvent> m_events;
    QList<NodeRow> m_nodes;        // as last seen
    QString m_ring;                // its digest
    QList<TokenSnapshot> m_tokens; // of that ring
    QList<QStringList> m_sides;    // their members
    QList<CutLink> m_cuts;
    bool m_hasLooked = false;
};

} // namespace ringmaster
