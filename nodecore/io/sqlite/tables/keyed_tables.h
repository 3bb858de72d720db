// SPDX-License-Identifier: GPL-3.0-or-later
// Prepared statements for all changes that the writer makes.
#pragma once

#include "nodecore/io/sqlite/tables/change.h"
#include "nodecore/io/sqlite/tables/connection.h"

namespace ringmaster {

class KeyedTables {
public:
    // The connection must outlive this object.
    [[nodiscard]] static Result<std::unique_ptr<KeyedTables>> on(Connection& connection);

    [[nodiscard]] Result<void> begin() { return run(m_begin, m_connection.path()); }
    [[nodiscard]] Result<void> commit() { return run(m_commit, m_connection.path()); }
    // SQLite often has already rolled back after an error. This then fails, which does no harm.
    void rollBack() { (void)run(m_rollBack, m_connection.path()); }

    [[nodiscard]] Result<void> put(Area area, const QByteArray& name, const Value& value);
    [[nodiscard]] Result<void> putSlotGroup(size_t group, quint64 seq, const QByteArray& summaries);
    // Outside a transaction this is one of its own: the commit of a group.
    [[nodiscard]] Result<void> appendJournal(quint64 seq, const QByteArray& changes);
    [[nodiscard]] Result<void> removeJournalTo(quint64 seq);

private:
    explicit KeyedTables(Connection& connection)
        : m_connection(connection)
    {}

    Connection& m_connection;
    QSqlQuery m_begin;
    QSqlQuery m_commit;
    QSqlQuery m_rollBack;
    QSqlQuery m_putLive;
    QSqlQuery m_putOther;
    QSqlQuery m_remove;
    QSqlQuery m_putSlotGroup;
    QSqlQuery m_append;
    QSqlQuery m_removeJournal;
};

} // namespace ringmaster
