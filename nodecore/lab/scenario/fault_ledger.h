// SPDX-License-Identifier: GPL-3.0-or-later
// What one run has broken, so that it can heal exactly that. A value; the Stage sends its requests.
//
// The ledger keeps the wanted faults of each node until the node has confirmed them. A request describes all
// faults of its node, so it can be repeated, and a node that is paused or killed gets it when it is back.
#pragma once

#include "nodecore/lab/scenario/script.h"

#include <QJsonObject>
#include <QSet>

namespace ringmaster::scenario {

// What happens to the messages that a node sends to one peer.
struct LinkDamage {
    bool isCut = false;
    int delayMs = 0;
    double loss = 0; // 0 to 1
    friend bool operator==(const LinkDamage&, const LinkDamage&) = default;
};

// Parts that the run has not touched are absent.
struct NodeDamage {
    enum class Process { Running, Paused, Killed };

    Process process = Process::Running;
    QMap<QString, LinkDamage> links; // by peer
    std::optional<bool> isDiskFull;
    std::optional<int> diskSlowMs;
    std::optional<qint64> clockMs;
    friend bool operator==(const NodeDamage&, const NodeDamage&) = default;
};

class FaultLedger {
public:
    // Applies a statement that injects or heals a fault. nodes: its arguments, as names. members: all nodes
    // of the ring. The caller turns "any" into a node.
    void apply(Verb verb, const QStringList& nodes, double number, const QStringList& members);
    // Delays the links for good, so that every node has its peers at clearly different distances, the nearest
    // being the first of `members`. These delays are no damage, and no healing ends them.
    void space(const QStringList& members);
    void setProcess(const QString& node, NodeDamage::Process process);

    NodeDamage of(const QString& node) const { return m_nodes.value(node); }
    bool isRunning(const QString& node) const { return of(node).process == NodeDamage::Process::Running; }
    bool isIsolated(const QString& node) const { return m_isolated.contains(node); }
    // True if both nodes run, and their link has no damage in either direction.
    bool isIntact(const QString& node, const QString& peer) const;
    bool wasUsed() const { return !m_nodes.isEmpty(); }

    // The running nodes that have not confirmed their faults, sorted.
    QStringList unconfirmed() const;
    // The body for a POST to /api/v1/faults of the node.
    QJsonObject requestFor(const QString& node) const;
    void confirm(const QString& node) { m_unconfirmed.remove(node); }

private:
    NodeDamage& change(const QString& node);
    void cutBetween(const QStringList& some, const QStringList& others);
    void healLink(const QString& from, const QString& to);
    void healNode(const QString& node);
    void healDisk(const QString& node);
    void healAll();
    int distanceMs(const QString& from, const QString& to) const;

    QMap<QString, NodeDamage> m_nodes;
    QStringList m_spaced;
    QSet<QString> m_isolated;
    QSet<QString> m_unconfirmed;
};

} // namespace ringmaster::scenario
