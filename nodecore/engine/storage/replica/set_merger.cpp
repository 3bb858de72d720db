// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/replica/set_merger.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/storage/version_history.h"
#include "nodecore/engine/version/crdt/writing.h"
#include "nodecore/engine/version/delta.h"

#include <QSet>

namespace ringmaster {

namespace {

// Returns the approximate size of the encoded set without encoding it.
qsizetype sizeOf(const SiblingSet& set)
{
    qsizetype bytes = 0;
    for (const Sibling& sibling : set.allSiblings())
        bytes += sibling.value.size();
    return bytes;
}

} // namespace

Result<DecodedSet> SetMerger::decodeReceived(const Key& key, const QByteArray& encoded)
{
    Result<SiblingSet> set = SiblingSet::decode(key, encoded);
    if (set)
        return DecodedSet{encoded, std::move(*set)};
    m_records.integrity.foundDamagedMessage(key, QStringLiteral("to be merged"));
    return std::unexpected(set.error());
}

Result<DecodedSet> SetMerger::rebuild(const Key& key, const QByteArray& delta, const HeldSet& held)
{
    if (std::optional<Rebuilt> whole = applyDelta(key, delta, held.set))
        return DecodedSet{std::move(whole->bytes), std::move(whole->set), whole->hash};
    return std::unexpected(needsWholeSet());
}

Result<DecodedSet> SetMerger::receive(const Key& key, const QByteArray& setOrDelta)
{
    if (!isDelta(setOrDelta))
        return decodeReceived(key, setOrDelta);
    return rebuild(key, setOrDelta, m_records.latest(m_records.slot(key), key).value_or(HeldSet()));
}

void SetMerger::merge(const Key& key, const QByteArray& encoded, Store::WriteDone done)
{
    if (const Result<DecodedSet> received = decodeReceived(key, encoded))
        merge(key, *received, std::move(done));
    else
        done(std::unexpected(received.error()));
}

void SetMerger::merge(const Key& key, const DecodedSet& received, Store::WriteDone done)
{
    mergeIn({}, key, received, std::move(done));
}

void SetMerger::mergeIn(WriteBatch changes, const Key& key, const DecodedSet& received, Store::WriteDone done)
{
    RecordBatch batch{std::move(changes), {}};
    const Result<qsizetype> added = addMerge(batch, key, received);
    if (!added)
        return done(std::unexpected(added.error()));
    if (isMutant(Mutant::AckMergeBeforeCommit)) {
        m_records.commit(std::move(batch), nullptr);
        return done({});
    }
    // If nothing has changed, the batch is empty. Its callback still runs after all earlier commits, because
    // the key's current set may not be durable yet.
    m_records.commit(std::move(batch), std::move(done));
}

void SetMerger::mergeAll(const std::vector<ReceivedSet>& received,
                         std::function<void(Result<MergedSets>)> done, qsizetype mostBytes)
{
    RecordBatch batch;
    MergedSets merged;
    qsizetype bytes = 0;
    QSet<Key> seen;
    for (const ReceivedSet& one : received) {
        if (merged.complete > 0 && bytes >= mostBytes)
            break;
        // A second set for the key would be merged with the stored one, without the first.
        if (seen.contains(one.key))
            return done(failure(ErrorCode::Malformed, QStringLiteral("A key occurs twice in one message.")));
        seen.insert(one.key);
        const Result<qsizetype> added =
            one.set.isEmpty() ? Result<qsizetype>(0)
                              : decodeReceived(one.key, one.set).and_then([&](const DecodedSet& set) {
                                    return addMerge(batch, one.key, set);
                                });
        if (added) {
            bytes += *added;
        } else if (added.error().code == ErrorCode::TooLarge || added.error().code == ErrorCode::Damaged) {
            merged.skipped.push_back(merged.complete);
            if (m_onSkipped && added.error().code == ErrorCode::TooLarge)
                m_onSkipped(one.key, added.error());
        } else {
            return done(std::unexpected(added.error()));
        }
        ++merged.complete;
    }
    const auto stored = [merged = std::move(merged), done = std::move(done)](const Result<void>& written) {
        if (written)
            done(merged);
        else
            done(std::unexpected(written.error()));
    };
    m_records.commit(std::move(batch), stored);
}

Result<qsizetype> SetMerger::addMerge(RecordBatch& batch, const Key& key, const DecodedSet& received)
{
    const Slot at = m_records.slot(key);
    Result<HeldSet> held = m_records.latest(at, key);
    if (!held)
        return std::unexpected(held.error());
    return addMerge(batch, at, key, received, *held);
}

Result<qsizetype> SetMerger::addMerge(RecordBatch& batch, Slot at, const Key& key, const DecodedSet& incoming,
                                      HeldSet& held)
{
    const std::vector<Sibling> versionsBefore =
        m_records.history ? held.set.allSiblings() : std::vector<Sibling>();
    const size_t before = held.set.siblingCount();
    bool changed = held.hasOtherBytes;
    const ActorId actor = m_actor.id();
    if (!isMutant(Mutant::KeepRolledBackActor) &&
        (m_actor.isSpent() || m_dots.hasForgotten(key, held.set, incoming.set))) {
        m_actor.markSpent();
        // This store may have minted some dots twice. Its own versions of them must not win over those that
        // other nodes hold.
        const bool isOlder = held.set.contradicts(incoming.set, actor) ||
                             held.set.counterOf(actor) < incoming.set.counterOf(actor);
        if (isOlder)
            crdt::takeBack(held.set, actor, incoming.set);
        changed |= isOlder;
    }
    if (isMutant(Mutant::MergeSkipsStates) && held.set.hasStates() &&
        !incoming.set.context().descends(held.set.context()))
        return incoming.bytes.size();
    std::vector<Dot> contradictions;
    const bool isNews = held.set.merge(incoming.set, &contradictions) || changed;
    m_records.integrity.foundContradictions(key, contradictions);
    if (isMutant(Mutant::MergeForgetsOwn))
        held.set = incoming.set;
    else if (!isNews)
        return incoming.bytes.size() + sizeOf(held.set);
    const auto healed = static_cast<ptrdiff_t>(batch.healed.size());
    const auto sideChanges = std::ssize(batch.side);
    const bool isIncoming = held.set == incoming.set && SiblingSet::hasChecksums(incoming.bytes);
    if (isIncoming)
        held.encoded = incoming.bytes;
    m_records.put(batch, at, key, held);
    if (isIncoming)
        batch.objects.back().hash = incoming.hash;
    const qsizetype bytes = batch.objects.back().bytes->size();
    if (bytes > m_maxSetBytes && isNews) {
        batch.objects.pop_back();
        batch.side.erase(batch.side.begin() + sideChanges, batch.side.end());
        batch.healed.erase(batch.healed.begin() + healed, batch.healed.end());
        return failure(
            ErrorCode::TooLarge,
            QStringLiteral("the siblings of the key have %1 bytes together, more than the limit (%2)")
                .arg(bytes)
                .arg(m_maxSetBytes));
    }
    m_records.siblings.note(key, before, held.set.siblingCount());
    return bytes + (m_records.history ? m_records.history->keep(batch, key, versionsBefore, held.set) : 0);
}

} // namespace ringmaster
