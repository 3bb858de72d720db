// SPDX-License-Identifier: GPL-3.0-or-later
// Shows a PartsModel. A click, Space or Return chooses a cell, or edits it in the column of the merge.
#pragma once

#include <QTableView>

namespace ringmaster {

class PartsDelegate;
class PartsModel;
class Theme;

class PartsTable : public QTableView {
    Q_OBJECT
public:
    // model and theme: must outlive the table.
    PartsTable(PartsModel& model, const Theme& theme, QWidget* parent);

    bool isTyping() const { return state() == EditingState; }
    // Gives the text of an open editor to the model.
    void finishTyping();

protected:
    void closeEditor(QWidget* editor, QAbstractItemDelegate::EndEditHint hint) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void activate(const QModelIndex& index);
    void offerMatchings(const QModelIndex& heading);
    void showRows();
    void showFirstChoice();
    void fitRows();

    PartsModel& m_model;
    PartsDelegate* m_delegate;
};

} // namespace ringmaster
