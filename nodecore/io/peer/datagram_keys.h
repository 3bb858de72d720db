// SPDX-License-Identifier: GPL-3.0-or-later
// Seals the datagrams of a closed cluster, and opens them: a datagram is accepted only from a member,
// unchanged, and once. Datagrams are not encrypted; they hold ids and load figures, but no keys or values.
//
// Each authenticated connection contributes a session: a secret that both sides export from TLS. Each
// direction derives its own id and keys from the secret, and changes its key after every datagramsPerKey
// datagrams.
//
// Layout: the direction's id (u64), a sequence number (u64), the content, and the first 16 bytes of the
// HMAC-SHA-256 of all that. Big-endian.
//
// A plain value, for one thread. The caller passes the time in.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/engine/version/hmac.h"
#include "nodecore/io/peer/sequence_window.h"

#include <QHash>

#include <map>
#include <optional>

namespace ringmaster {

using DatagramSessionId = StrongId<struct DatagramSessionIdTag>; // 0: none

class DatagramKeys {
public:
    using Time = std::chrono::steady_clock::time_point;

    static constexpr QByteArrayView secretLabel =
        "EXPERIMENTAL ringmaster datagrams"; // see RFC 5705, section 4
    static constexpr qsizetype addedBytes = 32;
    static constexpr quint64 datagramsPerKey = 1024;
    // A session outlives its connection by this time, because failure detection matters most without a link.
    static constexpr std::chrono::minutes afterlife{10};
    static constexpr qsizetype maxEndedSessions = 4; // for each member, besides the one in use

    struct Pair {
        NodeId self;
        NodeId member;
    };
    // Accepts the member's datagrams of this session from now on. Call this before the member can regard the
    // connection as its link.
    DatagramSessionId add(Pair pair, QByteArrayView secret);
    // The connection has become the link: seals datagrams to its member with this session from now on.
    void use(DatagramSessionId id);
    // The connection has ended. Ignores unknown sessions, as use() does.
    void end(DatagramSessionId id, Time now);
    // Forgets the member's ended sessions at once: its certificate no longer counts.
    void forgetEnded(NodeId member);

    // Returns nothing if there is no session with the member.
    std::optional<QByteArray> seal(NodeId to, QByteArrayView content, Time now);

    struct Opened {
        NodeId from;
        QByteArrayView content; // a part of the datagram
    };
    // Returns nothing for a datagram that is forged, changed, replayed, or of an unknown session.
    std::optional<Opened> open(QByteArrayView datagram, Time now);

private:
    struct Direction {
        Direction(const Hmac& secret, NodeId sender);
        QByteArray tagOf(quint64 sequence, QByteArrayView bytes) const;

        Hmac root; // derives the id and the keys
        quint64 id;
    };
    struct Session {
        bool isOver(Time now) const { return ended && now - *ended > afterlife; }

        NodeId member;
        Direction outgoing;
        Direction incoming;
        quint64 lastSent = 0;
        SequenceWindow received = {};
        std::optional<Time> ended = {};
    };

    Session* find(DatagramSessionId id, Time now);
    void forgetOldest(NodeId member);

    std::map<DatagramSessionId, Session> m_sessions; // by the id of the incoming direction
    QHash<NodeId, DatagramSessionId> m_inUse;
};

} // namespace ringmaster
