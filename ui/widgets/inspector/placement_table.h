// SPDX-License-Identifier: GPL-3.0-or-later
// The view of a PlacementModel, without frame and header, with a thin line below each row. It is as high as
// its rows.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/inspector/placement_model.h"

#include <QStyledItemDelegate>
#include <QTableView>

namespace ringmaster {

class PlacementDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    explicit PlacementDelegate(const Theme& theme, QObject* parent = nullptr);
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    const Theme& m_theme;
};

class PlacementTable : public QTableView {
    Q_OBJECT
public:
    // theme: must outlive the table.
    explicit PlacementTable(const Theme& theme, QWidget* parent = nullptr);
    void setRows(const QList<PlacementRow>& rows);

Q_SIGNALS:
    void nodeAsked(const QString& name);

private:
    PlacementModel* m_model;
};

} // namespace ringmaster
