// SPDX-License-Identifier: GPL-3.0-or-later
// Reads records from a file that is passed in pieces, and detects how it was saved. Its memory does not grow
// with the file. resources/manual/reference/files.md says what is detected.
//
//   gzip -> TextDecoder -> JsonRecords, or TextRows -> TableRecords
//   zip  -> temporary file -> openWorkbook() -> TableRecords
#pragma once

#include "nodecore/admin/bulk/files/pending_bytes.h"
#include "nodecore/admin/bulk/files/read_options.h"

#include <memory>

namespace ringmaster {

class RecordReader {
public:
    explicit RecordReader(ReadOptions options);
    ~RecordReader();

    void feed(const QByteArray& bytes);
    // No bytes will come for a while, so detection must do with those so far.
    void pause();
    void end();
    // Returns nothing if more bytes are needed, at the end, and once findings() has a refusal. An error
    // concerns one line; the next call continues after it.
    std::optional<Result<Record>> next();
    // The first line of the last record that next() returned.
    qint64 line() const;
    const FileFindings& findings() const;

private:
    struct Stages;
    std::unique_ptr<Stages> m;
};

} // namespace ringmaster
