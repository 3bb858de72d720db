// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes as a row of small marks. Each has its name while there is room; otherwise the marks stand in two
// rows without names. If even those do not fit, the nodes in trouble are preferred. Former members are left
// out.
#pragma once

#include "ui/theme/theme.h"
#include "ui/widgets/nodes/node_list_model.h"

#include <QListView>

namespace ringmaster {

class NodeMarks : public QListView {
    Q_OBJECT
public:
    // theme: must outlive the marks.
    NodeMarks(const Theme& theme, QWidget* parent);

    // room: the greatest width, in pixels.
    void setRows(QList<NodeRow> rows, int room);
    // name: empty selects none.
    void select(const QString& name);

Q_SIGNALS:
    void nodeAsked(const QString& name);
    void menuAsked(const QString& name, QPoint at); // at: on the screen

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void askForMenu(const QModelIndex& index);

    const Theme& m_theme;
    NodeListModel* m_model;
};

} // namespace ringmaster
