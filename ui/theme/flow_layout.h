// SPDX-License-Identifier: GPL-3.0-or-later
// Places widgets in a row from the left, and begins a new row where the next one has no room.
#pragma once

#include <QLayout>

namespace ringmaster {

class FlowLayout : public QLayout {
public:
    explicit FlowLayout(int spacing);
    ~FlowLayout() override;

    void addItem(QLayoutItem* item) override { m_items.append(item); }
    int count() const override { return static_cast<int>(m_items.size()); }
    QLayoutItem* itemAt(int index) const override { return m_items.value(index); }
    QLayoutItem* takeAt(int index) override;
    Qt::Orientations expandingDirections() const override { return {}; }
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;
    QSize sizeHint() const override { return minimumSize(); }
    QSize minimumSize() const override;
    void setGeometry(const QRect& room) override;

private:
    QList<QRect> placesIn(int width) const; // one for each item; null for hidden ones

    QList<QLayoutItem*> m_items;
};

} // namespace ringmaster
