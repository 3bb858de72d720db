// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/survey/member_follower.h"

#include "nodecore/client/client_json.h"
#include "nodecore/client/members_query.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/event_type.h"
#include "nodecore/protocol/words/field.h"

#include <algorithm>

namespace ringmaster {
namespace {

constexpr SurveyTime pollUrgently{200};
constexpr SurveyTime pollWhileSilent{400};
constexpr SurveyTime pollWithoutEvents{1000};
constexpr SurveyTime pollAfterRefusal{2000}; // each refusal is a line in a closed node's audit log
constexpr SurveyTime pollWithEvents{5000};
// A node sends its statistics every second.
constexpr SurveyTime longestEventGap{1300};

} // namespace

MemberFollower::MemberFollower(QString name, QUrl url, Now now, IsMember isMember)
    : m_name(std::move(name))
    , m_url(std::move(url))
    , m_now(std::move(now))
    , m_isMember(std::move(isMember))
    , m_pool(std::make_unique<NodePool>())
{
    connect(&m_stream, &EventStream::eventReceived, this, &MemberFollower::takeEvent);
    connect(&m_stream, &EventStream::lost, this, &MemberFollower::poll);
}

void MemberFollower::setUrl(const QUrl& url)
{
    if (std::exchange(m_url, url) != url)
        forget();
}

SurveyTime MemberFollower::pollInterval(bool isUrgent) const
{
    if (!m_report.isAnswering)
        return m_isRefused ? pollAfterRefusal : pollWhileSilent;
    if (isUrgent)
        return pollUrgently;
    // No event tells that a member is not awaited any more.
    const bool awaits = std::ranges::any_of(m_report.view.members, &MemberSnapshot::isAwaited);
    return m_stream.isFlowing(longestEventGap) && !awaits ? pollWithEvents : pollWithoutEvents;
}

void MemberFollower::turn(bool isUrgent)
{
    // The silence counts only while a question is open, because this program itself may have been busy.
    const bool isOverdue = m_isPolling && m_now() - m_polledAt > pollWithoutEvents;
    if (m_report.isAnswering && isOverdue && m_now() - m_report.heardAt > silentAfter)
        forget();
    if (!m_isPolling && (m_isPollDue || m_now() - m_polledAt >= pollInterval(isUrgent)))
        poll();
}

void MemberFollower::poll()
{
    m_isPollDue = m_isPolling;
    if (std::exchange(m_isPolling, true))
        return;
    m_polledAt = m_now();
    m_pool->send(m_url, {"GET", route::members.data(), {}, {}}, MembersQuery::giveUp,
                 [this, events = m_viewEvents](const NodeResult& result) {
                     takeMembers(result, events != m_viewEvents);
                 });
}

// isOvertaken: an event has brought a view since the request, and the answer may be older.
void MemberFollower::takeMembers(const NodeResult& result, bool isOvertaken)
{
    const auto view = result && result->status == 200 ? objectFrom(result->body).and_then(membersFrom)
                                                      : Parsed<ClusterSnapshot>(std::unexpected(QString()));
    const bool isValid = view && m_isMember(*view);
    m_isRefused = result && !isValid;
    m_hasFoundStranger = view && !isValid;
    if (!isValid) {
        m_hasTried = true;
        return forget();
    }
    if (!isOvertaken)
        takeView(*view);
    m_stream.follow(m_url);
    pollStats();
}

void MemberFollower::pollStats()
{
    const auto endPoll = [this] {
        m_isPolling = false;
        m_hasTried = true;
    };
    if (m_report.figures && m_stream.isFlowing(longestEventGap))
        return endPoll();
    m_pool->send(m_url, {"GET", route::stats.data(), {}, {}}, MembersQuery::giveUp,
                 [this, endPoll](const NodeResult& result) {
                     endPoll();
                     if (result && result->status == 200)
                         m_report.takeStats(objectFrom(result->body).value_or(QJsonObject()), m_now());
                     Q_EMIT viewChanged();
                 });
}

void MemberFollower::takeView(const ClusterSnapshot& view)
{
    noteHeard();
    m_report.isAnswering = true;
    m_report.view = view;
    m_report.viewAt = m_now();
    Q_EMIT viewChanged();
}

// After a gap the member may have been frozen, and the other members need a moment to notice its return.
void MemberFollower::noteHeard()
{
    if (m_hasTried && (!m_report.isAnswering || m_now() - m_report.heardAt > longestEventGap))
        m_report.upSince = m_now();
    m_report.heardAt = m_now();
}

void MemberFollower::forget()
{
    m_stream.close();
    m_pool = std::make_unique<NodePool>();
    m_isPolling = false;
    m_isPollDue = false;
    const MemberReport before = std::exchange(m_report, {});
    m_report.heardAt = before.heardAt;
    if (before.isAnswering)
        Q_EMIT viewChanged();
}

void MemberFollower::takeEvent(QJsonObject event)
{
    if (!m_report.isAnswering)
        return;
    noteHeard();
    const auto type = valueOf<EventType>(event.value(field::type).toString());
    if (type == EventType::Members) {
        if (const auto view = membersFrom(event); view && m_isMember(*view)) {
            ++m_viewEvents;
            takeView(*view);
        }
    } else if (type == EventType::Stats) {
        m_report.takeStats(event, m_now());
        Q_EMIT figuresChanged();
    } else if (type == EventType::Hints) {
        m_report.noteReturnedHints(event.value(field::owner).toString(),
                                   event.value(field::returned).toInteger());
        Q_EMIT figuresChanged();
    } else if (type == EventType::Hello || type == EventType::Lagged || type == EventType::Ring) {
        poll(); // the view may have changed without an event
    }
    if (!event.contains(field::node))
        event.insert(field::node, m_name);
    Q_EMIT eventReceived(event);
}

} // namespace ringmaster
