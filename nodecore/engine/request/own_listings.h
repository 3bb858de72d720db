// SPDX-License-Identifier: GPL-3.0-or-later
// This node's own share of the listings that it coordinates. If the share must come from the disk, the node
// answers itself later, as a peer would.
#pragma once

#include "nodecore/engine/request/operation.h"
#include "nodecore/engine/storage/preloader.h"

#include <functional>
#include <optional>

namespace ringmaster {

class OwnListings {
public:
    using LateReply = std::function<void(const wire::KeysReply&)>;

    // Both references must outlive this object.
    OwnListings(const OperationPorts& ports, Store& store, LateReply onLateReply);

    // Returns nothing if the reply goes to onLateReply, which never happens within this call.
    std::optional<wire::KeysReply> list(const wire::KeysRequest& request);
    const StoreReader& store() const { return m_store; }

private:
    const OperationPorts& m_ports;
    Store& m_store;
    Preloader m_preloader{m_store};
    LateReply m_onLateReply;
};

} // namespace ringmaster
