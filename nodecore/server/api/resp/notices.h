// SPDX-License-Identifier: GPL-3.0-or-later
// Uses of the Redis port whose consequences a library may hide from its user. The node logs each kind once,
// and `ringctl status` shows it.
#pragma once

#include <QString>

#include <functional>
#include <utility>

namespace ringmaster {

class RespNotices {
public:
    explicit RespNotices(std::function<void(const QString&)> warn = {})
        : m_warn(std::move(warn))
    {}

    void noteOrdinaryLock(const QByteArray& key);
    void noteCrossSlot();
    void noteRefusedSelect();
    bool hasOrdinaryLocks() const { return m_hasOrdinaryLocks; }
    bool hasCrossSlot() const { return m_hasCrossSlot; }
    bool hasRefusedSelect() const { return m_hasRefusedSelect; }

private:
    std::function<void(const QString&)> m_warn;
    bool m_hasOrdinaryLocks = false;
    bool m_hasCrossSlot = false;
    bool m_hasRefusedSelect = false;
};

} // namespace ringmaster
