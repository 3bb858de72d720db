// SPDX-License-Identifier: GPL-3.0-or-later
// The column beside the charts: the present figures of each node, and a line about their links. The
// current row of the table chooses the node of the charts.
#pragma once

#include "ui/pages/dashboard/figures/figure_sampler.h"
#include "ui/pages/dashboard/node_lines.h"
#include "ui/theme/theme.h"

#include <QWidget>

class QLabel;
class QTableView;

namespace ringmaster {

class SortHeader;

class NodesColumn : public QWidget {
    Q_OBJECT
public:
    static constexpr int columnWidth = 360;

    // theme must outlive the column.
    NodesColumn(const Theme& theme, QWidget* parent);

    void showNodes(const ClusterFacts& facts, const FigureSampler& sampler);
    void setNode(const QString& name); // empty: all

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
    QLabel* m_linkWords;
    QLabel* m_versions;
    QString m_node;
};

} // namespace ringmaster
