// SPDX-License-Identifier: GPL-3.0-or-later
// Paints the cells of the page Servers, also the two buttons at the end of each row.
#pragma once

#include "ui/pages/page.h"
#include "ui/pages/servers/server_model.h"

#include <QStyledItemDelegate>

namespace ringmaster {

// What the first button of a row does; nothing if the window cannot act on the node's process.
std::optional<NodeAct> quickCommandOf(const NodeRow& node);

class ServerDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    static constexpr int actsWidth = 168;
    static constexpr int twoLinesHeight = 44; // a lower row has only the first line of each cell
    static constexpr int oneLineHeight = 32;

    // model and theme: must outlive the delegate.
    ServerDelegate(const ServerModel& model, const Theme& theme, QObject* parent);

    // cell: of the column Acts.
    static QRect quickButtonIn(const QRect& cell);
    static QRect moreButtonIn(const QRect& cell);

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;

private:
    // Draws what stands before the text of the cell, and returns its width.
    int paintSign(QPainter& painter, const QRect& box, const ServerRow& row, ServerColumn column) const;
    void paintLines(QPainter& painter, const QRect& box, const ServerCell& cell, ServerColumn column) const;
    void paintButtons(QPainter& painter, const QRect& cell, const NodeRow& node) const;

    const ServerModel& m_model;
    const Theme& m_theme;
};

} // namespace ringmaster
