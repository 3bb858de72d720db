// SPDX-License-Identifier: GPL-3.0-or-later
// Merges JSON texts field by field against what their writers had read. Works on the text itself: numbers
// keep their digits, and fields their order.
#pragma once

#include "nodecore/client/merge/merge_part.h"

#include <QStringList>

namespace ringmaster {

// Returns the fields of all versions, with compact contents. Objects that differ are split further, within
// bounds of depth and number; an array is one part. ancestor: nothing if it is not known.
// REQUIRES: valid JSON, and at least one version.
QList<MergePart> splitJson(const PartContent& ancestor, const QByteArrayList& versions,
                           const QList<MergeFork>& forks = {});

// The way back. contents: one for each part.
QByteArray joinJson(const QList<MergePart>& parts, const QList<PartContent>& contents);

// "ship.city", or "the whole value". A name that is empty or has a dot keeps its quotes.
QString fieldName(const MergePart& part);

struct JsonMerge {
    QByteArray json;     // compact; empty if there are clashes
    QStringList clashes; // as fieldName()
};

// Merges without a person, at any depth and number of fields. Arrays count as sets, unless one has equal
// elements. Arguments as for splitJson().
JsonMerge mergeJson(const PartContent& ancestor, const QByteArrayList& versions,
                    const QList<MergeFork>& forks = {});

// Without blanks and line ends between its tokens. REQUIRES: valid JSON.
QByteArray compactJson(const QByteArray& json);

} // namespace ringmaster
