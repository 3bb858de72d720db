// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/redis_directory.h"

#include "nodecore/base/json_document.h"
#include "nodecore/engine/node/services.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/redis_words.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>

#include <algorithm>
#include <tuple>
#include <utility>

namespace ringmaster {

namespace {

constexpr std::chrono::seconds directoryInterval{1};
constexpr std::chrono::seconds directoryTimeout{2};
constexpr std::chrono::seconds longestDirectoryDelay{30};
constexpr qint64 mostDirectoryBytes = qint64{1024} * 1024;

std::optional<HostPort> redisAddressIn(const QJsonValue& text)
{
    const Result<HostPort> address = HostPort::parse(text.toString().left(Member::maxAddressBytes));
    return address ? std::optional(*address) : std::nullopt;
}

} // namespace

RedisDirectory::RedisDirectory(const ClusterSight& cluster, std::optional<TlsFiles> tls,
                               const QString& dataFolder)
    : m_cluster(cluster)
    , m_path(dataFolder.isEmpty() ? QString() : QDir(dataFolder).filePath(QStringLiteral("sentinels.json")))
    , m_requests(std::move(tls), m_worker)
{
    if (QFile file(m_path); file.exists() && file.open(QIODevice::ReadOnly)) {
        const QJsonObject saved = documentFrom(file.read(mostDirectoryBytes)).object();
        for (auto each = saved.begin(); each != saved.end(); ++each)
            m_entries[each.key()].address = redisAddressIn(each.value());
    }
    m_refreshes.callOnTimeout([this] { refresh(); });
    m_refreshes.start(directoryInterval);
}

std::vector<SentinelPeer> RedisDirectory::peers() const
{
    std::vector<MemberView> members = m_cluster.members().members;
    std::ranges::stable_sort(
        members, {}, [](const MemberView& each) { return std::pair(!each.reachable, each.unreachableFor); });
    std::vector<SentinelPeer> peers;
    for (const MemberView& each : members) {
        const auto entry = m_entries.find(each.member.name);
        if (entry == m_entries.end() || each.member.state != MemberState::Ready)
            continue;
        if (const std::optional<HostPort>& address = entry->second.address)
            peers.push_back(
                {.address = *address, .isReachable = each.reachable, .unreachableFor = each.unreachableFor});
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
                   [this, &entry, name = member.name,
                    version = member.version](const std::expected<QJsonObject, QString>& health) {
                       if (!health || health->value(field::node).toString() != name)
                           return;
                       const std::optional<HostPort> known = std::exchange(entry, {}).address;
                       entry.answeredVersion = version;
                       entry.address = redisAddressIn(health->value(redis_word::address));
                       if (entry.address != known)
                           save();
                   });
}

// A failed write costs only the head start after the next restart.
void RedisDirectory::save()
{
    if (m_path.isEmpty())
        return;
    QJsonObject addresses;
    for (const MemberView& each : m_cluster.members().members) {
        if (const std::optional<HostPort>& address = m_entries[each.member.name].address)
            addresses.insert(each.member.name, address->toString());
    }
    m_worker.run([path = m_path,
                  bytes = QJsonDocument(addresses).toJson()] { std::ignore = writeDurably(path, bytes); },
                 [] {});
}

} // namespace ringmaster
