// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/history/causality.h"

namespace ringmaster::history {

namespace {

std::vector<std::optional<Label>> dotsIn(const History& history)
{
    std::vector<std::optional<Label>> dots;
    for (const Operation& operation : history.operations())
        dots.push_back(operation.dot);
    for (const Operation& operation : history.operations()) {
        for (const Seen& seen : operation.answer) {
            const auto writer = seen.tombstone ? std::nullopt : history.writerOf(operation.key, seen.value);
            if (writer && !dots[size_t(*writer)])
                dots[size_t(*writer)] = seen.dot;
        }
    }
    return dots;
}

// The step by which answers had shown each of the write's versions, if they show any.
std::optional<int> stepOfAppearance(const History& history, const Operation& write)
{
    std::map<Label, int> firstSteps;
    for (const Operation& witness : history.operations()) {
        for (const Seen& seen : witness.answer) {
            if (seen.tombstone || witness.key != write.key || seen.value != write.value)
                continue;
            int& first = firstSteps.try_emplace(seen.dot, witness.ended.step).first->second;
            first = std::min(first, witness.ended.step);
        }
    }
    std::optional<int> last;
    for (const auto& [dot, step] : firstSteps)
        last = std::max(last.value_or(step), step);
    return last;
}

} // namespace

Causality::Causality(const History& history)
    : m_history(history)
    , m_behind(history.operations().size())
    , m_shown(history.operations().size())
    , m_siblings(history.operations().size())
    , m_dots(dotsIn(history))
{
    // Process the steps in the order of the run: an answer depends on writes that began earlier, and a write
    // on an answer that ended earlier.
    std::vector<std::pair<OpId, bool>> steps(size_t(history.steps()) + 1,
                                             {-1, false}); // operation, and whether it ended at this step
    for (const Operation& operation : history.operations()) {
        steps[size_t(operation.began.step)] = {operation.id, false};
        if (operation.ended.step > 0)
            steps[size_t(operation.ended.step)] = {operation.id, true};
        if (operation.kind == OpKind::Delete && operation.dot)
            m_deletes[{operation.key, *operation.dot}] = operation.id;
        if (operation.replacesAll)
            m_behind[size_t(operation.id)] = behindReplacement(operation);
    }
    for (const auto& [id, isEnd] : steps) {
        if (id < 0)
            continue;
        const Operation& operation = history.at(id);
        if (operation.replacesAll && operation.answered())
            learnAncestors(operation);
        if (isEnd)
            learnAnswer(operation);
        else if (operation.basedOn)
            m_behind[size_t(id)] = behindWrite(operation);
    }
}

Causality::Knowledge Causality::behindWrite(const Operation& write) const
{
    const size_t answer = size_t(*write.basedOn);
    Knowledge known = m_shown[answer];
    if (write.sent == m_history.at(*write.basedOn).got)
        return known;
    OpSet surely = m_siblings[answer];
    for (const OpId id : known.surely.ids()) {
        const std::optional<Label>& dot = m_history.at(id).dot;
        const auto sent = dot ? write.sent.find(dot->first) : write.sent.end();
        if (sent != write.sent.end() && sent->second >= dot->second)
            surely.insert(id);
    }
    known.surely = std::move(surely);
    return known;
}

Causality::Knowledge Causality::behindReplacement(const Operation& write) const
{
    Knowledge known;
    const std::optional<int> doneBy = stepOfAppearance(m_history, write);
    for (const Operation& other : m_history.operations()) {
        if (other.id == write.id || other.key != write.key || !other.mayBeThere())
            continue;
        if (doneBy && other.began.step > *doneBy)
            continue;
        const bool isKnown = write.answered() && other.dot;
        if (isKnown && !covers(write.got, *other.dot))
            continue;
        known.maybe.insert(other.id);
        if (isKnown)
            known.surely.insert(other.id);
    }
    return known;
}

// A fallback knows a key's past only from the contexts of clients, which may have been shortened. So its
// clock need not cover what the replaced versions had replaced themselves. Only versions that it provably
// replaced count, or one unanswered write would excuse the loss of everything before it. The price is a
// false report if the only link to an ancestor is a write that no answer shows.
void Causality::learnAncestors(const Operation& replacement)
{
    OpSet& replaced = m_behind[size_t(replacement.id)].maybe;
    OpSet ancestors;
    for (const OpId id : replaced.ids()) {
        if (const std::optional<Label>& dot = m_dots[size_t(id)]; dot && covers(replacement.got, *dot))
            ancestors.insertAll(behind(id).maybe);
    }
    for (const OpId id : ancestors.ids()) {
        if (m_history.at(id).began.step < replacement.ended.step)
            replaced.insert(id);
    }
}

void Causality::learnAnswer(const Operation& operation)
{
    Knowledge& shown = m_shown[size_t(operation.id)];
    for (const Seen& seen : operation.answer) {
        if (seen.tombstone) {
            learnTombstone(operation, seen, shown);
            continue;
        }
        const std::optional<OpId> writer = m_history.writerOf(operation.key, seen.value);
        if (!writer)
            continue; // a checker reports this
        for (OpSet* known : {&shown.surely, &shown.maybe, &m_siblings[size_t(operation.id)]})
            known->insert(*writer);
        shown.surely.insertAll(behind(*writer).surely);
        shown.maybe.insertAll(behind(*writer).maybe);
    }
}

void Causality::learnTombstone(const Operation& reader, const Seen& seen, Knowledge& shown)
{
    const auto known = m_deletes.find({reader.key, seen.dot});
    if (known != m_deletes.end()) {
        for (OpSet* to : {&shown.surely, &shown.maybe, &m_siblings[size_t(reader.id)]})
            to->insert(known->second);
        shown.surely.insertAll(behind(known->second).surely);
        shown.maybe.insertAll(behind(known->second).maybe);
        return;
    }
    for (const Operation& candidate : m_history.operations()) {
        const bool fits = candidate.kind == OpKind::Delete && candidate.key == reader.key && !candidate.dot &&
                          candidate.mayBeThere() && candidate.began.step < reader.ended.step;
        if (!fits)
            continue;
        shown.maybe.insert(candidate.id);
        shown.maybe.insertAll(behind(candidate.id).maybe);
    }
}

} // namespace ringmaster::history
