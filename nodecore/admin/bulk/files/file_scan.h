// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a file as an import would, and writes nothing: for a preview, and to refuse a file before its first
// write.
#pragma once

#include "nodecore/admin/bulk/files/repeated_keys.h"
#include "nodecore/admin/bulk/reader.h"
#include "nodecore/admin/bulk/write_limits.h"

#include <QFile>

namespace ringmaster {

// All that an import of this file converts or leaves out, as sentences.
QStringList notesOn(const FileFindings& findings, const RepeatedKeys& repeats);
// "csv, gzip, Windows-1252, separated by semicolons".
QString formOf(const FileFindings& findings);

struct ImportPreview {
    static constexpr qsizetype mostRecords = 50;
    static constexpr qsizetype mostValueBytes = 4096;

    QList<Record> records = {}; // the first ones, with the beginnings of their values
    qint64 count = 0;           // of the records that can be read
    qint64 badLines = 0;
    qint64 refused = 0;        // of the records, by the WriteLimits
    qint64 noLongerStrict = 0; // exported as strict, and under no strict prefix of the WriteLimits
    QString problem = {};      // the first one
    RepeatedKeys repeats = {};
    bool isComplete = false;
};

class FileScan {
public:
    // Reads options.fileName; "-" is the standard input.
    explicit FileScan(const ReadOptions& options, WriteLimits limits = {})
        : m_file(options.fileName)
        , m_reader(options)
        , m_limits(std::move(limits))
    {}

    // Works for a few milliseconds, unless the file blocks. Returns false when the preview is complete.
    bool step();
    qint64 bytesRead() const { return m_bytes; }
    const ImportPreview& preview() const { return m_preview; }
    const FileFindings& findings() const { return m_reader.findings(); }

private:
    void take(Result<Record> record);
    void readPiece();

    QFile m_file;
    RecordReader m_reader;
    WriteLimits m_limits;
    ImportPreview m_preview;
    qint64 m_bytes = 0;
    bool m_hasEnded = false;
};

} // namespace ringmaster
