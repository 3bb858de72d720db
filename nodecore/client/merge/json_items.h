// SPDX-License-Identifier: GPL-3.0-or-later
// Cuts the versions of a JSON array into items, or unites them as sets. Pure.
#pragma once

#include "nodecore/client/merge/merge_part.h"

#include <optional>

namespace ringmaster {

// How the items of an array were matched.
struct ItemMatching {
    QByteArrayList path = {};            // of the array
    qsizetype items = 0;                 // that any version has
    QByteArray field = {};               // its quoted name; empty: by content and place
    QByteArrayList candidates = {};      // all fields that could identify the items
    std::optional<int> reorderedBy = {}; // the version whose order the merge takes
    QByteArrayList samples = {};         // for each item, its oldest content
};

struct ArrayItems {
    QList<MergePart> parts; // without their states; a path has only the item's own step
    ItemMatching matching;
};

// Returns nothing if the array must stay whole: it is a short tuple, or the versions disagree on its order.
// field: as in ItemMatching; nothing lets the names of the fields decide.
std::optional<ArrayItems> splitArray(const MergePart& array, const std::optional<QByteArray>& field);

// True if all versions hold plain values that are no tuple, such as tags or ids.
bool hasPlainMembers(const MergePart& array);
// Returns the array with what any version added, and without what any removed; nothing unless all are sets.
PartContent unitedMembers(const MergePart& array);

// A step of a path is a quoted name, or an item: ["A-100"] or [17] by its id, and [#3] by its place.
inline bool isItemStep(const QByteArray& step)
{
    return step.startsWith('[');
}

} // namespace ringmaster
