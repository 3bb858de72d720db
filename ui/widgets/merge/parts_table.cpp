// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/parts_table.h"

#include "ui/widgets/merge/parts_delegate.h"
#include "ui/widgets/merge/parts_model.h"

#include <QAccessible>
#include <QHeaderView>
#include <QKeyEvent>

namespace ringmaster {

namespace {

constexpr int leastPartWidth = 104;
constexpr int takeAllHeight = 31;

} // namespace

PartsTable::PartsTable(PartsModel& model, const Theme& theme, QWidget* parent)
    : QTableView(parent)
    , m_model(model)
{
    setObjectName(QStringLiteral("mergeParts"));
    setAccessibleName(tr("Where the versions differ"));
    setAccessibleDescription(tr("Space chooses a cell. In the last column you can type."));
    setModel(&model);
    setItemDelegate(new PartsDelegate(model, theme, this));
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
    connect(&model, &PartsModel::modelReset, this, &PartsTable::fitRows);
    connect(&model, &PartsModel::modelReset, this, &PartsTable::showFirstChoice);
}

void PartsTable::finishTyping()
{
    if (QWidget* editor = isTyping() ? indexWidget(currentIndex()) : nullptr) {
        commitData(editor);
        closeEditor(editor, QAbstractItemDelegate::NoHint);
    }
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
    m_model.choose(index);
    if (QAccessible::isActive()) // Qt tells screen readers only of a new current cell
        currentChanged(index, {});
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
    const MergeDraft& draft = m_model.draft();
    if (draft.form() != MergeDraft::Form::Lines)
        return;
    horizontalHeader()->setSectionResizeMode(0, QHeaderView::Fixed);
    setColumnWidth(0, leastPartWidth);
    for (int row = 1; row < m_model.rowCount(); ++row)
        setRowHeight(row, PartsDelegate::heightFor(m_model.mostLinesIn(row)));
}

} // namespace ringmaster
