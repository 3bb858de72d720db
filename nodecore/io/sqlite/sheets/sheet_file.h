// SPDX-License-Identifier: GPL-3.0-or-later
// The sheet file: a second SQLite database with a fixed number of sheets, which are overwritten in a circle.
//
// Row 0 is seal(file id:u64, number of sheets:u32), and the sheets follow, each at the end of its own page.
// SQLite creates and reads the file. A commit writes whole pages without SQLite, which would read each page
// first. Only the bytes of the sheets change, so the file needs neither a log nor a rollback journal:
// whichever writes reach the disk, SQLite's structure stays as it was.
#pragma once

#include "nodecore/io/sqlite/segments/blob_tables.h"
#include "nodecore/io/sqlite/sheets/sheet.h"

#include <QFile>

#include <array>
#include <map>
#include <vector>

namespace ringmaster::sheets {

// Must be created, used and destroyed on one thread. After an error, only sync() may be called.
class SheetFile {
public:
    static constexpr qint64 pageBytes = 4096;

    // Replaces any file at the path by one without sheets, which has reserved the space for `sheets`.
    [[nodiscard]] static Result<std::unique_ptr<SheetFile>> create(const QString& path, quint64 id,
                                                                   size_t sheets);

    // Not safe against a crash, so nothing may depend on the file yet.
    [[nodiscard]] Result<void> addBlanks(size_t count);
    size_t size() const { return m_size; }
    // Call this once, between the last addBlanks() and the first write(). Fails unless it finds every sheet.
    [[nodiscard]] Result<void> findPages();

    // Overwrites the sheetsFor(row.size()) oldest sheets, whatever they hold. Returns ReadOnly if the disk
    // is full, as a file system that copies on write can be.
    [[nodiscard]] Result<void> write(quint64 seq, quint64 syncedSeq, QByteArrayView row);
    // Returns Internal if the disk fails; what it holds is then unknown.
    [[nodiscard]] Result<void> sync();

private:
    struct Page {
        qint64 position = 0;                                  // in the file
        std::array<char, pageBytes - sheetBytes> header = {}; // SQLite's bytes before the sheet
    };

    explicit SheetFile(std::unique_ptr<Connection> connection);
    Result<void> overwrite(const Page& page, const QByteArray& sheet);

    QFile m_file; // closed after the connection, because closing it releases SQLite's locks
    std::unique_ptr<Connection> m_connection;
    segments::BlobTable m_table;
    size_t m_size = 0;
    std::vector<Page> m_pages; // by id - 1
    RowId m_lastWritten = 0;
};

struct SheetRows {
    std::map<quint64, QByteArray> complete; // by seq
    quint64 lastSeq = 0;                    // the highest of any sheet
    quint64 syncedSeq = 0;                  // the highest that a sheet names
    bool hasBrokenSheet = false;
};

// Returns the rows after foldedSeq. Changes nothing. Returns Damaged if the file is missing, has another id,
// or has lost more than a few pages.
[[nodiscard]] Result<SheetRows> readSheetFile(const QString& path, quint64 id, quint64 foldedSeq);

} // namespace ringmaster::sheets
