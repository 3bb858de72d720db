// SPDX-License-Identifier: GPL-3.0-or-later
// Takes the writes that other nodes forward to this one, has them coordinated here, and sends the results
// back.
//
// Single-threaded.
#pragma once

#include "nodecore/engine/request/admission.h"
#include "nodecore/engine/request/late_overwrites.h"

#include <optional>

namespace ringmaster {

class ForwardService {
public:
    // The references must outlive the service.
    ForwardService(const OperationPorts& ports, LargeRequests& largeWrites, LateOverwrites& lateOverwrites,
                   WriteStep coordinate)
        : m_ports(ports)
        , m_largeWrites(largeWrites)
        , m_lateOverwrites(lateOverwrites)
        , m_coordinate(std::move(coordinate))
    {}

    void handle(NodeId from, wire::ForwardRequest&& request);
    // Calls next, unless the write is a forwarded overwrite that its sender no longer awaits. Call this last
    // before minting.
    void proceedIfAwaited(PendingWrite&& write, const WriteStep& next);

private:
    PutCallback replyingTo(NodeId from, const wire::ForwardRequest& request) const;
    [[nodiscard]] std::optional<RequestFailure> validate(const PutRequest& request) const;

    const OperationPorts& m_ports;
    LargeRequests& m_largeWrites;
    LateOverwrites& m_lateOverwrites;
    const WriteStep m_coordinate;
};

} // namespace ringmaster
