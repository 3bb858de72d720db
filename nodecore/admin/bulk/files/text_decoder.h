// SPDX-License-Identifier: GPL-3.0-or-later
// Converts a file to UTF-8. A file is UTF-8 unless its byte order mark or the options say otherwise, and is
// refused at the first line that is not. After a plainMark, all bytes pass.
#pragma once

#include "nodecore/admin/bulk/files/pending_bytes.h"
#include "nodecore/admin/bulk/files/read_options.h"

#include <iconv.h>
#include <memory>

namespace ringmaster {

class TextDecoder {
public:
    // Both must outlive the decoder.
    TextDecoder(const ReadOptions& options, FileFindings& findings)
        : m_options(options)
        , m_findings(findings)
    {}

    // Moves some bytes. Returns false if nothing can be done before more come.
    bool step(PendingBytes& from, PendingBytes& to);

private:
    enum class State { AtStart, Validating, Passing, Converting };

    bool start(PendingBytes& from);
    bool passUtf8(PendingBytes& from, PendingBytes& to);
    bool refuseUnlessMarked(const PendingBytes& from);
    void convertFrom(const QString& encoding);
    bool convert(PendingBytes& from, PendingBytes& to);
    bool flushConverter(PendingBytes& to);

    const ReadOptions& m_options;
    FileFindings& m_findings;
    State m_state = State::AtStart;
    qint64 m_line = 1;
    std::unique_ptr<void, int (*)(iconv_t)> m_converter{nullptr, iconv_close};
};

} // namespace ringmaster
