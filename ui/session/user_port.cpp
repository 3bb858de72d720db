// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/user_port.h"

#include "ui/session/cluster_source.h"
#include "ui/session/writes/key_writer.h"

namespace ringmaster {

void UserPort::setThrough(const QString& node)
{
    if (std::exchange(m_through, node) != node)
        Q_EMIT throughChanged();
}

PendingCall UserPort::write(const WriteOrder& order, ClientCallback<ClientValue> done)
{
    return m_writer.write(chosen(), order, reportingTrace(std::move(done)));
}

PendingCall UserPort::read(const ReadOrder& order, ClientCallback<ClientValue> done)
{
    return chosen().read(order, reportingTrace(std::move(done)));
}

PendingCall UserPort::placement(const Key& key, ClientCallback<ClientPlacement> done)
{
    return chosen().placement(key, std::move(done));
}

KeyValuePort& UserPort::chosen()
{
    return m_through.isEmpty() ? m_source.port() : m_throughPort.emplace(m_source.clientOf(m_through));
}

ClientCallback<ClientValue> UserPort::reportingTrace(ClientCallback<ClientValue> done)
{
    return [this, done = std::move(done)](ClientResult<ClientValue> result) {
        if (const QString id = traceIdOf(result); !id.isEmpty())
            Q_EMIT traced(id);
        done(std::move(result));
    };
}

} // namespace ringmaster
