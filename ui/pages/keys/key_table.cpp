// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/key_table.h"

#include "ui/pages/keys/key_delegate.h"
#include "ui/session/words.h"
#include "ui/theme/sort_header.h"
#include "ui/theme/style_sheet.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QScopedValueRollback>
#include <QScrollBar>

namespace ringmaster {

namespace {

constexpr int keyRowHeight = 28;
constexpr int leastKeyWidth = 112;
// Below these widths of the table a column is left out; the editor shows the same.
constexpr int widthWithSize = 520;
constexpr int widthWithExpiry = 440;

} // namespace

KeyTable::KeyTable(KeyTableModel& model, const Theme& theme, QWidget* parent)
    : QTableView(parent)
    , m_model(model)
    , m_delegate(new KeyDelegate(model, theme, this))
    , m_header(new SortHeader(theme, this))
    , m_empty(makeParagraph({}, QStringLiteral("secondary"), viewport(), "keysEmpty"))
{
    setObjectName(QStringLiteral("keyTable"));
    setAccessibleName(tr("Keys"));
    setModel(&model);
    setItemDelegate(m_delegate);
    setSelectionBehavior(SelectRows);
    setSelectionMode(ExtendedSelection);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    setShowGrid(false);
    setTabKeyNavigation(false);
    setWordWrap(false);
    setMouseTracking(true);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    verticalHeader()->setDefaultSectionSize(keyRowHeight);
    // To paint a section, a header asks of every selected row whether it can be selected.
    horizontalHeader()->setSelectionModel(new QItemSelectionModel(&model, this));
    horizontalHeader()->setSectionResizeMode(KeyTableModel::ValueColumn, QHeaderView::Stretch);
    setColumnWidth(KeyTableModel::ExpiresColumn, 76);
    setColumnWidth(KeyTableModel::SizeColumn, 64);
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setMargin(24);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, &KeyTable::screenChanged);
    connect(verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { m_scrollsToKey = false; });
    connect(m_header, &QHeaderView::sortIndicatorChanged, this, [this] {
        if (!m_isAdjusting)
            Q_EMIT orderChanged();
    });
    connect(this, &QTableView::doubleClicked, this, &KeyTable::editAsked);
    connect(horizontalHeader(), &QHeaderView::sectionResized, this, [this](int column) {
        m_isKeyWidthChosen |= column == KeyTableModel::KeyColumn && !m_isAdjusting;
    });
}

bool KeyTable::sortsByDetails() const
{
    return m_header->order().column > KeyTableModel::KeyColumn;
}

KeyOrder KeyTable::keyOrder() const
{
    const ColumnOrder reversed{KeyTableModel::KeyColumn, Qt::DescendingOrder};
    return m_header->order() == reversed ? KeyOrder::Descending : KeyOrder::Ascending;
}

KeyRows KeyTable::arrange(const SortedKeys& keys)
{
    if (sortsByDetails() && keys.size() > KeyDetails::mostSurveyed) {
        m_header->clearOrder();
        Q_EMIT orderRefused(tr("More than %1 keys sort only by key. Type a longer prefix.")
                                .arg(grouped(KeyDetails::mostSurveyed)));
    }
    return m_model.arranged(keys, m_header->order());
}

void KeyTable::updateKeys(const SortedKeys& keys)
{
    if (holdsRows())
        return;
    const QScopedValueRollback adjusting(m_isAdjusting, true);
    const int scrolled = verticalScrollBar()->value();
    const bool showsCurrent = viewport()->rect().intersects(visualRect(currentIndex()));
    const int anchorRow = showsCurrent ? currentIndex().row() : scrolled / keyRowHeight;
    const KeyRows rows = arrange(keys);
    const int newRow = rows.rowNear(m_model.keyAt(anchorRow)).value_or(anchorRow);
    m_model.updateKeys(rows);
    updateGeometries();
    // The top of the list stays in view, unless that pushes the current row out.
    if (scrolled > 0 || (showsCurrent && (newRow + 1) * keyRowHeight > viewport()->height()))
        verticalScrollBar()->setValue(scrolled + (newRow - anchorRow) * keyRowHeight);
    afterNewRows();
}

