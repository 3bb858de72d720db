// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/parts_table.h"

#include "ui/widgets/merge/merge_words.h"
#include "ui/widgets/merge/parts_delegate.h"
#include "ui/widgets/merge/parts_model.h"

#include <QAccessible>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMenu>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int leastPartWidth = 104;
constexpr int takeAllHeight = 31;

} // namespace

PartsTable::PartsTable(PartsModel& model, const Theme& theme, QWidget* parent)
    : QTableView(parent)
    , m_model(model)
    , m_delegate(new PartsDelegate(model, theme, this))
{
    setObjectName(QStringLiteral("mergeParts"));
    setAccessibleName(tr("Where the siblings differ"));
    setAccessibleDescription(tr("Space chooses a cell. In the last column you can type."));
    setModel(&model);
    setItemDelegate(m_delegate);
    setSelectionMode(NoSelection);
    setEditTriggers(EditKeyPressed | AnyKeyPressed);
    setShowGrid(false);
    setTabKeyNavigation(false);
    setVerticalScrollMode(ScrollPerPixel);
    viewport()->setAttribute(Qt::WA_Hover);
    verticalHeader()->hide();
    verticalHeader()->setDefaultSectionSize(PartsDelegate::heightFor(1));
    horizontalHeader()->setSectionsClickable(false);
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    horizontalHeader()->setMinimumSectionSize(leastPartWidth);
    connect(this, &QTableView::clicked, this, &PartsTable::activate);
    connect(&model, &PartsModel::dataChanged, this, &PartsTable::fitRows);
    connect(&model, &PartsModel::modelReset, this, &PartsTable::showRows);
}

void PartsTable::finishTyping()
{
    if (QWidget* editor = isTyping() ? indexWidget(currentIndex()) : nullptr) {
        commitData(editor);
        closeEditor(editor, QAbstractItemDelegate::NoHint);
    }
}

// Escape ends the typing and keeps the text. Undo takes it back.
void PartsTable::closeEditor(QWidget* editor, QAbstractItemDelegate::EndEditHint hint)
{
    const auto* line = qobject_cast<QLineEdit*>(editor);
    if (hint == QAbstractItemDelegate::RevertModelCache && line != nullptr && line->isModified())
        commitData(editor);
    QTableView::closeEditor(editor, hint);
}

void PartsTable::keyPressEvent(QKeyEvent* event)
{
    if (event->key() != Qt::Key_Space && event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QTableView::keyPressEvent(event);
    if (!isTyping()) // an editor passes its Return on
        activate(currentIndex());
}

void PartsTable::activate(const QModelIndex& index)
{
    if (index.flags().testFlag(Qt::ItemIsEditable)) {
        edit(index, AllEditTriggers, nullptr);
        return;
    }
    if (m_model.matchingAt(index.row()))
        return offerMatchings(index);
    m_model.choose(index);
    if (QAccessible::isActive()) // Qt tells screen readers only of a new current cell
        currentChanged(index, {});
}

void PartsTable::offerMatchings(const QModelIndex& heading)
{
    const ItemMatching array = *m_model.matchingAt(heading.row());
    if (array.candidates.isEmpty())
        return;
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    connect(&m_model, &PartsModel::modelAboutToBeReset, menu, &QWidget::close);
    for (const QByteArray& field : array.candidates + QByteArrayList{QByteArray()}) {
        QAction* action = menu->addAction(
            tr("Match %1").arg(MergeWords::matchedBy(field)).replace(u'&', QStringLiteral("&&")), this,
            [this, path = array.path, field] { m_model.matchItems(path, field); });
        action->setCheckable(true);
        action->setChecked(field == array.field);
    }
    menu->popup(viewport()->mapToGlobal(visualRect(heading.siblingAtColumn(1)).bottomLeft()));
}

void PartsTable::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        fitRows();
}

void PartsTable::showRows()
{
    clearSpans();
    for (int row = 1; row < m_model.rowCount(); ++row) {
        if (m_model.matchingAt(row))
            setSpan(row, 1, 1, m_model.columnCount() - 1);
    }
    fitRows();
    showFirstChoice();
}

void PartsTable::showFirstChoice()
{
    int row = 0;
    while (row < m_model.rowCount() && !m_model.needsAttention(row))
        ++row;
    setCurrentIndex(m_model.index(row < m_model.rowCount() ? row : 0, m_model.columnOf(0)));
}

void PartsTable::fitRows()
{
    setRowHeight(0, takeAllHeight);
    horizontalHeader()->setSectionResizeMode(QHeaderView::Stretch);
    // The header stretches its columns only later.
    const int width = viewport()->width() / m_model.columnCount();
    m_model.setRoom(m_delegate->roomIn(std::max(width, leastPartWidth)));
    for (int row = 1; row < m_model.rowCount(); ++row)
        setRowHeight(row, PartsDelegate::heightFor(m_model.mostLinesIn(row)));
}

} // namespace ringmaster
