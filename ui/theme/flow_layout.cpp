// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/flow_layout.h"

namespace ringmaster {

FlowLayout::FlowLayout(int spacing)
{
    setSpacing(spacing);
    setContentsMargins(0, 0, 0, 0);
}

FlowLayout::~FlowLayout()
{
    qDeleteAll(m_items);
}

QLayoutItem* FlowLayout::takeAt(int index)
{
    return index >= 0 && index < m_items.size() ? m_items.takeAt(index) : nullptr;
}

int FlowLayout::heightForWidth(int width) const
{
    QRect all;
    for (const QRect& place : placesIn(width))
        all |= place;
    return all.height();
}

QSize FlowLayout::minimumSize() const
{
    QSize size(0, 0);
    for (const QLayoutItem* item : m_items)
        size = size.expandedTo(item->sizeHint());
    return size;
}

void FlowLayout::setGeometry(const QRect& room)
{
    QLayout::setGeometry(room);
    const QList<QRect> places = placesIn(room.width());
    for (qsizetype at = 0; at < m_items.size(); ++at)
        m_items.at(at)->setGeometry(places.at(at).translated(room.topLeft()));
}

QList<QRect> FlowLayout::placesIn(int width) const
{
    QList<QRect> places;
    QPoint next;
    int below = 0; // the top of the next row
    for (const QLayoutItem* item : m_items) {
        if (item->isEmpty()) {
            places.append(QRect());
            continue;
        }
        const QSize size = item->sizeHint();
        if (next.x() > 0 && next.x() + size.width() > width)
            next = {0, below};
        places.append({next, size});
        below = std::max(below, next.y() + size.height() + spacing());
        next.rx() += size.width() + spacing();
    }
    return places;
}

} // namespace ringmaster
