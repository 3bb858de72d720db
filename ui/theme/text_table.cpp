// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/text_table.h"

#include "ui/theme/accessibility.h"
#include "ui/theme/row_painting.h"
#include "ui/theme/sort_header.h"
#include "ui/theme/style_sheet.h"

#include <QHeaderView>
#include <QPainter>
#include <QScopedValueRollback>
#include <QStyledItemDelegate>

namespace ringmaster {

namespace {

constexpr int textRowHeight = 24;
constexpr int cellSignSize = 12;

} // namespace

class TextTable::Model : public QAbstractTableModel {
public:
    Model(QList<TextColumn> given, QObject* parent)
        : QAbstractTableModel(parent)
        , columns(std::move(given))
    {}

    // Keeps the rows that remain, so that the view stays where it was scrolled to.
    void replaceRows(const QList<TextRow>& next)
    {
        const int before = rowCount({});
        const int after = static_cast<int>(next.size());
        if (after > before)
            beginInsertRows({}, before, after - 1);
        else if (after < before)
            beginRemoveRows({}, after, before - 1);
        rows = next;
        if (after > before)
            endInsertRows();
        else if (after < before)
            endRemoveRows();
        if (after > 0)
            Q_EMIT dataChanged(index(0, 0), index(after - 1, columnCount({}) - 1));
    }

    TextCell cellAt(const QModelIndex& at) const { return rows.value(at.row()).cells.value(at.column()); }
    int rowCount(const QModelIndex& parent) const override { return parent.isValid() ? 0 : int(rows.size()); }
    int columnCount(const QModelIndex& parent) const override
    {
        return parent.isValid() ? 0 : int(columns.size());
    }

    QVariant data(const QModelIndex& at, int role) const override
    {
        if (role == Qt::DisplayRole || role == Qt::AccessibleTextRole)
            return cellAt(at).text;
        return role == Qt::ToolTipRole && !cellAt(at).text.isEmpty() ? plainToolTip(cellAt(at).text)
                                                                     : QVariant();
    }

    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        if (orientation != Qt::Horizontal)
            return {};
        if (role == Qt::TextAlignmentRole)
            return QVariant::fromValue(Qt::Alignment(columns.value(section).side | Qt::AlignVCenter));
        return role == Qt::DisplayRole ? columns.value(section).title : QVariant();
    }

    QList<TextColumn> columns;
    QList<TextRow> rows;
};

class TextTable::Delegate : public QStyledItemDelegate {
public:
    explicit Delegate(TextTable* table)
        : QStyledItemDelegate(table)
        , m_table(*table)
    {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const TextCell cell = m_table.m_model->cellAt(index);
        const Palette& palette = m_table.m_theme.palette();
        painter->save();
        painter->setRenderHint(QPainter::Antialiasing);
        paintRowGround(*painter, option, palette);
        QRect box = option.rect.adjusted(8, 0, -8, 0);
        const QRectF sign(box.left(), box.center().y() - cellSignSize / 2 + 0.5, cellSignSize, cellSignSize);
        if (cell.health)
            drawHealth(*painter, sign, *cell.health, palette);
        else if (cell.hue)
            drawNodeSign(*painter, sign, palette, *cell.hue, cell.sign, palette.background);
        if (cell.health || cell.hue)
            box.setLeft(box.left() + cellSignSize + 6);
        painter->setFont(m_table.m_theme.font(cell.font));
        painter->setPen(cell.font == FontRole::Secondary ? palette.secondary : palette.text);
        paintCut(*painter, box, m_table.m_model->columns.at(index.column()).side, cell.text);
        paintRowFocus(*painter, option, palette);
        painter->restore();
    }

private:
    const TextTable& m_table;
};

TextTable::TextTable(const Theme& theme, const QList<TextColumn>& columns, QWidget* parent)
    : QTableView(parent)
    , m_theme(theme)
    , m_model(new Model(columns, this))
    , m_header(new SortHeader(theme, this))
{
    setModel(m_model);
    setItemDelegate(new Delegate(this));
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setShowGrid(false);
    setTabKeyNavigation(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    verticalHeader()->setDefaultSectionSize(textRowHeight);
    horizontalHeader()->setSectionsClickable(false);
    for (int column = 0; column < columns.size(); ++column) {
        const int width = columns.at(column).width;
        horizontalHeader()->setSectionResizeMode(column,
                                                 width > 0 ? QHeaderView::Fixed : QHeaderView::Stretch);
        if (width > 0)
            setColumnWidth(column, width);
    }
    connect(this, &QTableView::activated, this,
            [this](const QModelIndex& at) { Q_EMIT opened(rows().value(at.row()).id); });
}

const QList<TextRow>& TextTable::rows() const
{
    return m_model->rows;
}

void TextTable::setRows(const QList<TextRow>& next)
{
    m_given = next;
    showRows();
}

void TextTable::allowSorting()
{
    m_header->setSectionsClickable(true);
    connect(m_header, &QHeaderView::sortIndicatorChanged, this, [this] {
        showRows();
        scrollToTop();
    });
}

void TextTable::showRows()
{
    const QList<TextRow> next = m_header->order().sorted(m_given, [](const TextRow& row, int column) {
        const TextCell cell = row.cells.value(column);
        return cell.number ? SortValue(*cell.number) : SortValue(cell.text);
    });
    if (next == rows())
        return;
    const QScopedValueRollback updating(m_isUpdating, true);
    m_model->replaceRows(next);
    choose(m_chosen);
}

void TextTable::setTitle(int column, const QString& title)
{
    m_model->columns[column].title = title;
    Q_EMIT m_model->headerDataChanged(Qt::Horizontal, column, column);
}

void TextTable::setEmptyText(const QString& text)
{
    m_emptyText = text;
    setDescription(this, rows().isEmpty() ? text : QString());
    viewport()->update();
}

void TextTable::fitHeight(int mostRows)
{
    const int head = horizontalHeader()->isHidden() ? 0 : horizontalHeader()->sizeHint().height();
    setFixedHeight(head + std::min(mostRows, static_cast<int>(rows().size())) * textRowHeight + 2);
}

void TextTable::choose(const QByteArray& id)
{
    const QScopedValueRollback updating(m_isUpdating, true);
    m_chosen = id;
    const auto found =
        std::find_if(rows().begin(), rows().end(), [&](const TextRow& row) { return row.id == id; });
    const int row = found == rows().end() ? -1 : static_cast<int>(found - rows().begin());
    if (row < 0)
        selectionModel()->clear();
    else if (row != currentIndex().row() || !selectionModel()->hasSelection())
        setCurrentIndex(m_model->index(row, std::max(0, currentIndex().column())));
}

void TextTable::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTableView::currentChanged(current, previous);
    if (m_isUpdating || !current.isValid() || rows().at(current.row()).id == m_chosen)
        return;
    const QByteArray id = rows().at(current.row()).id;
    m_chosen = id;
    // The keyboard's arrival makes a row current, but does not select it.
    selectionModel()->select(current, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    Q_EMIT chosen(id);
}

void TextTable::paintEvent(QPaintEvent* event)
{
    QTableView::paintEvent(event);
    if (!rows().isEmpty())
        return;
    QPainter painter(viewport());
    painter.setFont(m_theme.font(FontRole::Secondary));
    painter.setPen(m_theme.palette().secondary);
    painter.drawText(viewport()->rect().adjusted(8, 8, -8, 0), Qt::TextWordWrap, m_emptyText);
}

} // namespace ringmaster
