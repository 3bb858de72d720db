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

template <class Id>
void rememberId(std::deque<Id>& ids, const Id& id)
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
    connect(&session.clients(), &UserClients::traced, this,
            [this](const QString& id, const UserPort& client) {
                rememberId(m_users, std::pair(id, client.name()));
                m_userHasActed.setRemainingTime(betweenPlaysOfKey);
                QStringList nodes{client.through()};
                for (const MemberSnapshot& member : m_session.facts().snapshot.members) {
                    if (member.hasAnswered && client.through().isEmpty()) // any of them may have taken it
                        nodes.append(member.name);
                }
                if (!isKnown(id))
                    follow(id, nodes, 0);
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
    if (id.isEmpty() || isKnown(id) || m_session.source().backgroundReads().hasTrace(id))
        return;
    const std::optional<Key>& key = m_session.selectedKey();
    const QString node = event.value(field::node).toString();
    const bool isRead =
        valueOf<RequestTrace::Kind>(event.value(field::op).toString()) == RequestTrace::Kind::Get;
    QDeadlineTimer& nextOfKey = isRead ? m_nextReadOfKey : m_nextWriteOfKey;
    if (key && nextOfKey.hasExpired() && isAbout(event, key->bytes())) {
        nextOfKey.setRemainingTime(betweenPlaysOfKey);
        follow(id, {node}, 0);
    } else if (m_nextSample.hasExpired() && m_sampling < mostSampling) {
        sample(id, node);
    }
}

// The node that took the request has all steps up to the answer, also those of the coordinator.
void RequestFollower::sample(const QString& id, const QString& node)
{
    m_nextSample.setRemainingTime(betweenSamples);
    ++m_sampling;
    m_session.source().clientOf(node).trace(id, this, [this, id](const ClientResult<ClientTrace>& trace) {
        --m_sampling;
        if (trace && !isKnown(id) && !m_session.source().backgroundReads().mayHaveMade(*trace))
            Q_EMIT played(playOf(timelineOf({*trace}), ScenePlay::Weight::Faint));
    });
}

void RequestFollower::follow(const QString& id, const QStringList& nodes, int attempt)
{
    if (attempt == 0)
        rememberId(m_followed, id);
    QTimer::singleShot(forLateReplies * (1 << attempt), this, [this, id, nodes, attempt] {
        MemberList members = m_session.facts().snapshot.members;
        members.removeIf([&](const MemberSnapshot& member) { return !nodes.contains(member.name); });
        m_session.source().askReachable<ClientTrace>(
            members, this,
            [id](NodeClient& member, QObject* context, auto done) { member.trace(id, context, done); },
            [this, attempt](const MemberAnswers<ClientTrace>& answers) {
                take(successesOf(answers), attempt);
            });
    });
}

// Only the coordinator's own trace has the steps after the answer.
void RequestFollower::take(const QList<ClientTrace>& copies, int attempt)
{
    if (copies.isEmpty())
        return;
    const Timeline timeline = timelineOf(copies);
    const QString& id = timeline.request.id;
    const auto own = std::ranges::find(m_users, id, &std::pair<QString, QString>::first);
    const bool isUsers = own != m_users.end();
    if (!isUsers && m_session.source().backgroundReads().mayHaveMade(timeline.request))
        return; // the event of a read may come before its answer
    const bool hasCoordinator = std::ranges::count(copies, timeline.coordinator, &ClientTrace::node) > 0;
    if ((!hasCoordinator || !isComplete(timeline)) && attempt + 1 < mostAttempts)
        return follow(id, {timeline.request.node, timeline.coordinator}, attempt + 1);
    ScenePlay play = playOf(timeline, ScenePlay::Weight::Whole);
    play.client = isUsers ? own->second : QString();
    if (isUsers || m_userHasActed.hasExpired())
        Q_EMIT played(play);
}

} // namespace ringmaster
