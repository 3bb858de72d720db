// SPDX-License-Identifier: GPL-3.0-or-later
// The changes of the ring that a person has collected and not yet committed. A value.
#pragma once

#include "ui/flows/changes/ring_order.h"

namespace ringmaster {

class PlanDraft {
public:
    static constexpr qsizetype mostOrders = 32; // the limit of the plan API

    // In the order in which they run: replacements, removals, joins, settings, moves, leaves. Changes wait
    // for a member that is gone, so such members go first. Leaves go last, so that no step is short of nodes.
    const QList<RingOrder>& orders() const { return m_orders; }
    bool isEmpty() const { return m_orders.isEmpty(); }
    // Returns the order that changes or replaces this node; null if there is none. Valid until the next edit.
    const RingOrder* orderOf(const QString& node) const;

    // Adds the order in place of any other order about the same member. An order that starts a new node may
    // have no name until nameNewNodes(). Returns false, and changes nothing, if the draft is full.
    [[nodiscard]] bool put(const RingOrder& order);
    // An empty name drops the change of the settings.
    void drop(const QString& node);
    // Gives the nodes that do not run yet the names that they will get, in the order in which they start.
    // nextName: see ClusterSource::nextNodeName(). If it is empty, the window cannot start nodes, and members
    // that wait on standby take the places of the new joiners.
    void nameNewNodes(const ClusterSnapshot& snapshot, const QString& nextName);

    friend bool operator==(const PlanDraft&, const PlanDraft&) = default;

private:
    QString standbyWithoutOrder(const ClusterSnapshot& snapshot) const;

    QList<RingOrder> m_orders;
};

} // namespace ringmaster
