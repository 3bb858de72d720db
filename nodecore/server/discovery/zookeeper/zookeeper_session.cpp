// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/zookeeper/zookeeper_session.h"

#include "nodecore/server/discovery/listing.h"

#define THREADED // declares the blocking functions
#include <array>
#include <zookeeper/zookeeper.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The library's own pauses between attempts grow with the session's timeout; a new session tries at once.
constexpr std::chrono::seconds longestConnect{3};

std::unexpected<Error> znodeFailure(const QByteArray& path, int code)
{
    return failure(
        code == ZNOAUTH ? ErrorCode::Foreign : ErrorCode::Unavailable,
        u"%1: %2"_s.arg(QString::fromUtf8(path.left(200)), QLatin1StringView(zerror(code))) +
            (code == ZNOAUTH
                 ? u". Its parent belongs to another user: allow this one with setAcl, or give the cluster a chroot"_s
                 : QString()));
}

// tolerated: an error code that counts as success.
Result<void> znodeOutcome(const QByteArray& path, int code, int tolerated = ZOK)
{
    if (code != ZOK && code != tolerated)
        return znodeFailure(path, code);
    return {};
}

} // namespace

ZooKeeperSession::ZooKeeperSession(const DiscoveryOptions& options, std::function<void()> changed)
    : m_patience(std::min<std::chrono::milliseconds>(options.renewalInterval(), longestConnect))
    , m_secret(options.secret)
    , m_changed(std::move(changed))
{
    // Level 0 turns the library's log off; it would write to standard error at every attempt to connect.
    zoo_set_debug_level(static_cast<ZooLogLevel>(0));
    const QByteArray servers = (options.source.addresses.join(u',') + options.source.path).toUtf8();
    const auto timeoutMs = static_cast<int>(std::chrono::milliseconds(options.ttl).count());
    m_handle = zookeeper_init(servers.constData(), notify, timeoutMs, nullptr, this, ZOO_NO_LOG_CLIENTENV);
}

ZooKeeperSession::~ZooKeeperSession()
{
    if (m_handle)
        zookeeper_close(m_handle); // waits for the library's threads
}

void ZooKeeperSession::notify(zhandle_t*, int type, int state, const char*, void* session)
{
    auto& self = *static_cast<ZooKeeperSession*>(session);
    if (type == ZOO_SESSION_EVENT) {
        const std::lock_guard lock(self.m_mutex);
        self.m_state = state;
        self.m_stateChanged.notify_one();
    }
    self.m_changed();
}

Result<void> ZooKeeperSession::awaitConnection()
{
    if (!m_handle)
        return failure(ErrorCode::Unavailable, u"the names of its servers cannot be resolved"_s);
    std::unique_lock lock(m_mutex);
    m_stateChanged.wait_for(lock, m_patience, [this] {
        return m_state == ZOO_CONNECTED_STATE || m_state == ZOO_EXPIRED_SESSION_STATE;
    });
    const int state = m_state;
    lock.unlock();
    if (state == ZOO_CONNECTED_STATE)
        return authenticate();
    return failure(ErrorCode::Unavailable, state == ZOO_EXPIRED_SESSION_STATE
                                               ? u"the session has expired"_s
                                               : u"no server accepts a connection"_s);
}

// The library refuses a password between two attempts to connect. Once it has taken one, it sends it on every
// new connection.
Result<void> ZooKeeperSession::authenticate()
{
    if (m_secret.isEmpty() || m_isAuthenticated)
        return {};
    const auto length = static_cast<int>(m_secret.size());
    const int code = zoo_add_auth(m_handle, "digest", m_secret.constData(), length, nullptr, nullptr);
    m_isAuthenticated = code == ZOK;
    return znodeOutcome("the password", code);
}

int ZooKeeperSession::get(const QByteArray& path, Znode& to)
{
    to.data.resize(RegistryEntry::maxBytes + 1);
    auto length = static_cast<int>(to.data.size());
    Stat stat{};
    const int code = zoo_get(m_handle, path.constData(), 0, to.data.data(), &length, &stat);
    to.data.truncate(code == ZOK ? std::max(length, 0) : 0);
    to.owner = stat.ephemeralOwner;
    return code;
}

// With a password, only its user may change the znode. Everybody may read it, as Bitacora's clients must.
// Other clusters have other users, and must be able to add their folders to the one that all share.
int ZooKeeperSession::create(const QByteArray& path, const QByteArray& data, int mode)
{
    const bool isShared = path == "/ringmaster";
    std::array<ACL, 2> rights{{{ZOO_PERM_ALL, ZOO_AUTH_IDS},
                               {ZOO_PERM_READ | (isShared ? ZOO_PERM_CREATE : 0), ZOO_ANYONE_ID_UNSAFE}}};
    const ACL_vector guarded{static_cast<int32_t>(rights.size()), rights.data()};
    const auto attempt = [&] {
        return zoo_create(m_handle, path.constData(), data.constData(), static_cast<int>(data.size()),
                          m_secret.isEmpty() ? &ZOO_OPEN_ACL_UNSAFE : &guarded, mode, nullptr, 0);
    };
    const int code = attempt();
    const QByteArray parent = path.left(path.lastIndexOf('/'));
    if (code != ZNONODE || parent.isEmpty())
        return code;
    const int parentCode = create(parent, {}, ZOO_PERSISTENT);
    return parentCode == ZOK || parentCode == ZNODEEXISTS ? attempt() : parentCode;
}

Result<void> ZooKeeperSession::keepEphemeral(const QByteArray& path, const QByteArray& data)
{
    Znode found;
    const int code = get(path, found);
    if (code == ZOK && found.data == data && found.owner == zoo_client_id(m_handle)->client_id)
        return {};
    return (code == ZOK ? remove(path) : znodeOutcome(path, code, ZNONODE)).and_then([&] {
        return znodeOutcome(path, create(path, data, ZOO_EPHEMERAL));
    });
}

Result<void> ZooKeeperSession::createIfAbsent(const QByteArray& path, const QByteArray& data)
{
    return znodeOutcome(path, create(path, data, ZOO_PERSISTENT), ZNODEEXISTS);
}

Result<void> ZooKeeperSession::remove(const QByteArray& path)
{
    return znodeOutcome(path, zoo_delete(m_handle, path.constData(), -1), ZNONODE);
}

Result<std::optional<QByteArray>> ZooKeeperSession::read(const QByteArray& path)
{
    Znode found;
    const int code = get(path, found);
    if (code != ZOK && code != ZNONODE)
        return znodeFailure(path, code);
    return code == ZOK ? std::optional(found.data) : std::nullopt;
}

Result<ZooKeeperSession::Children> ZooKeeperSession::children(const QByteArray& path)
{
    String_vector names{};
    Stat stat{};
    if (const int code = zoo_get_children2(m_handle, path.constData(), 1, &names, &stat); code != ZOK)
        return znodeFailure(path, code);
    Children found{{}, stat.pzxid};
    for (int i = 0; i < names.count && i <= Listing::maxEntries; ++i)
        found.names.append(names.data[i]);
    deallocate_String_vector(&names);
    if (found.names.size() > Listing::maxEntries)
        return tooManyEntries();
    return found;
}

} // namespace ringmaster
