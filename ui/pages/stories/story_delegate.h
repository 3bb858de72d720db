// SPDX-License-Identifier: GPL-3.0-or-later
// Paints a row of the list of stories: its title, and a sign for how its last run ended.
#pragma once

#include "ui/theme/theme.h"

#include <QStyledItemDelegate>

namespace ringmaster {

class StoryDelegate : public QStyledItemDelegate {
public:
    // A bool; invalid if the story has not run to an end.
    static constexpr int passedRole = Qt::UserRole + 1;

    // theme: must outlive the delegate.
    StoryDelegate(const Theme& theme, QObject* parent)
        : QStyledItemDelegate(parent)
        , m_theme(theme)
    {}
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override { return {120, 30}; }

private:
    const Theme& m_theme;
};

} // namespace ringmaster
