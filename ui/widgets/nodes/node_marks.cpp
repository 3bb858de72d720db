// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/nodes/node_marks.h"

#include <QContextMenuEvent>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int marksHeight = 28;
constexpr int bareMark = marksHeight / 2; // the side of a cell without a name
constexpr int markNameLeft = 22;

class MarkDelegate final : public QStyledItemDelegate {
public:
    MarkDelegate(const Theme& theme, QListView* view)
        : QStyledItemDelegate(view)
        , m_theme(theme)
        , m_view(view)
    {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override
    {
        return m_view->gridSize();
    }
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const auto row = index.data(NodeListModel::RowRole).value<NodeRow>();
        const Palette& colours = m_theme.palette();
        const bool hasName = option.rect.height() == marksHeight;
        const bool isSelected = option.state.testFlag(QStyle::State_Selected);
        const QRectF cell = option.rect;
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        const bool isFramed = option.state.testFlag(QStyle::State_HasFocus) || (isSelected && !hasName);
        const bool isLit = isSelected || option.state.testFlag(QStyle::State_MouseOver);
        painter->setPen(isFramed ? QPen(colours.accent, 1.5) : QPen(Qt::NoPen));
        painter->setBrush(isLit ? colours.selection : colours.panel);
        painter->drawRoundedRect(hasName ? cell.adjusted(1, 3, -1, -3) : cell, 4, 4);
        const QRectF sign =
            hasName ? QRectF(cell.left() + 5, cell.top() + 7.5, 13, 13) : cell.adjusted(1.5, 1.5, -1.5, -1.5);
        // Among many hues, only a sign of another kind is noticed.
        if (!hasName && !isLit && !isInTrouble(row))
            painter->setOpacity(0.5);
        if (!hasName && isInTrouble(row))
            drawHealth(*painter, sign, row.state == NodeState::Down ? Health::Bad : Health::Warning, colours);
        else
            drawNodeSign(*painter, sign, colours, row.hue, signOf(row.state), colours.panel);
        if (hasName) {
            const QColor trouble = row.state == NodeState::Down ? colours.badText : colours.warningText;
            painter->setFont(m_theme.font(FontRole::Secondary));
            painter->setPen(isInTrouble(row) ? trouble : colours.secondary);
            painter->drawText(cell.adjusted(markNameLeft, 0, 0, 0), Qt::AlignVCenter, row.name);
        }
        painter->restore();
    }

private:
    const Theme& m_theme;
    const QListView* m_view;
};

// Drops healthy nodes from the end, and then others, until `most` remain.
void keepTroubled(QList<NodeRow>& rows, qsizetype most)
{
    for (qsizetype at = rows.size() - 1; at >= 0 && rows.size() > most; --at) {
        if (!isInTrouble(rows.at(at)))
            rows.removeAt(at);
    }
    rows.resize(std::min(rows.size(), most));
}

} // namespace

NodeMarks::NodeMarks(const Theme& theme, QWidget* parent)
    : QListView(parent)
    , m_theme(theme)
    , m_model(new NodeListModel(this))
{
    setObjectName(QStringLiteral("nodeMarks"));
    setAccessibleName(tr("Nodes"));
    setModel(m_model);
    setItemDelegate(new MarkDelegate(theme, this));
    setFrameShape(QFrame::NoFrame);
    setFlow(QListView::LeftToRight);
    setWrapping(true);
    setResizeMode(QListView::Adjust);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::TabFocus);
    setMouseTracking(true);
    setAutoScroll(false);
    connect(this, &QListView::clicked, this, &NodeMarks::askForMenu);
}

void NodeMarks::setRows(QList<NodeRow> rows, int room)
{
    rows.removeIf([](const NodeRow& row) { return row.isFormer; });
    const QFontMetrics metrics(m_theme.font(FontRole::Secondary));
    int widest = 0;
    for (const NodeRow& row : std::as_const(rows))
        widest = std::max(widest, metrics.horizontalAdvance(row.name));
    QSize cell(markNameLeft + widest + 6, marksHeight);
    qsizetype columns = rows.size();
    if (columns * cell.width() > room) {
        cell = {bareMark, bareMark};
        keepTroubled(rows, 2 * (room / bareMark));
        columns = (rows.size() + 1) / 2;
    }
    m_model->setRows(rows);
    if (cell != gridSize())
        setGridSize(cell);
    setFixedSize(static_cast<int>(columns) * cell.width() + 2, marksHeight);
}

void NodeMarks::select(const QString& name)
{
    const QModelIndex index = m_model->indexOf(name);
    if (index.isValid())
        setCurrentIndex(index);
    else
        clearSelection();
}

void NodeMarks::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter || event->key() == Qt::Key_Space)
        return askForMenu(currentIndex());
    const QModelIndex before = currentIndex();
    QListView::keyPressEvent(event);
    if (currentIndex() != before)
        Q_EMIT nodeAsked(currentIndex().data().toString());
}

void NodeMarks::contextMenuEvent(QContextMenuEvent* event)
{
    askForMenu(event->reason() == QContextMenuEvent::Mouse ? indexAt(event->pos()) : currentIndex());
}

void NodeMarks::askForMenu(const QModelIndex& index)
{
    if (index.isValid())
        Q_EMIT menuAsked(index.data().toString(), viewport()->mapToGlobal(visualRect(index).topLeft()));
}

} // namespace ringmaster
