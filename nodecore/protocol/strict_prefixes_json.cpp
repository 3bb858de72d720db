// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/strict_prefixes_json.h"

#include "nodecore/base/json_document.h"
#include "nodecore/protocol/words/strict_words.h"

namespace ringmaster {

QJsonArray strictPrefixesJson(const StrictPrefixes& prefixes)
{
    QJsonArray list;
    for (const QByteArray& prefix : prefixes.all()) {
        QJsonObject entry;
        setBytesField(entry, strict_word::prefix, prefix);
        list.append(entry);
    }
    return list;
}

StrictPrefixes strictPrefixesIn(JsonReader& object)
{
    QByteArrayList prefixes;
    object.each(strict_word::prefixes, StrictPrefixes::maxPrefixes, [&prefixes](JsonReader& entry) {
        if (const std::optional<QByteArray> prefix = entry.bytes(strict_word::prefix))
            prefixes.append(*prefix);
        else
            entry.reject(strict_word::prefix);
    });
    const Result<StrictPrefixes> valid = StrictPrefixes::from(prefixes);
    if (!valid)
        object.reject(strict_word::prefixes);
    return valid.value_or(StrictPrefixes());
}

} // namespace ringmaster
