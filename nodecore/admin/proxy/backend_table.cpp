// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/proxy/backend_table.h"

#include "nodecore/client/client_json.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/io/stream/address.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/redis_words.h"

namespace ringmaster::proxy {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostDistrusted = 64;

// Returns why the member cannot stand in a configuration; empty if it can.
QString whyUnfit(const MemberSnapshot& member)
{
    if (!isValidNodeName(member.name) || (!member.zone.isEmpty() && !isValidNodeName(member.zone)))
        return u"Its name or its zone is invalid."_s;
    const QUrl url = member.url();
    // To nginx, "unix:8101" is the path of a socket.
    if (!url.isValid() || !isPlainWord(member.httpAddress) || url.host() == "unix"_L1)
        return u"Its address is invalid."_s;
    return hasLeftRing(member) ? u"It is %1."_s.arg(member.state.text()) : QString();
}

// Returns why the member does not serve; empty if it does.
QString whyFailing(const QString& member, const NodeResult& answer)
{
    if (!answer)
        return u"It does not answer: %1."_s.arg(answer.error().detail);
    const ClientHealth health = healthFrom(answer->status, answer->body);
    if (health.serving)
        return health.node == member ? QString() : u"The node %1 answers at its address."_s.arg(health.node);
    return health.trouble.isEmpty() ? u"Its /health has the status %1, and no reason."_s.arg(answer->status)
                                    : health.trouble;
}

// Returns what a serving member cannot do; nothing if it can do everything.
std::optional<QString> degradationIn(const NodeAnswer& answer)
{
    const QJsonObject health = objectFrom(answer.body).value_or(QJsonObject());
    if (valueOf<HealthStatus>(health.value(field::status).toString()) != HealthStatus::Degraded)
        return std::nullopt;
    const QString reason =
        health.value(field::storage).toString(health.value(field::availability).toString());
    return u"It is degraded: %1"_s.arg(reason.left(500));
}

// Returns the address of the member's Redis port; empty if it names none that can stand in a configuration.
QString redisAddressIn(const NodeAnswer& answer)
{
    const QString text =
        objectFrom(answer.body).value_or(QJsonObject()).value(redis_word::address).toString();
    const Result<HostPort> address = HostPort::parse(text);
    const bool isFit = address && address->port != 0 && isPlainWord(text) && address->host != "unix"_L1;
    return isFit ? address->toString() : QString();
}

} // namespace

BackendTable::BackendTable(QList<QUrl> seeds)
    : m_seeds(std::move(seeds))
{}

QList<QUrl> BackendTable::nodesToAsk() const
{
    QList<QUrl> nodes;
    for (const Health health : {Health::Ok, Health::Degraded, Health::Unchecked, Health::Failing}) {
        for (const Entry& entry : m_entries) {
            if (entry.health == health && entry.url.isValid())
                nodes.append(entry.url);
        }
    }
    for (const QUrl& seed : m_seeds) {
        if (!nodes.contains(seed))
            nodes.append(seed);
    }
    for (const QUrl& node : m_distrusted) {
        if (nodes.removeAll(node) > 0)
            nodes.append(node);
    }
    return nodes;
}

Result<void> BackendTable::judgeSource(const AskedNode& source) const
{
    const ClusterSnapshot& list = *source.members;
    const QString node = source.url.authority();
    if (!isValidNodeName(list.cluster))
        return failure(ErrorCode::Malformed, u"The node at %1 has an invalid cluster name."_s.arg(node));
    if (const auto disagreement = disagreementOf({m_source, source}))
        return failure(ErrorCode::Foreign, *disagreement);
    const bool knowsRing =
        std::ranges::any_of(list.members, [](const auto& member) { return member.tokens > 0; });
    if (!knowsRing || !list.refusedByMembers.isEmpty())
        return failure(ErrorCode::Unavailable, u"The node at %1 has not joined a cluster."_s.arg(node));
    // A former member's list may be old. It is good enough for finding the first present members.
    const bool hasLeft = std::ranges::any_of(list.members, [&list](const auto& member) {
        return member.name == list.answeredBy && hasLeftRing(member);
    });
    if (hasLeft && m_source.members)
        return failure(ErrorCode::Unavailable, u"The node at %1 has left the cluster."_s.arg(node));
    return {};
}

