// SPDX-License-Identifier: GPL-3.0-or-later
// The sentences about a merge. Pure.
#pragma once

#include "ui/widgets/merge/merge_draft.h"

#include <QCoreApplication>

namespace ringmaster {

struct MergeWords {
    Q_DECLARE_TR_FUNCTIONS(MergeWords)
public:
    // "ship.city" or "the key".
    static QString partName(const MergeDraft& draft, int part);
    // The steps from one row of the tree to the next: "A-100", "item 4" or "ship.city".
    static QString label(const QByteArrayList& steps);
    // "14 items, matched by sku".
    static QString matching(const MergeDraft& draft, const ItemMatching& array);
    // "by sku", or for an empty field "by content and place".
    static QString matchedBy(const QByteArray& field);
    // "6 fields are the same in both"; empty if there are none.
    static QString sameParts(const MergeDraft& draft);
    // What is still to do, or what the merge keeps and discards.
    static QString progress(const MergeDraft& draft);
    // The content type and the expiry of the merge; empty if no version has either.
    static QString keptFacts(const MergeDraft& draft);
};

} // namespace ringmaster
