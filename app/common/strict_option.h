// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nodecore/engine/version/strict_prefixes.h"

#include <algorithm>

namespace ringmaster::cli {

// Reads the value of --strict: prefixes separated by commas, or nothing for all keys. A stray comma is
// refused, because it would make all keys strict.
inline Result<StrictPrefixes> strictPrefixesIn(const QString& text)
{
    const QByteArrayList prefixes = text.toUtf8().split(',');
    const auto isDoubtful = [](const QByteArray& prefix) {
        return prefix.isEmpty() || prefix != prefix.trimmed() || prefix.endsWith('*');
    };
    if (!text.isEmpty() && std::ranges::any_of(prefixes, isDoubtful))
        return failure(
            ErrorCode::Malformed,
            QStringLiteral(
                "Write strict prefixes as in lock/,count/ without spaces or wildcards, or '' for all keys."));
    return StrictPrefixes::from(prefixes);
}

} // namespace ringmaster::cli
