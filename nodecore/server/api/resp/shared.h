// SPDX-License-Identifier: GPL-3.0-or-later
// What all connections of a Redis port share.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/server/api/resp/key_sampler.h"
#include "nodecore/server/api/resp/notices.h"
#include "nodecore/server/api/resp/sentinel/sentinel.h"
#include "nodecore/server/modify/cell_updates.h"

#include <QCache>

#include <functional>
#include <memory>
#include <utility>

namespace ringmaster {

class ClientPort;

// The reads of keys that have a value, and of those that have none.
struct RespLookups {
    quint64 hits = 0;
    quint64 misses = 0;

    void count(bool hasValue) { ++(hasValue ? hits : misses); }
};

struct RespShared {
    static constexpr qsizetype cachedScriptBytes = qsizetype{16} * 1024 * 1024;

    RespShared(const NodeHealth& node, std::function<void(const QString&)> warn)
        : notices(std::move(warn))
        , sentinel(node)
        , maxValueBytes(node.config().maxValueBytes)
        , sampler(node)
    {}

    RespNotices notices;
    CellUpdates updates;
    RespSentinel sentinel;
    qsizetype maxValueBytes;
    QCache<QByteArray, QByteArray> scripts{cachedScriptBytes}; // by their SHA-1 in lower case
    bool splitsTransactions = false;                           // runs those with several keys key by key

    // For INFO.
    KeySampler sampler;
    const ClientPort* port = nullptr;
    QByteArray runId;
    quint64 connectionsSoFar = 0;
    quint64 commandsSoFar = 0;
    std::shared_ptr<RespLookups> lookups = std::make_shared<RespLookups>(); // a read may outlive the port
};

} // namespace ringmaster
