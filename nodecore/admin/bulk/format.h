// SPDX-License-Identifier: GPL-3.0-or-later
// Keys and values in a file, one record after another: JSON lines, CSV and TSV. RecordReader reads them.
//
//   jsonl  {"key": "k", "value": "v"}
//          key_base64 and value_base64 for bytes that are not UTF-8; a key with siblings has
//          "values": [{"value": ...}, ...] instead of "value"; "expires_ms" beside a value: it expires at
//          that Unix time, or else "ttl_s" seconds after it is imported; "content_type" beside a value;
//          "strict": true if the key was strict when it was exported
//   csv    k,v
//          RFC 4180: quoted if necessary, "" is a quote, quoted fields may contain line ends
//   tsv    k<TAB>v
//          no quoting, so neither may contain a tab or a line end, and a key must not begin with a byte order
//          mark
//
// csv and tsv contain one value per key and only its bytes, of which all others are allowed.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/protocol/whole_value.h"

#include <QByteArray>
#include <QDeadlineTimer>
#include <QJsonObject>
#include <QList>
#include <QString>

#include <chrono>
#include <optional>

namespace ringmaster {

enum class RecordFormat { JsonLines, Csv, Tsv, Json, JsonMap, Xlsx, RedisJson };

QString nameOf(RecordFormat format);

std::optional<RecordFormat> recordFormatNamed(const QString& name);      // "jsonl", "csv", ...
std::optional<RecordFormat> recordFormatOfFile(const QString& fileName); // by its extension, before .gz
// Determines the format from the first line: a tab means tsv, a { at the beginning jsonl, otherwise a comma
// csv.
std::optional<RecordFormat> recordFormatOfLine(const QByteArray& firstLine);

struct Record {
    QByteArray key;
    QList<QByteArray> values;              // one value, or the siblings
    qint64 line = 0;                       // number of its first line, from 1
    QList<std::chrono::seconds> ttls = {}; // of each value, 0 for none; empty if no value has one
    QList<QByteArray> contentTypes = {};   // likewise
    bool isStrict = false;                 // the key was strict where the record comes from
    QList<qint64> ends = {};               // each value's WholeValue::expiresMs; empty if no value has one
    qint64 countedAtMs = 0; // for an import: when the TTLs began, on the steady clock; 0 until it is noted

    WholeValue whole(qsizetype value) const;
    // The same with what is left of the TTL, so that a late write does not move the expiry.
    WholeValue wholeFrom(qsizetype value, QDeadlineTimer moment) const;
    WholeValue wholeFromNow(qsizetype value) const { return wholeFrom(value, QDeadlineTimer::current()); }
    void noteStartOfTtls(); // only the first call counts
    std::chrono::seconds ttlOf(qsizetype value) const { return ttls.value(value, std::chrono::seconds(0)); }
    void append(const WholeValue& value);

    friend bool operator==(const Record&, const Record&) = default;
};

// Returns Malformed if the record has siblings or a TTL. A row of two cells also drops the content type and
// the strictness, but the value is still of use without these.
[[nodiscard]] Result<void> checkIsPair(const Record& record);
// For JsonLines, Csv and Tsv. Returns the record with a line end. Returns Malformed if the format cannot
// represent it.
[[nodiscard]] Result<QByteArray> formatRecord(RecordFormat format, const Record& record);

// Parses one line of JSON lines. Returns Malformed, with the missing part.
// ttlField: as ReadOptions::ttl.
[[nodiscard]] Result<Record> recordFromJson(const QByteArray& line, QStringView ttlField);
// Takes "content_type" and "strict" from the object of a record with one value. Returns Malformed if no
// header could carry the type.
[[nodiscard]] Result<void> readTypeAndKind(const QJsonObject& object, Record& record);
// Returns the error of Key::fromBytes() if the key is invalid.
[[nodiscard]] Result<Record> recordFrom(const QByteArray& key, const QList<QByteArray>& values);

} // namespace ringmaster
