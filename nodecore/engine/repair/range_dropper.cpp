// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/repair/range_dropper.h"

#include "nodecore/base/mutant.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int maxDropRecords = 1000;
constexpr qsizetype maxDropBytes = 4 * 1024 * 1024;

} // namespace

RangeDropper::RangeDropper(Ports ports, RetireActor retireActor)
    : m_ports(ports)
    , m_retireActor(std::move(retireActor))
{}

void RangeDropper::confirmHeld(NodeId owner, quint64 ringDigest,
                               const std::vector<std::pair<Slot, quint64>>& slots)
{
    std::map<Slot, Confirmed> ready;
    bool hasOwnDots = false;
    for (const auto& [slot, hash] : slots) {
        Confirmed& confirmed = m_confirmed[slot];
        if (confirmed.ringDigest != ringDigest || confirmed.hash != hash)
            confirmed = {ringDigest, hash, {}};
        confirmed.owners[owner] = m_ports.peers.actorOf(owner);
        if (!mayDrop(slot, confirmed))
            continue;
        auto complete = m_confirmed.extract(slot);
        const auto keys = unchangedKeysOf({slot, hash});
        if (!keys)
            continue; // the slot has changed: the owners must get the change first
        ready.insert(std::move(complete));
        hasOwnDots =
            hasOwnDots || std::any_of(keys->begin(), keys->end(), [this](const Replica::Reaped& one) {
                return m_ports.replica.counterHeld(one.key) > 0;
            });
    }
    if (hasOwnDots)
        m_retireActor([this, ready] { drop(ready); });
    else
        drop(ready);
}

bool RangeDropper::mayDrop(Slot slot, const Confirmed& confirmed) const
{
    const RingView& rings = m_ports.peers.rings();
    if (rings.isChanging() || m_ports.peers.needsUnownedSlots() || rings.digest() != confirmed.ringDigest ||
        rings.holds(m_ports.peers.self(), slot))
        return false;
    const std::vector<NodeId>& owners = rings.current().preferenceList(slot);
    return !owners.empty() && std::all_of(owners.begin(), owners.end(), [&](NodeId node) {
        const auto owner = confirmed.owners.find(node);
        const bool hasIt = owner != confirmed.owners.end() && owner->second == m_ports.peers.actorOf(node);
        return hasIt || isMutant(Mutant::DropAfterOneOwner);
    });
}

std::optional<std::vector<Replica::Reaped>> RangeDropper::unchangedKeysOf(SlotHash slot) const
{
    if (m_ports.store.slotSummary(slot.first).hash != slot.second)
        return std::nullopt;
    std::vector<Replica::Reaped> keys;
    std::optional<ObjectCursor> cursor = ObjectCursor{slot.first, std::nullopt};
    while (cursor) {
        Result<ObjectPage> page = m_ports.store.scan(*cursor, slot.first, maxDropRecords, maxDropBytes);
        if (!page)
            return std::nullopt;
        for (const ObjectRecord& record : page->records)
            keys.push_back({record.key, recordHash(record.key, record.bytes)});
        cursor = std::move(page->next);
    }
    return keys;
}

// Checks and deletes each slot without a break, so that no write can come in between.
void RangeDropper::drop(const std::map<Slot, Confirmed>& slots)
{
    const quint64 droppedBefore = m_dropped;
    for (const auto& [slot, confirmed] : slots) {
        if (!mayDrop(slot, confirmed))
            continue; // the ring or an owner changed while the actor id was retired
        if (const auto keys = unchangedKeysOf({slot, confirmed.hash}))
            m_dropped += m_ports.replica.drop(*keys);
    }
    if (m_dropped == droppedBefore)
        return;
    m_uncommitted.push_back(m_ports.peers.rings().digest());
    // Batches end in their order.
    m_ports.store.write({}, [this](const Result<void>&) { m_uncommitted.pop_front(); });
}

bool RangeDropper::isOvertaken() const
{
    return std::ranges::any_of(m_uncommitted,
                               [this](quint64 digest) { return digest != m_ports.peers.rings().digest(); });
}

} // namespace ringmaster
