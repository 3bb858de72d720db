// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/login_watch.h"

#include "nodecore/base/utc.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

void LoginWatch::noteRefusal(const RefusedLogins& refusal)
{
    constexpr size_t mostRuns = 100;
    forgetEndedRuns();
    const MonoTime now = m_clock.now();
    auto run = std::ranges::find_if(m_runs, [&refusal](const Run& each) {
        return each.refusals.user == refusal.user && each.refusals.reason == refusal.reason;
    });
    if (run == m_runs.end()) {
        if (m_runs.size() == mostRuns)
            return;
        run = m_runs.insert(run, {.refusals = refusal, .first = now, .latest = now});
    }
    run->latest = now;
    run->refusals.address = refusal.address;
    run->refusals.lastingMs = (now - run->first) / std::chrono::milliseconds(1);
    ++run->refusals.count;
}

void LoginWatch::noteMissingRights(const Principal& client)
{
    noteRefusal({.user = client.name,
                 .reason = client.name.isEmpty() ? u"it shows no credentials"_s
                                                 : u"it lacks the rights for its keys"_s,
                 .address = client.origin.address});
}

void LoginWatch::forgetEndedRuns()
{
    const MonoTime now = m_clock.now();
    std::erase_if(m_runs, [now](const Run& run) { return now - run.latest > std::chrono::minutes(1); });
}

std::shared_ptr<WallTime> LoginWatch::lastUseOf(AccessTokenId token)
{
    std::shared_ptr<WallTime>& lastUse = m_lastUses[token];
    if (!lastUse)
        lastUse = std::make_shared<WallTime>();
    return lastUse;
}

QList<RefusedLogins> LoginWatch::refusals()
{
    forgetEndedRuns();
    QList<RefusedLogins> refusals;
    for (const Run& run : m_runs)
        refusals.append(run.refusals);
    return refusals;
}

QList<ExpiringToken> LoginWatch::expiringTokens(const UserDirectory& directory)
{
    constexpr qint64 minuteMs = 60'000;
    constexpr qint64 dayMs = minuteMs * 60 * 24;
    constexpr qsizetype mostTokens = 100;
    const WallTime now = m_clock.wallNow();
    std::erase_if(m_lastUses, [&](const auto& use) { return !directory.tokens().contains(use.first); });
    QList<ExpiringToken> expiring;
    for (const auto& [id, lastUse] : m_lastUses) {
        const TokenRecord& token = directory.tokens().at(id);
        const qint64 lifeMs = token.expires.msSinceEpoch - token.created.msSinceEpoch;
        const bool isNearEnd =
            token.expires.msSinceEpoch - now.msSinceEpoch < std::min(lifeMs / 4, 7 * dayMs);
        const bool isInUse =
            now.msSinceEpoch - lastUse->msSinceEpoch < std::clamp(lifeMs / 10, minuteMs, 7 * dayMs);
        if (token.isValidAt(now) && isNearEnd && isInUse && expiring.size() < mostTokens)
            expiring.append({.id = id.toString(),
                             .user = token.userName,
                             .created = QDateTime::fromMSecsSinceEpoch(token.created.msSinceEpoch, utcZone),
                             .expires = QDateTime::fromMSecsSinceEpoch(token.expires.msSinceEpoch, utcZone)});
    }
    return expiring;
}

} // namespace ringmaster
