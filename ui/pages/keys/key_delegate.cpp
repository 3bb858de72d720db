// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/key_delegate.h"

#include "ui/pages/keys/key_table_model.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/row_painting.h"

#include <QPainter>

namespace ringmaster {

namespace {

constexpr int keyCellMargin = 8;
constexpr double ownerSignSize = 10;
constexpr int ownerGap = 5;

QRectF signBox(const QRect& box, double left)
{
    return {left, box.center().y() - ownerSignSize / 2 + 0.5, ownerSignSize, ownerSignSize};
}

} // namespace

KeyDelegate::KeyDelegate(const KeyTableModel& model, const Theme& theme, QObject* parent)
    : QStyledItemDelegate(parent)
    , m_model(model)
    , m_theme(theme)
{}

QColor KeyDelegate::colourOf(int row, int column) const
{
    const Palette& palette = m_theme.palette();
    const KeyDetail* detail = m_model.detailAt(row);
    if (column == KeyTableModel::KeyColumn)
        return palette.text;
    const bool hasSiblings = detail != nullptr && detail->siblings > 1;
    const bool differs = detail != nullptr && !detail->exception.isEmpty();
    if ((column == KeyTableModel::SiblingsColumn && hasSiblings) ||
        (column == KeyTableModel::ReplicasColumn && differs))
        return palette.warningText;
    return palette.secondary;
}

void KeyDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    const Palette& palette = m_theme.palette();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    paintRowGround(*painter, option, palette);

    QRect box = option.rect.adjusted(keyCellMargin, 0, -keyCellMargin, 0);
    painter->setFont(
        m_theme.font(index.column() == KeyTableModel::KeyColumn ? FontRole::Mono : FontRole::Secondary));
    if (index.column() == KeyTableModel::OwnersColumn) {
        paintOwners(*painter, box, index.row());
    } else {
        const KeyDetail* detail = m_model.detailAt(index.row());
        if (index.column() == KeyTableModel::ReplicasColumn && detail != nullptr && detail->replicas > 0) {
            drawHealth(*painter, signBox(box, box.left()),
                       detail->exception.isEmpty() ? Health::Good : Health::Warning, palette);
            box.setLeft(box.left() + int(ownerSignSize) + ownerGap);
        }
        painter->setPen(colourOf(index.row(), index.column()));
        paintCut(*painter, box, Qt::Alignment(index.data(Qt::TextAlignmentRole).toInt()),
                 index.data().toString());
    }
    paintRowFocus(*painter, option, palette);
    painter->restore();
}

void KeyDelegate::paintOwners(QPainter& painter, const QRect& box, int row) const
{
    const Palette& palette = m_theme.palette();
    double left = box.left();
    const QList<KeyOwner> owners = m_model.ownersAt(row);
    for (const KeyOwner& owner : owners) {
        const double width = ownerSignSize + ownerGap + painter.fontMetrics().horizontalAdvance(owner.name);
        if (left + width > box.right() + 1) {
            painter.setPen(palette.secondary);
            painter.drawText(QRectF(left, box.top(), box.right() - left, box.height()),
                             Qt::AlignVCenter | Qt::TextSingleLine, QStringLiteral("…"));
            return;
        }
        drawNodeSign(painter, signBox(box, left), palette, owner.hue,
                     owner.down ? NodeSign::Crossed : NodeSign::Solid, palette.background);
        painter.setPen(palette.text);
        painter.drawText(QRectF(left + ownerSignSize + ownerGap, box.top(), width, box.height()),
                         Qt::AlignVCenter | Qt::TextSingleLine, owner.name);
        left += width + 2 * ownerGap;
    }
}

} // namespace ringmaster
