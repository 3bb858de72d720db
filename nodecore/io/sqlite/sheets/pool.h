// SPDX-License-Identifier: GPL-3.0-or-later
// Commits journal rows by overwriting sheets that are folded. Used by the writer's thread.
//
// A row that needs new pages makes SQLite log about four more: the header, the free list, the pointer map and
// the tree. Later it has to be deleted. A blob that replaces one of the same size changes only its own page.
#pragma once

#include "nodecore/io/sqlite/sheets/sheet.h"
#include "nodecore/io/sqlite/tables/keyed_tables.h"

#include <QVarLengthArray>

namespace ringmaster::sheets {

class Pool {
public:
    // For a longer row, a statement for each sheet costs more than the four pages.
    static constexpr qsizetype mostRowBytes = 16 * partBytes;

    // The references must outlive the pool.
    Pool(Connection& connection, KeyedTables& transactions, Uses uses = {})
        : m_table(tableOn(connection))
        , m_transactions(transactions)
        , m_uses(std::move(uses))
    {}

    // A transaction of its own. Adds sheets if too few are free. seq must exceed all earlier ones.
    // Returns the number of sheets that were used again.
    [[nodiscard]] Result<size_t> append(quint64 seq, const QByteArray& row);

    // Call this in the transaction that deletes the journal's other rows up to seq: a row that outlived later
    // ones would undo them.
    [[nodiscard]] Result<void> markFolded(quint64 seq);
    // That transaction is committed. It needs no sync, because the log keeps the order of transactions.
    void reuseUpTo(quint64 seq) { m_uses.foldedSeq = seq; }

    bool isEmpty() const { return m_uses.bySeq.empty(); }
    // There are sheets, and all are free.
    bool canDrop() const { return !isEmpty() && isFree(m_uses.bySeq.size() - 1); }
    // Turns up to `most` sheets into free pages, in a transaction of its own that may log each of them.
    [[nodiscard]] Result<void> drop(size_t most);

private:
    using Ids = QVarLengthArray<RowId, mostRowBytes / partBytes>;

    bool isFree(size_t at) const
    {
        return at < m_uses.bySeq.size() && m_uses.bySeq[at].seq <= m_uses.foldedSeq;
    }
    Result<void> write(const Ids& ids, quint64 seq, const QByteArray& row);

    segments::BlobTable m_table;
    KeyedTables& m_transactions;
    Uses m_uses; // as committed
};

} // namespace ringmaster::sheets
