// SPDX-License-Identifier: GPL-3.0-or-later
// The coordinator's own copy of a key during a read. A large copy does not travel again: the request has its
// digest, and a replica with the same bytes only says so.
//
// A read often follows a write that only W replicas have committed. So the digest is of the set that is
// arriving, and a replica waits for its own commit of that set.
#pragma once

#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/version/quick_hash.h"
#include "nodecore/engine/wire/message.h"

#include <optional>

namespace ringmaster {

class OwnCopy {
public:
    OwnCopy() = default;
    OwnCopy(Replica& replica, const Key& key, const Result<QByteArray>& durable)
    {
        if (durable && !durable->isEmpty() && durable->size() >= replica.minter().leastDeltaSaving()) {
            m_set = replica.arriving(key, *durable);
            m_digest = readDigestOf(m_set);
        }
    }

    std::optional<quint64> digest() const { return m_digest; }
    // Returns the set that the replica holds, or its error.
    Result<QByteArray> setIn(const wire::ReadReply& reply) const
    {
        if (reply.error)
            return std::unexpected(*reply.error);
        if (reply.hasDigest && !m_digest)
            return failure(ErrorCode::Malformed,
                           QStringLiteral("it has confirmed a digest that nobody sent"));
        return reply.hasDigest ? m_set : reply.set;
    }

private:
    QByteArray m_set;
    std::optional<quint64> m_digest;
};

} // namespace ringmaster
