// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nodecore/engine/version/strict_prefixes.h"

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

// Reads the value of --strict: prefixes separated by commas, or nothing for all keys. A stray comma is
// refused, because it would make all keys strict.
inline Result<StrictPrefixes> strictPrefixesIn(const QString& text)
{
    QByteArrayList prefixes;
    for (const QByteArray& item : text.toUtf8().split(',')) {
        if (!text.isEmpty() && (item.isEmpty() || item != item.trimmed() || item.endsWith('*')))
            return failure(ErrorCode::Malformed,
                           QStringLiteral("Write strict prefixes as in lock/,count/ without spaces or "
                                          "wildcards, or '' for all keys."));
        prefixes += prefixesInItem(item);
    }
    return StrictPrefixes::from(prefixes);
}

// Returns a warning if a prefix may be a list that was typed with spaces; otherwise an empty text.
inline QString warningOnSpaces(const StrictPrefixes& prefixes)
{
    for (const QByteArray& prefix : prefixes.all()) {
        if (prefix.contains(' '))
            return QStringLiteral("\"%1\" is one strict prefix with a space; separate several by commas")
                .arg(QString::fromUtf8(prefix));
    }
    return {};
}

} // namespace ringmaster::cli
