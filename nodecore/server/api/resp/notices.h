// SPDX-License-Identifier: GPL-3.0-or-later
// Uses of the Redis port whose consequences a library may hide from its user. `ringctl status` shows them.
#pragma once

#include "nodecore/server/api/outside_stats.h"

#include <QString>

#include <functional>
#include <utility>

namespace ringmaster {

class RespNotices {
public:
    explicit RespNotices(std::function<void(const QString&)> warn = {})
        : m_warn(std::move(warn))
    {}

    void noteCrossSlot();
    void noteRefusedSelect() { m_seen.hasRefusedSelect = true; }
    RedisStats stats() const { return m_seen; }

private:
    std::function<void(const QString&)> m_warn;
    RedisStats m_seen;
};

} // namespace ringmaster
