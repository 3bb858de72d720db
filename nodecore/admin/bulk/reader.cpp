// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/reader.h"

#include "nodecore/admin/bulk/files/column_names.h"
#include "nodecore/admin/bulk/files/json_records.h"
#include "nodecore/admin/bulk/files/packing.h"
#include "nodecore/admin/bulk/files/scratch_file.h"
#include "nodecore/admin/bulk/files/table_records.h"
#include "nodecore/admin/bulk/files/text_decoder.h"
#include "nodecore/admin/bulk/files/text_rows.h"
#include "nodecore/admin/bulk/files/xlsx_rows.h"
#include "nodecore/admin/bulk/merging_record.h"
#include "nodecore/base/key.h"
#include "nodecore/base/utf8.h"

#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The content wins over the name where it leaves no doubt.
std::optional<RecordFormat> formatOfText(QByteArrayView sample, const ReadOptions& options)
{
    static const QRegularExpression json(uR"(\A\s*(\{\s*"[^"]*"\s*:|\[\s*(\{\s*"|\[\s*["\d]|\]\s*\z)))"_s);
    const auto named = recordFormatOfFile(options.fileName);
    const QByteArray firstLine = sample.trimmed().toByteArray().split('\n').first();
    const bool isJson = QString::fromLatin1(sample).contains(json);
    if (named && named != RecordFormat::Xlsx && (options.isPlain || !isJson || firstLine.contains('\t')))
        return named;
    if (isJson)
        return RecordFormat::JsonLines;
    if (const auto ofLine = recordFormatOfLine(firstLine))
        return ofLine;
    if (sample.contains('\t') || firstLine.isEmpty())
        return RecordFormat::Tsv;
    const bool isTable =
        options.separator || sample.contains(',') || sample.contains(';') || sample.contains('|');
    return isTable ? std::optional(RecordFormat::Csv) : std::nullopt;
}

Result<QByteArray> fromBase64(const QByteArray& text, const QString& what)
{
    const auto decoded = QByteArray::fromBase64Encoding(text.simplified().replace(' ', ""),
                                                        QByteArray::AbortOnBase64DecodingErrors);
    if (!decoded)
        return failure(ErrorCode::Malformed, u"the %1 is not base64"_s.arg(what));
    return *decoded;
}

Result<Record> withPartsDecoded(Record record, Base64Parts parts)
{
    if (parts == Base64Parts::Keys || parts == Base64Parts::Both) {
        const auto key = fromBase64(record.key, u"key"_s).and_then(Key::fromBytes);
        if (!key)
            return std::unexpected(key.error());
        record.key = key->bytes();
    }
    // The JSON of a counter, a set or a map is never base64.
    if ((parts == Base64Parts::Values || parts == Base64Parts::Both) && !hasMergingValue(record)) {
        for (QByteArray& value : record.values) {
            const auto decoded = fromBase64(value, u"value"_s);
            if (!decoded)
                return std::unexpected(decoded.error());
            value = *decoded;
        }
    }
    return record;
}

Result<Record> asCounter(Record record)
{
    static const QRegularExpression digits(uR"(\A[+-]?[0-9]+\z)"_s);
    if (record.values.size() > 1)
        return failure(ErrorCode::Malformed, u"a counter cannot have siblings"_s);
    const QByteArray text = record.values.first().trimmed();
    bool fits = false;
    const qint64 number = text.toLongLong(&fits);
    if (!fits || !QString::fromLatin1(text).contains(digits))
        return failure(ErrorCode::Malformed,
                       u"a counter needs a whole number of 64 bits, not \"%1\""_s.arg(nameList({text})));
    record.values = {QByteArray::number(number)};
    record.contentTypes = {crdt::contentTypeOf(crdt::Type::Counter)};
    return record;
}

// Returns why the options contradict each other; empty if they do not.
QString contradictionIn(const ReadOptions& options)
{
    const bool choosesFields = !options.key.isEmpty() || !options.value.isEmpty() || options.rowAsJson ||
                               (!options.ttl.isEmpty() && options.ttl != u"none");
    if (options.format == RecordFormat::RedisJson && (choosesFields || options.asCounters))
        return u"A dump of Redis names its own keys, values, types and expiries, so these cannot be chosen."_s;
    if (options.asCounters && options.rowAsJson)
        return u"A whole row cannot become a counter. Choose the column with the numbers."_s;
    return {};
}

} // namespace

// Each step returns false if it can do nothing before more bytes come.
struct RecordReader::Stages {
    explicit Stages(ReadOptions given)
        : options(std::move(given))
    {
        if (const QString contradiction = contradictionIn(options); !contradiction.isEmpty())
            findings.refuse(contradiction);
    }

    bool step();
    bool choosePacking();
    bool collectWorkbook();
    bool unpack();
    bool chooseSource();

