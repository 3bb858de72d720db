// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/seen_contexts.h"

#include <algorithm>

namespace ringmaster {

namespace {

VersionVector clockOf(const QList<QPair<QString, quint64>>& entries)
{
    VersionVector clock;
    for (const auto& [actor, count] : entries)
        clock.raise(ActorId{actor.toULongLong(nullptr, 16)}, count);
    return clock;
}

SiblingClock entriesOf(const VersionVector& clock)
{
    SiblingClock entries;
    for (const VersionVector::Entry& entry : clock.entries())
        entries.append({entry.actor.toString(), entry.counter});
    return entries;
}

} // namespace

void SeenContexts::remember(const Key& key, const ClientValue& answer)
{
    Answer seen{key, {}, {}};
    VersionVector all;
    for (const ClientSibling& sibling : answer.siblings) {
        const VersionVector clock = clockOf(sibling.clock);
        all.merge(clock);
        seen.dots.append(sibling.dot);
        if (!sibling.context.isEmpty())
            seen.contexts.push_back({clock, sibling.context});
    }
    // First, because the whole answer's context is preferable for a single sibling, or for several with the
    // same clock.
    if (!answer.siblings.isEmpty())
        seen.contexts.insert(seen.contexts.begin(), {all, answer.context});
    m_answers.push_front(std::move(seen));
    if (m_answers.size() > maxAnswers)
        m_answers.pop_back();
}

bool SeenContexts::hasDot(const Key& key, const QString& dot) const
{
    return std::ranges::any_of(
        m_answers, [&](const Answer& each) { return each.key == key && each.dots.contains(dot); });
}

const SeenContexts::Named* SeenContexts::entryFor(const Key& key, const VersionVector& clock) const
{
    for (const Answer& answer : m_answers) {
        if (answer.key != key)
            continue;
        for (const Named& each : answer.contexts) {
            if (each.clock == clock)
                return &each;
        }
    }
    return nullptr;
}

std::optional<QByteArray> SeenContexts::find(const Key& key, const VersionVector& clock) const
{
    const Named* found = entryFor(key, clock);
    return found ? std::optional(found->token) : std::nullopt;
}

std::optional<SiblingClock> SeenContexts::clockOfToken(const Key& key, const QByteArray& token) const
{
    for (const Answer& answer : m_answers) {
        for (const Named& each : answer.contexts) {
            if (answer.key == key && each.token == token)
                return entriesOf(each.clock);
        }
    }
    return std::nullopt;
}

std::optional<QByteArray> SeenContexts::find(const Key& key, const QString& words,
                                             const ClusterFacts& facts) const
{
    const Named* found = nullptr;
    for (const Answer& answer : m_answers) {
        if (answer.key != key)
            continue;
        for (const Named& named : answer.contexts) {
            const SiblingClock clock = entriesOf(named.clock);
            const bool isOfWholeAnswer = &named == &answer.contexts.front();
            if (clockWords(facts, clock) != words &&
                !(isOfWholeAnswer && shortClockWords(facts, clock) == words))
                continue;
            if (found && found->clock != named.clock)
                return std::nullopt;
            found = found ? found : &named;
        }
    }
    return found ? std::optional(found->token) : std::nullopt;
}

} // namespace ringmaster
