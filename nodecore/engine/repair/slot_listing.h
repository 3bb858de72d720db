// SPDX-License-Identifier: GPL-3.0-or-later
// Lists the keys of some slots, and finds the differences between two such lists. Pure, apart from reading
// the store.
#pragma once

#include "nodecore/engine/storage/listed_up_to.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/wire/message.h"

namespace ringmaster {

// How far this reply has come. Requires reply.complete <= request.slots.size().
ListedUpTo listedUpTo(const wire::SlotsRequest& request, const wire::SlotsReply& reply);
// The part of the request that lies after `reached`.
std::vector<ObjectCursor> slotsAfter(const wire::SlotsRequest& request, const ListedUpTo& reached);

// Lists the durable objects of the requested slots, up to about maxBytes of keys and requested sets, and no
// more than can be read without blocking the node's thread. Contains at least one object, whatever its size.
wire::SlotsReply listSlots(Store& store, const wire::SlotsRequest& request, qsizetype maxBytes);
// Its rehearsal; see Preloader.
void rehearseListSlots(StoreReader& reader, const wire::SlotsRequest& request, qsizetype maxBytes);

// A key whose copies on two replicas differ.
struct Difference {
    const wire::SlotsReply::Item* ours = nullptr; // null: no copy here
    const wire::SlotsReply::Item* theirs = nullptr;
};
// The keys up to `reached` that are in only one listing, or in both with different hashes. Both listings are
// ordered by (slot, key), and must outlive the result.
std::vector<Difference> differences(const std::vector<wire::SlotsReply::Item>& ours,
                                    const std::vector<wire::SlotsReply::Item>& theirs,
                                    const ListedUpTo& reached);

} // namespace ringmaster
