// SPDX-License-Identifier: GPL-3.0-or-later
// The Keys page: a tree of prefixes, a sorted table of the keys that a search finds, and the editor. The
// table's current row, the session's selected key and the editor's key are one selection.
#pragma once

#include "ui/pages/keys/key_catalog.h"
#include "ui/pages/keys/key_details.h"
#include "ui/pages/page.h"

#include <QTimer>

class QAction;
class QPushButton;
class QSplitter;

namespace ringmaster {

class BulkActs;
class KeyActs;
class KeyEditor;
class KeyTable;
class KeyTableModel;
class ListingFoot;
class PrefixTree;
class RowFeed;
class SearchBar;

PageSpec keysPage();

class KeysPage : public Page {
    Q_OBJECT
public:
    KeysPage(const PageContext& context, QWidget* parent);
    ~KeysPage() override;

    // subject: a prefix.
    void showSubject(const QString& subject) override;
    QWidget* tools() override { return m_tools; }
    bool mayClose(const std::function<void()>& proceed) override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeCommandLink();
    void build();
    void buildTools();
    QAction* addAct(const QString& text, const QKeySequence& keys, const std::function<void()>& act);
    void connectListing();
    void connectControls();
    void connectEditor();

    void takeQuery();
    void refresh();
    void followCluster();
    void followDetail(const QByteArray& key);
    void followSelection();
    void choose(const QByteArray& bytes);
    void showStatus();
    void showChosen();

    const PageContext m_context;
    KeyCatalog m_catalog;
    KeyDetails m_details;
    QTimer m_treeDue;           // bounds how often the tree changes during a search
    QTimer m_statusDue;         // the same for the words
    QSet<QByteArray> m_written; // by the editor; their rows follow when their details arrive

    KeyTableModel* m_model;
    BulkActs* m_bulk;
    SearchBar* m_search;
    PrefixTree* m_tree;
    KeyTable* m_table;
    RowFeed* m_rows;
    ListingFoot* m_foot;
    KeyEditor* m_editor;
    KeyActs* m_acts;
    QWidget* m_treeCard = nullptr;
    QSplitter* m_splitter = nullptr;
    QWidget* m_tools = nullptr;
    QList<std::pair<QPushButton*, QAction*>> m_writingTools;
    QList<QAction*> m_creatingActs; // those without a button of their own
};

} // namespace ringmaster
