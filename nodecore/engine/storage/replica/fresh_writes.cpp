// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/replica/fresh_writes.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/delta.h"
#include "nodecore/engine/version/sole_value.h"

#include <algorithm>

namespace ringmaster {

FreshWrites::FreshWrites(SetMerger& merger, ActorId minter, size_t expected)
    : m_merger(merger)
    , m_records(merger.m_records)
    , m_minter(minter)
    , m_hasRoom(m_records.store.health().state == StoreHealth::State::Ok)
{
    m_batch.objects.reserve(expected);
}

// True if a merge would store exactly these bytes, and do nothing else.
bool FreshWrites::replacesOwnCopy(Slot at, const Key& key, const QByteArray& encoded)
{
    if (m_records.history != nullptr || encoded.size() > m_merger.m_maxSetBytes)
        return false;
    const std::optional<SoleValue> fresh = soleValueIn(key, encoded);
    if (!fresh || fresh->expiry || fresh->knowsOtherActors || fresh->dot.actor == m_records.actor.id())
        return false;
    const Result<std::optional<QByteArray>> held = m_records.store.latestObject(at, key);
    if (!held || !*held)
        return held.has_value();
    const std::optional<SoleValue> earlier = soleValueIn(key, **held);
    if (!earlier || earlier->expiry || !supersedes(*fresh, *earlier))
        return false;
    m_bytes += earlier->value.size(); // reading it has taken time, too
    return true;
}

// Notes the key, and returns true unless the batch has it. Only a key whose bit is taken needs a search.
bool FreshWrites::noteIfNew(const Key& key)
{
    const size_t bit = checksumOf(key.bytes()) % m_offered.size();
    if (m_offered.test(bit))
        return std::ranges::count(m_batch.objects, key, &WriteBatch::ObjectChange::key) == 0;
    m_offered.set(bit);
    return true;
}

bool FreshWrites::add(Slot at, const Key& key, const QByteArray& setOrDelta)
{
    if (!m_hasRoom || m_bytes >= SetMerger::mostBytesMerged || m_records.actor.isSpent() ||
        m_records.hints.holds(key) || !noteIfNew(key))
        return false;
    if (replacesOwnCopy(at, key, setOrDelta)) {
        m_batch.putObject(at, key, setOrDelta, true);
        m_records.siblings.note(key, 0, 1);
        m_bytes += setOrDelta.size();
        return true;
    }
    Result<HeldSet> held = m_records.latest(at, key);
    if (!held || held->wasUnsound)
        return false;
    const auto withBytes = [&](SiblingSet set) { return DecodedSet{setOrDelta, std::move(set)}; };
    const Result<DecodedSet> fresh = isDelta(setOrDelta)
                                         ? SetMerger::rebuild(key, setOrDelta, *held)
                                         : SiblingSet::decode(key, setOrDelta).transform(withBytes);
    if (!fresh || hasLostDotsOf(m_minter, held->set, fresh->set) ||
        m_merger.m_dots.hasForgotten(key, held->set, fresh->set))
        return false;
    const Result<qsizetype> added = m_merger.addMerge(m_batch, at, key, *fresh, *held);
    m_bytes += added.value_or(0);
    return added.has_value();
}

// Even an empty batch goes to the store, because the sets that the keys already have may not be durable yet.
void FreshWrites::commit(Store::WriteDone done)
{
    if (isMutant(Mutant::AckBatchBeforeCommit))
        std::exchange(done, nullptr)({});
    m_records.commit(std::move(m_batch), std::move(done));
}

} // namespace ringmaster
