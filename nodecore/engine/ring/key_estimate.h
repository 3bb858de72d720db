// SPDX-License-Identifier: GPL-3.0-or-later
// Estimates how many keys a cluster has from what some of its members hold. Keys are spread evenly over the
// slots, so the members that are down need not be asked.
#pragma once

#include "nodecore/base/types.h"

namespace ringmaster {

class KeyEstimate {
public:
    // keys: live keys that the member holds. slots: slots of which it is a replica.
    void add(quint64 keys, int slots)
    {
        m_keys += keys;
        m_slots += static_cast<quint64>(slots);
    }
    quint64 keys() const { return m_slots == 0 ? 0 : (m_keys * slotCount + m_slots / 2) / m_slots; }

private:
    quint64 m_keys = 0;
    quint64 m_slots = 0;
};

} // namespace ringmaster
