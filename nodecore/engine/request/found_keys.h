// SPDX-License-Identifier: GPL-3.0-or-later
// The keys that a listing has found, and the point up to which it has missed none.
#pragma once

#include "nodecore/engine/storage/listed_up_to.h"
#include "nodecore/engine/wire/message.h"

namespace ringmaster {

// A reply or a page takes no further keys once it has this many bytes of keys.
inline constexpr qsizetype enoughListedBytes = qsizetype{256} * 1024;

// True if the reply has a key before the start of the request, or a cursor that is not beyond that start.
// Only a faulty node sends such a reply.
bool goesBack(const wire::KeysReply& reply, const wire::KeysRequest& request);

class FoundKeys {
public:
    // No keys up to the end of the slot `last`.
    explicit FoundKeys(Slot last);
    // reply: to a request that ends with the slot `last`. It must not go back.
    FoundKeys(const wire::KeysReply& reply, Slot last);

    // other: another node's keys from the same start. The result ends where the shorter of the two ends,
    // because keys may be missing beyond that point.
    void merge(const FoundKeys& other);
    // next: the keys from reached() on.
    void append(const FoundKeys& next);
    // Ends the listing after `count` keys, if it has more. count: at least 1.
    void keepFirst(size_t count);

    // In the order of the ring, each once.
    const std::vector<wire::KeysReply::Item>& items() const { return m_items; }
    const ListedUpTo& reached() const { return m_reached; }
    bool reachesEndOf(Slot slot) const { return m_reached.slot > slot.value; }

private:
    // Drops duplicates, and the keys beyond m_reached.
    void dropSurplus();

    std::vector<wire::KeysReply::Item> m_items;
    ListedUpTo m_reached;
};

} // namespace ringmaster
