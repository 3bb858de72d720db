// SPDX-License-Identifier: GPL-3.0-or-later
// The tables that hold segments. Each maps ids to blobs.
#pragma once

#include "nodecore/io/sqlite/segments/block.h"
#include "nodecore/io/sqlite/tables/connection.h"

namespace ringmaster::segments {

// Prepares each statement at its first use, so the table need not exist yet.
class BlobTable {
public:
    // The connection must outlive this object.
    BlobTable(Connection& connection, QString name)
        : m_connection(connection)
        , m_name(std::move(name))
    {}

    [[nodiscard]] Result<void> createIfMissing();
    // Returns the largest id; 0 if the table is empty or does not exist.
    [[nodiscard]] Result<RowId> lastId();

    // Returns Damaged if the row is missing.
    [[nodiscard]] Result<QByteArray> read(RowId id);
    // Fails if the row exists.
    [[nodiscard]] Result<void> insert(RowId id, const QByteArray& bytes);
    [[nodiscard]] Result<void> replace(RowId id, const QByteArray& bytes);
    // Returns Damaged if the row is missing. Bytes of the same size change only the row's own pages.
    [[nodiscard]] Result<void> overwrite(RowId id, const QByteArray& bytes);
    [[nodiscard]] Result<void> remove(RowId first, RowId last);

    // The error for a row that is not what was written.
    std::unexpected<Error> damaged(RowId id) const;

private:
    struct Statement {
        const char* sql; // %1: the table; :a and :b: the values
        std::optional<QSqlQuery> query = {};
    };
    Result<void> execute(Statement& statement, std::initializer_list<QVariant> values);

    Connection& m_connection;
    const QString m_name;
    Statement m_read{"SELECT bytes FROM %1 WHERE id = :a"};
    Statement m_insert{"INSERT INTO %1(id, bytes) VALUES(:a, :b)"};
    Statement m_replace{"INSERT OR REPLACE INTO %1(id, bytes) VALUES(:a, :b)"};
    Statement m_overwrite{"UPDATE %1 SET bytes = :b WHERE id = :a"};
    Statement m_remove{"DELETE FROM %1 WHERE id BETWEEN :a AND :b"};
};

struct BlobTables {
    explicit BlobTables(Connection& connection);

    [[nodiscard]] Result<BlockReader> readBlock(RowId id);
    [[nodiscard]] Result<Value> valueOf(const Entry& entry);
    // Returns the value in the entry's large row, without the entry's patch.
    [[nodiscard]] Result<QByteArray> rowOf(const Entry& entry);

    BlobTable manifest;
    BlobTable blocks; // and the indexes of segments
    BlobTable largeValues;
};

} // namespace ringmaster::segments
