// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a node in the list on the left: sign, name and state; address; load. A compact row has only the
// first line.
#pragma once

#include "ui/theme/theme.h"

#include <QStyledItemDelegate>

namespace ringmaster {

struct NodeRow;

class NodeDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    // theme: must outlive the delegate.
    explicit NodeDelegate(const Theme& theme, QObject* parent = nullptr);

    static constexpr int fullHeight = 60;
    static constexpr int compactHeight = 26;
    bool isCompact() const { return m_isCompact; }
    void setCompact(bool isCompact);

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;

private:
    void paintText(QPainter& painter, const QRect& box, const NodeRow& row) const;
    void paintDetails(QPainter& painter, const QRect& box, const NodeRow& row) const;

    const Theme& m_theme;
    bool m_isCompact = false;
};

} // namespace ringmaster
