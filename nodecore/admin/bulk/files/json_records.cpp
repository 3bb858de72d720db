// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/json_records.h"

#include "nodecore/admin/bulk/files/column_names.h"
#include "nodecore/base/utf8.h"
#include "nodecore/client/merge/json_spacing.h"

#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

void JsonRecords::drop(qsizetype count)
{
    m_line += std::ranges::count(m_text.view().first(count), '\n');
    m_text.drop(count);
}

void JsonRecords::dropSpace()
{
    const QByteArrayView text = m_text.view();
    drop(std::ranges::find_if(text, [](char c) { return c != ' ' && c != '\n' && c != '\r' && c != '\t'; }) -
         text.begin());
}

// Also drops what stands before the first record.
JsonRecords::Shape JsonRecords::shapeOfObject(QByteArrayView sample)
{
    static const QStringList wrappers = u"items records data rows entries results"_s.split(u' ');
    const jsontext::Members members = jsontext::membersOf(sample);
    for (qsizetype at = 0; at < members.names.size() && m_options.format != RecordFormat::JsonMap; ++at) {
        const QByteArrayView array = members.values[at];
        const QByteArrayView first =
            array.startsWith('[') ? jsontext::itemsOf(array).value(0) : QByteArrayView();
        const bool isWrapper = wrappers.contains(plainName(members.names[at])) && first.startsWith('{');
        if (!isWrapper && !m_layout.isRecord(jsontext::membersOf(first)))
            continue;
        const QString name = nameList({members.names[at]});
        const bool isDoubtful =
            !isWrapper && m_options.format != RecordFormat::Json && m_options.key.isEmpty();
        const bool isEtcd = name == u"kvs" && JsonLayout::originOf(jsontext::membersOf(first).names) ==
                                                  JsonLayout::Origin::Etcd;
        if (isDoubtful && isEtcd && !m_options.base64)
            m_findings.refuse(u"The file is an export of etcd, whose keys and values are base64."_s,
                              u"--base64 both to decode them, or --base64 none"_s);
        else if (isDoubtful && !isEtcd)
            m_findings.refuse(u"\"%1\" may be a key, or the name of the array of records."_s.arg(name),
                              u"--format json-map or --format json"_s);
        m_findings.note(u"The records are those in \"%1\"; other members are left out."_s.arg(name));
        m_afterArray = Shape::Wrapper;
        m_isEtcdExport = isEtcd;
        drop(array.begin() - sample.begin() + 1);
        return Shape::Array;
    }
    const QByteArrayList header = jsontext::membersOf(members.values.value(0)).names;
    if (!m_options.format && members.names.value(0) == "header" && header.contains("cluster_id") &&
        header.contains("raft_term"))
        m_findings.refuse(
            u"The file is an export of etcd without keys. \"etcdctl get '' --prefix -w json\" exports all keys."_s);
    if (!m_options.key.isEmpty() || !m_options.ttl.isEmpty())
        m_findings.refuse(
            u"The file is one JSON object, whose names are the keys. It has no field for a key or an expiry."_s);
    m_findings.format = RecordFormat::JsonMap;
    drop(1);
    return Shape::Map;
}

JsonRecords::Shape JsonRecords::shapeOf(QByteArrayView sample)
{
    static const QRegularExpression lines(
        uR"(\A(\{[^\r\n]*+(?<![{\[:])[\r\n]+\{|\[[^\r\n]*+(?<=\])[\r\n]+\[))"_s);
    static const QRegularExpression opened(uR"(\A\{\s*[\r\n])"_s);
    const QString text = QString::fromLatin1(sample);
    const bool isNamedLines = m_options.format == RecordFormat::JsonLines ||
                              m_options.fileName.contains(u".jsonl") ||
                              m_options.fileName.contains(u".ndjson");
    const qsizetype end = jsontext::Nesting().find(sample, jsontext::Nesting::Until::Closed);
    const QByteArrayView first = (end < 0 ? sample : sample.first(end)).trimmed();
    const bool isFollowed = !sample.sliced(first.size()).trimmed().isEmpty();
    const bool isMap = m_options.format == RecordFormat::JsonMap && sample.startsWith('{');
    m_findings.format = RecordFormat::Json;
    if (isMap || !text.contains(lines)) {
        if (sample.startsWith('[')) {
            drop(1);
            return Shape::Array;
        }
        const bool hasLines = first.contains('\n') || first.contains('\r');
        const bool isRecord =
            isFollowed || m_layout.isRecord(jsontext::membersOf(first)) || (isNamedLines && !hasLines);
        if (isMap || (sample.startsWith('{') && !isRecord))
            return shapeOfObject(sample);
        if (text.contains(opened) || (hasLines && jsontext::validate(first)))
            return Shape::Objects;
    }
    m_findings.format = RecordFormat::JsonLines;
    m_lineDialect.endsAtReturn = !sample.contains('\n') || sample.contains("}\r{");
    return Shape::Lines;
}

