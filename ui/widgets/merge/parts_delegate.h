// SPDX-License-Identifier: GPL-3.0-or-later
// Paints the cells of a PartsModel, and edits those of the merge.
#pragma once

#include <QStyledItemDelegate>

namespace ringmaster {

class PartsModel;
class Theme;
struct PartCell;

class PartsDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    // model and theme: must outlive the delegate.
    PartsDelegate(const PartsModel& model, const Theme& theme, QObject* parent);

    // The height of a row whose longest cell has so many lines.
    static int heightFor(qsizetype lines);
    // The number of characters that fit into a column of this width.
    int roomIn(int width) const;

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QWidget* createEditor(QWidget* parent, const QStyleOptionViewItem& option,
                          const QModelIndex& index) const override;
    void updateEditorGeometry(QWidget* editor, const QStyleOptionViewItem& option,
                              const QModelIndex& index) const override;

private:
    void paintText(QPainter& painter, QRect box, const PartCell& cell) const;
    void paintExcerpts(QPainter& painter, QRect box, const PartCell& cell) const;

    const PartsModel& m_model;
    const Theme& m_theme;
};

} // namespace ringmaster
