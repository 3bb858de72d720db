// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/alert_tracker.h"

#include <algorithm>

namespace ringmaster {

namespace {

// After a longer gap the node itself was paused, and does not know what held meanwhile.
constexpr Duration longestAlertRound = std::chrono::seconds(15);
constexpr int endsBeforeFlapping = 2;

// Slowly, so that an alert also worsens if its finding flaps.
Duration faded(Duration worse, Duration elapsed)
{
    return std::max(worse - elapsed / 4, Duration{0});
}

bool hidesItsSubjects(const Finding& finding)
{
    return finding.code == FindingCode::NodePaused || finding.code == FindingCode::NodeDown ||
           finding.code == FindingCode::ServerDown || finding.code == FindingCode::Split ||
           finding.code == FindingCode::NoAnswer || finding.code == FindingCode::Unknown;
}

bool isExclusion(const Finding& finding)
{
    return finding.code == FindingCode::NodeExcluded;
}

// A full disk is not mended just because its server has stopped answering.
bool isOutOfSight(const Alert& alert, const QList<Finding>& findings)
{
    return !hidesItsSubjects(alert.finding) &&
           std::ranges::any_of(findings, [&alert](const Finding& finding) {
               return hidesItsSubjects(finding) && finding.subjects.contains(alert.subject);
           });
}

} // namespace

QList<AlertEvent> AlertTracker::observe(const AlertRound& round)
{
    const Duration elapsed = std::min(round.now - m_lastRound.value_or(round.now), longestAlertRound);
    m_lastRound = round.now;

    // An excluded node cannot know whether its old alerts hold or have ended. The members tell that.
    if (std::ranges::any_of(round.findings, isExclusion))
        std::erase_if(m_entries, [](const auto& each) { return !isExclusion(each.second.alert.finding); });

    std::map<Entries::key_type, const Finding*> present;
    for (const Finding& finding : round.findings) {
        if (finding.severity == FindingSeverity::Notice && !finding.isPlanned)
            continue;
        for (const QString& subject :
             finding.subjects.isEmpty() ? QStringList{QString()} : finding.subjects) {
            const Entries::key_type key{finding.code.text(), subject};
            present.emplace(key, &finding);
            m_entries.try_emplace(key, Entry{.alert = {.finding = finding, .subject = subject}});
        }
    }

    // A disk that has filled up ends "fills up" only after "is full" has begun, or the end would be good
    // news.
    QStringList aboutToBegin;
    for (const auto& [key, finding] : present) {
        if (!m_entries.at(key).isOpen && !finding->isPlanned && !round.isMuted)
            aboutToBegin.append(key.second);
    }

    for (const Finding& finding : round.findings)
        ripenTogether(finding, elapsed);

    QList<AlertEvent> events;
    for (auto& [key, entry] : m_entries) {
        std::optional<AlertTurn> turn;
        const bool mayEnd = !aboutToBegin.contains(key.second) && !isOutOfSight(entry.alert, round.findings);
        if (const auto found = present.find(key); found != present.end())
            turn = takePresence(entry, *found->second, elapsed, round);
        else if (!entry.isOpen || mayEnd)
            turn = takeAbsence(entry, elapsed);
        if (entry.isOpen && round.leads)
            entry.alert.isOwn = true;
        if (turn)
            events.append({.turn = *turn, .alert = entry.alert, .time = round.time});
    }
    std::erase_if(m_entries,
                  [](const auto& each) { return !each.second.isOpen && each.second.absent >= flapMemory; });
    // Causes come before their effects, as in the list of findings.
    std::ranges::stable_sort(events, {},
                             [](const AlertEvent& event) { return event.alert.finding.code.value(); });
    return events;
}

// The message for one subject names them all, so the others would only repeat it a moment later.
void AlertTracker::ripenTogether(const Finding& finding, Duration elapsed)
{
    QList<Entry*> waiting;
    for (const QString& subject : finding.subjects) {
        const auto found = m_entries.find({finding.code.text(), subject});
        if (found != m_entries.end() && !found->second.isOpen)
            waiting.append(&found->second);
    }
    const auto isRipe = [this, elapsed](const Entry* entry) {
        return entry->held + elapsed >= m_delays.beginsAfter;
    };
    if (finding.isPlanned || finding.severity == FindingSeverity::Notice ||
        std::ranges::none_of(waiting, isRipe))
        return;
    for (Entry* entry : waiting)
        entry->held = std::max<Duration>(entry->held, m_delays.beginsAfter);
}

std::optional<AlertTurn> AlertTracker::takePresence(Entry& entry, const Finding& finding, Duration elapsed,
                                                    const AlertRound& round) const
{
    entry.absent = {};
    entry.isConfirmed = true;
    if (finding.isPlanned)
        return std::nullopt;
    entry.held += elapsed;
    if (!entry.isOpen) {
        entry.alert.finding = finding;
        entry.alert.isOwn = false;
        entry.isOpen = entry.held >= m_delays.beginsAfter && !round.isMuted;
        return entry.isOpen ? std::optional(AlertTurn::Began) : std::nullopt;
    }
    const FindingSeverity announced = entry.alert.finding.severity;
    const bool isWorse = finding.severity > announced;
    entry.worse = isWorse ? entry.worse + elapsed : faded(entry.worse, elapsed);
    if (isWorse && (entry.worse < Duration(m_delays.beginsAfter) / 3 || round.isMuted))
        return std::nullopt;
    entry.alert.finding = finding;
    entry.alert.finding.severity = std::max(announced, finding.severity);
    return isWorse ? std::optional(AlertTurn::Worsened) : std::nullopt;
}

std::optional<AlertTurn> AlertTracker::takeAbsence(Entry& entry, Duration elapsed) const
{
    entry.absent += elapsed;
    entry.worse = faded(entry.worse, elapsed);
    const bool flaps = entry.isOpen && entry.recentEnds >= endsBeforeFlapping;
    if (entry.absent < (flaps ? Duration(flapEndsAfter) : Duration(m_delays.endsAfter)))
        return std::nullopt;
    entry.held = entry.worse = {};
    if (!entry.isOpen)
        return std::nullopt;
    entry.isOpen = false;
    ++entry.recentEnds;
    return AlertTurn::Ended;
}

QList<Alert> AlertTracker::open() const
{
    QList<Alert> alerts;
    for (const auto& [key, entry] : m_entries) {
        if (entry.isOpen)
            alerts.append(entry.alert);
    }
    return alerts;
}

QList<Alert> AlertTracker::confirmed() const
{
    QList<Alert> alerts;
    for (const auto& [key, entry] : m_entries) {
        if (entry.isOpen && entry.isConfirmed)
            alerts.append(entry.alert);
    }
    return alerts;
}

void AlertTracker::restore(const QList<Alert>& alerts)
{
    for (const Alert& alert : alerts)
        m_entries.insert_or_assign(
            {alert.finding.code.text(), alert.subject},
            Entry{.alert = alert, .isOpen = true, .isConfirmed = false, .held = m_delays.beginsAfter});
}

void AlertTracker::beginAgain()
{
    for (auto& [key, entry] : m_entries) {
        entry.isOpen = false;
        entry.recentEnds = 0;
    }
}

} // namespace ringmaster
