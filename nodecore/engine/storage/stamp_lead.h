// SPDX-License-Identifier: GPL-3.0-or-later
// Carries the lead of the hybrid clock over the wall clock across a restart.
//
// One wall clock that is ahead for a moment gives all nodes a lead for good. A node that lost its lead would
// stamp its writes below the earlier ones of a node that it cannot reach.
#pragma once

#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/hybrid_clock.h"

namespace ringmaster {

class StampLead {
public:
    // The references must outlive this object.
    StampLead(Store& store, const Clock& clock, HybridClock& stamps)
        : m_store(store)
        , m_clock(clock)
        , m_stamps(stamps)
    {}

    // A damaged entry counts as no lead; the other nodes then give theirs.
    void load();
    void storeIfChanged();

private:
    Stamp wallStamp() const;

    Store& m_store;
    const Clock& m_clock;
    HybridClock& m_stamps;
    Stamp m_stored = 0;
};

} // namespace ringmaster
