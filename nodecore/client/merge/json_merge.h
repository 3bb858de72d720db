// SPDX-License-Identifier: GPL-3.0-or-later
// Merges JSON texts field by field and item by item, against what their writers had read. Works on the text
// itself: numbers keep their digits, and fields their order.
#pragma once

#include "nodecore/client/merge/json_items.h"

#include <QMap>
#include <QStringList>

namespace ringmaster {

struct JsonParts {
    QList<MergePart> parts;                    // with compact contents, in the order of the merged document
    QMap<QByteArrayList, ItemMatching> arrays; // those that were cut into items, by their paths
};
// By the path of an array, what a person has chosen as its ItemMatching::field.
using ChosenFields = QMap<QByteArrayList, QByteArray>;

// Cuts the objects and arrays that differ, within bounds of depth and number. ancestor: nothing if it is not
// known. REQUIRES: valid JSON, and at least one version.
JsonParts splitJson(const PartContent& ancestor, const QByteArrayList& versions,
                    const QList<MergeFork>& forks = {}, const ChosenFields& chosen = {});

// The way back. contents: one for each part.
QByteArray joinJson(const QList<MergePart>& parts, const QList<PartContent>& contents);

// ship.city, items["A-100"].qty, or "the whole value". A name that could be misread keeps its quotes.
QString fieldName(const QByteArrayList& path);

// For display: replaces each step [#3] by the item's name, where the item has one. arrays: as in JsonParts.
QByteArrayList namedPath(const QByteArrayList& path, const QMap<QByteArrayList, ItemMatching>& arrays);

// Gives such a part the state Alike. If its numbers are integers, `combined` counts the change of each
// version.
void markNumberChangedAlike(MergePart& part);

struct JsonMerge {
    QByteArray json;     // compact; empty if there are clashes
    QStringList clashes; // as fieldName()
};

// Merges without a person, at any depth and number of fields, and into arrays within the bound of
// splitJson(). Arrays of plain members count as sets, unless one has equal members. Arguments as for
// splitJson().
JsonMerge mergeJson(const PartContent& ancestor, const QByteArrayList& versions,
                    const QList<MergeFork>& forks = {});

} // namespace ringmaster
