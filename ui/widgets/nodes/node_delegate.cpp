// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/nodes/node_delegate.h"

#include "ui/widgets/nodes/node_list_model.h"

#include <QPainter>

namespace ringmaster {
namespace {

constexpr int lineHeight = 16;
constexpr int signSize = 14;
constexpr int textLeft = 30;
constexpr int nodeLineFlags = Qt::AlignLeft | Qt::AlignTop | Qt::TextSingleLine;

QColor stateColour(const Palette& palette, NodeState state)
{
    switch (healthOf(state)) {
    case Health::Good:
        return palette.goodText;
    case Health::Bad:
        return palette.badText;
    case Health::Warning:
        return palette.warningText;
    case Health::Unknown:
        break;
    }
    return palette.secondary;
}

} // namespace

NodeDelegate::NodeDelegate(const Theme& theme, QObject* parent)
    : QStyledItemDelegate(parent)
    , m_theme(theme)
{}

void NodeDelegate::setCompact(bool isCompact)
{
    if (std::exchange(m_isCompact, isCompact) != isCompact)
        Q_EMIT sizeHintChanged({});
}

QSize NodeDelegate::sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const
{
    return {120, m_isCompact ? compactHeight : fullHeight};
}

void NodeDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                         const QModelIndex& index) const
{
    const auto row = index.data(NodeListModel::RowRole).value<NodeRow>();
    const Palette& palette = m_theme.palette();
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    const QRectF box = QRectF(option.rect).adjusted(1, 1, -1, -1);
    const bool selected = option.state.testFlag(QStyle::State_Selected);
    if (selected || option.state.testFlag(QStyle::State_MouseOver)) {
        painter->setPen(Qt::NoPen);
        painter->setBrush(selected ? palette.selection : palette.background);
        painter->drawRoundedRect(box, 6, 6);
    }
    if (option.state.testFlag(QStyle::State_HasFocus)) {
        painter->setPen(QPen(palette.accent, 2));
        painter->setBrush(Qt::NoBrush);
        painter->drawRoundedRect(box, 6, 6);
    }
    const QRect text = option.rect.adjusted(textLeft, m_isCompact ? 5 : 6, -4, -4);
    const QRectF sign(option.rect.left() + 8, text.top() + 1, signSize, signSize);
    drawNodeSign(*painter, sign, palette, row.hue, signOf(row.state), palette.panel);
    paintText(*painter, text, row);
    if (!m_isCompact)
        paintDetails(*painter, text, row);
    painter->restore();
}

void NodeDelegate::paintText(QPainter& painter, const QRect& box, const NodeRow& row) const
{
    const Palette& palette = m_theme.palette();
    painter.setFont(m_theme.font(FontRole::Strong));
    const int nameWidth = std::min(painter.fontMetrics().horizontalAdvance(row.name), box.width() / 2);
    const QString name = painter.fontMetrics().elidedText(row.name, Qt::ElideRight, nameWidth + 1);
    painter.setPen(palette.text);
    painter.drawText(box, nodeLineFlags, name);

    painter.setFont(m_theme.font(FontRole::Secondary));
    // A compact row has no line for the problem of a node that is up.
    const bool warns = m_isCompact && row.state == NodeState::Up && !row.problem.isEmpty();
    painter.setPen(warns ? palette.warningText : stateColour(palette, row.state));
    const QRect state = box.adjusted(nameWidth + 8, 0, 0, 0);
    painter.drawText(state, nodeLineFlags,
                     painter.fontMetrics().elidedText(warns ? problemWords(row) : stateWords(row),
                                                      Qt::ElideRight, state.width()));
}

void NodeDelegate::paintDetails(QPainter& painter, const QRect& box, const NodeRow& row) const
{
    const Palette& palette = m_theme.palette();
    const auto line = [&](int number) { return box.translated(0, number * lineHeight + 2); };
    QFont small = m_theme.font(FontRole::Secondary);
    small.setPixelSize(11);
    painter.setFont(small);
    painter.setPen(palette.secondary);
    const auto elided = [&](const QString& text) {
        return painter.fontMetrics().elidedText(text, Qt::ElideRight, box.width());
    };
    // With hints in the last line, the problem takes the place of the address.
    const bool isProblemAbove = row.hints > 0 && !row.problem.isEmpty();
    painter.drawText(line(1), nodeLineFlags, elided(isProblemAbove ? problemWords(row) : row.address));
    if (row.hints > 0 || !row.problem.isEmpty())
        painter.setPen(row.state == NodeState::Down ? palette.badText : palette.warningText);
    painter.drawText(line(2), nodeLineFlags, elided(detailWords(row)));
}

} // namespace ringmaster
