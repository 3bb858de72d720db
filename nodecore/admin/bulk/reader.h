// SPDX-License-Identifier: GPL-3.0-or-later
// Reads records from a file that is passed in pieces. Pure. Buffers at most one record and the last piece.
//
// Skips a byte order mark at the beginning of the file. If a record cannot be read, the reader skips its
// first line and continues with the next line.
#pragma once

#include "nodecore/admin/bulk/csv_scanner.h"
#include "nodecore/admin/bulk/format.h"

namespace ringmaster {

// The columns of key and value in csv and tsv. By default a file has exactly two columns.
struct RecordColumns {
    bool header = false; // the first line contains the column names
    QString key = {};    // a name in the header, or a number from 1; empty: 1
    QString value = {};  // a name in the header, or a number from 1; empty: 2

    bool isDefault() const { return !header && key.isEmpty() && value.isEmpty(); }
};

class RecordReader {
public:
    static constexpr qsizetype maxRecordBytes = 16 * 1024 * 1024;

    explicit RecordReader(RecordFormat format, RecordColumns columns = {});

    void feed(const QByteArray& bytes) { m_buffer.append(bytes); }
    void end() { m_ended = true; }
    // Returns nothing if more bytes are needed, or at the end. An error concerns one line; the next call
    // continues after it.
    std::optional<Result<Record>> next();
    // Like next(), but returns all cells of a row of csv or tsv, and knows no header.
    std::optional<Result<QList<QByteArray>>> nextRow();
    // The first line of the last record that next() returned.
    qint64 line() const { return m_recordLine; }
    // True if the last error concerns the whole file (its encoding or header), so that no record follows.
    bool isUnreadable() const { return m_unreadable; }

private:
    using Fields = QList<QByteArray>; // for JSON lines, the line; empty for a blank line
    struct Place {
        qsizetype key = 0;
        qsizetype value = 1;
        qsizetype count = 0; // number of columns; 0: the same as in the first record
    };

    bool skipByteOrderMark();
    std::optional<Result<Fields>> takeFields();
    std::optional<Result<Fields>> takeCsv();
    std::optional<Result<Fields>> takeLine();
    std::optional<Result<Fields>> passLine(ErrorCode code, const QString& problem);
    std::optional<Result<Fields>> waitForMore();
    Result<void> place(const Fields& names);
    Result<Record> recordOf(const Fields& fields);
    Error unreadable(const QString& problem);

    RecordFormat m_format;
    RecordColumns m_columns;
    std::optional<Place> m_place; // nothing before the first record
    QByteArray m_buffer;
    qsizetype m_at = 0;      // start of the next record
    qsizetype m_scanned = 0; // end of the part that was searched for its end
    CsvScanner m_csv;        // state of the parser for that part
    Error m_passing;         // error of a line whose end has not arrived; its bytes are not kept
    bool m_isPassing = false;
    bool m_begun = false;
    bool m_ended = false;
    bool m_unreadable = false;
    qint64 m_line = 1;
    qint64 m_recordLine = 0;
};

} // namespace ringmaster
