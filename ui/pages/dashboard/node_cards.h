// SPDX-License-Identifier: GPL-3.0-or-later
// The cards below the charts: the present figures of each node, whether the replicas are equal, and a line
// about the links. The current row of the table chooses the node of the charts.
#pragma once

#include "ui/pages/dashboard/figures/figure_sampler.h"
#include "ui/pages/dashboard/node_lines.h"
#include "ui/theme/theme.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QTableView;

namespace ringmaster {

class ConvergenceCard;
class SortHeader;

class NodeCards : public QWidget {
    Q_OBJECT
public:
    // theme must outlive the cards.
    NodeCards(const Theme& theme, QWidget* parent);

    void showNodes(const ClusterFacts& facts, const FigureSampler& sampler);
    void setNode(const QString& name); // empty: all
    ConvergenceCard* replicas() const { return m_replicas; }
    // Side by side, or below each other.
    void setOrientation(Qt::Orientation orientation);

Q_SIGNALS:
    void nodeChosen(const QString& name);
    void roundTripsAsked();

private:
    void buildTable(const Theme& theme);
    void showLines();
    void showVersions(const FigureSampler& sampler);

    NodeLineModel* m_model;
    QTableView* m_table;
    SortHeader* m_header;
    QList<NodeLine> m_lines;
    QBoxLayout* m_layout;
    ConvergenceCard* m_replicas;
    QLabel* m_linkWords;
    QLabel* m_versions;
    QString m_node;
};

} // namespace ringmaster
