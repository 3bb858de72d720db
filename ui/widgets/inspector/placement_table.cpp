// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspector/placement_table.h"

#include "ui/theme/row_painting.h"
#include "ui/widgets/clocks/clock_card.h"

#include <QHeaderView>
#include <QPainter>

namespace ringmaster {
namespace {

constexpr int placementHeight = 26;
constexpr int placementSign = 13;

QColor wordColour(const Palette& palette, const PlacementRow& row)
{
    if (!row.letters.isEmpty() && !row.down)
        return palette.text;
    switch (row.standing) {
    case Standing::Unreachable:
    case Standing::Down:
        return palette.badText;
    case Standing::Stale:
    case Standing::Undecided:
    case Standing::Empty:
    case Standing::Hinted:
        return palette.warningText;
    case Standing::Current:
        return palette.goodText;
    default:
        return palette.secondary;
    }
}

FontRole fontOf(int column)
{
    switch (column) {
    case PlacementModel::Node:
        return FontRole::Strong;
    case PlacementModel::Versions:
        return FontRole::Mono;
    default:
        return FontRole::Secondary;
    }
}

} // namespace

PlacementDelegate::PlacementDelegate(const Theme& theme, QObject* parent)
    : QStyledItemDelegate(parent)
    , m_theme(theme)
{}

QSize PlacementDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    Q_UNUSED(option);
    const QFontMetrics metrics(m_theme.font(fontOf(index.column())));
    const int sign = index.column() == PlacementModel::Node ? placementSign + 9 : 0;
    return {metrics.horizontalAdvance(index.data().toString()) + sign + 16, placementHeight};
}

void PlacementDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                              const QModelIndex& index) const
{
    const auto row = index.data(PlacementModel::RowRole).value<PlacementRow>();
    const Palette& palette = m_theme.palette();
    painter->save();
    paintRowGround(*painter, option, palette);

    QRect box = option.rect.adjusted(4, 0, -4, 0);
    Qt::Alignment side = Qt::AlignLeft;
    painter->setFont(m_theme.font(fontOf(index.column())));
    painter->setPen(palette.secondary);
    if (index.column() == PlacementModel::Node) {
        const QRectF sign(box.left(), box.center().y() - placementSign / 2.0, placementSign, placementSign);
        drawNodeSign(*painter, sign, palette, row.hue, row.down ? NodeSign::Crossed : NodeSign::Solid,
                     palette.panel);
        box.setLeft(box.left() + placementSign + 9);
        painter->setPen(palette.text);
    } else if (index.column() == PlacementModel::Versions) {
        painter->setPen(palette.text);
    } else if (index.column() == PlacementModel::Stands) {
        side = Qt::AlignRight;
        painter->setPen(wordColour(palette, row));
    }
    if (index.column() == PlacementModel::Versions && !row.clocks.isEmpty())
        paintClocksIn(*painter, box, row.clocks, m_theme);
    else
        paintCut(*painter, box, side, index.data().toString());
    paintRowFocus(*painter, option, palette);
    painter->restore();
}

PlacementTable::PlacementTable(const Theme& theme, QWidget* parent)
    : QTableView(parent)
    , m_model(new PlacementModel(this))
{
    setModel(m_model);
    setItemDelegate(new PlacementDelegate(theme, this));
    setAccessibleName(tr("Placement"));
    horizontalHeader()->hide();
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(placementHeight);
    verticalHeader()->setDefaultSectionSize(placementHeight);
    horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    // Where there is little room, the versions are cut, not the state.
    horizontalHeader()->setSectionResizeMode(PlacementModel::Versions, QHeaderView::Stretch);
    horizontalHeader()->setMinimumSectionSize(40);
    setShowGrid(false);
    setFrameShape(QFrame::NoFrame);
    setSelectionBehavior(QAbstractItemView::SelectRows);
    setSelectionMode(QAbstractItemView::SingleSelection);
    setEditTriggers(QAbstractItemView::NoEditTriggers);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setTabKeyNavigation(false);
    connect(this, &QTableView::activated, this, [this](const QModelIndex& index) {
        Q_EMIT nodeAsked(index.siblingAtColumn(PlacementModel::Node).data().toString());
    });
    setFixedHeight(0);
}

void PlacementTable::setRows(const QList<PlacementRow>& rows)
{
    m_model->setRows(rows);
    setFixedHeight(static_cast<int>(rows.size()) * placementHeight + 1);
    resizeColumnsToContents();
}

} // namespace ringmaster
