// SPDX-License-Identifier: GPL-3.0-or-later
// What the user can do with the keys of the table and the prefixes of the tree: the actions of their menus,
// and which keys each act means.
#pragma once

#include "ui/flows/bulk/key_choice.h"
#include "ui/pages/page.h"

class QAction;

namespace ringmaster {

class BulkActs;
class KeyCatalog;
class KeyTable;
class PrefixTree;

class KeyActs : public QObject {
    Q_OBJECT
public:
    struct Parts {
        const PageContext& context;
        const KeyCatalog& catalog;
        KeyTable& table;
        PrefixTree& tree;
        BulkActs& bulk;
    };
    // The parts must outlive this object. page: gets the actions for the command palette.
    KeyActs(Parts parts, QWidget* page);

    void deleteChosen();
    // Exports the selected keys if there are several, otherwise all that the query finds.
    void exportListed();
    void merge(const QByteArray& key);
    // Empty if the user may delete the chosen keys.
    QString whyNotDelete() const;
    // Call after each change of the selection, of a row, or of the user's rights.
    void enableActions();

private:
    QAction* addAct(QWidget& view, const QString& text, const QKeySequence& keys,
                    const std::function<void()>& act);
    KeyChoice choiceInTable() const;
    void copyChosen();
    void repairChosen();

    Parts m_parts;
    QWidget* m_page;
    QList<QAction*> m_needKey;
    QAction* m_merge = nullptr;
    QAction* m_repair = nullptr;
    QAction* m_delete = nullptr;
    QAction* m_undo = nullptr;
    QAction* m_exportPrefix = nullptr;
    QAction* m_deletePrefix = nullptr;
};

} // namespace ringmaster