BackendTable::Entry BackendTable::entryOf(const MemberSnapshot& member) const
{
    if (const QString reason = whyUnfit(member); !reason.isEmpty())
        return {.backend = {}, .url = {}, .health = Health::Failing, .reason = reason};
    const QUrl url = member.url();
    const HostPort where{url.host(), static_cast<quint16>(url.port())};
    const auto known = m_entries.constFind(member.name);
    Entry entry = known != m_entries.cend() && known->url == url ? *known : Entry{.backend = {}, .url = url};
    entry.backend = {.name = member.name,
                     .address = where.toString(),
                     .host = where.host,
                     .port = QString::number(where.port),
                     .zone = member.zone,
                     .redisAddress = entry.backend.redisAddress};
    return entry;
}

Result<void> BackendTable::setMembers(const QUrl& node, const ClusterSnapshot& members)
{
    AskedNode source{node, withSchemeOf(node, members)};
    m_distrusted.removeAll(node);
    if (const Result<void> judged = judgeSource(source); !judged) {
        m_distrusted.append(node);
        if (m_distrusted.size() > mostDistrusted)
            m_distrusted.removeFirst();
        return judged;
    }
    QMap<QString, Entry> entries;
    for (const MemberSnapshot& member : source.members->members) {
        // A former member may have the name of a present one.
        if (!hasLeftRing(member) || !entries.contains(member.name))
            entries.insert(member.name, entryOf(member));
    }
    m_entries = std::move(entries);
    m_source = std::move(source);
    m_isComplete = m_isComplete || count(Health::Unchecked) == 0;
    return {};
}

QMap<QString, QUrl> BackendTable::membersToCheck() const
{
    QMap<QString, QUrl> members;
    for (const Entry& entry : m_entries) {
        if (entry.url.isValid())
            members.insert(entry.backend.name, entry.url);
    }
    return members;
}

void BackendTable::noteCheck(const QString& member, const NodeResult& answer)
{
    const auto entry = m_entries.find(member);
    if (entry == m_entries.end() || !entry->url.isValid())
        return;
    if (const QString reason = whyFailing(member, answer); !reason.isEmpty()) {
        entry->health = Health::Failing;
        entry->reason = reason;
        entry->checksNeeded = checksToReturn;
    } else if (entry->checksNeeded > 1) {
        --entry->checksNeeded;
    } else {
        const std::optional<QString> degradation = degradationIn(*answer);
        entry->health = degradation ? Health::Degraded : Health::Ok;
        entry->reason = degradation.value_or(QString());
        entry->backend.redisAddress = redisAddressIn(*answer);
    }
    m_isComplete = m_isComplete || count(Health::Unchecked) == 0;
}

qsizetype BackendTable::count(Health health) const
{
    return std::count_if(m_entries.begin(), m_entries.end(),
                         [health](const Entry& entry) { return entry.health == health; });
}

std::optional<BackendChoice> BackendTable::choice() const
{
    if (!m_isComplete)
        return std::nullopt;
    // A few degraded members are cut off, or have full disks. If most are degraded, the cluster is, and the
    // others should not get all its load.
    const bool usesDegraded = count(Health::Degraded) > count(Health::Ok);
    BackendChoice choice{.cluster = m_source.members->cluster, .backends = {}, .leftOut = {}};
    for (auto entry = m_entries.begin(); entry != m_entries.end(); ++entry) {
        if (entry->health == Health::Ok || (entry->health == Health::Degraded && usesDegraded))
            choice.backends.append(entry->backend);
        else if (entry->health != Health::Unchecked)
            choice.leftOut.insert(entry.key(), entry->reason);
    }
    return choice;
}

} // namespace ringmaster::proxy
