// SPDX-License-Identifier: GPL-3.0-or-later
// The free pages of the database file, which deleted data leaves behind.
//
// SQLite reuses them before the file grows, so they count as free space. Pages that a store of this size does
// not need are returned to the volume, a few at a time. A file created without auto_vacuum (see schema.cpp)
// does not shrink, but its free pages are still reused.
#pragma once

#include "nodecore/io/sqlite/tables/keyed_tables.h"

#include <chrono>

namespace ringmaster {

class FreePages {
public:
    // workBytes: the journal regularly uses and releases about this much, so as many free pages are kept.
    // Both references must outlive this object.
    [[nodiscard]] static Result<std::unique_ptr<FreePages>> of(Connection& connection, KeyedTables& tables,
                                                               qint64 workBytes);

    // Size of one page. It was chosen when the file was created.
    qint64 pageBytes() const { return m_pageBytes; }
    // Size of all free pages; 0 if it cannot be read.
    qint64 bytes();
    // Size of the whole database, including the part that is only in the log; 0 if it cannot be read.
    qint64 databaseBytes();

    // Counts the pages to release; on a full disk these are all free pages.
    void recount(bool diskIsFull);
    bool hasExcess() const { return m_excess > 0; }
    // Releases some pages in one transaction of a few milliseconds, and returns their number. The file
    // becomes shorter with the next complete checkpoint. After an error nothing has changed.
    [[nodiscard]] Result<int> giveBackSome(const std::function<std::chrono::steady_clock::time_point()>& now);

private:
    FreePages(Connection& connection, KeyedTables& tables, qint64 pageBytes, qint64 workBytes)
        : m_connection(connection)
        , m_tables(tables)
        , m_pageBytes(pageBytes)
        , m_workPages(workBytes / pageBytes)
    {}
    qint64 number(const QString& pragma);

    Connection& m_connection;
    KeyedTables& m_tables;
    const qint64 m_pageBytes;
    const qint64 m_workPages;
    bool m_canShrink = false;
    qint64 m_excess = 0;
    QSqlQuery m_giveBackOne;
};

} // namespace ringmaster
