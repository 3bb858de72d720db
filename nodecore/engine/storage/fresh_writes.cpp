// SPDX-License-Identifier: GPL-3.0-or-later
// Replica::FreshWrites
#include "nodecore/base/mutant.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/crdt/delta.h"
#include "nodecore/engine/version/sole_value.h"

#include <algorithm>

namespace ringmaster {

Replica::FreshWrites::FreshWrites(Replica& replica, ActorId minter, size_t expected)
    : m_replica(replica)
    , m_minter(minter)
{
    m_batch.objects.reserve(expected);
}

// True if a merge would store exactly these bytes, and do nothing else.
bool Replica::FreshWrites::replacesOwnCopy(Slot at, const Key& key, const QByteArray& encoded)
{
    if (m_replica.m_history != nullptr || encoded.size() > m_replica.m_maxSetBytes)
        return false;
    const std::optional<SoleValue> fresh = soleValueIn(key, encoded);
    if (!fresh || fresh->expiry || fresh->knowsOtherActors || fresh->dot.actor == m_replica.m_actor)
        return false;
    const Result<std::optional<QByteArray>> held = m_replica.m_store.latestObject(at, key);
    if (!held || !*held)
        return held.has_value();
    const std::optional<SoleValue> earlier = soleValueIn(key, **held);
    if (!earlier || earlier->expiry || !supersedes(*fresh, *earlier))
        return false;
    m_bytes += earlier->value.size(); // reading it has taken time, too
    return true;
}

// Notes the key, and returns true unless the batch has it. Only a key whose bit is taken needs a search.
bool Replica::FreshWrites::noteIfNew(const Key& key)
{
    const size_t bit = checksumOf(key.bytes()) % m_offered.size();
    if (m_offered.test(bit))
        return std::ranges::count(m_batch.objects, key, &WriteBatch::ObjectChange::key) == 0;
    m_offered.set(bit);
    return true;
}

bool Replica::FreshWrites::add(Slot at, const Key& key, const QByteArray& setOrDelta)
{
    if (m_bytes >= mostBytesMerged || m_replica.m_isSpent || m_replica.m_hints.holds(key) || !noteIfNew(key))
        return false;
    if (replacesOwnCopy(at, key, setOrDelta)) {
        m_batch.putObject(at, key, setOrDelta, true);
        m_replica.watch(key, 0, 1);
        m_bytes += setOrDelta.size();
        return true;
    }
    Result<Held> held = m_replica.latest(at, key);
    if (!held || held->wasUnsound)
        return false;
    const auto withBytes = [&](SiblingSet set) { return DecodedSet{setOrDelta, std::move(set)}; };
    const Result<DecodedSet> fresh = crdt::isDelta(setOrDelta)
                                         ? rebuild(key, setOrDelta, *held)
                                         : SiblingSet::decode(key, setOrDelta).map(withBytes);
    if (!fresh || hasLostDotsOf(m_minter, held->set, fresh->set) ||
        m_replica.hasForgotten(key, held->set, fresh->set))
        return false;
    const Result<qsizetype> added = m_replica.addMerge(m_batch, at, key, *fresh, *held);
    m_bytes += added.value_or(0);
    return added.has_value();
}

// Even an empty batch goes to the store, because the sets that the keys already have may not be durable yet.
void Replica::FreshWrites::commit(Store::WriteDone done)
{
    if (isMutant(Mutant::AckBatchBeforeCommit))
        std::exchange(done, nullptr)({});
    m_replica.m_store.write(std::move(m_batch), std::move(done));
}

} // namespace ringmaster
