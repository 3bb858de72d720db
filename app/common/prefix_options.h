// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the options --strict and --index.
#pragma once

#include "app/common/written_path.h"
#include "nodecore/base/prefix_slip.h"
#include "nodecore/engine/index/index_catalog.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <QStringList>

#include <algorithm>

namespace ringmaster::cli {

// A prefix may contain spaces. They separate prefixes only if each word ends like one, as in "lock/ count/".
inline QByteArrayList prefixesInItem(const QByteArray& item)
{
    const QByteArrayList words = item.simplified().split(' ');
    const auto endsLikePrefix = [](const QByteArray& word) {
        return word.endsWith('/') || word.endsWith(':');
    };
    return std::ranges::all_of(words, endsLikePrefix) ? words : QByteArrayList{item};
}

// Reads prefixes separated by commas, or nothing for all keys. A stray comma is
// refused, because it would mean all keys. kind: "strict" or "indexed".
inline Result<QByteArrayList> prefixesInOption(const QString& typed, QStringView kind)
{
    const QString text = withoutQuotes(typed);
    QByteArrayList prefixes;
    for (const QByteArray& item : text.toUtf8().split(',')) {
        if (!text.isEmpty() && (item.isEmpty() || item != item.trimmed() || item.endsWith('*')))
            return failure(ErrorCode::Malformed,
                           QStringLiteral("Write %1 prefixes as in lock/,count/ without spaces or "
                                          "wildcards, or '' for all keys.")
                               .arg(kind));
        prefixes += prefixesInItem(item);
    }
    return prefixes;
}

inline Result<StrictPrefixes> strictPrefixesIn(const QString& text)
{
    return prefixesInOption(text, u"strict").and_then(StrictPrefixes::from);
}

inline Result<QByteArrayList> indexedPrefixesIn(const QString& text)
{
    Result<QByteArrayList> prefixes = prefixesInOption(text, u"indexed");
    if (const auto why = prefixes ? IndexCatalog::whyNotToFound(*prefixes) : std::nullopt)
        return std::unexpected(*why);
    return prefixes;
}

// Refuses a prefix that is probably a list with other separators than commas. command: "strict" or "index".
inline Result<void> checkIsNoList(const QByteArrayList& prefixes, QStringView command)
{
    for (const QByteArray& prefix : prefixes) {
        if (const QString text = QString::fromUtf8(prefix); isSlipInKeptPrefix(text))
            return failure(ErrorCode::Malformed,
                           QStringLiteral("Write a list of prefixes as in lock/,count/. If keys begin with "
                                          "exactly \"%1\", add that later with \"ringctl %2 add --literal\".")
                               .arg(text, command));
    }
    return {};
}

} // namespace ringmaster::cli
