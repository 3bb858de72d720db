// SPDX-License-Identifier: GPL-3.0-or-later
// RingView::holds() for a pass over many slots: it searches the rings only once for each range.
#pragma once

#include "nodecore/engine/ring/ring_view.h"

namespace ringmaster {

class HeldSlots {
public:
    // The rings must outlive this object.
    HeldSlots(const RingView& rings, NodeId node)
        : m_rings(rings)
        , m_node(node)
    {}

    // Slots may come in any order. Ascending is fast.
    bool contains(Slot slot)
    {
        if (slot < m_first || m_last < slot)
            lookUp(slot);
        return m_isHeld;
    }

private:
    void lookUp(Slot slot);

    const RingView& m_rings;
    NodeId m_node;
    // m_isHeld applies from m_first to m_last; at first to no slot.
    Slot m_first = lastSlot;
    Slot m_last{0};
    bool m_isHeld = false;
};

} // namespace ringmaster
