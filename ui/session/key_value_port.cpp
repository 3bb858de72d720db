// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/key_value_port.h"

namespace ringmaster {

PendingCall NodeClientPort::write(const WriteOrder& order, ClientCallback<ClientValue> done)
{
    auto call = std::make_unique<QObject>();
    ClientOptions options;
    options.trace = true; // also on a busy node
    options.quorum = order.quorum;
    options.idempotencyId = order.idempotencyId;
    options.ifAbsent = order.ifAbsent;
    // Such a write would replace a strict key. Fallbacks are the default for an ordinary key, and a strict
    // key refuses them. So the write is harmless even if the window does not know of the strict prefix yet.
    if (order.context.isEmpty() && !order.ifAbsent)
        options.sloppy = true;
    m_client.put(order.key, order.value, order.context, options, call.get(), std::move(done));
    return call;
}

PendingCall NodeClientPort::read(const ReadOrder& order, ClientCallback<ClientValue> done)
{
    auto call = std::make_unique<QObject>();
    ClientOptions options;
    options.trace = true; // also on a busy node
    options.quorum = order.quorum;
    options.isStale = order.isStale;
    m_client.get(order.key, options, call.get(), std::move(done));
    return call;
}

PendingCall NodeClientPort::placement(const Key& key, ClientCallback<ClientPlacement> done)
{
    auto call = std::make_unique<QObject>();
    m_client.placement(key, call.get(), std::move(done));
    return call;
}

} // namespace ringmaster
