// SPDX-License-Identifier: GPL-3.0-or-later
// The table of the page Servers. It is as high as its rows, as far as the page has room. A column for which
// nothing is known, or which has no room, is hidden.
#pragma once

#include "ui/pages/page.h"
#include "ui/pages/servers/server_model.h"
#include "ui/theme/column_order.h"

#include <QTableView>

namespace ringmaster {

class SortHeader;

class ServerTable : public QTableView {
    Q_OBJECT
public:
    // theme: must outlive the table.
    ServerTable(const Theme& theme, QWidget* parent);

    // selected: the name of a node; may be empty. Does not emit chosen().
    void setRows(const QList<ServerRow>& rows, const QString& selected);
    const QList<ServerRow>& rows() const { return m_model->rows(); }

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void chosen(const QString& node);
    void commandAsked(ringmaster::NodeAct command, const QString& node);
    void menuAsked(const QString& node, QPoint at); // on the screen
    void rebootRemedyAsked();

protected:
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    // What a click at one point does.
    struct Target {
        enum class Kind { Nothing, Command, Menu, RebootRemedy };
        Kind kind = Kind::Nothing;
        QString node = {};
        NodeAct command = NodeAct::Kill;
        friend bool operator==(const Target&, const Target&) = default;
    };

    QList<ServerRow> arranged(const QList<ServerRow>& rows) const;
    Target targetAt(QPoint point) const;
    void askForMenu(int row);
    void fitColumns();

    ServerModel* m_model;
    SortHeader* m_header;
    QList<ServerRow> m_given;
    ColumnOrder m_shownOrder;
    QString m_selected;
    Target m_pressed;
    bool m_isUpdating = false;
};

} // namespace ringmaster
