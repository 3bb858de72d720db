// SPDX-License-Identifier: GPL-3.0-or-later
// Writes records as a file that RecordReader reads back exactly.
//
// Some records look like what the reader detects: a header, quotes of a spreadsheet, bytes that are no text.
// So the writer holds lines of CSV and TSV back until a reader of its own has returned them, and writes the
// plainMark before the first one that comes back changed. Other files have no mark.
#pragma once

#include "nodecore/admin/bulk/files/packing.h"
#include "nodecore/admin/bulk/files/xlsx_writer.h"
#include "nodecore/admin/bulk/key_tally.h"
#include "nodecore/admin/bulk/reader.h"

#include <deque>

namespace ringmaster {

struct ExportForm {
    RecordFormat format = RecordFormat::JsonLines;
    bool isGzip = false;

    // Returns Malformed if the name promises something that an export cannot write.
    [[nodiscard]] static Result<ExportForm> of(const QString& fileName,
                                               std::optional<RecordFormat> format = {});
};

class RecordWriter {
public:
    using Sink = std::function<Result<void>(const QByteArray&)>;
    RecordWriter(ExportForm form, Sink sink);

    // Returns Malformed if the format cannot hold this record. After any other error the writer is of no more
    // use.
    [[nodiscard]] Result<void> write(const Record& record);
    [[nodiscard]] Result<void> finish();
    // Sentences about facts that the format has dropped, and about cells that a spreadsheet would run.
    QStringList warnings() const;

private:
    Result<void> encode(const Record& record);
    Result<void> releaseChecked();
    Result<void> releaseMarked();
    Result<void> put(const QByteArray& bytes);

    ExportForm m_form;
    Sink m_sink;
    Result<void> m_opened;
    XlsxWriter m_workbook;
    std::unique_ptr<GzipStream> m_gzip;
    PendingBytes m_output;
    std::unique_ptr<RecordReader> m_checker; // null once the mark is written
    std::deque<std::pair<Record, QByteArray>> m_unchecked;
    qint64 m_records = 0;
    KeyTally m_droppedTypes;
    KeyTally m_madePlain;
    KeyTally m_withTwoTypes;
    KeyTally m_droppedStrictness;
};

} // namespace ringmaster