    ReadOptions options;
    FileFindings findings;
    PendingBytes input;
    bool isPackingKnown = false;
    std::unique_ptr<ScratchFile> workbook;
    std::unique_ptr<GzipStream> gzip;
    PendingBytes unpacked;
    TextDecoder decoder{options, findings};
    PendingBytes text;
    std::unique_ptr<RecordSource> source;
};

bool RecordReader::Stages::step()
{
    if (!isPackingKnown)
        return choosePacking();
    if (workbook)
        return collectWorkbook();
    return (!source && chooseSource()) || decoder.step(gzip ? unpacked : input, text) || (gzip && unpack()) ||
           std::exchange(text.flow, input.flow) != input.flow;
}

bool RecordReader::Stages::choosePacking()
{
    if (input.view().size() < zipMagic.size() && !input.hasEnded())
        return false;
    findings.isGzip = input.view().startsWith(gzipMagic);
    if (findings.isGzip)
        gzip = std::make_unique<GzipStream>(GzipStream::Direction::Unpack);
    if (input.view().startsWith(zipMagic))
        workbook = std::make_unique<ScratchFile>();
    else if (options.format == RecordFormat::Xlsx || !options.sheet.isEmpty())
        findings.refuse(u"The file is no xlsx workbook."_s);
    isPackingKnown = true;
    return true;
}

// A zip archive has its directory at the end.
bool RecordReader::Stages::collectWorkbook()
{
    if (source)
        return false;
    findings.format = RecordFormat::Xlsx;
    if (!workbook->append(input.view()) || !workbook->flush())
        findings.refuse(ScratchFile::problem());
    input.drop(input.view().size());
    if (auto rows = input.hasEnded() ? openWorkbook(*workbook, options.sheet, findings) : nullptr)
        source = std::make_unique<TableRecords>(std::move(rows), options, findings);
    return source != nullptr;
}

bool RecordReader::Stages::unpack()
{
    const Result<QByteArray> piece = gzip->next(input);
    if (!piece) {
        findings.refuse(piece.error().message);
        return true;
    }
    unpacked.append(*piece);
    return !piece->isEmpty() || std::exchange(unpacked.flow, input.flow) != input.flow;
}

bool RecordReader::Stages::chooseSource()
{
    auto sample = text.sample();
    if (!sample)
        return false;
    if (sample->contains(plainMark) && !std::exchange(options.isPlain, true))
        findings.note(
            u"A line with only a byte order mark turns the detection of separator and header off."_s);
    if (sample->startsWith(utf8ByteOrderMark)) {
        sample = sample->sliced(utf8ByteOrderMark.size());
        text.drop(utf8ByteOrderMark.size());
    }
    if (options.format == RecordFormat::Tsv && !options.separator)
        options.separator = '\t';
    findings.format = options.format ? options.format : formatOfText(*sample, options);
    if (!findings.format)
        findings.refuse(u"The first line does not show the format."_s, u"--format jsonl, csv or tsv"_s);
    else if (findings.format == RecordFormat::Csv || findings.format == RecordFormat::Tsv)
        source = std::make_unique<TableRecords>(std::make_unique<TextRows>(text, options, findings), options,
                                                findings);
    else if (options.hasHeader == true || options.separator || options.hasQuotes)
        findings.refuse(u"The format is JSON, which has no header, separator or choice of quotes."_s);
    else
        source = std::make_unique<JsonRecords>(text, options, findings);
    return true;
}

RecordReader::RecordReader(ReadOptions options)
    : m(std::make_unique<Stages>(std::move(options)))
{}

RecordReader::~RecordReader() = default;

void RecordReader::feed(const QByteArray& bytes)
{
    if (!m->findings.refusal)
        m->input.append(bytes);
    m->input.flow = m->unpacked.flow = m->text.flow = PendingBytes::Flow::Running;
}

void RecordReader::pause()
{
    m->input.flow = std::max(m->input.flow, PendingBytes::Flow::Paused);
}

void RecordReader::end()
{
    m->input.flow = PendingBytes::Flow::Ended;
}

std::optional<Result<Record>> RecordReader::next()
{
    while (!m->findings.refusal) {
        auto record = m->source ? m->source->next() : std::nullopt;
        if (m->findings.refusal || (!record && !m->step()))
            break;
        if (record && *record && (*record)->values.isEmpty()) {
            ++m->findings.expired;
        } else if (record) {
            if (*record && m->options.base64)
                *record = withPartsDecoded(std::move(**record), *m->options.base64);
            if (*record && m->options.asCounters)
                *record = asCounter(std::move(**record));
            if (*record)
                (*record)->line = line();
            return record;
        }
    }
    return std::nullopt;
}

qint64 RecordReader::line() const
{
    return m->source ? m->source->line() : 0;
}

const FileFindings& RecordReader::findings() const
{
    return m->findings;
}

} // namespace ringmaster
