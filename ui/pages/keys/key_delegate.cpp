// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/key_delegate.h"

#include "ui/pages/keys/key_table_model.h"
#include "ui/theme/glyphs.h"
#include "ui/theme/row_painting.h"

#include <QPainter>

namespace ringmaster {

namespace {

constexpr int keyCellMargin = 8;
constexpr int ownerSignSize = 12;
constexpr int ownerSignStep = 16;

QRectF signBox(const QRect& box, int place)
{
    return QRect(box.left() + place * ownerSignStep, box.center().y() - ownerSignSize / 2 + 1, ownerSignSize,
                 ownerSignSize);
}

// Paints the word at the left of the box, and returns the rest of the box.
QRect paintKindTag(QPainter& painter, const QRect& box, const QString& kind, const Theme& theme)
{
    painter.setFont(theme.font(FontRole::Secondary));
    const QRect tag =
        box & QRect(box.left(), box.center().y() - 8, painter.fontMetrics().horizontalAdvance(kind) + 12, 18);
    painter.setPen(theme.palette().faint);
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(QRectF(tag).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
    painter.setPen(theme.palette().text);
    paintCut(painter, tag, Qt::AlignHCenter, kind);
    return box.adjusted(tag.width() + keyCellMargin, 0, 0, 0);
}

} // namespace

KeyDelegate::KeyDelegate(const KeyTableModel& model, const Theme& theme, QObject* parent)
    : QStyledItemDelegate(parent)
    , m_model(model)
    , m_theme(theme)
{}

QFont KeyDelegate::dataFont() const
{
    QFont font = m_theme.font(FontRole::Mono);
    font.setPixelSize(12);
    return font;
}

int KeyDelegate::widthOfCopies(int replicas)
{
    return 2 * keyCellMargin + replicas * ownerSignStep + ownerSignSize;
}

int KeyDelegate::widthOfKey(const QString& key) const
{
    return 3 * keyCellMargin + QFontMetrics(dataFont()).horizontalAdvance(key);
}

QRect KeyDelegate::mergeOfferIn(const QRect& cell, const QModelIndex& index) const
{
    if (index.column() != KeyTableModel::ValueColumn || !m_model.isConflictAt(index.row()))
        return {};
    const int words = QFontMetrics(m_theme.font(FontRole::Strong)).horizontalAdvance(index.data().toString());
    return cell & QRect(cell.left() + keyCellMargin, cell.top(), ownerSignStep + words, cell.height());
}

void KeyDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    const Palette& palette = m_theme.palette();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    paintRowGround(*painter, option, palette);
    QRect box = option.rect.adjusted(keyCellMargin, 0, -keyCellMargin, 0);
    const int column = index.column();
    const KeyDetail* detail = m_model.detailAt(index.row());
    const int siblings = detail != nullptr && column == KeyTableModel::ValueColumn ? detail->siblings : 0;
    if (siblings == 1 && !detail->kind.isEmpty())
        box = paintKindTag(*painter, box, detail->kind, m_theme);
    const bool isData = column == KeyTableModel::KeyColumn || siblings == 1;
    painter->setFont(isData ? dataFont()
                            : m_theme.font(siblings > 1 ? FontRole::Strong : FontRole::Secondary));
    if (siblings > 1) {
        drawHealth(*painter, signBox(box, 0), Health::Warning, palette);
        box.setLeft(box.left() + ownerSignStep);
    }
    painter->setPen(column == KeyTableModel::KeyColumn ? palette.text
                    : siblings > 1                     ? palette.warningText
                                                       : palette.secondary);
    if (column == KeyTableModel::CopiesColumn) {
        paintCopies(*painter, box, index.row());
    } else if (column == KeyTableModel::KeyColumn) { // neighbours differ at their ends
        painter->drawText(
            box, Qt::AlignVCenter | Qt::TextSingleLine,
            painter->fontMetrics().elidedText(index.data().toString(), Qt::ElideMiddle, box.width()));
    } else {
        paintCut(*painter, box, Qt::Alignment(index.data(Qt::TextAlignmentRole).toInt()),
                 index.data().toString());
    }
    paintRowFocus(*painter, option, palette);
    painter->restore();
}

void KeyDelegate::paintCopies(QPainter& painter, const QRect& box, int row) const
{
    const Palette& palette = m_theme.palette();
    const KeyDetail* detail = m_model.detailAt(row);
    const QStringList differing = detail != nullptr ? detail->differing : QStringList();

    int place = 0;
    for (const KeyOwner& owner : m_model.ownersAt(row)) {
        const NodeSign sign = owner.down                       ? NodeSign::Crossed
                              : differing.contains(owner.name) ? NodeSign::Hollow
                                                               : NodeSign::Solid;
        drawNodeSign(painter, signBox(box, place++), palette, owner.hue, sign, palette.panel);
    }
    if (!differing.isEmpty())
        drawHealth(painter, signBox(box, place), Health::Warning, palette);
}

} // namespace ringmaster
