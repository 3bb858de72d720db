// SPDX-License-Identifier: GPL-3.0-or-later
// The prefixes of the keys as a tree, each with its number of keys. A level ends with ':' or '/'. Only open
// branches have items.
#pragma once

#include "nodecore/engine/version/strict_prefixes.h"

#include <QTreeWidget>

#include <optional>

namespace ringmaster {

class KeyCatalog;
class Theme;

class PrefixTree : public QTreeWidget {
    Q_OBJECT
public:
    static constexpr int mostBranches = 200; // below one prefix

    // Both must outlive the tree.
    PrefixTree(KeyCatalog& catalog, const Theme& theme, QWidget* parent);

    // Takes the catalog's present keys, and selects the prefix of its query.
    void follow();
    // Also opens the branches that lead to this prefix.
    void followQuery();
    // Marks the branches whose keys are all strict.
    void setStrict(const StrictPrefixes& strict);
    std::optional<QByteArray> selectedPrefix() const;

Q_SIGNALS:
    void prefixChosen(const QByteArray& prefix); // by the user

protected:
    void drawRow(QPainter* painter, const QStyleOptionViewItem& option,
                 const QModelIndex& index) const override;

private:
    void fill(QTreeWidgetItem& item, int keys);
    void fillBranches(QTreeWidgetItem& item);

    KeyCatalog& m_catalog;
    const Theme& m_theme;
    StrictPrefixes m_strict;
    bool m_opensPath = false; // to the query's prefix, until that prefix has an item
};

} // namespace ringmaster
