// SPDX-License-Identifier: GPL-3.0-or-later
// The table of keys. Its scroll position and its selection stay with their keys while rows come and go.
#pragma once

#include "nodecore/admin/bulk/chosen_keys.h"
#include "nodecore/base/key_interval.h"
#include "ui/pages/keys/key_table_model.h"

#include <QTableView>

class QLabel;

namespace ringmaster {

class KeyDelegate;
class SortHeader;
class Theme;

class KeyTable : public QTableView {
    Q_OBJECT
public:
    // While more rows are selected, the rows do not change: moving a selection costs time for each row.
    static constexpr int mostChosenWhileChanging = 100;

    // Both must outlive the table.
    KeyTable(KeyTableModel& model, const Theme& theme, QWidget* parent);

    // Shows a later state of the same listing. Does nothing while holdsRows().
    void updateKeys(const SortedKeys& keys);
    // Shows another listing from its top.
    void resetKeys(const SortedKeys& keys);
    bool holdsRows() const { return chosenCount() > mostChosenWhileChanging; }
    // True if the order needs the details of all keys, not only of those on the screen.
    bool sortsByDetails() const;
    KeyOrder keyOrder() const; // Ascending while sortsByDetails()
    void setTextWhenEmpty(const QString& text);
    void setReplicas(int replicas);

    // Makes the key's row the current one, and scrolls to it; as soon as there is such a row. Empty: none.
    void setCurrentKey(const QByteArray& key);
    QByteArray currentKey() const { return m_model.keyAt(currentIndex().row()); }
    // The selected keys if there are several, otherwise the current key.
    int chosenCount() const;
    ChosenKeys chosen(int most = std::numeric_limits<int>::max()) const;
    void chooseOnlyCurrent();
    QList<QByteArray> keysOnScreen() const;
    const KeyTableModel& keyModel() const { return m_model; }

    void keyboardSearch(const QString& typed) override;

Q_SIGNALS:
    void keyChosen(const QByteArray& key); // the user has moved to another row
    void chosenChanged();
    void orderChanged();                   // the owner calls resetKeys()
    void orderRefused(const QString& why); // the rows go by key again
    void textTyped(const QString& text);
    void editAsked();
    void mergeAsked(const QByteArray& key);
    void screenChanged(); // keysOnScreen() may be others

protected:
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    void selectionChanged(const QItemSelection& selected, const QItemSelection& deselected) override;
    void focusInEvent(QFocusEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    KeyRows arrange(const SortedKeys& keys);
    int selectedRows() const;
    bool offersMergeAt(QPoint at) const;
    void findCurrentRow();
    void fitColumns();
    void afterNewRows();

    KeyTableModel& m_model;
    KeyDelegate* m_delegate;
    SortHeader* m_header;
    QLabel* m_empty;
    QByteArray m_key;            // of the current row, even while there is no such row
    int m_column = 0;            // of the current cell
    bool m_scrollsToKey = false; // when its row appears
    bool m_isAdjusting = false;  // the user is not the cause of a change
    int m_widestKey = 0;         // of the samples since resetKeys(), in pixels
    bool m_isKeyWidthChosen = false;
};

} // namespace ringmaster
