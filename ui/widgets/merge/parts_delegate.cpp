// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/parts_delegate.h"

#include "ui/theme/row_painting.h"
#include "ui/theme/theme.h"
#include "ui/widgets/merge/parts_model.h"

#include <QLineEdit>
#include <QPainter>

#include <limits>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int partLineHeight = 18;
constexpr qsizetype mostPartLines = 8;
constexpr int partIndent = 12;
constexpr int mostPartDepth = 6;
constexpr QMargins aroundPartBox{1, 5, 12, 6};
constexpr QMargins insidePartBox{8, 5, 8, 5};

} // namespace

PartsDelegate::PartsDelegate(const PartsModel& model, const Theme& theme, QObject* parent)
    : QStyledItemDelegate(parent)
    , m_model(model)
    , m_theme(theme)
{}

int PartsDelegate::heightFor(qsizetype lines)
{
    const QMargins margins = aroundPartBox + insidePartBox;
    return margins.top() + static_cast<int>(std::min(lines, mostPartLines)) * partLineHeight +
           margins.bottom();
}

int PartsDelegate::roomIn(int width) const
{
    const QMargins margins = aroundPartBox + insidePartBox;
    const int forText = width - margins.left() - margins.right() - partLineHeight; // the last is the tick's
    return static_cast<int>(forText / QFontMetricsF(m_theme.font(FontRole::Mono)).horizontalAdvance(u'0'));
}

void PartsDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                          const QModelIndex& index) const
{
    const Palette& palette = m_theme.palette();
    const PartCell cell = m_model.cellAt(index);
    const bool isMarked = m_model.needsAttention(index.row());
    const bool isHovered = option.state.testFlag(QStyle::State_MouseOver);
    painter->save();
    if (isMarked)
        painter->fillRect(option.rect, mixed(palette.warning, palette.panel, 0.14));
    paintRowGround(*painter, option, palette);
    painter->setRenderHint(QPainter::Antialiasing);
    const QRect box =
        option.rect - (index.row() == 0 ? QMargins(1, 1, aroundPartBox.right(), 2) : aroundPartBox);
    if (cell.kind == PartCell::Kind::Choice ||
        (cell.kind == PartCell::Kind::Input && (isMarked || isHovered))) {
        painter->setPen(cell.isChosen || isHovered ? palette.accent : palette.hairline);
        painter->setBrush(cell.isChosen ? palette.selection : palette.panel);
        painter->drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 6, 6);
    }
    if (option.state.testFlag(QStyle::State_HasFocus)) {
        painter->setPen(QPen(palette.accent, 2));
        painter->setBrush(Qt::NoBrush);
        painter->drawRoundedRect(box, 6, 6);
    }
    paintText(*painter,
              box - insidePartBox - QMargins(std::min(cell.depth, mostPartDepth) * partIndent, 0, 0, 0),
              cell);
    painter->restore();
}

void PartsDelegate::paintText(QPainter& painter, QRect box, const PartCell& cell) const
{
    const Palette& palette = m_theme.palette();
    box.setHeight(partLineHeight);
    if (cell.isChosen) {
        painter.setFont(m_theme.font(FontRole::Strong));
        painter.setPen(palette.accentText);
        painter.drawText(box, Qt::AlignRight | Qt::AlignVCenter, u"✓"_s);
        box.setWidth(box.width() - partLineHeight);
    }
    painter.setFont(m_theme.font(cell.isRemark ? FontRole::Secondary : FontRole::Mono));
    painter.setPen(cell.kind == PartCell::Kind::Link ? palette.accentText
                   : cell.isFaint                    ? palette.secondary
                                                     : palette.text);
    if (!cell.excerpts.isEmpty())
        return paintExcerpts(painter, box, cell);
    paintCut(painter, box, Qt::AlignLeft,
             cell.isRemark ? cell.text // names often differ at their ends
                           : painter.fontMetrics().elidedText(cell.text, Qt::ElideMiddle, box.width()));
}

// The last lines tell the most similar versions apart.
void PartsDelegate::paintExcerpts(QPainter& painter, QRect box, const PartCell& cell) const
{
    const Palette& palette = m_theme.palette();
    const QFontMetrics metrics = painter.fontMetrics();
    for (const Excerpt& line : cell.excerpts.last(std::min(cell.excerpts.size(), mostPartLines))) {
        const int left = box.left() + metrics.horizontalAdvance(line.text.first(line.markBegin));
        const int right = box.left() + metrics.horizontalAdvance(line.text.first(line.markEnd));
        if (!cell.isFaint && left < right)
            painter.fillRect(box & QRect(left, box.top(), right - left, box.height()),
                             mixed(palette.warning, palette.panel, 0.4));
        painter.drawText(box, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine, line.text);
        box.translate(0, partLineHeight);
    }
}

QWidget* PartsDelegate::createEditor(QWidget* parent, const QStyleOptionViewItem&,
                                     const QModelIndex& index) const
{
    const QString name = tr("The merge of %1").arg(index.siblingAtColumn(0).data().toString());
    auto* field = new QLineEdit(parent);
    field->setAccessibleName(name);
    field->setProperty("data", u"true"_s);
    field->setMaxLength(std::numeric_limits<int>::max()); // the default would cut pasted text
    return field;
}

void PartsDelegate::updateEditorGeometry(QWidget* editor, const QStyleOptionViewItem& option,
                                         const QModelIndex&) const
{
    editor->setGeometry(option.rect - aroundPartBox);
}

} // namespace ringmaster
