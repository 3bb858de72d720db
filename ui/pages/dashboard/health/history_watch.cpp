// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/dashboard/health/history_watch.h"

#include "ui/session/health/health_watch.h"

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds betweenFetches = std::chrono::minutes(2);
constexpr std::chrono::milliseconds whileNobodyAnswers = std::chrono::seconds(2);
// The window may see a finding end first. The leader notices in its next round, and the others in theirs.
constexpr std::chrono::milliseconds afterNewFindings = std::chrono::seconds(12);

} // namespace

HistoryWatch::HistoryWatch(Session& session)
    : m_session(session)
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &HistoryWatch::ask);
    connect(&session.health(), &HealthWatch::changed, this, [this] {
        QStringList identities;
        for (const Finding& finding : m_session.health().health().findings)
            identities.append(finding.identity());
        if (identities != m_identities)
            m_next.start(afterNewFindings);
        m_identities = identities;
    });
}

void HistoryWatch::setVisible(bool isVisible)
{
    m_isVisible = isVisible;
    ask();
}

QStringList HistoryWatch::missing() const
{
    QStringList names;
    for (const MemberSnapshot& member : m_session.facts().snapshot.members) {
        if (!m_history.frames.isEmpty() && !hasLeftRing(member) && !m_members.contains(member.name))
            names.append(member.name);
    }
    return names;
}

void HistoryWatch::ask()
{
    if (!m_isVisible || m_isAsking)
        return;
    const MemberList& members = m_session.facts().snapshot.members;
    const MemberList asked = reachableMembers(members).mid(0, mostMembers);
    if (asked.isEmpty())
        return m_next.start(whileNobodyAnswers);
    const HistoryParts parts =
        members.size() > mostMembers ? HistoryParts::Findings : HistoryParts::FindingsAndFigures;
    const auto askOne = [parts](NodeClient& member, QObject* call, ClientCallback<NodeHistory> done) {
        askForHistory(member, parts, call, std::move(done));
    };
    m_isAsking = true;
    m_session.source().askReachable<NodeHistory>(asked, this, askOne,
                                                 [this](const auto& answers) { take(answers); });
}

void HistoryWatch::take(const MemberAnswers<NodeHistory>& answers)
{
    m_isAsking = false;
    if (!m_next.isActive())
        m_next.start(betweenFetches);
    std::erase_if(m_members,
                  [this](const auto& member) { return m_session.facts().member(member.first) == nullptr; });
    for (auto& [name, history] : m_members) {
        for (Episode& episode : history.episodes) // only a fresh answer says that a finding still holds
            episode.isOpen = false;
    }
    for (const auto& [member, answer] : answers) {
        if (answer)
            m_members.insert_or_assign(member, *answer);
    }
    m_history = mergeHistories(m_members);
    Q_EMIT changed();
}

} // namespace ringmaster
