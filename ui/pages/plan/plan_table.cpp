// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/plan_table.h"

#include "ui/theme/row_painting.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

namespace ringmaster {

class PlanTableModel : public QAbstractTableModel {
public:
    using QAbstractTableModel::QAbstractTableModel;

    const PlanFigures& figures() const { return m_figures; }
    const PlanCell& cell(const QModelIndex& index) const
    {
        return m_figures.rows.at(index.row()).at(index.column());
    }
    Qt::Alignment sideOf(int column) const
    {
        return column < m_figures.textColumns ? Qt::AlignLeft : Qt::AlignRight;
    }

    // New numbers in the same rows keep the scroll position.
    void setFigures(const PlanFigures& figures)
    {
        if (figures.headings == m_figures.headings && figures.rows.size() == m_figures.rows.size()) {
            m_figures = figures;
            return Q_EMIT dataChanged(index(0, 0), index(rowCount({}) - 1, columnCount({}) - 1));
        }
        beginResetModel();
        m_figures = figures;
        endResetModel();
    }

    int rowCount(const QModelIndex& parent) const override
    {
        return parent.isValid() ? 0 : int(m_figures.rows.size());
    }
    int columnCount(const QModelIndex&) const override { return int(m_figures.headings.size()); }
    QVariant data(const QModelIndex& index, int role) const override
    {
        return role == Qt::DisplayRole ? cell(index).text : QVariant();
    }
    QVariant headerData(int column, Qt::Orientation orientation, int role) const override
    {
        if (orientation == Qt::Horizontal && role == Qt::DisplayRole)
            return m_figures.headings.value(column);
        return role == Qt::TextAlignmentRole ? QVariant(sideOf(column) | Qt::AlignVCenter) : QVariant();
    }

private:
    PlanFigures m_figures;
};

namespace {

constexpr int figureRowHeight = 27;
constexpr int figureMargin = 8; // as in the headings
constexpr int figureSignSize = 12;
constexpr int figureSignRoom = 18;

class PlanCellDelegate : public QStyledItemDelegate {
public:
    PlanCellDelegate(const Theme& theme, PlanTableModel& model)
        : QStyledItemDelegate(&model)
        , m_theme(theme)
        , m_model(model)
    {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override
    {
        const PlanCell& cell = m_model.cell(index);
        const int text = QFontMetrics(fontOf(index)).horizontalAdvance(cell.text) + 1;
        return {text + (cell.hue < 0 ? 0 : figureSignRoom) + figureMargin, figureRowHeight};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const PlanCell& cell = m_model.cell(index);
        const Palette& palette = m_theme.palette();
        const Qt::Alignment side = m_model.sideOf(index.column());
        QRect box = side == Qt::AlignLeft ? option.rect.adjusted(figureMargin, 0, 0, 0)
                                          : option.rect.adjusted(0, 0, -figureMargin, 0);
        painter->save();
        paintRowGround(*painter, option, palette);
        if (cell.hue >= 0) {
            const QRectF sign(box.left(), box.center().y() - figureSignSize / 2 + 1, figureSignSize,
                              figureSignSize);
            drawNodeSign(*painter, sign, palette, cell.hue, cell.sign, palette.panel);
            box.setLeft(box.left() + figureSignRoom);
        }
        painter->setFont(fontOf(index));
        painter->setPen(palette.text);
        paintCut(*painter, box, side, cell.text);
        paintRowFocus(*painter, option, palette);
        painter->restore();
    }

private:
    QFont fontOf(const QModelIndex& index) const
    {
        const bool isTotal = m_model.figures().hasTotal && index.row() == m_model.rowCount({}) - 1;
        return m_theme.font(isTotal || m_model.cell(index).hue >= 0 ? FontRole::Strong : FontRole::Body);
    }

    const Theme& m_theme;
    const PlanTableModel& m_model;
};

} // namespace

PlanTable::PlanTable(const Theme& theme, QWidget* parent)
    : QTableView(parent)
    , m_model(new PlanTableModel(this))
{
    setModel(m_model);
    setItemDelegate(new PlanCellDelegate(theme, *m_model));
    verticalHeader()->hide();
    verticalHeader()->setDefaultSectionSize(figureRowHeight);
    horizontalHeader()->setFixedHeight(figureRowHeight);
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    setShowGrid(false);
    setFrameShape(QFrame::NoFrame);
    setSelectionMode(QAbstractItemView::NoSelection);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setTabKeyNavigation(false);
    hide();
}

void PlanTable::setFigures(const PlanFigures& figures)
{
    if (figures == m_model->figures())
        return;
    m_model->setFigures(figures);
    const int rows = std::min(mostVisibleRows, int(figures.rows.size()));
    setFixedHeight((rows + 1) * figureRowHeight);
    setVisible(rows > 0);
    setFocusPolicy(figures.rows.size() > rows ? Qt::StrongFocus : Qt::NoFocus); // only to scroll
    updateGeometries();
}

// Gives each column the width of its content and an equal part of what is left, or lacking.
void PlanTable::updateGeometries()
{
    QList<int> widths;
    int spare = viewport()->width();
    for (int column = 0; column < m_model->columnCount({}); ++column) {
        widths.append(std::max(sizeHintForColumn(column), horizontalHeader()->sectionSizeHint(column)));
        spare -= widths.last();
    }
    for (int column = 0; column < widths.size(); ++column)
        setColumnWidth(column, widths.at(column) + spare / int(widths.size()));
    QTableView::updateGeometries();
}

} // namespace ringmaster
