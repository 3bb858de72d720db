// SPDX-License-Identifier: GPL-3.0-or-later
// The sheet file: a second SQLite database with a fixed number of sheets, which are overwritten in a circle.
//
// A blob that replaces one of the same size changes only the bytes of that blob. So the file needs neither a
// log nor a rollback journal: whichever of these writes reach the disk, SQLite's structure stays as it was.
// A commit is one write for each sheet, and one sync. Row 0 is seal(file id:u64, number of sheets:u32), and
// the sheets follow.
#pragma once

#include "nodecore/io/sqlite/segments/blob_tables.h"
#include "nodecore/io/sqlite/sheets/sheet.h"

#include <QFile>

#include <map>

namespace ringmaster::sheets {

// Must be created, used and destroyed on one thread. After an error, only sync() may be called.
class SheetFile {
public:
    // Replaces any file at the path by one without sheets, which has reserved the space for `sheets`.
    [[nodiscard]] static Result<std::unique_ptr<SheetFile>> create(const QString& path, quint64 id,
                                                                   size_t sheets);

    // Not safe against a crash, so nothing may depend on the file yet.
    [[nodiscard]] Result<void> addBlanks(size_t count);
    size_t size() const { return m_size; }

    // Overwrites the sheetsFor(row.size()) oldest sheets, whatever they hold.
    [[nodiscard]] Result<void> write(quint64 seq, quint64 syncedSeq, QByteArrayView row);
    // Returns Internal if the disk fails; what it holds is then unknown.
    [[nodiscard]] Result<void> sync();

private:
    explicit SheetFile(std::unique_ptr<Connection> connection);

    QFile m_file; // for syncs; closed after the connection, because closing it releases SQLite's locks
    std::unique_ptr<Connection> m_connection;
    segments::BlobTable m_table;
    size_t m_size = 0;
    RowId m_lastWritten = 0;
};

struct SheetRows {
    std::map<quint64, QByteArray> complete; // by seq
    quint64 lastSeq = 0;                    // the highest of any sheet
    quint64 syncedSeq = 0;                  // the highest that a sheet names
    bool hasBrokenSheet = false;
    int unreadablePages = 0;
};

// Returns the rows after foldedSeq. Changes nothing. Returns Damaged if the file is missing, or if its head
// does not have this id.
[[nodiscard]] Result<SheetRows> readSheetFile(const QString& path, quint64 id, quint64 foldedSeq);

} // namespace ringmaster::sheets
