// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/directory_cache.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/server/access/after_engine.h"

namespace ringmaster {

namespace {

// So strangers with wrong credentials cause at most ten reads a second.
constexpr Duration leastBetweenRefreshes = std::chrono::milliseconds(100);
constexpr int mostChangeAttempts = 10;

Result<UserDirectory> directoryIn(const SiblingSet& set)
{
    std::optional<UserDirectory> merged;
    for (const Sibling& sibling : set.siblings()) {
        if (sibling.tombstone)
            continue;
        Result<UserDirectory> version = UserDirectory::decode(sibling.value);
        if (!version)
            return version;
        if (merged)
            merged->merge(*version);
        else
            merged = *std::move(version);
    }
    return std::move(merged).value_or(UserDirectory());
}

} // namespace

const Key& userDirectoryKey()
{
    static const Key key = *Key::fromBytes(usersKeyBytes.toByteArray());
    return key;
}

DirectoryCache::DirectoryCache(Ports ports, const AccessOptions& options)
    : m_ports(std::move(ports))
    , m_options(options)
{
    m_timer.setSingleShot(true);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &DirectoryCache::beginRefresh);
    scheduleRefresh();
}

const UserDirectory* DirectoryCache::usable() const
{
    return m_asOf && m_ports.clock.now() - *m_asOf <= m_options.grace ? &m_directory : nullptr;
}

RequestOptions DirectoryCache::majority() const
{
    const int quorum = m_ports.replicas() / 2 + 1;
    return {.quorum = quorum, .primaryQuorum = quorum, .sloppy = false};
}

void DirectoryCache::read(std::function<void(Result<Read>)> done)
{
    const auto take = [this, done, began = m_ports.clock.now()](const RequestResult<GetResponse>& result) {
        if (!result)
            return done(std::unexpected(result.error().error));
        Result<UserDirectory> directory = directoryIn(result->siblings);
        if (!directory)
            return done(failure(ErrorCode::Unavailable, directory.error().message));
        adopt(*directory, began);
        done(Read{*std::move(directory), result->siblings.context()});
    };
    m_ports.keys.get({userDirectoryKey(), majority()}, afterEngine<GetResponse>(this, take));
}

// A slow read must not undo what a later read or write has shown.
void DirectoryCache::adopt(const UserDirectory& directory, MonoTime asOf)
{
    if (m_asOf && asOf < *m_asOf)
        return;
    m_asOf = asOf;
    if (directory == m_directory)
        return;
    m_directory = directory;
    ++m_generation;
}

// ---- refreshing -----------------------------------------------------------------------------------------

void DirectoryCache::refresh(Done done)
{
    m_waiting.push_back(std::move(done));
    if (m_waiting.size() == 1)
        scheduleRefresh();
}

void DirectoryCache::scheduleRefresh()
{
    if (m_isRefreshing || (m_waiting.empty() && !m_options.isClosed))
        return;
    const Duration pause = m_waiting.empty() ? m_options.refreshEvery : leastBetweenRefreshes;
    const Duration left = m_lastRefresh ? *m_lastRefresh + pause - m_ports.clock.now() : Duration{0};
    m_timer.start(std::chrono::ceil<std::chrono::milliseconds>(std::max(left, Duration{0})));
}

void DirectoryCache::beginRefresh()
{
    m_isRefreshing = true;
    m_lastRefresh = m_ports.clock.now();
    read([this, waiting = std::exchange(m_waiting, {})](const Result<Read>& result) {
        const Result<void> outcome = result.transform([](const Read&) {});
        m_isRefreshing = false;
        logOutcome(outcome);
        scheduleRefresh();
        for (const Done& done : waiting)
            done(outcome);
    });
}

// Failures before the first success are normal: the node has no links yet.
void DirectoryCache::logOutcome(const Result<void>& outcome)
{
    if (!m_options.isClosed || !m_asOf || std::exchange(m_hasWarned, !outcome) == !outcome)
        return;
    const QString subject = QStringLiteral("the users");
    if (outcome)
        return m_ports.log.write(
            {Severity::Info, "users-readable", QStringLiteral("the users can be read again"), {}, subject});
    m_ports.log.write(
        {Severity::Warning,
         "users-unreadable",
         QStringLiteral("cannot read the users; after {grace_s} s only the certificates of root "
                        "and of nodes will be accepted: {why}"),
         {{"grace_s", m_options.grace / std::chrono::seconds(1)}, {"why", outcome.error().message}},
         subject});
}

// ---- changing -------------------------------------------------------------------------------------------

void DirectoryCache::change(Change change, Done done)
{
    m_changes.push_back({std::move(change), std::move(done)});
    if (m_changes.size() == 1)
        beginChange();
}

void DirectoryCache::beginChange()
{
    read([this](Result<Read> latest) {
        if (!latest)
            return endChange(std::unexpected(latest.error()));
        latest->directory.forgetTokensExpiredAt(m_ports.clock.wallNow());
        if (const Result<void> changed = m_changes.front().change(latest->directory); !changed)
            return endChange(changed);
        write(*latest);
    });
}

void DirectoryCache::write(const Read& changed)
{
    PutRequest request{userDirectoryKey(), changed.directory.encoded(), changed.context, majority()};
    request.precondition = Precondition::Unchanged;
    const auto take = [this](const RequestResult<PutResponse>& result) {
        if (result) {
            if (const Result<UserDirectory> stored = directoryIn(result->siblings))
                adopt(*stored, m_ports.clock.now());
            return endChange({});
        }
        if (result.error().error.code != ErrorCode::PreconditionFailed)
            return endChange(std::unexpected(result.error().error));
        if (++m_changes.front().attempts < mostChangeAttempts)
            return beginChange();
        endChange(
            failure(ErrorCode::Unavailable,
                    QStringLiteral("Other nodes keep changing the users. Nothing was changed. Try again.")));
    };
    m_ports.keys.put(std::move(request), afterEngine<PutResponse>(this, take));
}

void DirectoryCache::endChange(const Result<void>& outcome)
{
    const Done done = std::move(m_changes.front().done);
    m_changes.pop_front();
    if (!m_changes.empty())
        beginChange();
    done(outcome);
}

} // namespace ringmaster
