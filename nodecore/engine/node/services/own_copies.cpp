// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/services/own_copies.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/node/node_parts.h"
#include "nodecore/engine/node/object_listing.h"
#include "nodecore/engine/version/crdt/past.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/read_view.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

Result<SiblingSet> OwnCopies::ownCopy(const Key& key) const
{
    if (const std::optional<Error> refusal = m_parts.readiness.refusalOfClients())
        return std::unexpected(*refusal);
    if (isReservedKey(key.bytes()) ||
        !m_parts.peers.ring().isPrimary(m_parts.peers.self(), m_parts.replica.slot(key)))
        return SiblingSet();
    return shownCopy(m_parts.replica, key);
}

void OwnCopies::loadOwnCopy(const Key& key, std::function<void()> then) const
{
    m_parts.preloader.load([this, key](StoreReader& reader) { m_parts.replica.rehearseRead(reader, key); },
                           std::move(then));
}

void OwnCopies::loadHistory(const Key& key, std::function<void()> then) const
{
    const auto rehearse = [this, key](StoreReader& reader) {
        m_parts.replica.rehearseRead(reader, key);
        VersionHistory::rehearseKey(reader, key);
    };
    m_parts.preloader.load(rehearse, std::move(then));
}

void OwnCopies::ownObjects(const ObjectCursor& from, std::function<void(Result<OwnObjectsPage>)> done) const
{
    m_parts.preloader.scan(
        scanForOwnObjects(from), [this, done = std::move(done)](const Result<ObjectPage>& page) {
            if (const std::optional<Error> refusal = m_parts.readiness.refusalOfClients())
                return done(std::unexpected(*refusal));
            done(page.transform([this](const ObjectPage& read) {
                return listOwnObjects({m_parts.replica, m_parts.peers.ring(), m_parts.peers.self()}, read);
            }));
        });
}

void OwnCopies::conflicts(const ObjectCursor& from, int limit,
                          std::function<void(Result<PageOfConflicts>)> done) const
{
    m_parts.preloader.scan(
        scanForConflicts(from), [this, limit, done = std::move(done)](const Result<ObjectPage>& page) {
            const WallTime now = m_parts.ports.clock.wallNow();
            done(page.transform([&](const ObjectPage& read) { return findConflicts(read, limit, now); }));
        });
}

Result<KeyHistory> OwnCopies::history(const Key& key) const
{
    if (isReservedKey(key.bytes()))
        return KeyHistory();
    const Result<SiblingSet> present = ownCopy(key);
    if (!present)
        return std::unexpected(present.error());
    Result<std::vector<PastVersion>> past = m_parts.history.of(key);
    if (!past)
        return std::unexpected(past.error());
    for (PastVersion& each : *past)
        each.version = crdt::shownAlone(std::move(each.version));
    const std::vector<Sibling> stored = present->allSiblings();
    std::vector<Sibling> shown = readView(*present).siblings;
    for (Sibling& sibling : shown)
        sibling = crdt::withWholePast(std::move(sibling), stored);
    return KeyHistory{std::move(shown), std::move(*past), m_parts.history.hasRoom()};
}

std::vector<quint64> OwnCopies::density(int parts) const
{
    std::vector<quint64> keys(static_cast<size_t>(parts));
    const std::vector<Slot> reserved = slotsOfHeldReservedKeys(m_parts.ports.store, m_parts.replica);
    m_parts.ports.store.forEachSlot([&](Slot slot, const SlotSummary& summary) {
        keys[static_cast<size_t>(slot.value) * keys.size() / slotCount] +=
            summary.live - static_cast<quint64>(std::ranges::count(reserved, slot));
    });
    return keys;
}

} // namespace ringmaster