JsonRecords::Shape JsonRecords::chooseShape(QByteArrayView sample)
{
    using Form = RedisDump::Form;
    const QString untyped = u"The file looks like the JSON of rdbtools or librdb, which has neither types "
                            u"nor TTLs. Give the import "
                            "the RDB file instead, and it says how to keep both."_s;
    const Form form = RedisDump::formOf(sample);
    if (m_options.format != RecordFormat::RedisJson) {
        const bool isDecided = m_options.format || !m_options.key.isEmpty();
        if (!isDecided && form == Form::Untyped)
            m_findings.refuse(untyped, u"--format json to read this file as plain JSON"_s);
        else if (!isDecided && form != Form::None)
            m_findings.refuse(u"The file looks like a dump of Redis."_s,
                              u"--format redis-json to keep its types and TTLs, or --format %1"_s.arg(
                                  form == Form::Map ? u"json-map"_s : u"json"_s));
        return shapeOf(sample);
    }
    if (form == Form::Untyped)
        m_findings.refuse(untyped);
    // The first entry of a map may be bad, or have a type that formOf() does not know.
    const jsontext::Members members = jsontext::membersOf(sample);
    const bool isMap = sample.startsWith('{') && form != Form::Entries &&
                       (members.values.isEmpty() || members.values.first().startsWith('{'));
    const Shape shape = isMap ? Shape::Map : shapeOf(sample);
    if (isMap)
        drop(1);
    m_findings.format = RecordFormat::RedisJson;
    return shape;
}

std::optional<Result<Record>> JsonRecords::recordOf(QByteArrayView item, Shape shape)
{
    if (shape == Shape::Wrapper) {
        if (m_isEtcdExport && compactJson(item) == R"("more":true)") {
            m_findings.warn(
                u"The export of etcd was cut, and lacks keys (\"more\": true). Export again without --limit."_s);
            m_findings.isIncomplete = true;
        }
        return std::nullopt;
    }
    if (m_options.format == RecordFormat::RedisJson)
        return shape == Shape::Map ? m_redisDump.recordOfMember(item) : m_redisDump.recordOfEntry(item);
    return shape == Shape::Map ? m_layout.recordOfMember(item) : m_layout.recordOf(item);
}

std::optional<Result<Record>> JsonRecords::nextLine()
{
    for (;;) {
        const std::optional<TableRow> row = m_lines.next(m_text, m_lineDialect);
        if (!row)
            return std::nullopt;
        m_recordLine = m_line - 1 + row->line;
        if (row->error)
            return std::unexpected(*row->error);
        QByteArray json = row->cells.join(m_lineDialect.separator);
        if (json.startsWith(utf8ByteOrderMark)) // of files that were joined
            json.remove(0, utf8ByteOrderMark.size());
        if (json.isEmpty())
            continue;
        if (auto record = recordOf(QByteArrayView(json).trimmed(), Shape::Lines))
            return record;
    }
}

std::optional<Result<Record>> JsonRecords::nextItem()
{
    using Until = jsontext::Nesting::Until;
    for (;;) {
        dropSpace();
        const Shape shape = m_shape;
        const QByteArrayView text = m_text.view().first(std::min(m_text.view().size(), maxRecordBytes));
        if (text.isEmpty() && (shape == Shape::Objects || shape == Shape::Ended))
            return std::nullopt;
        if (shape == Shape::Ended || (shape == Shape::Objects && !text.startsWith('{')))
            return m_findings.refuse(u"Line %1 has text after the end of the JSON."_s.arg(m_line));
        const qsizetype end =
            m_nesting.find(text, shape == Shape::Objects ? Until::Closed : Until::Delimiter);
        if (end < 0 && text.size() == maxRecordBytes)
            return m_findings.refuse(
                u"The record in line %1 is longer than %2 MiB."_s.arg(m_line).arg(maxRecordBytes >> 20));
        if (end < 0)
            return m_text.hasEnded()
                       ? m_findings.refuse(
                             u"The JSON is cut short or invalid, from line %1 on."_s.arg(m_line))
                       : std::nullopt;
        m_nesting = {};
        m_recordLine = m_line;
        if (shape != Shape::Objects && text[end] != ',')
            m_shape = shape == Shape::Array ? m_afterArray : Shape::Ended;
        drop(shape == Shape::Objects ? end : end + 1);
        if (end == 0)
            continue;
        if (auto record = recordOf(text.first(end).trimmed(), shape))
            return record;
    }
}

std::optional<Result<Record>> JsonRecords::next()
{
    while (m_shape == Shape::Unknown) {
        dropSpace();
        const auto sample = m_text.sample();
        if (!sample || sample->isEmpty())
            return std::nullopt;
        if (m_line <= m_options.skippedLines || sample->startsWith("//"))
            drop(sample->contains('\n') ? sample->indexOf('\n') : sample->size());
        else
            m_shape = chooseShape(*sample);
    }
    if (m_findings.refusal)
        return std::nullopt;
    return m_shape == Shape::Lines ? nextLine() : nextItem();
}

} // namespace ringmaster
