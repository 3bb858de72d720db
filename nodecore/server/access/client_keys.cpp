// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/client_keys.h"

#include "nodecore/base/json_document.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/server/access/audit_log.h"
#include "nodecore/server/access/login_watch.h"

namespace ringmaster {

namespace {

QJsonObject keyUse(const char* operation, const QByteArray& key)
{
    QJsonObject details{{field::op, QLatin1StringView(operation)}};
    setBytesField(details, field::key, key.left(Key::maxBytes));
    return details;
}

// The engine runs every callback, so a client cannot avoid the line by hanging up.
template <class Callback>
Callback withAudit(const PrincipalPtr& client, AuditEvent use, Callback done)
{
    return [client, use = std::move(use), done = std::move(done)](auto result) mutable {
        if (!result)
            use.details.insert(field::error, textOf(errorWordOf(result.error().error.code)));
        client->audit->recordKeyUse(*client, use);
        done(std::move(result));
    };
}

void auditAtOnce(const Principal& client, QJsonObject use, const std::optional<Error>& refusal)
{
    if (refusal)
        use.insert(field::error, textOf(ErrorWord::Forbidden));
    client.audit->recordKeyUse(client, {.event = "key", .details = use});
}

std::unexpected<RequestFailure> refusedRequest(Error why)
{
    return std::unexpected(RequestFailure{std::move(why), {}, false});
}

QString grantedPrefixes(const AccessRights& rights, UserRole role)
{
    QStringList prefixes;
    for (const PrefixGrant& grant : rights.grants) {
        if (grant.role >= role)
            prefixes += u'"' + QString::fromUtf8(grant.prefix) + u'"';
    }
    return prefixes.join(QStringLiteral(", "));
}

} // namespace

Error reservedKeyRefusal()
{
    return {ErrorCode::Foreign,
            QStringLiteral("Keys that begin with the byte 0xFF and \"ringmaster/\" belong to the cluster. "
                           "Nothing was read or written.")};
}

ClientKeys ClientKeys::forClient(Caller caller) const
{
    ClientKeys keys(*m_service);
    keys.m_client = std::move(caller.principal);
    keys.m_receivedAt = caller.receivedAt;
    return keys;
}

bool ClientKeys::isAudited() const
{
    return m_client->audit && m_client->audit->recordsKeys();
}

std::optional<Error> ClientKeys::refusalOf(QByteArrayView key, UserRole role) const
{
    if (isReservedKey(key))
        return reservedKeyRefusal();
    if (m_client->rights.roleFor(key) >= role)
        return std::nullopt;
    if (m_client->logins)
        m_client->logins->noteMissingRights(*m_client);
    const char* const verb = role == UserRole::Reader ? "read" : "write";
    if (m_client->audit)
        m_client->audit->recordRefusal(*m_client,
                                       {.event = "refused", .details = keyUse(verb, key.toByteArray())});
    const QString who =
        m_client->name.isEmpty() ? QStringLiteral("A client without credentials") : m_client->name;
    const QString prefixes = grantedPrefixes(m_client->rights, role);
    const QString what = prefixes.isEmpty() ? QStringLiteral("no keys")
                                            : QStringLiteral("only keys that begin with ") + prefixes;
    return Error{ErrorCode::Foreign, QStringLiteral("%1 may %2 %3.").arg(who, QLatin1StringView(verb), what)};
}

void ClientKeys::get(GetRequest request, GetCallback done) const
{
    if (isAudited())
        done = withAudit(m_client, {"key", request.options.correlation, keyUse("get", request.key.bytes())},
                         std::move(done));
    if (std::optional<Error> why = refusalOf(request.key.bytes(), UserRole::Reader))
        return done(refusedRequest(*std::move(why)));
    m_service->get(std::move(request), std::move(done));
}

// Refusals and audits are left to get().
std::vector<LocalValue> ClientKeys::getLocally(std::span<const Key> keys) const
{
    const auto refused = std::ranges::find_if(keys, [this](const Key& key) {
        return isReservedKey(key.bytes()) || m_client->rights.roleFor(key.bytes()) < UserRole::Reader;
    });
    if (isAudited() || refused == keys.begin())
        return {};
    return m_service->getLocally({keys.begin(), refused}, {});
}

void ClientKeys::put(PutRequest request, PutCallback done) const
{
    if (isAudited()) {
        const QJsonObject use = keyUse(request.content ? "put" : "delete", request.key.bytes());
        done = withAudit(m_client, {"key", request.options.correlation, use}, std::move(done));
    }
    if (std::optional<Error> why = refusalOf(request.key.bytes(), UserRole::Writer))
        return done(refusedRequest(*std::move(why)));
    if (!request.options.receivedAt)
        request.options.receivedAt = m_receivedAt;
    m_service->put(std::move(request), std::move(done));
}

void ClientKeys::placement(const Key& key, std::function<void(const Result<PlacementView>&)> done) const
{
    std::optional<Error> why = refusalOf(key.bytes(), UserRole::Reader);
    if (isAudited())
        auditAtOnce(*m_client, keyUse("placement", key.bytes()), why);
    if (why)
        return done(std::unexpected(*std::move(why)));
    m_service->placement(key, [done = std::move(done)](PlacementView view) { done(std::move(view)); });
}

std::optional<Error> ClientKeys::beginWatch(const QByteArray& prefix) const
{
    std::optional<Error> why = refusalOf(prefix, UserRole::Reader);
    if (isAudited())
        auditAtOnce(*m_client, keyUse("watch", prefix), why);
    return why;
}

// Where a page ends depends on the keys after its cursor. A client that could choose any cursor could
// therefore search for the names of other users' keys.
std::optional<Error> ClientKeys::refusalOf(const Listing& listing) const
{
    std::optional<Error> why = refusalOf(listing.prefix, UserRole::Reader);
    const std::optional<Key>& after = listing.from.after;
    if (!why && after && m_client->rights.roleFor(after->bytes()) < UserRole::Reader)
        why = Error{ErrorCode::Foreign, QStringLiteral("The cursor is from another user's listing.")};
    return why;
}

void ClientKeys::keys(const Listing& listing, KeysCallback done) const
{
    if (isAudited())
        done = withAudit(m_client, {"key", {}, keyUse("list", listing.prefix)}, std::move(done));
    if (std::optional<Error> why = refusalOf(listing))
        return done(refusedRequest(*std::move(why)));
    list(listing, std::move(done));
}

void ClientKeys::range(RangeRequest request, RangeCallback done) const
{
    if (request.keys.isEmpty())
        return done(RangePage());
    const QByteArray prefix = request.keys.commonPrefix();
    if (isAudited())
        done = withAudit(m_client, {"key", request.options.correlation, keyUse("range", prefix)},
                         std::move(done));
    if (std::optional<Error> why = refusalOf(prefix, UserRole::Reader))
        return done(refusedRequest(*std::move(why)));
    m_service->range(std::move(request), std::move(done));
}

// A cursor names the last key that the replicas have looked at, which may be another user's. Such a cursor is
// moved back to the client's own last key, or to the beginning of its slot.
void ClientKeys::list(const Listing& listing, KeysCallback done) const
{
    auto take = [self = *this, listing, done = std::move(done)](RequestResult<PageOfKeys> page) {
        if (!page)
            return done(std::move(page));
        std::erase_if(page->keys, [](const Key& key) { return isReservedKey(key.bytes()); });
        std::optional<ObjectCursor>& next = page->next;
        if (!next || !next->after || self.m_client->rights.roleFor(next->after->bytes()) >= UserRole::Reader)
            return done(std::move(page));
        if (!page->keys.empty() && slotOf(listing.partitioner, page->keys.back()) == next->slot)
            next->after = page->keys.back();
        else if (next->slot != listing.from.slot)
            next->after.reset();
        else
            return self.list({.partitioner = listing.partitioner,
                              .from = *next,
                              .prefix = listing.prefix,
                              .limit = listing.limit,
                              .last = listing.last,
                              .allowsGaps = listing.allowsGaps},
                             done);
        done(std::move(page));
    };
    m_service->keys({.from = listing.from,
                     .prefix = listing.prefix,
                     .limit = listing.limit,
                     .last = listing.last,
                     .allowsGaps = listing.allowsGaps},
                    std::move(take));
}

} // namespace ringmaster
