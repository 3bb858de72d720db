// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/record_writer.h"

#include "nodecore/admin/bulk/merging_record.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

bool looksLikeFormula(const QByteArray& cell)
{
    const QByteArrayView text = QByteArrayView(cell).trimmed();
    if (cell.contains(";=")) // where semicolons separate the cells
        return true;
    if (text.size() < 2 || !QByteArrayView("=+-@").contains(text.front()))
        return false;
    bool isNumber = false;
    (void)text.toDouble(&isNumber);
    return !isNumber;
}

} // namespace

Result<ExportForm> ExportForm::of(const QString& fileName, std::optional<RecordFormat> format)
{
    static const QStringList foreign =
        u"zip xz bz2 zst lz4 7z tar tgz xls xlsm ods parquet avro xml yaml yml toml sql sqlite pdf html"_s
            .split(u' ');
    QStringList endings = QFileInfo(fileName).completeSuffix().toLower().split(u'.');
    const ExportForm form{format.value_or(recordFormatOfFile(fileName).value_or(RecordFormat::JsonLines)),
                          endings.last() == u"gz"};
    const QString ending = endings.value(endings.size() - (form.isGzip ? 2 : 1));
    if ((!format && foreign.contains(ending)) || form.format == RecordFormat::JsonMap ||
        form.format == RecordFormat::RedisJson || (form.isGzip && form.format == RecordFormat::Xlsx))
        return failure(
            ErrorCode::Malformed,
            u"An export cannot write such a file. Name it .jsonl, .csv or .tsv, each also with .gz, or .xlsx."_s);
    return form;
}

RecordWriter::RecordWriter(ExportForm form, Sink sink)
    : m_form(form)
    , m_sink(std::move(sink))
    , m_gzip(form.isGzip ? std::make_unique<GzipStream>(GzipStream::Direction::Pack) : nullptr)
{
    if (form.format == RecordFormat::Csv || form.format == RecordFormat::Tsv)
        m_checker = std::make_unique<RecordReader>(ReadOptions{.fileName = u'.' + nameOf(form.format)});
    if (form.format == RecordFormat::Xlsx)
        m_opened = m_workbook.add({"key", "value"});
}

Result<void> RecordWriter::write(const Record& record)
{
    const Result<void> written = encode(record);
    if (written && !checkHasOneType(record))
        m_withTwoTypes.add(record.key);
    if (!written || m_form.format == RecordFormat::JsonLines || m_form.format == RecordFormat::Json)
        return written;
    if (crdt::typeOfContent(record.whole(0).contentType))
        m_madePlain.add(record.key);
    else if (!record.contentTypes.isEmpty())
        m_droppedTypes.add(record.key);
    if (record.isStrict)
        m_droppedStrictness.add(record.key);
    return {};
}

Result<void> RecordWriter::encode(const Record& record)
{
    if (m_form.format == RecordFormat::Xlsx) {
        return m_opened.and_then([&] { return checkIsPair(record); }).and_then([&] {
            return m_workbook.add({record.key, record.values.first()});
        });
    }
    const bool isArray = m_form.format == RecordFormat::Json;
    const Result<QByteArray> line = formatRecord(isArray ? RecordFormat::JsonLines : m_form.format, record);
    if (!line)
        return std::unexpected(line.error());
    if (!isArray && m_form.format != RecordFormat::JsonLines &&
        (looksLikeFormula(record.key) || looksLikeFormula(record.values.first())))
        return failure(ErrorCode::Malformed, u"a spreadsheet would run it as a formula; use xlsx or jsonl"_s);
    ++m_records;
    if (isArray)
        return put((m_records == 1 ? "[\n" : ",\n") + line->chopped(1));
    if (!m_checker)
        return put(*line);
    m_unchecked.emplace_back(record, *line);
    m_checker->feed(*line);
    return releaseChecked();
}

Result<void> RecordWriter::releaseChecked()
{
    while (const auto read = m_unchecked.empty() ? std::nullopt : m_checker->next()) {
        const auto& [record, line] = m_unchecked.front();
        if (!*read || (*read)->key != record.key || (*read)->values != record.values ||
            m_checker->findings().hasHeader)
            return releaseMarked();
        if (const auto written = put(line); !written)
            return written;
        m_unchecked.pop_front();
    }
    const FileFindings& findings = m_checker->findings();
    return findings.refusal || findings.format == RecordFormat::Xlsx ? releaseMarked() : Result<void>();
}

Result<void> RecordWriter::releaseMarked()
{
    m_checker.reset();
    QByteArray bytes = plainMark.toByteArray();
    for (const auto& [record, line] : std::exchange(m_unchecked, {}))
        bytes += line;
    return put(bytes);
}

Result<void> RecordWriter::put(const QByteArray& bytes)
{
    if (!m_gzip)
        return bytes.isEmpty() ? Result<void>() : m_sink(bytes);
    m_output.append(bytes);
    while (m_output.sample()) {
        const Result<QByteArray> piece = m_gzip->next(m_output);
        if (piece && piece->isEmpty())
            break;
        if (const auto written = piece.and_then(m_sink); !written)
            return written;
    }
    return {};
}

Result<void> RecordWriter::finish()
{
    if (m_form.format == RecordFormat::Xlsx)
        return m_opened.and_then([this] { return m_workbook.finish(m_sink); });
    if (m_checker) {
        m_checker->end();
        const auto released = releaseChecked().and_then(
            [this] { return m_unchecked.empty() ? Result<void>() : releaseMarked(); });
        if (!released)
            return released;
    }
    m_output.flow = PendingBytes::Flow::Ended;
    return put(m_form.format != RecordFormat::Json ? "" : m_records == 0 ? "[]\n" : "\n]\n");
}

QStringList RecordWriter::warnings() const
{
    QStringList sentences;
    if (!m_droppedTypes.isEmpty())
        sentences.append(
            u"The format %1 cannot hold the content type of %2. Export as jsonl to keep it."_s.arg(
                nameOf(m_form.format), m_droppedTypes.text()));
    if (!m_madePlain.isEmpty())
        sentences.append(
            u"The format %1 holds counters, sets and maps as plain text, which no longer merges after an import: %2. Export as jsonl to keep them."_s
                .arg(nameOf(m_form.format), m_madePlain.text()));
    if (!m_withTwoTypes.isEmpty())
        sentences.append(
            u"An import refuses keys with two of counter, set and map in conflict: %1. Choose one with \"ringctl resolve\", and export again."_s
                .arg(m_withTwoTypes.text()));
    if (!m_droppedStrictness.isEmpty())
        sentences.append(u"The format %1 cannot mark keys as strict: %2. Export as jsonl to keep that."_s.arg(
            nameOf(m_form.format), m_droppedStrictness.text()));
    return sentences;
}

} // namespace ringmaster