void KeyTable::resetKeys(const SortedKeys& keys)
{
    const QScopedValueRollback adjusting(m_isAdjusting, true);
    m_model.resetKeys(arrange(keys));
    updateGeometries();
    scrollToTop();
    m_widestKey = 0;
    m_scrollsToKey = false;
    afterNewRows();
}

void KeyTable::afterNewRows()
{
    if (!currentIndex().isValid() && selectedRows() == 0)
        findCurrentRow();
    m_empty->setVisible(m_model.rowCount() == 0);
    fitColumns();
    Q_EMIT chosenChanged();
    Q_EMIT screenChanged();
}

void KeyTable::setTextWhenEmpty(const QString& text)
{
    m_empty->setText(text);
}

void KeyTable::setReplicas(int replicas)
{
    setColumnWidth(KeyTableModel::CopiesColumn, KeyDelegate::widthOfCopies(std::clamp(replicas, 3, 7)));
}

void KeyTable::setCurrentKey(const QByteArray& key)
{
    if (key == m_key)
        return;
    m_key = key;
    m_scrollsToKey = true;
    findCurrentRow();
}

void KeyTable::findCurrentRow()
{
    const QScopedValueRollback adjusting(m_isAdjusting, true);
    const std::optional<int> row = m_model.keys().rowOf(m_key);
    if (!row)
        return selectionModel()->clear();
    const QModelIndex index = m_model.index(*row, isColumnHidden(m_column) ? 0 : m_column);
    setAutoScroll(false);
    selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    setAutoScroll(true);
    if (std::exchange(m_scrollsToKey, false) && !viewport()->rect().contains(visualRect(index)))
        scrollTo(index, PositionAtCenter);
}

void KeyTable::chooseOnlyCurrent()
{
    findCurrentRow();
}

int KeyTable::selectedRows() const
{
    int count = 0;
    for (const QItemSelectionRange& range : selectionModel()->selection())
        count += range.isValid() ? range.height() : 0;
    return count;
}

int KeyTable::chosenCount() const
{
    const int selected = selectedRows();
    return selected > 1 ? selected : static_cast<int>(currentIndex().isValid());
}

ChosenKeys KeyTable::chosen(int most) const
{
    QItemSelection ranges =
        selectedRows() > 1 ? selectionModel()->selection() : QItemSelection(currentIndex(), currentIndex());
    std::ranges::sort(ranges, {}, &QItemSelectionRange::top);
    QList<ChosenKeys::Rows> rows;
    for (const QItemSelectionRange& range : std::as_const(ranges)) {
        if (const int count = range.isValid() ? std::min(range.height(), most) : 0; count > 0) {
            rows.append({range.top(), range.top() + count - 1});
            most -= count;
        }
    }
    return m_model.keys().chosen(rows);
}

QList<QByteArray> KeyTable::keysOnScreen() const
{
    const int top = verticalScrollBar()->value();
    const int last = std::min((top + viewport()->height()) / keyRowHeight, m_model.keys().size() - 1);
    QList<QByteArray> keys;
    for (int row = top / keyRowHeight; row <= last; ++row)
        keys.append(m_model.keyAt(row));
    return keys;
}

void KeyTable::fitColumns()
{
    const QScopedValueRollback adjusting(m_isAdjusting, true);
    setColumnHidden(KeyTableModel::SizeColumn, width() < widthWithSize);
    setColumnHidden(KeyTableModel::ExpiresColumn, width() < widthWithExpiry);
    if (m_isKeyWidthChosen)
        return;
    // The longest key of a sample, so that the column need not change while the user scrolls.
    constexpr int samples = 100;
    constexpr int mostLetters = 200;
    QByteArray longest;
    const int rows = m_model.keys().size();
    for (int row = 0; row < rows; row += rows / samples + 1) {
        if (const QByteArray key = m_model.keyAt(row); key.size() > longest.size())
            longest = key;
    }
    m_widestKey = std::max(m_widestKey, m_delegate->widthOfKey(QString::fromUtf8(longest.left(mostLetters))));
    setColumnWidth(KeyTableModel::KeyColumn, std::max(leastKeyWidth, std::min(m_widestKey, width() * 2 / 5)));
}

