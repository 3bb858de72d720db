// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes of the ring in one row. A click, or Space, marks a node as lost; nothing happens to the node.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/theme/theme.h"

#include <QListView>

class QStandardItemModel;

namespace ringmaster {

class LossChooser : public QListView {
    Q_OBJECT
public:
    // theme: must outlive the chooser.
    explicit LossChooser(const Theme& theme, QWidget* parent = nullptr);

    // Offers the members that have tokens. Keeps the marks of the nodes that are still there.
    void setNodes(const ClusterFacts& facts);
    // Replaces all marks.
    void suppose(const QStringList& lost);
    QStringList lost() const;

Q_SIGNALS:
    void lostChanged();

private:
    QStandardItemModel* m_nodes;
    bool m_isFilling = false; // the marks change together; one signal follows
};

} // namespace ringmaster
