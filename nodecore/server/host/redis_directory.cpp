// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/redis_directory.h"

#include "nodecore/engine/node/services.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/redis_words.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

constexpr std::chrono::seconds directoryInterval{1};
constexpr std::chrono::seconds directoryTimeout{2};
constexpr std::chrono::seconds longestDirectoryDelay{30};

} // namespace

RedisDirectory::RedisDirectory(const ClusterSight& cluster, std::optional<TlsFiles> tls)
    : m_cluster(cluster)
    , m_requests(std::move(tls), m_certificateWorker)
{
    m_refreshes.callOnTimeout([this] { refresh(); });
    m_refreshes.start(directoryInterval);
}

std::vector<SentinelPeer> RedisDirectory::peers() const
{
    std::vector<MemberView> members = m_cluster.members().members;
    std::ranges::stable_partition(members, &MemberView::reachable);
    std::vector<SentinelPeer> peers;
    for (const MemberView& each : members) {
        const auto entry = m_entries.find(each.member.name);
        if (entry == m_entries.end() || each.member.state != MemberState::Ready)
            continue;
        if (const std::optional<HostPort>& address = entry->second.address)
            peers.push_back({.name = each.member.name, .address = *address});
    }
    return peers;
}

void RedisDirectory::refresh()
{
    const MembersView view = m_cluster.members();
    for (const MemberView& each : view.members) {
        if (each.member.id == view.self || each.member.state != MemberState::Ready || !each.reachable)
            continue;
        Entry& entry = m_entries[each.member.name];
        if (entry.answeredVersion != each.member.version && entry.nextAttempt.hasExpired())
            ask(each.member, entry);
    }
}

void RedisDirectory::ask(const Member& member, Entry& entry)
{
    entry.nextAttempt.setRemainingTime(entry.retryDelay);
    entry.retryDelay = std::min(2 * entry.retryDelay, longestDirectoryDelay);
    m_requests.get(member, route::health.data(), directoryTimeout,
                   [&entry, name = member.name,
                    version = member.version](const std::expected<QJsonObject, QString>& health) {
                       if (!health || health->value(field::node).toString() != name)
                           return;
                       entry = {};
                       entry.answeredVersion = version;
                       const QString text = health->value(redis_word::address).toString();
                       if (const auto address = HostPort::parse(text.left(Member::maxAddressBytes)))
                           entry.address = *address;
                   });
}

} // namespace ringmaster
