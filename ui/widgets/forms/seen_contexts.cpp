// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/forms/seen_contexts.h"

#include "nodecore/client/clock_notation.h"
#include "ui/widgets/clocks/copy_clocks.h"

#include <algorithm>

namespace ringmaster {

namespace {

QStringList entriesIn(const QString& text)
{
    return withoutGaps(text).replace(u',', u' ').simplified().split(u' ');
}

QStringList withoutZeros(QStringList entries)
{
    entries.removeIf([](const QString& entry) { return entry.endsWith(u":0"); });
    entries.sort();
    return entries;
}

// The numbers of the clock's cells, among those of the whole answer.
QStringList cellsOf(const Key& key, const SiblingClock& clock, const SiblingClock& whole,
                    const ClusterFacts& facts)
{
    const QStringList entries = entriesIn(clockInAnswer(facts, clock, whole));
    ClientSibling all;
    all.clock = whole;
    all.dot = whole.value(0).first + u':' + QString::number(whole.value(0).second);
    QStringList numbers;
    for (const ClockCell& cell : clocksOnCluster(key, {.copies = {{all}}}, facts).of(all.dot)) {
        const auto isOfCell = [&cell](const QString& entry) { return entry.startsWith(cell.name + u':'); };
        const auto entry = std::ranges::find_if(entries, isOfCell);
        numbers.append(entry == entries.end() ? QStringLiteral("0") : entry->section(u':', -1));
    }
    return numbers;
}

} // namespace

void SeenContexts::remember(const Key& key, const ClientValue& answer)
{
    Answer seen{key, {}, {}};
    for (const ClientSibling& sibling : answer.siblings) {
        seen.dots.append(sibling.dot);
        if (!sibling.context.isEmpty())
            seen.contexts.push_back({sibling.clock, sibling.context, {sibling.dot}});
    }
    // First, because the whole answer's context is preferable for a single sibling, or for several with the
    // same clock.
    if (!answer.siblings.isEmpty())
        seen.contexts.insert(seen.contexts.begin(),
                             {mergedClock(answer.siblings), answer.context, seen.dots});
    m_answers.push_front(std::move(seen));
    if (m_answers.size() > maxAnswers)
        m_answers.pop_back();
}

bool SeenContexts::hasDot(const Key& key, const QString& dot) const
{
    return std::ranges::any_of(
        m_answers, [&](const Answer& each) { return each.key == key && each.dots.contains(dot); });
}

std::optional<SiblingClock> SeenContexts::clockOfToken(const Key& key, const QByteArray& token) const
{
    for (const Answer& answer : m_answers) {
        for (const Named& each : answer.contexts) {
            if (answer.key == key && each.token == token)
                return each.clock;
        }
    }
    return std::nullopt;
}

std::optional<QByteArray> SeenContexts::findDrawn(const Key& key, const QStringList& typed) const
{
    if (!m_drawn || m_drawn->first != key)
        return std::nullopt;
    for (const Answer& answer : m_answers) {
        for (const Named& named : answer.contexts) {
            const ShownClock cells = answer.key == key ? m_drawn->second.joined(named.dots) : ShownClock();
            if (!cells.isEmpty() && (std::ranges::equal(typed, cells, {}, {}, &ClockCell::text) ||
                                     withoutZeros(typed) == withoutZeros(entriesIn(spokenClock(cells)))))
                return named.token;
        }
    }
    return std::nullopt;
}

std::optional<QByteArray> SeenContexts::find(const Key& key, const QString& words,
                                             const ClusterFacts& facts) const
{
    const QStringList typed = entriesIn(words);
    const Named* found = nullptr;
    for (const Answer& answer : m_answers) {
        if (answer.key != key)
            continue;
        for (const Named& named : answer.contexts) {
            const SiblingClock& whole = answer.contexts.front().clock;
            const auto isTyped = [&](const QString& shown) {
                return withoutZeros(entriesIn(shown)) == withoutZeros(typed);
            };
            if (words.contains(u':') ? !isTyped(clockInAnswer(facts, named.clock, whole)) &&
                                           !isTyped(clockWords(facts, named.clock))
                                     : typed != cellsOf(key, named.clock, whole, facts))
                continue;
            if (found && found->clock != named.clock)
                return std::nullopt;
            found = found ? found : &named;
        }
    }
    return found ? std::optional(found->token) : findDrawn(key, typed);
}

} // namespace ringmaster
