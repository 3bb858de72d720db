// SPDX-License-Identifier: GPL-3.0-or-later
// Everything that is broken on purpose in a cluster, and the requests that break and heal it. A value; the
// FaultWatch fills it and sends the requests.
#pragma once

#include "ui/session/faults/fault_report.h"

#include <QMap>
#include <QStringList>

namespace ringmaster {

// What happens to the messages from one node to another.
struct LinkTrouble {
    bool isCut = false;
    int delayMs = 0;
    double loss = 0; // 0 to 1

    bool isNone() const { return *this == LinkTrouble(); }
    // Returns whether messages fare worse than with `other` in any respect.
    bool isWorseThan(const LinkTrouble& other) const
    {
        return (isCut && !other.isCut) || delayMs > other.delayMs || loss > other.loss;
    }
    friend bool operator==(const LinkTrouble&, const LinkTrouble&) = default;
};

// One entry in the list of what is broken.
struct Fault {
    enum class Kind { Link, FullDisk, SlowDisk, Clock, Paused, Split, Killed };
    Kind kind = Kind::Link;
    QString node;                  // for a link: the sender
    QString peer = {};             // for a link: the receiver
    LinkTrouble link = {};         // for a link
    qint64 ms = 0;                 // of a slow disk or a wrong clock
    QList<QStringList> sides = {}; // of a split; the largest first

    // Returns whether both are about the same link, disk, clock or process.
    bool isSameThing(const Fault& other) const
    {
        return kind == other.kind && node == other.node && peer == other.peer;
    }
    friend bool operator==(const Fault&, const Fault&) = default;
};

// For example "n2 → n5 is cut" or "n3: disk is full".
QString faultWords(const Fault& fault);
// For example "5.0 s ahead" or "10 min behind".
QString clockOffsetWords(qint64 offsetMs);

// A POST to /api/v1/faults of this node.
struct FaultOrder {
    QString node;
    QJsonObject body;
    friend bool operator==(const FaultOrder&, const FaultOrder&) = default;
};

class FaultBoard {
public:
    void set(const QString& node, const FaultReport& report) { m_reports.insert(node, report); }
    // A node that does not answer has no faults, since they end with its process; only a paused node keeps
    // them.
    void setSilent(const QString& node);
    void setPaused(const QStringList& nodes) { m_paused = nodes; }
    bool isPaused(const QString& node) const { return m_paused.contains(node); }
    // Forgets nodes that are not in the cluster any more.
    void keep(const QStringList& nodes);

    LinkTrouble link(const QString& from, const QString& to) const;
    FaultReport reportOf(const QString& node) const { return m_reports.value(node); }
    QList<Fault> faults() const; // links first, then paused nodes, then disks and clocks by node
    // The faults as a person counts them: one split, in front, stands for all links that it cuts.
    QList<Fault> summary() const;

    // Return the requests for a wish; none for a paused node, which this window resumes by itself.
    // there: wanted from `from` to `to`; back: from `to` to `from`. At most one request for each end.
    QList<FaultOrder> toSet(const QString& from, const QString& to, const LinkTrouble& there,
                            const LinkTrouble& back) const;
    QList<FaultOrder> toHeal(const Fault& fault) const;
    QList<FaultOrder> toHealAll() const;
    // Each running member cuts its links across the border, so the split outlasts the restart of a node.
    QList<FaultOrder> toSplit(const QStringList& side, const QStringList& members,
                              const QStringList& running) const;
    QList<FaultOrder> toHealCuts() const;

    friend bool operator==(const FaultBoard&, const FaultBoard&) = default;

private:
    FaultReport::Link halfOf(const QString& node, const QString& peer) const;
    QList<QStringList> sides() const;
    // Leaves the cuts within each of the sides.
    QList<FaultOrder> toJoin(const QList<QStringList>& sides) const;

    QMap<QString, FaultReport> m_reports; // by node
    QStringList m_paused;
};

FaultOrder diskOrder(const QString& node, bool isFull, int slowMs);
// offsetMs: how far the node's wall clock is ahead; 0 sets it right.
FaultOrder clockOrder(const QString& node, qint64 offsetMs);

} // namespace ringmaster
