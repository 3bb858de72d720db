// SPDX-License-Identifier: GPL-3.0-or-later
// The rows of a CSV or TSV file, in the dialect that it shows.
#pragma once

#include "nodecore/admin/bulk/files/row_splitter.h"

namespace ringmaster {

class TextRows final : public RowSource {
public:
    // All must outlive this object.
    TextRows(PendingBytes& text, ReadOptions options, FileFindings& findings)
        : m_text(text)
        , m_options(std::move(options))
        , m_findings(findings)
    {}

    std::optional<TableRow> next() override;
    bool isWorthWaiting() const override { return m_text.flow == PendingBytes::Flow::Running; }
    bool isPlain() const override { return m_options.isPlain; }

private:
    // These return false if they need more bytes.
    bool chooseDialect();
    bool chooseQuotes();

    PendingBytes& m_text;
    ReadOptions m_options; // completed by what the file says of itself
    FileFindings& m_findings;
    RowSplitter m_splitter;
    CsvDialect m_dialect{.endsAtReturn = true};
    bool m_hasDialect = false;
};

} // namespace ringmaster
