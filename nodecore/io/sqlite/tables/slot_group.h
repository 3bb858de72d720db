// SPDX-License-Identifier: GPL-3.0-or-later
// The summaries of neighbouring slots, stored in one row of the slots table. A fold of random keys changes
// most slots, and one row per slot would cost as much as the records.
//
// A row's blob contains objects, live and hash of each slot, 8 bytes each, big-endian.
#pragma once

#include "nodecore/engine/storage/store.h"

#include <QByteArray>

namespace ringmaster {

inline constexpr size_t slotsPerGroup = 64;

constexpr size_t groupOf(quint16 slot)
{
    return slot / slotsPerGroup;
}

// slots: all slots in order.
QByteArray encodeSlotGroup(const std::vector<SlotSummary>& slots, size_t group);

// Decodes a group into its slots. Returns false if the group or the blob is invalid.
[[nodiscard]] bool decodeSlotGroup(QByteArrayView blob, quint64 group, std::vector<SlotSummary>& slots);

} // namespace ringmaster
