// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/conflicts/merge_draft.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/merge/json_merge.h"
#include "nodecore/client/merge/line_merge.h"
#include "ui/session/words.h"
#include "ui/widgets/values/value_text.h"

#include <QCoreApplication>
#include <QJsonDocument>

#include <algorithm>

namespace ringmaster {

namespace {

QString draftText(const char* text)
{
    return QCoreApplication::translate("MergeDraft", text);
}

bool isJsonBlock(const QByteArray& value)
{
    return detectKind(value) == ValueKind::Json;
}

// Deeply nested JSON grows with the square of its size when it is indented.
bool isTooLarge(const QByteArray& value)
{
    return value.size() > mostValueShown || (isJsonBlock(value) && indentedJson(value).isCut);
}

MergeDraft largeDraft()
{
    MergeDraft draft;
    draft.isLarge = true;
    return draft;
}

} // namespace

MergeDraft draftOf(const QByteArray& value)
{
    if (isTooLarge(value))
        return largeDraft();
    MergeDraft draft;
    draft.isText = isUtf8(value);
    draft.isJson = isJsonBlock(value);
    draft.isCompact = draft.isJson && !value.contains('\n');
    draft.text = textFromUtf8(draft.isJson ? indented(value) : value);
    return draft;
}

MergeDraft unionOf(const QList<ClientSibling>& siblings, const std::optional<QByteArray>& ancestor)
{
    QByteArrayList values;
    for (const ClientSibling& sibling : siblings) {
        if (!sibling.deleted)
            values.append(sibling.value);
    }
    if (values.isEmpty())
        return draftOf({});
    if (std::any_of(values.begin(), values.end(), isTooLarge) || (ancestor && isTooLarge(*ancestor)))
        return largeDraft();
    const bool areJson = std::all_of(values.begin(), values.end(), isJsonBlock);
    const bool areText = std::all_of(values.begin(), values.end(), isUtf8);
    if (!areText)
        return {};

    QByteArray merged = values.first();
    QStringList clashes;
    for (const QByteArray& value : values.mid(1)) {
        if (areJson) {
            const JsonMerge merge =
                mergeJson(ancestor && isJsonBlock(*ancestor) ? ancestor : std::nullopt, merged, value);
            merged = merge.json;
            clashes += merge.clashes;
            continue;
        }
        const LineMerge merge = mergeLines(ancestor ? std::optional(textFromUtf8(*ancestor)) : std::nullopt,
                                           textFromUtf8(merged), textFromUtf8(value));
        merged = merge.text.toUtf8();
        if (merge.clashes > 0)
            clashes.append(counted(merge.clashes, draftText("place"), draftText("places")));
    }
    MergeDraft draft = draftOf(merged);
    draft.isCompact = areJson && !values.last().contains('\n');
    draft.clashes = clashes;
    draft.clashes.removeDuplicates();
    draft.clashesWithDelete = values.size() < siblings.size();
    return draft;
}

QByteArray bytesOf(const MergeDraft& draft, const QByteArray& edited)
{
    const bool isStillJson = draft.isCompact && !QJsonDocument::fromJson(edited).isNull();
    return isStillJson ? compactJson(edited) : edited;
}

} // namespace ringmaster
