// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/recorded_answer.h"

#include "nodecore/engine/version/read_view.h"

#include <algorithm>

namespace ringmaster::check {

using history::Operation;
using history::OpKind;
using history::Outcome;
using history::Seen;

namespace {

history::Label labelOf(const QString& dot)
{
    const qsizetype colon = dot.indexOf(u':');
    return {dot.left(colon).toULongLong(nullptr, 16), dot.mid(colon + 1).toULongLong()};
}

Operation recordedFailure(const Operation& request, const ClientError& error)
{
    // Only a node's own error says that nothing was written; the error page of a proxy does not.
    const bool isForeign = error.status != 0 && error.body.isEmpty();
    Operation answer;
    answer.outcome =
        request.isWriting() && (error.mayExist || isForeign) ? Outcome::MayExist : Outcome::NotDone;
    answer.error = error.word.text();
    return answer;
}

} // namespace

Operation recordedAnswer(const Operation& request, const ClientResult<ClientValue>& result)
{
    if (!result)
        return recordedFailure(request, result.error());
    Operation answer;
    answer.outcome = Outcome::Acknowledged;
    for (const ClientSibling& sibling : result->siblings) {
        answer.answer.push_back({labelOf(sibling.dot), sibling.deleted, sibling.value});
        for (const auto& [actor, counter] : sibling.clock) {
            quint64& known = answer.got[actor.toULongLong(nullptr, 16)];
            known = std::max(known, counter);
        }
    }
    if (!request.isWriting())
        return answer;
    const auto isOwn = [&request](const Seen& seen) {
        return seen.tombstone == (request.kind == OpKind::Delete) && seen.value == request.value;
    };
    const auto own = std::ranges::find_if(answer.answer, isOwn);
    if (request.kind == OpKind::Delete && std::ranges::count_if(answer.answer, isOwn) > 1)
        answer.outcome = Outcome::MayExist;
    else if (own != answer.answer.end())
        answer.dot = own->dot;
    return answer;
}

history::PlainContext contextSentAfter(const Operation& answer)
{
    if (answer.got.size() <= maxContextEntries)
        return answer.got;
    history::PlainContext kept = answer.got;
    std::erase_if(kept, [&answer](const auto& entry) {
        return std::ranges::none_of(answer.answer,
                                    [&entry](const Seen& seen) { return seen.dot.first == entry.first; });
    });
    return kept;
}

} // namespace ringmaster::check
