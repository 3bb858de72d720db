// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/tables/free_pages.h"

#include <algorithm>

namespace ringmaster {

namespace {

// Maximum delay for a commit. The more free pages there are, the longer it takes to release one.
constexpr std::chrono::milliseconds mostAtOnce{4};
constexpr int mostPagesAtOnce = 32;
constexpr int incremental = 2; // https://www.sqlite.org/pragma.html#pragma_auto_vacuum

} // namespace

Result<std::unique_ptr<FreePages>> FreePages::of(Connection& connection, KeyedTables& tables,
                                                 qint64 workBytes)
{
    const Result<QVariant> pageBytes = connection.value(QStringLiteral("PRAGMA page_size"));
    if (!pageBytes)
        return std::unexpected(pageBytes.error());
    std::unique_ptr<FreePages> made(new FreePages(connection, tables, pageBytes->toLongLong(), workBytes));
    Result<QSqlQuery> prepared = connection.prepare(QStringLiteral("PRAGMA incremental_vacuum(1)"));
    if (!prepared)
        return std::unexpected(prepared.error());
    made->m_giveBackOne = std::move(*prepared);
    made->m_canShrink = made->number(QStringLiteral("auto_vacuum")) == incremental;
    made->recount(false);
    return made;
}

qint64 FreePages::number(const QString& pragma)
{
    const Result<QVariant> found = m_connection.value(QStringLiteral("PRAGMA ") + pragma);
    return found ? found->toLongLong() : 0;
}

qint64 FreePages::bytes()
{
    return number(QStringLiteral("freelist_count")) * m_pageBytes;
}

qint64 FreePages::databaseBytes()
{
    return number(QStringLiteral("page_count")) * m_pageBytes;
}

void FreePages::recount(bool diskIsFull)
{
    m_excess = 0;
    if (!m_canShrink)
        return;
    const qint64 free = number(QStringLiteral("freelist_count"));
    if (diskIsFull) {
        m_excess = free;
        return;
    }
    // Start only when there are twice as many, so that a store under constant writes does not release pages
    // that it will soon need.
    const qint64 kept = m_workPages + (number(QStringLiteral("page_count")) - free) / 8;
    m_excess = free > 2 * kept ? free - kept : 0;
}

// Each call of this pragma releases one page, whatever number it gets: its steps have no columns, so Qt stops
// after the first one.
Result<int> FreePages::giveBackSome(const std::function<std::chrono::steady_clock::time_point()>& now)
{
    const auto end = now() + mostAtOnce;
    int given = 0;
    Result<void> done = m_tables.begin();
    while (done && given < std::min<qint64>(m_excess, mostPagesAtOnce) && (given == 0 || now() < end)) {
        done = run(m_giveBackOne, m_connection.path());
        m_giveBackOne.finish(); // a transaction with a running statement cannot be committed
        ++given;
    }
    if (done)
        done = m_tables.commit();
    if (!done) {
        m_tables.rollBack();
        return std::unexpected(done.error());
    }
    m_excess -= given;
    return given;
}

} // namespace ringmaster
