// SPDX-License-Identifier: GPL-3.0-or-later
// Sends events to WebSocket clients (resources/manual/clients/http-api.md). Costs almost nothing if there are
// none.
//
// A listener's queue consists of the bytes that its socket has not sent yet. If the queue exceeds its limit,
// further events for this listener are dropped and counted. When it has caught up, it gets the number of
// dropped events; the next members or stats event then contains the current state. A listener that does not
// answer pings for a while is disconnected.
#pragma once

#include "nodecore/engine/node/node_event.h"
#include "nodecore/engine/node/services.h"
#include "nodecore/protocol/words/event_type.h"
#include "nodecore/server/api/outside_stats.h"
#include "nodecore/server/http/web_socket.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace ringmaster {

class JsonWriter;

// Opens the object of an event, and writes the fields that every event has.
JsonWriter beginEvent(EventType type);

class EventBroadcaster : public QObject {
    Q_OBJECT
public:
    static constexpr int maxListeners = 256;
    static constexpr qint64 maxQueuedBytes = 256 * 1024;
    static constexpr int requestEventsASecond = 50;

    // node: must outlive this object.
    EventBroadcaster(const NodeHealth& node, std::function<OutsideStats()> outside,
                     QObject* parent = nullptr);

    bool isFull() const { return m_listeners.size() >= maxListeners; }
    // mayListen: asked once a second; the socket is closed when it returns false. May be empty.
    void add(std::unique_ptr<WebSocket> socket, std::function<bool()> mayListen = {});

    // May be called from inside the node, because the node's state is read in a later turn of the event loop.
    void announce(const NodeEvent& event);

private:
    struct Listener {
        std::unique_ptr<WebSocket> socket;
        std::function<bool()> mayListen;
        quint64 dropped = 0;
        int silentTicks = 0;
    };

    struct ToldRequest {
        RequestFinished request;
        quint64 count = 1; // this request, and earlier ones that were left out
    };

    // Each function remembers what to send at the end of this turn of the event loop.
    void keep(const MembersChanged&);
    void keep(const RingChanged&);
    void keep(const RequestFinished& request);
    void keep(const HintsReturned& returned);
    void keep(const AbsentMemberRemoved& removal);
    void keep(const StoreDamaged&) {} // the program ends, which the listeners notice

    void tick();
    void sendSoon();
    void pingAll();
    void sendPending();
    QByteArray hello() const;
    QByteArray members() const;
    QByteArray ring() const;
    QByteArray stats() const;
    QByteArray transfers() const;
    QByteArray request(const ToldRequest& finished) const;
    QByteArray hints(NodeId owner, quint64 count) const;
    QByteArray removal(NodeId member, Duration absent) const;
    void broadcast(const QByteArray& event);
    static void send(Listener& listener, const QByteArray& event);
    static void catchUp(Listener& listener);
    Listener* find(const WebSocket* socket);
    void remove(const WebSocket* socket);

    const NodeHealth& m_node;
    std::function<OutsideStats()> m_outside;
    std::vector<Listener> m_listeners;
    QTimer m_ticker; // once a second while there are listeners
    bool m_membersChanged = false;
    bool m_ringChanged = false;
    bool m_isSendingSoon = false;
    bool m_wasTransferring = false; // the listeners know that there were transfers
    std::vector<ToldRequest> m_requests;
    std::map<NodeId, quint64> m_hintsReturned; // by owner
    std::map<NodeId, Duration> m_removing;     // duration of their absence
    int m_requestsThisSecond = 0;
    quint64 m_requestsNotTold = 0;
};

} // namespace ringmaster
