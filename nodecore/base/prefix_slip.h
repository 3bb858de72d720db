// SPDX-License-Identifier: GPL-3.0-or-later
// Prefixes that a person has probably meant as a pattern or as a list. Keys may begin so, but rarely do.
#pragma once

#include <QString>

#include <algorithm>

namespace ringmaster {

// For a prefix that chooses keys.
inline bool isSlipInPrefix(const QString& prefix)
{
    return prefix.contains(u'*') || prefix.contains(u',');
}

// For a prefix that the cluster keeps, as of strict keys. A slip there shows no effect, so more is suspect.
inline bool isSlipInKeptPrefix(const QString& prefix)
{
    const auto isInPrefix = [&prefix](QChar mark) { return prefix.contains(mark); };
    return isSlipInPrefix(prefix) || prefix.startsWith(u'[') ||
           std::ranges::any_of(QStringView(u" \"'`;“”‘’"), isInPrefix);
}

} // namespace ringmaster
