// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/registries/consul_registry.h"

#include "nodecore/io/stream/address.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

ConsulRegistry::ConsulRegistry(const DiscoveryOptions& options, const RegistryEntry& self)
    : m_ttl(options.ttl)
    , m_service(options.source.path.isEmpty() ? u"ringmaster"_s : options.source.path.mid(1))
    , m_instance(u"%1:%2:%3"_s.arg(m_service, self.cluster, self.name))
    , m_folder(u"%1/%2/"_s.arg(m_service, self.cluster))
    , m_http(options)
{
    m_http.setSecret("X-Consul-Token", options.secret);
}

void ConsulRegistry::renew(const Registration& registration, Listed done)
{
    m_wanted = registration;
    m_done = std::move(done);
    updateCheck();
}

// A node that does not serve is in the state "warning": other nodes find it, load balancers skip it.
void ConsulRegistry::updateCheck()
{
    if (m_stored != m_wanted.entry)
        return registerService();
    const QString target =
        u"/v1/agent/check/%1/service:%2"_s.arg(m_wanted.isServing ? u"pass"_s : u"warn"_s, m_instance);
    m_http.send({"PUT", target}, [this](const Result<RegistryAnswer>& answer) {
        if (!answer)
            return finish(std::unexpected(answer.error()));
        // An agent that has lost the check answers 404 or 500, depending on its version.
        return answer->status == 200 ? createMark() : registerService();
    });
}

void ConsulRegistry::registerService()
{
    const RegistryEntry& entry = m_wanted.entry;
    const HostPort http = HostPort::parse(entry.httpAddress).value_or(HostPort{});
    const QJsonObject check{{u"TTL"_s, u"%1s"_s.arg(m_ttl.count())},
                            {u"Status"_s, m_wanted.isServing ? u"passing"_s : u"warning"_s},
                            {u"DeregisterCriticalServiceAfter"_s, u"1m"_s}};
    const QJsonObject service{
        {u"ID"_s, m_instance},
        {u"Name"_s, m_service},
        {u"Tags"_s, QJsonArray{entry.cluster}},
        {u"Address"_s, http.host},
        {u"Port"_s, http.port},
        {u"Meta"_s, QJsonObject{{consul::entryKey, QString::fromUtf8(entry.encoded())}}},
        {u"Check"_s, check}};
    put(u"/v1/agent/service/register"_s, QJsonDocument(service).toJson(QJsonDocument::Compact), [this] {
        m_stored = m_wanted.entry;
        createMark();
    });
}

void ConsulRegistry::createMark()
{
    if (m_wanted.founderMark.isEmpty())
        return readKeys();
    put(u"/v1/kv/%1founder?cas=0"_s.arg(m_folder), m_wanted.founderMark, [this] { readKeys(); });
}

void ConsulRegistry::readKeys()
{
    readAndWatch(u"/v1/kv/%1?recurse=true"_s.arg(m_folder), [this](const QByteArray& body) {
        const auto keys = consul::parseKeys(body, m_folder);
        if (!keys)
            return finish(std::unexpected(keys.error()));
        m_keys = *keys;
        publishRing();
    });
}

void ConsulRegistry::publishRing()
{
    if (m_wanted.ring.isEmpty() || m_wanted.ring == m_keys.ring)
        return list();
    put(u"/v1/kv/%1ring"_s.arg(m_folder), m_wanted.ring, [this] { list(); });
}

void ConsulRegistry::list()
{
    readAndWatch(u"/v1/health/service/%1?passing=false"_s.arg(m_service), [this](const QByteArray& body) {
        auto listing = consul::parseHealth(body);
        // Consul does not refuse a token that may not read nodes: it leaves their services out. A new service
        // is also missing until the agent has told the servers, so one empty list proves nothing.
        constexpr int mostEmptyLists = 4;
        m_emptyLists = body.trimmed() == "[]" ? m_emptyLists + 1 : 0;
        if (m_emptyLists > mostEmptyLists)
            return finish(failure(
                ErrorCode::Unavailable,
                u"it does not list the service that this node has registered. The ACL token needs node:read"_s));
        if (listing)
            listing->founderMark = m_keys.founderMark;
        finish(listing);
    });
}

void ConsulRegistry::finish(const Result<Listing>& listing)
{
    if (!listing || std::ranges::count(listing->entries, m_wanted.entry) == 0)
        m_stored.reset();
    if (!listing)
        m_http.endWatches(); // their indexes mean nothing to a Consul that has lost its state
    std::exchange(m_done, {})(listing);
}

void ConsulRegistry::leave(std::function<void()> done)
{
    m_http.endWatches();
    m_http.send({"PUT", u"/v1/agent/service/deregister/"_s + m_instance},
                [done = std::move(done)](const auto&) { done(); });
}

void ConsulRegistry::put(const QString& target, const QByteArray& body, std::function<void()> next)
{
    m_http.send({"PUT", target, body}, [this, next = std::move(next)](const Result<RegistryAnswer>& answer) {
        if (!answer || answer->status != 200)
            return finish(std::unexpected(answer ? answer->refusal() : answer.error()));
        next();
    });
}

void ConsulRegistry::readAndWatch(const QString& target, std::function<void(const QByteArray&)> next)
{
    m_http.send({"GET", target},
                [this, target, next = std::move(next)](const Result<RegistryAnswer>& answer) {
                    if (!answer)
                        return finish(std::unexpected(answer.error()));
                    // The index also tells Consul's 404 from that of any other server.
                    bool hasIndex = false;
                    const quint64 index = answer->consulIndex.toULongLong(&hasIndex);
                    if (!hasIndex || (answer->status != 200 && answer->status != 404))
                        return finish(std::unexpected(answer->refusal()));
                    const QString blocking =
                        u"%1&index=%2&wait=4m"_s.arg(target, QString::number(std::max<quint64>(index, 1)));
                    m_http.watch(target, {"GET", blocking}, m_changed);
                    next(answer->status == 200 ? answer->body : "[]"_ba);
                });
}

} // namespace ringmaster
