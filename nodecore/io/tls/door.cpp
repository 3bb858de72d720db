// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/tls/door.h"

#include "nodecore/io/tls/stream.h"

namespace ringmaster {

TlsDoor::TlsDoor(std::shared_ptr<const TlsContext> context, TlsDoorRules rules)
    : m_context(std::move(context))
    , m_rules(std::move(rules))
{
    m_nextTurn.setSingleShot(true);
    QObject::connect(&m_nextTurn, &QTimer::timeout, &m_nextTurn, [this] { m_stepsInTurn = 0; });
}

bool TlsDoor::takeHandshakeStep()
{
    if (m_stepsInTurn == 0)
        m_nextTurn.start(0);
    return ++m_stepsInTurn <= m_rules.handshakeStepsPerTurn;
}

StreamMaker streamsOf(std::shared_ptr<TlsDoor> door)
{
    return [door = std::move(door)](int descriptor, StreamSide side) {
        return std::make_unique<TlsStream>(door, door->rules().makeCarrier(descriptor, side), side);
    };
}

} // namespace ringmaster
