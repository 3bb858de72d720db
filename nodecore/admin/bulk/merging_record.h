// SPDX-License-Identifier: GPL-3.0-or-later
// Counters, sets and maps among the values that a tool writes to one key. Only concurrent updates can give a
// key two of these types, so a tool cannot bring back such a conflict. Pure.
#pragma once

#include "nodecore/admin/bulk/format.h"
#include "nodecore/engine/version/crdt/value.h"

#include <QByteArrayList>

#include <algorithm>
#include <optional>

namespace ringmaster {

// Returns each type once, in the order of the enum.
inline QList<crdt::Type> mergingTypesOf(const QByteArrayList& contentTypes)
{
    QList<crdt::Type> types;
    for (const QByteArray& contentType : contentTypes) {
        const std::optional<crdt::Type> type = crdt::typeOfContent(contentType);
        if (type && !types.contains(*type))
            types.append(*type);
    }
    std::ranges::sort(types);
    return types;
}

inline bool hasMergingValue(const Record& record)
{
    return !mergingTypesOf(record.contentTypes).isEmpty();
}

// Returns Conflict if the record has two types.
[[nodiscard]] inline Result<void> checkHasOneType(const Record& record)
{
    const QList<crdt::Type> types = mergingTypesOf(record.contentTypes);
    if (types.size() <= 1)
        return {};
    return failure(
        ErrorCode::Conflict,
        QStringLiteral("The record has a %1 and a %2 in conflict, and a key takes only one of these types. "
                       "Nothing was written. Remove one of them from the file.")
            .arg(crdt::nameOf(types.at(0)), crdt::nameOf(types.at(1))));
}

} // namespace ringmaster
