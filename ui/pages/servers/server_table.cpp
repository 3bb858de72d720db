// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/server_table.h"

#include "ui/pages/servers/server_delegate.h"
#include "ui/theme/sort_header.h"

#include <QHeaderView>
#include <QMouseEvent>
#include <QScopedValueRollback>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr qsizetype mostRowsWithTwoLines = 7;
constexpr int leastFreeColumnWidth = 170; // of Server and State, which share the remaining room

// In the order in which they get room.
constexpr std::array fixedServerColumns{
    std::pair{ServerColumn::Acts, ServerDelegate::actsWidth},
    std::pair{ServerColumn::Node, 160},
    std::pair{ServerColumn::Reboot, 140},
    std::pair{ServerColumn::Version, 72},
    std::pair{ServerColumn::Disk, 160},
    std::pair{ServerColumn::Certificate, 116},
};

} // namespace

ServerTable::ServerTable(const Theme& theme, QWidget* parent)
    : QTableView(parent)
    , m_model(new ServerModel(this))
    , m_header(new SortHeader(theme, this))
{
    setModel(m_model);
    setItemDelegate(new ServerDelegate(*m_model, theme, this));
    setObjectName(QStringLiteral("serverTable"));
    setAccessibleName(tr("Servers and their nodes"));
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setShowGrid(false);
    setTabKeyNavigation(false);
    setMouseTracking(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Maximum);
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    for (const auto& [column, width] : fixedServerColumns) {
        horizontalHeader()->setSectionResizeMode(static_cast<int>(column), QHeaderView::Fixed);
        setColumnWidth(static_cast<int>(column), width);
    }
    connect(m_header, &QHeaderView::sortIndicatorChanged, this, [this] { setRows(m_given, m_selected); });
}

void ServerTable::setRows(const QList<ServerRow>& rows, const QString& selected)
{
    const QScopedValueRollback updating(m_isUpdating, true);
    const bool isAsLong = rows.size() == m_model->rows().size();
    m_given = rows;
    m_selected = selected;
    m_model->setRows(arranged(rows));
    m_shownOrder = m_header->order();
    if (!isAsLong) {
        verticalHeader()->setDefaultSectionSize(rows.size() > mostRowsWithTwoLines
                                                    ? ServerDelegate::oneLineHeight
                                                    : ServerDelegate::twoLinesHeight);
        updateGeometry();
    }
    fitColumns();
    const int row = m_model->rowOf(selected);
    if (row < 0)
        clearSelection();
    else if (!selectionModel()->isRowSelected(row))
        setCurrentIndex(m_model->index(row, std::max(0, currentIndex().column())));
}

// Sorted rows keep their places under the mouse, or a click on Kill might hit another node.
QList<ServerRow> ServerTable::arranged(const QList<ServerRow>& rows) const
{
    const ColumnOrder order = m_header->order();
    if (viewport()->underMouse() && order == m_shownOrder)
        return ColumnOrder{order.column}.sorted(rows, [this](const ServerRow& row, int) {
            const int place = m_model->rowOf(row.node.name);
            return place < 0 ? SortValue() : static_cast<double>(place);
        });
    return order.sorted(rows, [](const ServerRow& row, int column) {
        const ServerCell cell = row.cells.value(static_cast<ServerColumn>(column));
        return cell.number ? SortValue(*cell.number) : SortValue(cell.text);
    });
}

QSize ServerTable::sizeHint() const
{
    return {400, horizontalHeader()->sizeHint().height() + verticalHeader()->length()};
}

QSize ServerTable::minimumSizeHint() const
{
    return sizeHint().boundedTo({400, 3 * ServerDelegate::twoLinesHeight});
}

void ServerTable::fitColumns()
{
    int room = viewport()->width() - 2 * leastFreeColumnWidth;
    for (const auto& [column, width] : fixedServerColumns) {
        const auto isKnown = [each = column](const ServerRow& row) {
            return !row.cells.value(each).text.isEmpty();
        };
        const bool isNeeded = column == ServerColumn::Acts || column == ServerColumn::Node;
        const bool isShown = isNeeded || (width <= room && std::ranges::any_of(rows(), isKnown));
        setColumnHidden(static_cast<int>(column), !isShown);
        room -= isShown ? width : 0;
    }
}

