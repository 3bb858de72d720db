// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a tile of the gallery: a picture of the story, its title, what it is about, and a sign for how its
// last run ended.
//
// packaging/story-pictures makes the pictures from real runs. A story without one shows its first actions.
#pragma once

#include "ui/theme/theme.h"

#include <QListView>
#include <QStyledItemDelegate>

namespace ringmaster {

class StoryDelegate : public QStyledItemDelegate {
public:
    // A bool; invalid if the story has not run to an end.
    static constexpr int passedRole = Qt::UserRole + 1;
    static constexpr int nameRole = Qt::UserRole + 2;
    static constexpr int statementsRole = Qt::UserRole + 3;

    static QSize tileOfWidth(int width);

    // theme: must outlive the delegate. A tile has the size of the view's grid.
    StoryDelegate(const Theme& theme, QListView* view);
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override
    {
        return m_view->gridSize();
    }

private:
    void paintPicture(QPainter& painter, const QRect& box, const QModelIndex& index) const;

    const Theme& m_theme;
    const QListView* m_view;
};

} // namespace ringmaster
