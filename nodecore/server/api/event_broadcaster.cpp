// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/event_broadcaster.h"

#include "nodecore/base/build.h"
#include "nodecore/engine/request/trace_budget.h"
#include "nodecore/protocol/answers/fields.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/server/api/change_json.h"
#include "nodecore/server/api/node_json.h"

#include <QDateTime>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int ticksToPing = 20;
constexpr int ticksToClose = 60;
constexpr auto tickInterval = std::chrono::seconds(1);

QByteArray ended(JsonWriter& json)
{
    json.endObject();
    return json.take();
}

} // namespace

JsonWriter beginEvent(EventType type)
{
    JsonWriter json;
    json.beginObject();
    json.textField(field::type, wordOf(type));
    json.integerField(field::atMs, QDateTime::currentMSecsSinceEpoch());
    return json;
}

EventBroadcaster::EventBroadcaster(const NodeHealth& node, std::function<OutsideStats()> outside,
                                   QObject* parent)
    : QObject(parent)
    , m_node(node)
    , m_outside(std::move(outside))
{
    m_ticker.setInterval(tickInterval);
    connect(&m_ticker, &QTimer::timeout, this, &EventBroadcaster::tick);
}

void EventBroadcaster::add(std::unique_ptr<WebSocket> socket, std::function<bool()> mayListen)
{
    WebSocket* const key = socket.get();
    connect(key, &WebSocket::closed, this, [this, key] { remove(key); });
    connect(key, &WebSocket::alive, this, [this, key] {
        if (Listener* listener = find(key)) {
            listener->silentTicks = 0;
            catchUp(*listener);
        }
    });
    m_listeners.push_back({std::move(socket), std::move(mayListen)});
    if (!m_ticker.isActive())
        m_ticker.start();
    send(m_listeners.back(), hello());
}

EventBroadcaster::Listener* EventBroadcaster::find(const WebSocket* socket)
{
    const auto found =
        std::find_if(m_listeners.begin(), m_listeners.end(),
                     [socket](const Listener& listener) { return listener.socket.get() == socket; });
    return found == m_listeners.end() ? nullptr : &*found;
}

void EventBroadcaster::remove(const WebSocket* socket)
{
    const auto found =
        std::find_if(m_listeners.begin(), m_listeners.end(),
                     [socket](const Listener& listener) { return listener.socket.get() == socket; });
    if (found == m_listeners.end())
        return;
    found->socket.release()->deleteLater(); // the socket's signal is running, so delete it later
    m_listeners.erase(found);
    if (m_listeners.empty())
        m_ticker.stop();
}

// ---- what is told ---------------------------------------------------------------------------------------

void EventBroadcaster::announce(const NodeEvent& event)
{
    if (!m_listeners.empty())
        std::visit([this](const auto& what) { keep(what); }, event);
}

void EventBroadcaster::keep(const MembersChanged&)
{
    m_membersChanged = true;
    sendSoon();
}

void EventBroadcaster::keep(const RingChanged&)
{
    m_ringChanged = true;
    sendSoon();
}

void EventBroadcaster::keep(const RequestFinished& request)
{
    ++m_requestsNotTold;
    // Listeners look up the traces of the requests that they are told.
    if (m_requestsThisSecond >= requestEventsASecond || (request.ok && isUntraced(request.quorum.trace)))
        return;
    ++m_requestsThisSecond;
    m_requests.push_back({request, std::exchange(m_requestsNotTold, 0)});
    sendSoon();
}

void EventBroadcaster::keep(const HintsReturned& returned)
{
    m_hintsReturned[returned.owner] += returned.hints;
    sendSoon();
}

void EventBroadcaster::keep(const AbsentMemberRemoved& removal)
{
    m_removing[removal.member] = removal.absent;
    sendSoon();
}

void EventBroadcaster::sendSoon()
{
    if (!std::exchange(m_isSendingSoon, true))
        QMetaObject::invokeMethod(this, &EventBroadcaster::sendPending, Qt::QueuedConnection);
}

void EventBroadcaster::sendPending()
{
    m_isSendingSoon = false;
    for (const ToldRequest& finished : std::exchange(m_requests, {}))
        broadcast(request(finished));
    for (const auto& [owner, count] : std::exchange(m_hintsReturned, {}))
        broadcast(hints(owner, count));
    for (const auto& [member, absent] : std::exchange(m_removing, {}))
        broadcast(removal(member, absent));
    if (std::exchange(m_membersChanged, false))
        broadcast(members());
    if (std::exchange(m_ringChanged, false))
        broadcast(ring());
}