void ServerTable::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    fitColumns();
}

void ServerTable::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTableView::currentChanged(current, previous);
    if (!m_isUpdating && current.isValid() && previous.isValid())
        Q_EMIT chosen(rows().at(current.row()).node.name);
}

ServerTable::Target ServerTable::targetAt(QPoint point) const
{
    const QModelIndex index = indexAt(point);
    if (!index.isValid())
        return {};
    const ServerRow& row = rows().at(index.row());
    const auto column = static_cast<ServerColumn>(index.column());
    if (column == ServerColumn::Reboot && row.hasRebootRemedy)
        return {Target::Kind::RebootRemedy, row.node.name};
    if (column != ServerColumn::Acts)
        return {};
    if (ServerDelegate::moreButtonIn(visualRect(index)).contains(point))
        return {Target::Kind::Menu, row.node.name};
    const std::optional<NodeAct> command = quickCommandOf(row.node);
    if (command && ServerDelegate::quickButtonIn(visualRect(index)).contains(point))
        return {Target::Kind::Command, row.node.name, *command};
    return {};
}

void ServerTable::mousePressEvent(QMouseEvent* event)
{
    m_pressed = event->button() == Qt::LeftButton ? targetAt(event->pos()) : Target();
    const QModelIndex index = indexAt(event->pos());
    QTableView::mousePressEvent(event);
    if (index.isValid())
        Q_EMIT chosen(rows().at(index.row()).node.name);
}

// The second click of a double click on Start must not hit the Kill that has taken its place.
void ServerTable::mouseDoubleClickEvent(QMouseEvent* /*event*/)
{
    m_pressed = {};
}

void ServerTable::mouseMoveEvent(QMouseEvent* event)
{
    const bool isOnTarget = targetAt(event->pos()).kind != Target::Kind::Nothing;
    viewport()->setCursor(isOnTarget ? Qt::PointingHandCursor : Qt::ArrowCursor);
    QTableView::mouseMoveEvent(event);
}

void ServerTable::mouseReleaseEvent(QMouseEvent* event)
{
    const Target target = std::exchange(m_pressed, {});
    QTableView::mouseReleaseEvent(event);
    if (target != targetAt(event->pos()))
        return;
    if (target.kind == Target::Kind::Command)
        Q_EMIT commandAsked(target.command, target.node);
    else if (target.kind == Target::Kind::Menu)
        askForMenu(m_model->rowOf(target.node));
    else if (target.kind == Target::Kind::RebootRemedy)
        Q_EMIT rebootRemedyAsked();
}

void ServerTable::keyPressEvent(QKeyEvent* event)
{
    const bool opens =
        event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter || event->key() == Qt::Key_Space;
    if (opens && currentIndex().isValid())
        return askForMenu(currentIndex().row());
    QTableView::keyPressEvent(event);
}

void ServerTable::contextMenuEvent(QContextMenuEvent* event)
{
    if (event->reason() != QContextMenuEvent::Mouse)
        return askForMenu(currentIndex().row());
    if (const QModelIndex index = indexAt(event->pos()); index.isValid())
        Q_EMIT menuAsked(rows().at(index.row()).node.name, event->globalPos());
}

void ServerTable::askForMenu(int row)
{
    if (row < 0)
        return;
    const QRect cell = visualRect(m_model->index(row, static_cast<int>(ServerColumn::Acts)));
    constexpr int menuWidth = 200; // about; the menu stays inside the window
    const QPoint below = ServerDelegate::moreButtonIn(cell).bottomRight() - QPoint(menuWidth, -2);
    Q_EMIT menuAsked(rows().at(row).node.name, viewport()->mapToGlobal(below));
}

} // namespace ringmaster
