// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/server.h"

#include "nodecore/server/api/resp/connection.h"

#include <QRandomGenerator>

#include <array>
#include <span>

namespace ringmaster {

RespServer::RespServer(const RespPorts& ports, MemoryBudget& memory, RespServerOptions options)
    : ClientPort(QStringLiteral("Redis"), memory, options)
    , m_ports(ports)
    , m_options(std::move(options))
    , m_shared(ports.node, m_options.warn)
{
    m_shared.splitsTransactions = m_options.splitsTransactions;
    m_shared.port = this;
    std::array<quint32, 5> id{};
    QRandomGenerator::system()->generate(id.begin(), id.end());
    m_shared.runId = QByteArrayView(std::as_bytes(std::span(id))).toByteArray().toHex();
}

ClientConnection* RespServer::accepted(std::unique_ptr<ByteStream> stream)
{
    return new RespConnection(*this, std::move(stream), ++m_shared.connectionsSoFar);
}

} // namespace ringmaster
