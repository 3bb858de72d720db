// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/own_listings.h"

#include "nodecore/engine/request/local_listing.h"

#include <memory>
#include <utility>

namespace ringmaster {

OwnListings::OwnListings(const OperationPorts& ports, Store& store, LateReply onLateReply)
    : m_ports(ports)
    , m_store(store)
    , m_onLateReply(std::move(onLateReply))
{}

std::optional<wire::KeysReply> OwnListings::list(const wire::KeysRequest& request)
{
    const auto atOnce = std::make_shared<std::optional<wire::KeysReply>>();
    m_preloader.load(
        [this, request](StoreReader& reader) {
            rehearseListKeys(reader, m_ports.hints, request);
            m_ports.strict.rehearse(reader, request);
        },
        [this, request, caller = std::weak_ptr(atOnce)] {
            wire::KeysReply reply = listKeys(m_store, m_ports.replica, m_ports.hints, request);
            m_ports.strict.addTo(request, reply);
            if (const auto result = caller.lock())
                *result = std::move(reply);
            else
                m_onLateReply(reply);
        });
    return std::move(*atOnce);
}

} // namespace ringmaster
