// SPDX-License-Identifier: GPL-3.0-or-later
// Holds the messages of peers until the records that they need are in memory. The records of all held
// messages load side by side. To the rest of the node the wait looks like a delay of the network.
//
// The messages of one link keep their order, except as Lane allows. Above all, nothing that brings a set is
// overtaken by an Echo, on which the proof of reaping rests (repair/reaping/README.md).
#pragma once

#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/wire/message.h"

#include <functional>
#include <list>
#include <map>
#include <memory>

namespace ringmaster {

class Inbox {
public:
    enum class Lane : quint8 {
        Read, // overtakes the next two. Anything overtakes a read that waits for the disk: it changes nothing
        Write,   // overtakes Repair, because merges commute
        Repair,  // overtakes neither
        Control, // the same, and is never overtaken, because it may change what later messages mean
    };
    static Lane laneOf(const wire::Message& message);

    // Beyond these limits for one link, its oldest message is handled although that waits for the disk. The
    // node then reads its sockets more slowly, which the senders notice.
    static constexpr size_t maxMessages = 1024;
    static constexpr qsizetype maxBytes = 32 * 1024 * 1024;

    struct Handler {
        std::function<void(StoreReader&, const wire::Message&)> rehearse;
        std::function<bool(NodeId from, wire::Message&&)> handle; // false: the message is malformed
    };
    Inbox(Store& store, Handler handler);

    // bytes: the message's size on the wire. Returns false if it or an earlier one turned out malformed.
    [[nodiscard]] bool receive(NodeId from, wire::Message&& message, qsizetype bytes);
    // Call this when the link ends. Messages that still wait for the disk are lost with it, and so are
    // forwarded requests. The others are handled now.
    void flush(NodeId from);

    // True if a write of the key has arrived that the replica has not seen yet.
    bool holdsSetOf(const Key& key) const;

private:
    struct Held {
        wire::Message message;
        qsizetype bytes = 0;
        bool isLoaded = false;
    };
    using Queue = std::list<std::shared_ptr<Held>>;
    struct Link {
        Queue queue;
        qsizetype bytes = 0;
        bool isSound = true;
    };

    bool mustLoad(const wire::Message& message) const;
    static Queue::iterator nextToHandle(Link& link);
    void handleAllDue(NodeId from);

    Store& m_store;
    Handler m_handler;
    std::map<NodeId, Link> m_links; // only those that hold messages or are unsound
};

} // namespace ringmaster
