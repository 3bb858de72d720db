// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/sheets/sheet_file.h"

#include "nodecore/io/os/blocks.h"
#include "nodecore/io/sqlite/segments/seal.h"

#include <QFileInfo>

#include <algorithm>
#include <cerrno>
#include <unistd.h>

namespace ringmaster::sheets {

using namespace Qt::StringLiterals;

namespace {

constexpr RowId headRow = 0;
constexpr qint64 pageBytes = 4096;

QByteArray encodeFileHead(quint64 id, size_t sheets)
{
    ByteWriter to;
    to.u64(id);
    to.u32(static_cast<quint32>(sheets));
    return segments::sealed(to.result(), headRow);
}

segments::BlobTable sheetTableOn(Connection& connection)
{
    return {connection, u"sheets"_s};
}

std::unexpected<Error> cannotBeCreated(const QString& path)
{
    return failure(ErrorCode::Unavailable, u"\"%1\" cannot be created."_s.arg(path));
}

std::unexpected<Error> notTheFile(const QString& path, const QString& what)
{
    return failure(ErrorCode::Damaged,
                   u"\"%1\" %2, so the newest writes may be missing. If you still have the file "
                   "that the node has left there, put it back."_s.arg(path, what));
}

// Returns the number of sheets.
Result<RowId> readFileHead(segments::BlobTable& table, const QString& path, quint64 id)
{
    return table.read(headRow).and_then([&](const QByteArray& row) -> Result<RowId> {
        const QByteArray head = segments::unsealed(row, headRow).value_or(QByteArray());
        ByteReader from(head);
        const quint64 found = from.u64();
        const RowId sheets = from.u32();
        if (!from.finished())
            return table.damaged(headRow);
        if (found != id)
            return notTheFile(path, u"was not created for this database"_s);
        return sheets;
    });
}

std::map<quint64, QByteArray> completeRowsOf(std::vector<Sheet> sheets)
{
    std::ranges::sort(sheets, {},
                      [](const Sheet& each) { return std::pair(each.head.seq, each.head.offset); });
    std::map<quint64, QByteArray> rows;
    QByteArray row;
    quint64 seq = 0;
    for (Sheet& sheet : sheets) {
        if (std::exchange(seq, sheet.head.seq) != sheet.head.seq)
            row.clear();
        if (row.size() != sheet.head.offset)
            continue;
        row += std::exchange(sheet.part, {});
        if (row.size() == sheet.head.rowBytes)
            rows.emplace(seq, std::exchange(row, {}));
    }
    return rows;
}

Result<SheetRows> readSheets(segments::BlobTable& table, RowId count, quint64 foldedSeq)
{
    SheetRows found;
    std::vector<Sheet> unfolded;
    for (RowId id = 1; id <= count; ++id) {
        const Result<QByteArray> bytes = table.read(id);
        if (!bytes && bytes.error().code != ErrorCode::Damaged)
            return std::unexpected(bytes.error());
        found.unreadablePages += bytes ? 0 : 1;
        std::optional<Sheet> sheet = decodeSheet(id, bytes.value_or(QByteArray()));
        found.hasBrokenSheet |= !sheet;
        if (sheet && sheet->head.seq > foldedSeq) {
            found.lastSeq = std::max(found.lastSeq, sheet->head.seq);
            found.syncedSeq = std::max(found.syncedSeq, sheet->head.syncedSeq);
            unfolded.push_back(std::move(*sheet));
        }
    }
    found.complete = completeRowsOf(std::move(unfolded));
    return found;
}

} // namespace

SheetFile::SheetFile(std::unique_ptr<Connection> connection)
    : m_file(connection->path())
    , m_connection(std::move(connection))
    , m_table(sheetTableOn(*m_connection))
{}

Result<std::unique_ptr<SheetFile>> SheetFile::create(const QString& path, quint64 id, size_t sheets)
{
    if (QFile::exists(path) && !QFile::remove(path))
        return cannotBeCreated(path);
    Result<std::unique_ptr<Connection>> connection = Connection::open(path, Connection::Access::Create);
    if (!connection)
        return std::unexpected(connection.error());
    // With an exclusive lock, SQLite neither locks for each write nor counts it in the file's first page.
    // Each page is passed once in a round, so a cache is of no use.
    for (const QString& setting : {u"journal_mode=OFF"_s, u"synchronous=OFF"_s, u"locking_mode=EXCLUSIVE"_s,
                                   u"page_size=%1"_s.arg(pageBytes), u"cache_size=16"_s}) {
        if (Result<void> done = (*connection)->execute(u"PRAGMA "_s + setting); !done)
            return std::unexpected(done.error());
    }
    std::unique_ptr<SheetFile> made(new SheetFile(std::move(*connection)));
    if (!made->m_file.open(QIODevice::ReadWrite) ||
        !allocateBlocks(made->m_file.handle(), static_cast<qint64>(sheets) * pageBytes))
        return cannotBeCreated(path);
    segments::BlobTable& table = made->m_table;
    return table.createIfMissing()
        .and_then([&] { return table.insert(headRow, encodeFileHead(id, sheets)); })
        .transform([&] { return std::move(made); });
}

Result<void> SheetFile::addBlanks(size_t count)
{
    Result<void> done = m_connection->execute(u"BEGIN"_s);
    for (; done && count > 0; --count) {
        ++m_size;
        done = m_table.insert(m_size, encodeSheet(m_size, {}, {}));
    }
    return done ? m_connection->execute(u"COMMIT"_s) : done;
}

Result<void> SheetFile::write(quint64 seq, quint64 syncedSeq, QByteArrayView row)
{
    Result<void> done;
    for (qsizetype offset = 0; done && offset < row.size(); offset += partBytes) {
        const SheetHead head{.seq = seq, .syncedSeq = syncedSeq, .rowBytes = row.size(), .offset = offset};
        const QByteArrayView part = row.sliced(offset, std::min(partBytes, row.size() - offset));
        m_lastWritten = m_lastWritten % m_size + 1;
        done = m_table.overwrite(m_lastWritten, encodeSheet(m_lastWritten, head, part));
    }
    return done;
}

// SQLite syncs only as part of a write, but a relaxed store also syncs between writes.
Result<void> SheetFile::sync()
{
    if (::fdatasync(m_file.handle()) == 0)
        return {};
    const QString reason = qt_error_string(errno);
    return failure(ErrorCode::Internal,
                   u"Writing \"%1\" failed (%2). Acknowledged data is kept. Check the disk, then start the "
                   "node again."_s.arg(m_file.fileName(), reason));
}

Result<SheetRows> readSheetFile(const QString& path, quint64 id, quint64 foldedSeq)
{
    if (QFileInfo(path).size() == 0)
        return notTheFile(path, u"is missing or empty"_s);
    return Connection::open(path, Connection::Access::ReadOnly)
        .and_then([&](const std::unique_ptr<Connection>& connection) {
            segments::BlobTable table = sheetTableOn(*connection);
            // Without the pragma, SQLite reads nothing of a file that is cut short. BEGIN takes one lock for
            // all sheets.
            return connection->execute(u"PRAGMA writable_schema=ON"_s)
                .and_then([&] { return connection->execute(u"BEGIN"_s); })
                .and_then([&] { return readFileHead(table, path, id); })
                .and_then([&](RowId count) { return readSheets(table, count, foldedSeq); });
        });
}

} // namespace ringmaster::sheets
