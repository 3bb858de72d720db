// SPDX-License-Identifier: GPL-3.0-or-later
// How much of its acknowledged data a node's store is known to hold.
#pragma once

#include <QtGlobal>

namespace ringmaster {

// From best to worst. The numbers are stored, and are part of the peer protocol.
enum class StoreCondition : quint8 {
    Complete,   // holds every write that its node has acknowledged
    Unverified, // was moved or copied; nobody knows of a write that it lacks, but it has not been compared
                // yet
    Older,      // its node has run with a later store since, whose writes it lacks
    Emptied,    // replaces a store that was lost or set aside
};

} // namespace ringmaster
