// SPDX-License-Identifier: GPL-3.0-or-later
// The datagrams of SWIM and their encoding.
//
// Layout: magic "RS", version (u8), the cluster's tag (u64), kind (u8), then the fields of SwimMessage in
// their order. Big-endian; counts and incarnations are varints. Any other datagram is ignored. Since anybody
// may have sent it, each length is checked before memory is allocated.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/base/env/datagrams.h"
#include "nodecore/base/types.h"

#include <optional>
#include <vector>

namespace ringmaster {

// An observer's view of a member. A member that is down becomes alive again when a message from it arrives;
// its place on the ring does not change.
enum class SwimState : quint8 { Alive, Suspect, Down };
QString nameOf(SwimState state); // for example "alive"

struct SwimUpdate {
    enum class Kind : quint8 { Alive, Suspect, Down, News };

    // No member refutes this often. Larger values are forgeries, and would leave no room for a refutation.
    static constexpr quint64 maxIncarnation = quint64{1} << 48;
    // Incarnations grow by one. An incarnation in a datagram that is further ahead of the known one is
    // ignored, because anybody can forge datagrams.
    static constexpr quint64 mostAhead = 1024;

    Kind kind = Kind::Alive;
    NodeId member;
    // Only the member itself raises it, to refute a suspicion; for News: version of its record.
    quint64 incarnation = 0;
    NodeId by;          // for Suspect and Down: the accuser
    quint64 digest = 0; // for News: digest of the record, not interpreted here

    friend bool operator==(const SwimUpdate&, const SwimUpdate&) = default;

    qsizetype encodedSize() const;
    void encode(ByteWriter& to) const;
    static SwimUpdate decode(ByteReader& from);
};

struct SwimMessage {
    enum class Kind : quint8 {
        Ping, // "Are you `about`? Answer with `sequence`."
        // "`about` is alive, in this incarnation." Sent by `about` itself or by a member that has probed it
        Ack,
        // "I was asked to probe `about` and have no answer yet." Shows the asking member that it receives
        // messages
        Nack,
        PingFor, // "Probe `about` for me."
    };
    static constexpr qsizetype maxCardBytes = 32;
    static constexpr quint64 maxUpdates = 128;

    Kind kind = Kind::Ping;
    NodeId from;
    quint64 incarnation = 0; // of `from`
    quint32 sequence = 0;    // number chosen by the asking member
    NodeId about;
    quint64 aboutIncarnation = 0;
    QByteArray card; // load and table digest of `from`, not interpreted here; pings and acks carry it
    std::vector<SwimUpdate> updates;

    friend bool operator==(const SwimMessage&, const SwimMessage&) = default;

    // The caller uses roomForUpdates() to keep the datagram within Datagrams::maxBytes.
    QByteArray encoded(quint64 clusterTag) const;
    qsizetype roomForUpdates() const;
    // Returns nothing if the bytes are no valid message of this cluster.
    static std::optional<SwimMessage> decode(QByteArrayView bytes, quint64 clusterTag);
    // Returns the sender named in a datagram of any cluster; 0 if it is too short.
    static NodeId senderOf(QByteArrayView bytes);
};

// Returns the cluster's tag: the first 8 bytes of MD5("ringmaster-swim", name). It separates clusters on one
// network, but does not authenticate anything.
quint64 swimTagOf(const QString& cluster);

} // namespace ringmaster