void KeyTable::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTableView::currentChanged(current, previous);
    if (current.isValid())
        m_column = current.column();
    if (!m_isAdjusting && current.isValid() && currentKey() != m_key) {
        m_key = currentKey();
        m_scrollsToKey = false;
        Q_EMIT keyChosen(currentKey());
    }
    Q_EMIT chosenChanged();
}

void KeyTable::selectionChanged(const QItemSelection& selected, const QItemSelection& deselected)
{
    QTableView::selectionChanged(selected, deselected);
    Q_EMIT chosenChanged();
}

// QTableView would go to the first row whenever it gets the focus, and so replace a key that is not listed.
void KeyTable::focusInEvent(QFocusEvent* event)
{
    const bool isByKeyboard =
        event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason;
    if (!currentIndex().isValid() && isByKeyboard && m_key.isEmpty())
        selectRow(std::max(rowAt(0), 0));
    if (currentIndex().isValid())
        QTableView::focusInEvent(event);
    else
        QAbstractScrollArea::focusInEvent(event); // NOLINT(bugprone-parent-virtual-call)
}

void KeyTable::keyPressEvent(QKeyEvent* event)
{
    const bool isReturn = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const bool isEnd = event->key() == Qt::Key_Home || event->key() == Qt::Key_End;
    if (isReturn && currentIndex().isValid()) {
        if (m_model.isConflictAt(currentIndex().row()))
            Q_EMIT mergeAsked(currentKey());
        else
            Q_EMIT editAsked();
    } else if (event->key() == Qt::Key_Escape && chosenCount() > 1) {
        chooseOnlyCurrent();
    } else if (isEnd && event->modifiers() == Qt::NoModifier) {
        selectRow(event->key() == Qt::Key_Home ? 0 : m_model.rowCount() - 1);
    } else {
        QTableView::keyPressEvent(event);
    }
}

// Typing goes to the search field. QTableView would look through all rows.
void KeyTable::keyboardSearch(const QString& typed)
{
    if (!typed.isEmpty() && typed.front().isPrint() && !typed.front().isSpace())
        Q_EMIT textTyped(typed);
}

bool KeyTable::offersMergeAt(QPoint at) const
{
    const QModelIndex index = indexAt(at);
    return m_delegate->mergeOfferIn(visualRect(index), index).contains(at);
}

void KeyTable::mouseMoveEvent(QMouseEvent* event)
{
    QTableView::mouseMoveEvent(event);
    viewport()->setCursor(offersMergeAt(event->position().toPoint()) ? Qt::PointingHandCursor
                                                                     : Qt::ArrowCursor);
}

void KeyTable::mouseReleaseEvent(QMouseEvent* event)
{
    QTableView::mouseReleaseEvent(event);
    // Ctrl and a click may have unselected the current row.
    if (selectedRows() == 1 && !selectionModel()->isSelected(currentIndex()))
        selectionModel()->setCurrentIndex(selectionModel()->selection().first().topLeft(),
                                          QItemSelectionModel::NoUpdate);
    else if (selectedRows() == 0)
        chooseOnlyCurrent();
    const QPoint at = event->position().toPoint();
    if (event->button() == Qt::LeftButton && event->modifiers() == Qt::NoModifier && chosenCount() == 1 &&
        indexAt(at).row() == currentIndex().row() && offersMergeAt(at))
        Q_EMIT mergeAsked(currentKey());
}

void KeyTable::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    m_empty->setGeometry(viewport()->rect());
    fitColumns();
    Q_EMIT screenChanged();
}

} // namespace ringmaster
