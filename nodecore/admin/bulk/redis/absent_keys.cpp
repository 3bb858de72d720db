// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/redis/absent_keys.h"

#include "nodecore/protocol/redis_database.h"

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

AbsentKeys::AbsentKeys(RedisConnection& connection, int database, const QByteArray& prefix)
    : m_connection(connection)
    , m_prefixBytes(prefixOfDatabase(database).size())
    , m_listed(keysFrom(PrefixListing{
          .prefix = prefixOfDatabase(database) + prefix,
          .isWanted = [database](const QByteArray& key) { return databaseOf(key) == database; }}))
{
    connect(m_listed.get(), &KeySource::broke, this, &KeySource::broke);
    connect(m_listed.get(), &KeySource::ready, this, [this] {
        askMore();
        Q_EMIT ready();
    });
}

std::optional<KeyToRemove> AbsentKeys::next()
{
    if (m_absent.empty())
        return std::nullopt;
    KeyToRemove key = std::move(m_absent.front());
    m_absent.pop_front();
    askMore();
    return key;
}

void AbsentKeys::askMore()
{
    constexpr size_t mostHeld = 2000;
    while (m_asked + m_absent.size() < mostHeld) {
        const std::optional<KeyToRemove> listed = m_listed->next();
        if (!listed)
            return;
        ++m_asked;
        m_connection.ask({"TYPE", listed->key.mid(m_prefixBytes)}, [this,
                                                                    key = *listed](const RedisReply& type) {
            --m_asked;
            const bool isOfOtherShard = type.first().startsWith("MOVED ") || type.first().startsWith("ASK ");
            if (type.kind != RedisReply::Kind::Words && !isOfOtherShard)
                return Q_EMIT broke(
                    refusalOf({ErrorCode::Internal, u"The server does not say whether it has a key: "_s +
                                                        QString::fromUtf8(type.first().left(200))}));
            if (type.first() == "none")
                m_absent.push_back(key);
            askMore();
            Q_EMIT ready();
        });
    }
}

} // namespace ringmaster
