// SPDX-License-Identifier: GPL-3.0-or-later
// What an import refuses to write to a strict key, which holds one value. Pure.
#pragma once

#include "nodecore/admin/bulk/format.h"

namespace ringmaster {

// Returns Conflict if the record has siblings.
[[nodiscard]] inline Result<void> checkFitsStrictKey(const Record& record)
{
    if (record.values.size() <= 1)
        return {};
    return failure(ErrorCode::Conflict,
                   QStringLiteral("The record has %1 siblings, but the key is strict and holds one value. "
                                  "Nothing was written. Merge the values in the file.")
                       .arg(record.values.size()));
}

inline Error keyIsNotStrict()
{
    return {ErrorCode::Conflict,
            QStringLiteral(
                "The key was exported as strict, and would be ordinary here. Nothing was written. "
                "Run \"ringctl strict add\" first, or give \"ringctl import\" the option --ordinary.")};
}

// For OnConflict::Sibling, if the key has a value.
inline Error strictKeyTakesNoSibling()
{
    return {ErrorCode::Conflict,
            QStringLiteral("The key is strict and has a value, so it takes no sibling. Nothing was written. "
                           "Replace or skip existing keys instead.")};
}

} // namespace ringmaster
