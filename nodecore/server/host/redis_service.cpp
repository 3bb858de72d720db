// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/redis_service.h"

#include "nodecore/engine/node/node.h"
#include "nodecore/server/host/announced_address.h"
#include "nodecore/server/host/node_host.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

RespServerOptions respOptionsOf(const RedisService::Ports& ports, StreamMaker makeStream)
{
    RespServerOptions options;
    options.makeStream = std::move(makeStream);
    options.maxCommandBytes = std::max(options.maxCommandBytes, 2 * ports.options.node.maxValueBytes);
    options.siblings = ports.options.redisSiblings;
    options.splitsTransactions = ports.options.splitsRedisTransactions;
    options.access = &ports.access;
    options.warn = [&log = ports.log](const QString& line) { log.write({Severity::Warning, "redis", line}); };
    return options;
}

HostPort hostPortOf(const QString& address)
{
    return HostPort::parse(address).value_or(HostPort{});
}

} // namespace

RedisService::RedisService(const Ports& ports, StreamMaker makeStream)
    : m_ports(ports)
    , m_directory(ports.node.status(), ports.options.tls, ports.options.dataFolder)
    , m_server({.keys = ports.node.requests(), .node = ports.node.status()}, ports.memory,
               respOptionsOf(ports, std::move(makeStream)))
{
    m_server.shared().sampler.readFrom(ports.node.ownCopies());
}

Result<void> RedisService::serve()
{
    const NodeHostOptions& options = m_ports.options;
    if (Result<void> served = m_server.serve(options.redisAddress); !served)
        return served;
    const AnnouncedHttp http{.listeningHost = hostPortOf(options.node.httpAddress).host,
                             .announcedHost = hostPortOf(m_ports.node.config().httpAddress).host};
    const QString address =
        options.advertisedRedis.isEmpty()
            ? announcedBesideHttp(hostPortOf(m_server.listeningAddress()), http, options.advertisedHost)
            : options.advertisedRedis;
    sentinel().announce(hostPortOf(address), [this] { return m_directory.peers(); });
    return {};
}

} // namespace ringmaster
