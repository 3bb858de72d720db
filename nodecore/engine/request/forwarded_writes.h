// SPDX-License-Identifier: GPL-3.0-or-later
// The writes that this node has sent to other coordinators, until their replies arrive. A write whose
// deadline passes or whose link breaks fails as one that may exist.
//
// Single-threaded.
#pragma once

#include "nodecore/engine/request/admission.h"
#include "nodecore/engine/request/batches/shared_deadline.h"

#include <map>
#include <optional>
#include <vector>

namespace ringmaster {

class ForwardedWrites {
public:
    struct Sent {
        NodeId to;
        quint64 subject = 0;
        MonoTime at;
        PendingWrite write;                   // without a permit, and so without a large body
        bool isWhole = true;                  // the body is kept, so the write can begin anew
        std::optional<quint64> changingRings; // their digest
        std::vector<NodeId> damagedPrimaries; // that have refused it before
    };

    // The references must outlive this object.
    ForwardedWrites(const OperationPorts& ports, Timers& timers, wire::RequestIds& ids)
        : m_ports(ports)
        , m_timers(timers)
        , m_ids(ids)
        , m_deadline(timers, [this] { expire(); })
    {}

    // Takes over the write; or sends nothing, says why, and leaves the write as it is.
    [[nodiscard]] std::expected<void, MissingReason> send(NodeId to, PendingWrite& write,
                                                          const std::vector<NodeId>& damagedPrimaries = {});
    // Hands back the write that the reply answers; or counts the reply as dropped.
    [[nodiscard]] std::optional<Sent> take(NodeId from, const wire::ReplyTo& reply);
    // Tells a coordinator whether the write is still awaited; see late_overwrites.h.
    void answerCheck(NodeId from, wire::RequestId id) const;
    void linkLost(NodeId node);
    bool awaits(NodeId node) const;

private:
    void expire();
    void giveUp(const std::vector<wire::RequestId>& ids, ErrorCode code, const QString& whatHappened);

    const OperationPorts& m_ports;
    const Timers& m_timers;
    wire::RequestIds& m_ids;
    std::map<wire::RequestId, Sent> m_sent;
    SharedDeadline m_deadline;
};

} // namespace ringmaster
