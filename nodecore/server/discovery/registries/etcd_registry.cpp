// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/registries/etcd_registry.h"

#include "nodecore/server/discovery/registries/answers.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString etcdBytes(const QByteArray& bytes)
{
    return QString::fromLatin1(bytes.toBase64());
}

RegistryRequest etcdRequest(const char* path, const QJsonObject& body)
{
    return {"POST", u"/v3/"_s + QLatin1StringView(path), QJsonDocument(body).toJson(QJsonDocument::Compact)};
}

// Adds what to do, where etcd's own words do not say it.
Error etcdRefusal(const RegistryAnswer& answer)
{
    Error error = answer.refusal();
    if (answer.body.contains("CommonName"))
        error.message +=
            u". etcd's JSON gateway needs a --discover-cert without a common name, and a password in --discover-secret"_s;
    else if (answer.status == 404 && !answer.body.startsWith('{'))
        error.message +=
            u". This needs etcd 3.4 or later with its JSON gateway: set enable-grpc-gateway to true"_s;
    else if (answer.body.contains("user name is empty"))
        error.message += u". Give USER:PASSWORD in the file of --discover-secret"_s;
    return error;
}

} // namespace

EtcdRegistry::EtcdRegistry(const DiscoveryOptions& options, const RegistryEntry& self)
    : m_options(options)
    , m_folder((options.source.path.isEmpty() ? "/ringmaster" : options.source.path.toUtf8()) + '/' +
               self.cluster.toUtf8() + '/')
    , m_http(options)
{}

void EtcdRegistry::renew(const Registration& registration, Listed done)
{
    m_wanted = registration;
    m_done = std::move(done);
    m_maySignInAgain = m_isSignedIn;
    signIn();
}

void EtcdRegistry::signIn()
{
    if (m_isSignedIn || m_options.secret.isEmpty())
        return keepLease();
    const QString secret = QString::fromUtf8(m_options.secret);
    m_http.setSecret("Authorization", {});
    call("auth/authenticate",
         {{u"name"_s, secret.section(u':', 0, 0)}, {u"password"_s, secret.section(u':', 1)}},
         [this](const QByteArray& body) {
             const auto token = etcd::parseToken(body);
             if (!token)
                 return finish(std::unexpected(token.error()));
             m_http.setSecret("Authorization", *token);
             m_isSignedIn = true;
             keepLease();
         });
}

void EtcdRegistry::keepLease()
{
    if (m_lease.isEmpty())
        return grantLease();
    call("lease/keepalive", {{u"ID"_s, m_lease}}, [this](const QByteArray& body) {
        const auto isAlive = etcd::parseKeepAlive(body);
        if (!isAlive)
            return finish(std::unexpected(isAlive.error()));
        return *isAlive ? putEntry() : grantLease();
    });
}

void EtcdRegistry::grantLease()
{
    m_stored.reset();
    call("lease/grant", {{u"TTL"_s, QString::number(m_options.ttl.count())}}, [this](const QByteArray& body) {
        const auto lease = etcd::parseGrant(body);
        if (!lease)
            return finish(std::unexpected(lease.error()));
        m_lease = *lease;
        putEntry();
    });
}

void EtcdRegistry::putEntry()
{
    if (m_stored == m_wanted.entry)
        return createMark();
    const QJsonObject put{{u"key"_s, etcdBytes(m_folder + "nodes/" + m_wanted.entry.name.toUtf8())},
                          {u"value"_s, etcdBytes(m_wanted.entry.encoded())},
                          {u"lease"_s, m_lease}};
    call("kv/put", put, [this](const QByteArray&) {
        m_stored = m_wanted.entry;
        createMark();
    });
}

void EtcdRegistry::createMark()
{
    if (m_wanted.founderMark.isEmpty())
        return list();
    const QString key = etcdBytes(m_folder + "founder");
    const QJsonObject isAbsent{{u"key"_s, key},
                               {u"target"_s, u"CREATE"_s},
                               {u"result"_s, u"EQUAL"_s},
                               {u"create_revision"_s, u"0"_s}};
    const QJsonObject put{{u"key"_s, key}, {u"value"_s, etcdBytes(m_wanted.founderMark)}};
    call("kv/txn",
         {{u"compare"_s, QJsonArray{isAbsent}},
          {u"success"_s, QJsonArray{QJsonObject{{u"request_put"_s, put}}}}},
         [this](const QByteArray&) { list(); });
}

void EtcdRegistry::list()
{
    QJsonObject range = folderRange();
    range[u"limit"] = QString::number(Listing::maxEntries + 1); // and the founder mark
    call("kv/range", range, [this](const QByteArray& body) { finish(etcd::parseRange(body, m_folder)); });
}

// etcd confirms a new watch with a message. That causes another listing, so no change is missed in between.
void EtcdRegistry::finish(const Result<Listing>& listing)
{
    if (!listing || std::ranges::count(listing->entries, m_wanted.entry) == 0)
        m_stored.reset();
    if (listing) {
        m_http.watch(u"folder"_s, etcdRequest("watch", {{u"create_request"_s, folderRange()}}), m_changed);
    } else {
        m_http.endWatches();
        m_isSignedIn = false; // the token may have expired
    }
    std::exchange(m_done, {})(listing);
}

void EtcdRegistry::leave(std::function<void()> done)
{
    m_http.endWatches();
    if (m_lease.isEmpty())
        return done();
    m_http.send(etcdRequest("lease/revoke", {{u"ID"_s, m_lease}}),
                [done = std::move(done)](const auto&) { done(); });
}

void EtcdRegistry::call(const char* path, const QJsonObject& request,
                        std::function<void(const QByteArray&)> next)
{
    m_http.send(etcdRequest(path, request),
                [this, next = std::move(next)](const Result<RegistryAnswer>& answer) {
                    if (!answer)
                        return finish(std::unexpected(answer.error()));
                    if (answer->status != 200)
                        return takeRefusal(*answer);
                    next(answer->body);
                });
}

void EtcdRegistry::takeRefusal(const RegistryAnswer& answer)
{
    // Clients get their password before an operator enables authentication.
    if (!m_isSignedIn && answer.body.contains("authentication is not enabled")) {
        m_isSignedIn = true;
        return keepLease();
    }
    // A token expires, and is outdated by every change of etcd's users.
    if (std::exchange(m_maySignInAgain, false)) {
        m_isSignedIn = false;
        return signIn();
    }
    finish(std::unexpected(etcdRefusal(answer)));
}

// '0' is the character after '/'.
QJsonObject EtcdRegistry::folderRange() const
{
    return {{u"key"_s, etcdBytes(m_folder)}, {u"range_end"_s, etcdBytes(m_folder.chopped(1) + '0')}};
}

} // namespace ringmaster
