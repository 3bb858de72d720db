// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/user_port.h"

#include "nodecore/client/merging_value.h"
#include "ui/session/journal.h"
#include "ui/session/session.h"
#include "ui/session/writes/key_writer.h"

#include <algorithm>

namespace ringmaster {

void UserPort::setThrough(const QString& node)
{
    if (std::exchange(m_through, node) != node)
        Q_EMIT changed();
}

void UserPort::setHeld(const Held& held)
{
    const Held before = std::exchange(m_held, held);
    if (before.key != held.key ||
        !std::ranges::equal(before.versions, held.versions, {}, versionIdOf, versionIdOf))
        Q_EMIT changed();
}

void UserPort::setTold(const Told& told)
{
    m_told = told;
    Q_EMIT changed();
}

PendingCall UserPort::write(const WriteOrder& order, ClientCallback<ClientValue> done)
{
    return m_session.writer().write(chosen(), order, reportingTrace(std::move(done)), this);
}

PendingCall UserPort::read(const ReadOrder& order, ClientCallback<ClientValue> done)
{
    const Journal::Request read{.key = order.key, .client = m_name, .via = m_through, .quorum = order.quorum};
    return chosen().read(
        order, reportingTrace([this, read, done = std::move(done)](const ClientResult<ClientValue>& answer) {
            m_session.journal().add(read, answer);
            done(answer);
        }));
}

PendingCall UserPort::placement(const Key& key, ClientCallback<ClientPlacement> done)
{
    return chosen().placement(key, std::move(done));
}

KeyValuePort& UserPort::chosen()
{
    ClusterSource& source = m_session.source();
    return m_through.isEmpty() ? source.port() : m_throughPort.emplace(source.clientOf(m_through));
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
