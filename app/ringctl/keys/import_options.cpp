// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/import_options.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

QList<QCommandLineOption> readingOptions()
{
    return {
        {u"format"_s,
         u"Format of FILE (default: detected). redis-json keeps the types and TTLs in a JSON dump of Redis."_s,
         u"jsonl|csv|tsv|json|json-map|xlsx|redis-json"_s},
        {u"encoding"_s, u"Encoding of FILE, such as windows-1251; \"bytes\" converts nothing."_s, u"NAME"_s},
        {u"separator"_s, u"The character between columns, or \"tab\"."_s, u"C"_s},
        {u"quotes"_s, u"What to do with quotes around a cell."_s, u"remove|keep"_s},
        {u"header"_s, u"The table begins with column names."_s},
        {u"no-header"_s, u"The table begins with a record."_s},
        {u"skip-lines"_s, u"Leave out the first N lines."_s, u"N"_s, u"0"_s},
        {u"sheet"_s, u"Sheet of a workbook: a name, or a number from 1."_s, u"S"_s},
        {u"key-column"_s,
         u"Column or JSON field with the keys: a name, or a number from 1. A+B joins two with a colon."_s,
         u"C"_s},
        {u"value-column"_s, u"Column or JSON field with the values."_s, u"C"_s},
        {u"row-as-json"_s, u"Store each whole row or record as one JSON object."_s},
        {u"counters"_s, u"Store the values, which must be whole numbers, as counters."_s},
        {u"ttl-column"_s, u"Column or JSON field that says when a value expires, or \"none\"."_s, u"C"_s},
        {u"base64"_s, u"What to decode from base64, as in exports of Consul (values) and etcd (both)."_s,
         u"none|values|keys|both"_s},
        {u"ordinary"_s, u"Write keys that were exported as strict also where they are ordinary."_s},
        {u"plain"_s, u"Take the bytes as they are: detect no separator, quotes, spaces or header."_s}};
}

Result<ReadOptions> readOptionsOf(const Invocation& in)
{
    const auto wrong = [](const QString& message) { return failure(ErrorCode::Malformed, message); };
    const Result<int> skipped = in.intValue(u"skip-lines"_s, 0, std::numeric_limits<int>::max());
    if (!skipped)
        return std::unexpected(skipped.error());
    ReadOptions options{.fileName = in.arguments.at(0),
                        .format = recordFormatNamed(in.value(u"format"_s)),
                        .encoding = in.value(u"encoding"_s),
                        .skippedLines = *skipped,
                        .sheet = in.value(u"sheet"_s),
                        .key = in.value(u"key-column"_s),
                        .value = in.value(u"value-column"_s),
                        .ttl = in.value(u"ttl-column"_s),
                        .rowAsJson = in.isSet(u"row-as-json"_s),
                        .isPlain = in.isSet(u"plain"_s),
                        .asCounters = in.isSet(u"counters"_s)};
    if (in.isSet(u"format"_s) && !options.format)
        return wrong(u"--format must be jsonl, csv, tsv, json, json-map, xlsx or redis-json."_s);
    for (const auto& [one, other] : {std::pair{u"header"_s, u"no-header"_s},
                                     {u"value-column"_s, u"row-as-json"_s},
                                     {u"counters"_s, u"row-as-json"_s}}) {
        if (in.isSet(one) && in.isSet(other))
            return wrong(u"Give either --%1 or --%2."_s.arg(one, other));
    }
    if (in.isSet(u"header"_s) || in.isSet(u"no-header"_s))
        options.hasHeader = in.isSet(u"header"_s);
    if (const QString quotes = in.value(u"quotes"_s); quotes == u"remove" || quotes == u"keep")
        options.hasQuotes = quotes == u"remove";
    else if (in.isSet(u"quotes"_s))
        return wrong(u"--quotes must be remove or keep."_s);
    options.base64 = base64PartsNamed(in.value(u"base64"_s));
    if (in.isSet(u"base64"_s) && !options.base64)
        return wrong(u"--base64 must be none, values, keys or both."_s);
    if (const QByteArray separator = in.value(u"separator"_s).toUtf8();
        separator == "tab" || separator == "\\t")
        options.separator = '\t';
    else if (separator.size() == 1 && !QByteArrayView("\"\r\n").contains(separator))
        options.separator = separator.front();
    else if (in.isSet(u"separator"_s))
        return wrong(u"--separator must be one ASCII character, such as \";\", or \"tab\"."_s);
    return options;
}

} // namespace ringmaster::ctl
