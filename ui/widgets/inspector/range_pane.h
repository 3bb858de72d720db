// SPDX-License-Identifier: GPL-3.0-or-later
// The inspector for a range of the ring: its slots, its owner, and the nodes with its replicas.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/theme/theme.h"

#include <QWidget>

class QLabel;

namespace ringmaster {

class PlacementTable;

class RangePane : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the pane.
    explicit RangePane(const Theme& theme, QWidget* parent = nullptr);
    // Shows the range that contains the slot.
    void show(Slot slot, const ClusterFacts& facts);

Q_SIGNALS:
    void nodeAsked(const QString& name);
    void treesAsked();

private:
    QLabel* m_title;
    QLabel* m_slots;
    PlacementTable* m_table;
};

} // namespace ringmaster
