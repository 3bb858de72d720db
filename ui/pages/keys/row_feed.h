// SPDX-License-Identifier: GPL-3.0-or-later
// Brings the catalog's keys into the table, a few times a second at most, and asks for the details that the
// screen and the table's order need. GUI thread.
#pragma once

#include <QObject>
#include <QTimer>

namespace ringmaster {

class KeyCatalog;
class KeyDetails;
class KeyTable;

class RowFeed : public QObject {
    Q_OBJECT
public:
    // catalog and details must outlive the table, which owns the feed.
    RowFeed(KeyCatalog& catalog, KeyDetails& details, KeyTable& table);

    // An inactive feed asks for nothing. It is inactive at first.
    void setActive(bool isActive);
    // Shows the catalog's listing from its top.
    void reset();
    // Asks for all details again.
    void refresh();
    // True if newer rows wait for the end of a large selection.
    bool isHeldBack() const;

Q_SIGNALS:
    void changed(); // the rows, or isHeldBack()

private:
    void showRows();
    void showRowsSoon();
    void survey();

    KeyCatalog& m_catalog;
    KeyDetails& m_details;
    KeyTable& m_table;
    QTimer m_rowsDue; // bounds how often the table changes
    QTimer m_settled; // from scrolling to the questions about rows
    QTimer m_refresh; // of the rows on the screen
    bool m_isActive = false;
    bool m_areRowsOutdated = false;
};

} // namespace ringmaster
