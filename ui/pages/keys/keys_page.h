// SPDX-License-Identifier: GPL-3.0-or-later
// The Keys page: all keys of the cluster with a prefix, what is known of each, and acts on those that are
// selected.
#pragma once

#include "ui/pages/keys/key_details.h"
#include "ui/pages/keys/key_listing.h"
#include "ui/pages/page.h"

#include <QTimer>

class QAction;
class QLabel;
class QLineEdit;
class QPushButton;
class QTableView;

namespace ringmaster {

class BulkActs;
class ChosenKeys;
class KeyTableModel;

PageSpec keysPage();

class KeysPage : public Page {
    Q_OBJECT
public:
    KeysPage(const PageContext& context, QWidget* parent);

    // subject: a prefix.
    void showSubject(const QString& subject) override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void build();
    QWidget* buildHead();
    QWidget* buildActs();
    void buildTable();
    QAction* addAct(const QString& text, const QKeySequence& keys, const std::function<void()>& act);
    void connectParts();

    void list();
    void followCluster();
    void readOn();     // where the end of the rows is near
    void askDetails(); // of the rows on the screen
    void showListing();
    void showSelection();
    void showBadge();
    void selectAll();
    void finishSelectAll();

    ChosenKeys chosen() const;
    int chosenCount() const;
    void repairChosen();
    void copyChosen();

    const PageContext m_context;
    KeyListing m_listing;
    KeyDetails m_details;
    KeyTableModel* m_model;
    QTimer m_typing;          // from the last letter of the prefix to the listing
    QTimer m_settled;         // from the last scrolling to the questions about rows
    QTimer m_refresh;         // while the page is shown
    QTimer m_listAgain;       // after a job that changed keys
    qint64 m_clusterKeys = 0; // estimated
    qint64 m_clusterKeysAtListing = 0;
    bool m_hasListed = false;
    bool m_selectsAll = false; // once all keys are listed

    QLabel* m_subtitle = nullptr;
    QLineEdit* m_prefix = nullptr;
    QPushButton* m_import = nullptr;
    QPushButton* m_stop = nullptr;
    QWidget* m_acts = nullptr;
    QLabel* m_chosen = nullptr;
    BulkActs* m_bulk = nullptr;
    QTableView* m_table = nullptr;
    QLabel* m_foot = nullptr;
    QPushButton* m_all = nullptr;
};

} // namespace ringmaster
