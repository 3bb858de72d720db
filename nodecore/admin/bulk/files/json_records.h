// SPDX-License-Identifier: GPL-3.0-or-later
// The records of a JSON file: one on each line, objects one after another, an array, or a map. Holds one
// record at a time.
#pragma once

#include "nodecore/admin/bulk/files/json_layout.h"
#include "nodecore/admin/bulk/files/redis_dump.h"
#include "nodecore/admin/bulk/files/row_splitter.h"

namespace ringmaster {

class JsonRecords final : public RecordSource {
public:
    // All must outlive this object.
    JsonRecords(PendingBytes& text, const ReadOptions& options, FileFindings& findings)
        : m_text(text)
        , m_options(options)
        , m_findings(findings)
        , m_layout(options, findings)
        , m_redisDump(options, findings)
    {}

    std::optional<Result<Record>> next() override;
    qint64 line() const override { return m_recordLine; }

private:
    enum class Shape {
        Unknown,
        Lines,
        Objects, // as jq prints them
        Array,
        Map,
        Wrapper, // the members after the array of {"Items": [...], "Count": 2}
        Ended,
    };

    Shape shapeOf(QByteArrayView sample);
    Shape shapeOfObject(QByteArrayView sample);
    Shape chooseShape(QByteArrayView sample);
    // Returns nothing if the item is no record, or is left out.
    std::optional<Result<Record>> recordOf(QByteArrayView item, Shape shape);
    std::optional<Result<Record>> nextLine();
    std::optional<Result<Record>> nextItem();
    void drop(qsizetype count);
    void dropSpace();

    PendingBytes& m_text;
    const ReadOptions& m_options;
    FileFindings& m_findings;
    JsonLayout m_layout;
    RedisDump m_redisDump;
    Shape m_shape = Shape::Unknown;
    Shape m_afterArray = Shape::Ended;
    bool m_isEtcdExport = false;
    RowSplitter m_lines;
    CsvDialect m_lineDialect{.separator = '\0', .hasQuotes = false};
    jsontext::Nesting m_nesting;
    qint64 m_line = 1; // of the pending text; with Lines, of the first record
    qint64 m_recordLine = 0;
};

} // namespace ringmaster
