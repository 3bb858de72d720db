// SPDX-License-Identifier: GPL-3.0-or-later
// Draws the clocks in a column of a table. The model gives each as spokenClock(), which screen readers get.
#pragma once

#include "ui/theme/row_painting.h"
#include "ui/widgets/clocks/clock_card.h"

#include <QHash>
#include <QPainter>
#include <QStyledItemDelegate>

namespace ringmaster {

class ClockDelegate : public QStyledItemDelegate {
public:
    // theme: must outlive the delegate.
    ClockDelegate(const Theme& theme, QObject* parent)
        : QStyledItemDelegate(parent)
        , m_theme(theme)
    {}

    // A cell that names none of these clocks shows its text.
    void setClocks(const QList<ShownClock>& clocks)
    {
        m_clocks.clear();
        for (const ShownClock& clock : clocks)
            m_clocks.insert(spokenClock(clock), clock);
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const QString text = index.data().toString();
        const QRect box = option.rect.adjusted(8, 0, -4, 0);
        painter->save();
        paintRowGround(*painter, option, m_theme.palette());
        painter->setFont(m_theme.font(FontRole::Strong));
        painter->setPen(m_theme.palette().text);
        if (m_clocks.contains(text))
            paintClocksIn(*painter, box, {m_clocks.value(text)}, m_theme);
        else
            paintCut(*painter, box, Qt::AlignLeft, text);
        paintRowFocus(*painter, option, m_theme.palette());
        painter->restore();
    }

private:
    const Theme& m_theme;
    QHash<QString, ShownClock> m_clocks;
};

} // namespace ringmaster
