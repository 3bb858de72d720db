// SPDX-License-Identifier: GPL-3.0-or-later
// The rows in which a draft of JSON is shown: a tree that opens only where something differs. Pure.
#pragma once

#include "ui/widgets/merge/merge_draft.h"

namespace ringmaster {

struct PartRow {
    std::optional<int> part = {}; // nothing: the heading of an object or an array
    int depth = 0;
    QString label = {};       // safe to display
    QByteArrayList path = {}; // of a heading
};

enum class SameParts : quint8 { Hidden, Shown };

// Under each heading, what has a clash comes first. An object with one shown part has no heading of its own.
QList<PartRow> rowsOf(const MergeDraft& draft, SameParts same);

} // namespace ringmaster
