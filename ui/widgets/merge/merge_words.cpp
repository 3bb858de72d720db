// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/merge_words.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/client/merge/json_merge.h"
#include "nodecore/client/rewrite.h"
#include "ui/session/words.h"
#include "ui/widgets/updates/update_words.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr qsizetype longestPartName = 200;

QString openPartsWords(const MergeDraft& draft)
{
    if (draft.decidesDelete(0) && draft.isOpen(0))
        return MergeWords::tr("The key was both deleted and written: choose whether it stays.");
    if (draft.isTooLargeToSplit())
        return MergeWords::tr("The siblings are too large to be compared: take one.");
    if (draft.form() == MergeDraft::Form::Whole)
        return MergeWords::tr("Take one sibling, or type the value.");
    return draft.form() == MergeDraft::Form::Fields
               ? counted(draft.openParts(), MergeWords::tr("field needs your choice."),
                         MergeWords::tr("fields need your choice."))
               : counted(draft.openParts(), MergeWords::tr("clash needs your choice."),
                         MergeWords::tr("clashes need your choice."));
}

QString mergeResultWords(const MergeDraft& draft)
{
    if (draft.typed())
        return MergeWords::tr("Your text replaces all siblings.");
    if (const std::optional<int> taken = draft.takenVersion())
        return MergeWords::tr("Only %1 is kept.").arg(draft.versions().names.at(*taken));
    if (draft.form() == MergeDraft::Form::Whole)
        return MergeWords::tr("The siblings have the same value.");
    return MergeWords::tr("Nothing is left to choose.");
}

// About the first number that every version has changed alike, while the merge counts that change once.
QString alikeWords(const MergeDraft& draft)
{
    for (int at = 0; at < draft.parts().size() && !draft.typed(); ++at) {
        const MergePart& part = draft.parts().at(at);
        if (part.state != MergePart::State::Alike || !part.combined || draft.contentOf(at) != part.proposal)
            continue;
        return MergeWords::tr("Each sibling changed %1 from %2 to %3. If each change counts, make it %4.")
            .arg(MergeWords::partName(draft, at), QString::fromLatin1(*part.before),
                 QString::fromLatin1(*part.proposal), QString::fromLatin1(*part.combined));
    }
    return {};
}

} // namespace

QString MergeWords::partName(const MergeDraft& draft, int part)
{
    if (draft.decidesDelete(part))
        return tr("the key");
    return visibleText(fieldName(draft.named(draft.parts().at(part).path)).right(longestPartName));
}

QString MergeWords::label(const QByteArrayList& steps)
{
    if (!isItemStep(steps.first()))
        return visibleText(fieldName(steps).right(longestPartName));
    const QByteArray id = steps.first().sliced(1).chopped(1);
    QString name = id.startsWith('#')
                       ? tr("item %1").arg(id.sliced(1).toInt())
                       : textFromUtf8(id.startsWith('"') && id.size() > 2 ? id.sliced(1).chopped(1) : id);
    if (steps.size() > 1)
        name += QStringLiteral(" › ") + fieldName(steps.sliced(1));
    return visibleText(name.right(longestPartName));
}

QString MergeWords::matchedBy(const QByteArray& field)
{
    return field.isEmpty() ? tr("by content and place") : tr("by %1").arg(label({field}));
}

QString MergeWords::matching(const MergeDraft& draft, const ItemMatching& array)
{
    const QString words =
        tr("%1, matched %2").arg(counted(array.items, tr("item"), tr("items")), matchedBy(array.field));
    if (!array.reorderedBy)
        return words;
    QStringList names; // of the versions that were compared
    for (qsizetype at = 0; at < draft.versions().names.size(); ++at) {
        if (!draft.versions().siblings.at(at).deleted)
            names.append(draft.versions().names.at(at));
    }
    return tr("%1, in the new order of %2").arg(words, names.at(*array.reorderedBy));
}

QString MergeWords::sameParts(const MergeDraft& draft)
{
    qsizetype same = 0;
    bool hasItems = false;
    for (const MergePart& part : draft.parts()) {
        if (part.state != MergePart::State::Same || !part.proposal)
            continue;
        ++same;
        hasItems = hasItems || (!part.path.isEmpty() && isItemStep(part.path.last()));
    }
    if (same == 0)
        return {};
    const QString parts = hasItems ? counted(same, tr("item is"), tr("fields and items are"))
                                   : counted(same, tr("field is"), tr("fields are"));
    return (draft.versions().siblings.size() == 2 ? tr("%1 the same in both") : tr("%1 the same in all"))
        .arg(parts);
}

QString MergeWords::progress(const MergeDraft& draft)
{
    if (draft.parts().isEmpty())
        return {};
    if (draft.deletesKey())
        return tr("Only the delete is kept.");
    if (draft.typed() && !draft.typed()->value)
        return draft.typed()->value.error().message;
    if (const std::optional<int> invalid = draft.firstInvalidPart())
        return tr("What you typed for %1 is no JSON. A text needs its \"quotes\".")
            .arg(partName(draft, *invalid));
    const bool isComplete = draft.isComplete();
    QStringList sentences{isComplete ? mergeResultWords(draft) : openPartsWords(draft)};
    if (isComplete && draft.decidesDelete(0))
        sentences += tr("That undoes the delete.");
    if (const QString alike = alikeWords(draft); !alike.isEmpty())
        sentences += alike;
    if (!draft.versions().ancestor && draft.form() != MergeDraft::Form::Whole && !draft.typed() &&
        !draft.takenVersion())
        sentences += tr("No earlier version is known, so nothing counts as removed.");
    return sentences.join(u' ');
}

QString MergeWords::keptFacts(const MergeDraft& draft)
{
    if (draft.deletesKey())
        return {};
    const QList<ClientSibling>& siblings = draft.versions().siblings;
    const WholeValue kept = draft.keptFacts();
    QStringList sentences;
    if (!kept.contentType.isEmpty())
        sentences += (haveDifferentTypes(siblings) ? tr("The types differ: the merge gets %1.")
                                                   : tr("The type %1 stays."))
                         .arg(UpdateWords::contentType(kept.contentType));
    else if (!keptValueOf(siblings).contentType.isEmpty())
        sentences += tr("The merge has no content type.");
    if (kept.ttl.count() > 0)
        sentences += tr("The key expires in %1.").arg(ttlText(kept.ttl));
    else if (std::ranges::any_of(siblings, [](const ClientSibling& each) { return each.ttl.count() > 0; }))
        sentences += tr("The key will not expire.");
    return sentences.join(u' ');
}

} // namespace ringmaster
