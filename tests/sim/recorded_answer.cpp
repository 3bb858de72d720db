// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/recorded_answer.h"

#include "tests/sim/trace.h"

#include <algorithm>

namespace ringmaster::sim {

PlainContext plain(const VersionVector& context)
{
    PlainContext entries;
    for (const VersionVector::Entry& entry : context.entries())
        entries[entry.actor.value] = entry.counter;
    return entries;
}

Operation answerOf(const SiblingSet& set)
{
    Operation answer;
    answer.outcome = Outcome::Acknowledged;
    const std::vector<Sibling> shown = set.siblings();
    for (const Sibling& sibling : set.allSiblings()) {
        const bool isHidden = std::ranges::find(shown, sibling.dot, &Sibling::dot) == shown.end();
        answer.answer.push_back(
            {{sibling.dot.actor.value, sibling.dot.counter}, sibling.tombstone, sibling.value, isHidden});
    }
    answer.got = plain(set.context());
    return answer;
}

Operation failureOf(const RequestFailure& failure)
{
    Operation answer;
    answer.outcome = failure.mayExist ? Outcome::MayExist : Outcome::NotDone;
    answer.error = failure.error.message;
    // A refusal comes without the siblings if they were damaged on the way.
    if (failure.present) {
        answer.isRefused = true;
        const Operation present = answerOf(*failure.present);
        answer.answer = present.answer;
        answer.got = present.got;
    }
    return answer;
}

std::vector<Holder> holdersOf(const QuorumReport& report, int nodes)
{
    std::vector<Holder> holders;
    for (const QuorumReport::Answer& answer : report.answered) {
        for (int i = 0; i < nodes; ++i) {
            if (nodeIdOf(i) == answer.node)
                holders.push_back({i, answer.role == ReplicaRole::Fallback});
        }
    }
    return holders;
}

} // namespace ringmaster::sim
