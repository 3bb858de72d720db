// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/strict_prefixes_json.h"

#include "nodecore/base/json_document.h"
#include "nodecore/protocol/words/range_words.h"
#include "nodecore/protocol/words/strict_words.h"

namespace ringmaster {

QJsonArray prefixesJson(const QByteArrayList& prefixes)
{
    QJsonArray list;
    for (const QByteArray& prefix : prefixes) {
        QJsonObject entry;
        setBytesField(entry, strict_word::prefix, prefix);
        list.append(entry);
    }
    return list;
}

QJsonArray strictPrefixesJson(const StrictPrefixes& prefixes)
{
    return prefixesJson(prefixes.all());
}

namespace {

QByteArrayList prefixListIn(JsonReader& object, QLatin1StringView name, qsizetype most)
{
    QByteArrayList prefixes;
    object.each(name, most, [&prefixes](JsonReader& entry) {
        if (const std::optional<QByteArray> prefix = entry.bytes(strict_word::prefix))
            prefixes.append(*prefix);
        else
            entry.reject(strict_word::prefix);
    });
    return prefixes;
}

} // namespace

QByteArrayList indexedPrefixesIn(JsonReader& object)
{
    return prefixListIn(object, range_word::indexedPrefixes, wire::maxIndexDeclarations);
}

StrictPrefixes strictPrefixesIn(JsonReader& object)
{
    const Result<StrictPrefixes> valid =
        StrictPrefixes::from(prefixListIn(object, strict_word::prefixes, StrictPrefixes::maxPrefixes));
    if (!valid)
        object.reject(strict_word::prefixes);
    return valid.value_or(StrictPrefixes());
}

} // namespace ringmaster
