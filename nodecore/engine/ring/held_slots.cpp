// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/held_slots.h"

namespace ringmaster {

namespace {

// A range that wraps around is cut at the top.
Slot endOfRange(const HashRing& ring, Slot slot)
{
    const Slot end = ring.isEmpty() ? lastSlot : ring.rangeOf(slot).last;
    return end < slot ? lastSlot : end;
}

} // namespace

void HeldSlots::lookUp(Slot slot)
{
    m_first = slot;
    m_last = std::min(endOfRange(m_rings.current(), slot), endOfRange(m_rings.next(), slot));
    m_isHeld = m_rings.holds(m_node, slot);
}

} // namespace ringmaster
