// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes beside the charts: what each of them does now. The first line is all nodes together.
#pragma once

#include "ui/pages/dashboard/figures/figure_points.h"
#include "ui/session/cluster_facts.h"
#include "ui/theme/column_order.h"
#include "ui/theme/theme.h"

#include <QAbstractTableModel>
#include <QStyledItemDelegate>

namespace ringmaster {

struct NodeLine {
    QString name; // empty: all nodes
    int hue = 0;
    NodeSign sign = NodeSign::Solid;
    std::optional<FigurePoint> now; // nothing if the node does not answer, or has not answered twice yet
    bool isAway = false; // without figures, because the node is unreachable or has stopped answering
};

// In the order of the facts.
QList<NodeLine> nodeLines(const ClusterFacts& facts, const FigureHistory& history);

class NodeLineModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { Name, Requests, ReadP99, WriteP99, Disk, ColumnCount };
    enum Role { LineRole = Qt::UserRole + 1 };
    using QAbstractTableModel::QAbstractTableModel;

    // The line of all nodes stays first.
    void setLines(QList<NodeLine> lines, ColumnOrder order = {});
    int rowOf(const QString& name) const; // -1: none

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QList<NodeLine> m_lines;
};

class NodeLineDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    // theme must outlive the delegate.
    explicit NodeLineDelegate(const Theme& theme, QObject* parent = nullptr)
        : QStyledItemDelegate(parent)
        , m_theme(theme)
    {}
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;

private:
    const Theme& m_theme;
};

} // namespace ringmaster

Q_DECLARE_METATYPE(ringmaster::NodeLine)
