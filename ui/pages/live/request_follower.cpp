// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/request_follower.h"

#include "nodecore/client/client_json.h"
#include "nodecore/protocol/words/event_type.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {
namespace {

using namespace std::chrono_literals;

constexpr auto betweenSamples = 60ms;
constexpr auto betweenPlaysOfKey = 2000ms;
constexpr auto forLateReplies = 40ms; // doubles with each attempt
constexpr int mostAttempts = 3;
constexpr int mostSampling = 8;
constexpr size_t rememberedIds = 32;

void rememberId(std::deque<QString>& ids, const QString& id)
{
    ids.push_back(id);
    if (ids.size() > rememberedIds)
        ids.pop_front();
}

} // namespace

RequestFollower::RequestFollower(Session& session)
    : m_session(session)
{
    connect(&session.source(), &ClusterSource::eventReceived, this, &RequestFollower::takeEvent);
    connect(&session.port(), &UserPort::traced, this, [this](const QString& id) {
        rememberId(m_users, id);
        if (!isKnown(id))
            follow(id, 0);
    });
}

bool RequestFollower::isKnown(const QString& id) const
{
    return std::ranges::count(m_followed, id) > 0;
}

void RequestFollower::takeEvent(const QJsonObject& event)
{
    if (!m_isWatched || valueOf<EventType>(event.value(field::type).toString()) != EventType::Request)
        return;
    const QString id = event.value(field::trace).toString();
    if (id.isEmpty() || isKnown(id) || m_session.keyAnswers().isOwnTrace(id))
        return;
    const std::optional<Key>& key = m_session.selectedKey();
    if (key && m_nextOfKey.hasExpired() && isAbout(event, key->bytes()))
        follow(id, 0);
    else if (m_nextSample.hasExpired() && m_sampling < mostSampling)
        sample(id, event.value(field::node).toString());
}

// The node that took the request has all steps up to the answer, also those of the coordinator.
void RequestFollower::sample(const QString& id, const QString& node)
{
    m_nextSample.setRemainingTime(betweenSamples);
    ++m_sampling;
    m_session.source().clientOf(node).trace(id, this, [this, id](const ClientResult<ClientTrace>& trace) {
        --m_sampling;
        if (trace && !isKnown(id) && !m_session.keyAnswers().isOwnTrace(id))
            Q_EMIT played(playOf(timelineOf({*trace}), ScenePlay::Weight::Faint));
    });
}

void RequestFollower::follow(const QString& id, int attempt)
{
    if (attempt == 0)
        rememberId(m_followed, id);
    QTimer::singleShot(forLateReplies * (1 << attempt), this, [this, id, attempt] {
        if (m_session.keyAnswers().isOwnTrace(id)) // its event came before its answer
            return;
        m_nextOfKey.setRemainingTime(betweenPlaysOfKey);
        m_session.source().askReachable<ClientTrace>(
            m_session.facts().snapshot.members, this,
            [id](NodeClient& member, QObject* context, auto done) { member.trace(id, context, done); },
            [this, id, attempt](const MemberAnswers<ClientTrace>& answers) {
                take(id, successesOf(answers), attempt);
            });
    });
}

void RequestFollower::take(const QString& id, const QList<ClientTrace>& copies, int attempt)
{
    if (copies.isEmpty())
        return;
    const Timeline timeline = timelineOf(copies);
    if (!isComplete(timeline) && attempt + 1 < mostAttempts)
        return follow(id, attempt + 1);
    ScenePlay play = playOf(timeline, ScenePlay::Weight::Whole);
    play.isUsers = std::ranges::count(m_users, id) > 0;
    Q_EMIT played(play);
}

} // namespace ringmaster
