// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/merge/merge_words.h"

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
        return MergeWords::tr("The versions are too large to be compared: take one.");
    if (draft.form() == MergeDraft::Form::Whole)
        return MergeWords::tr("Take one version, or type the value.");
    return draft.form() == MergeDraft::Form::Fields
               ? counted(draft.openParts(), MergeWords::tr("field needs your choice."),
                         MergeWords::tr("fields need your choice."))
               : counted(draft.openParts(), MergeWords::tr("place needs your choice."),
                         MergeWords::tr("places need your choice."));
}

QString mergeResultWords(const MergeDraft& draft)
{
    if (draft.typed())
        return MergeWords::tr("Your text replaces all versions.");
    if (const std::optional<int> taken = draft.takenVersion())
        return MergeWords::tr("Only %1 is kept.").arg(draft.versions().names.at(*taken));
    if (draft.form() == MergeDraft::Form::Whole)
        return MergeWords::tr("The versions have the same value.");
    return MergeWords::tr("Nothing is left to choose.");
}

} // namespace

QString MergeWords::partName(const MergeDraft& draft, int part)
{
    if (draft.decidesDelete(part))
        return tr("the key");
    const MergePart& named = draft.parts().at(part);
    return draft.form() == MergeDraft::Form::Lines ? tr("line %1").arg(named.line)
                                                   : visibleText(fieldName(named).right(longestPartName));
}

QString MergeWords::sameParts(const MergeDraft& draft)
{
    const bool areLines = draft.form() == MergeDraft::Form::Lines;
    qsizetype same = 0;
    for (const MergePart& part : draft.parts()) {
        if (part.state != MergePart::State::Same || !part.proposal)
            continue;
        same += areLines ? part.proposal->count('\n') : 1;
        // A text that ends with a line end has no line after it.
        const QByteArray end = ('\n' + *part.proposal).right(3);
        if (areLines && &part == &draft.parts().last() && (end.endsWith("\n\n") || end == "\n\r\n"))
            --same;
    }
    if (same == 0)
        return {};
    return (draft.versions().siblings.size() == 2 ? tr("%1 the same in both") : tr("%1 the same in all"))
        .arg(areLines ? counted(same, tr("line is"), tr("lines are"))
                      : counted(same, tr("field is"), tr("fields are")));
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