void EventBroadcaster::tick()
{
    m_requestsThisSecond = 0;
    broadcast(stats());
    const bool isTransferring = !m_node.transfers().empty();
    if (std::exchange(m_wasTransferring, isTransferring) || isTransferring)
        broadcast(transfers());
    pingAll();
}

void EventBroadcaster::pingAll()
{
    for (Listener& listener : m_listeners) {
        if (++listener.silentTicks % ticksToPing == 0)
            listener.socket->ping();
        if (listener.silentTicks >= ticksToClose || (listener.mayListen && !listener.mayListen()))
            listener.socket->close();
    }
}

QByteArray EventBroadcaster::hello() const
{
    JsonWriter json = beginEvent(EventType::Hello);
    json.textField(field::node, m_node.config().name);
    json.textField(field::cluster, m_node.config().cluster);
    json.textField(field::version, releaseVersion());
    return ended(json);
}

QByteArray EventBroadcaster::members() const
{
    JsonWriter json = beginEvent(EventType::Members);
    writeMembersInto(json, m_node);
    return ended(json);
}

QByteArray EventBroadcaster::ring() const
{
    JsonWriter json = beginEvent(EventType::Ring);
    json.textField(field::digest, m_node.ring().digest());
    return ended(json);
}

QByteArray EventBroadcaster::request(const ToldRequest& finished) const
{
    const RequestFinished& summary = finished.request;
    JsonWriter json = beginEvent(EventType::Request);
    json.textField(field::op, QByteArrayView(nameOfKind(summary.kind)));
    writeKey(json, summary.key);
    json.booleanField(field::ok, summary.ok);
    json.name(field::ms);
    json.milliseconds(summary.took);
    json.integerField(field::needed, summary.quorum.needed);
    json.name(field::answered);
    json.beginArray();
    for (const QuorumReport::Answer& answer : summary.quorum.answered)
        json.text(m_node.nameOf(answer.node));
    json.endArray();
    json.countField(field::requestCount, finished.count);
    if (summary.quorum.trace != TraceId{}) {
        json.name(field::trace);
        json.hex(summary.quorum.trace.value);
    }
    return ended(json);
}

QByteArray EventBroadcaster::hints(NodeId owner, quint64 count) const
{
    JsonWriter json = beginEvent(EventType::Hints);
    json.textField(field::node, m_node.config().name);
    json.textField(field::owner, m_node.nameOf(owner));
    json.countField(field::returned, count);
    return ended(json);
}

QByteArray EventBroadcaster::removal(NodeId member, Duration absent) const
{
    JsonWriter json = beginEvent(EventType::Removal);
    json.textField(field::node, m_node.config().name);
    json.textField(field::member, m_node.nameOf(member));
    json.countField(field::absentS, static_cast<quint64>(absent / std::chrono::seconds(1)));
    return ended(json);
}

QByteArray EventBroadcaster::stats() const
{
    JsonWriter json = beginEvent(EventType::Stats);
    writeStatsInto(json, m_node, m_outside());
    return ended(json);
}

QByteArray EventBroadcaster::transfers() const
{
    JsonWriter json = beginEvent(EventType::Transfers);
    json.textField(field::node, m_node.config().name);
    FieldWriter fields(json);
    fields(field::transfers, transfersAnswer(m_node));
    return ended(json);
}

// ---- how it is told -------------------------------------------------------------------------------------

void EventBroadcaster::broadcast(const QByteArray& event)
{
    for (Listener& listener : m_listeners)
        send(listener, event);
}

void EventBroadcaster::send(Listener& listener, const QByteArray& event)
{
    catchUp(listener);
    if (listener.dropped > 0 || listener.socket->queuedBytes() > maxQueuedBytes)
        ++listener.dropped;
    else
        listener.socket->sendText(event);
}

void EventBroadcaster::catchUp(Listener& listener)
{
    if (listener.dropped == 0 || listener.socket->queuedBytes() > maxQueuedBytes / 2)
        return;
    JsonWriter json = beginEvent(EventType::Lagged);
    json.countField(field::dropped, std::exchange(listener.dropped, 0));
    listener.socket->sendText(ended(json));
}

} // namespace ringmaster
