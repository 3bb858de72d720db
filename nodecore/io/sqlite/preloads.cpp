// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/preloads.h"

#include "nodecore/base/mutant.h"
#include "nodecore/io/os/wait_watch.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

Preloads::Preloads(StoreContent store, const QString& databasePath, ReaderPool::Later later)
    : m_store(store)
    , m_isSimulated(later != nullptr)
    , m_readers(SideReader::sourceAt(databasePath, store.disk.manifest()), std::move(later))
{
    m_dropReleased.setSingleShot(true);
    m_dropReleased.setInterval(std::chrono::seconds(2));
    m_dropReleased.callOnTimeout([this] {
        if (m_waiting.empty())
            m_store.disk.loaded().dropAll();
        else
            m_store.disk.loaded().dropReleased();
    });
}

RehearsalReader::Misses Preloads::missesOf(const Rehearsal& reads) const
{
    RehearsalReader::Misses misses = RehearsalReader::missesOf(reads, m_store);
    // The gauge may be out of date, and a long batch would find that out too late. So readers try a sample.
    constexpr size_t sample = 4;
    if (!isSlow())
        misses.records.resize(misses.records.size() > firstLoads ? sample : 0);
    return misses;
}

bool Preloads::isLoaded(const Rehearsal& reads) const
{
    const RehearsalReader::Misses misses = missesOf(reads);
    return misses.records.empty() && misses.ranges.empty();
}

void Preloads::add(Preload request)
{
    if (m_waiting.size() >= maxWaiting)
        return request.then();
    const auto waiter = m_waiting.emplace(m_waiting.end());
    waiter->request = std::move(request);
    waiter->folds = m_folds;
    beginRound(waiter);
}

void Preloads::foldEnded(quint64 seq)
{
    m_foldedSeq = seq;
    ++m_foldsHeld;
    settleFolds();
}

void Preloads::settleFolds()
{
    if (m_foldsHeld <= (m_setBack > 0 ? maxFoldsHeld : 0))
        return;
    m_foldsHeld = 0;
    ++m_folds;
    m_store.disk.loaded().dropAll();
    m_store.memtable.markFolded(m_foldedSeq);
}

bool Preloads::isCurrent(const Waiter& waiter) const
{
    return waiter.folds == m_folds || isMutant(Mutant::LateReadHidesWrite);
}

void Preloads::beginRound(Waiting waiter)
{
    if (std::exchange(waiter->folds, m_folds) != m_folds) {
        m_setBack += std::exchange(waiter->isSetBack, true) ? 0 : 1;
        waiter->asked.clear();
        waiter->bytesLeft = maxBytesOfOne;
    }
    if (waiter->request.owner.expired() || waiter->rounds == maxRounds || waiter->bytesLeft <= 0)
        return finish(waiter);
    RehearsalReader::Misses misses = missesOf(waiter->request.reads);
    if (const auto first = waiter->asked.begin(); !isSlow() && !m_store.disk.gauge().mayBeSlow() &&
                                                  first != waiter->asked.end() &&
                                                  std::get<Shape>(*first) == Shape::Record)
        misses.records.clear(); // the sample was fast; one that leaves a doubt is followed by another
    const size_t most = std::min(firstLoads << std::min(waiter->rounds, 8), mostLoads);
    const auto isTaken = [&](Shape shape, segments::Place place) {
        return waiter->loading < most &&
               waiter->asked.emplace(shape, place.area, place.name.toByteArray()).second;
    };
    for (RangeLoad& range : misses.ranges) {
        if (isTaken(Shape::Range, range.range.after.place()))
            load(waiter, std::move(range));
    }
    const auto kind =
        misses.records.size() > 2 * firstLoads ? ReaderPool::Kind::Bulk : ReaderPool::Kind::Urgent;
    for (KeyedReader::Name& record : misses.records) {
        if (isTaken(Shape::Record, {record.area, record.name}))
            load(waiter, std::move(record), kind);
    }
    ++waiter->rounds;
    if (waiter->loading == 0)
        finish(waiter);
}

void Preloads::load(Waiting waiter, KeyedReader::Name record, ReaderPool::Kind kind)
{
    ++waiter->loading;
    m_readers.run(
        kind, [this, waiter, owner = waiter->request.owner, record = std::move(record)](SideReader& reader) {
            const bool isWanted = waiter->bytesLeft > 0 && !owner.expired();
            const WaitWatch watch;
            std::optional<Value> value = isWanted ? reader.read(record.area, record.name) : std::nullopt;
            waiter->bytesLeft -= value ? value->bytes.size() : 0;
            return [this, waiter, record, value = std::move(value), waited = watch.waited()] {
                if (value)
                    m_store.disk.countPreloaded(*value, waited);
                if (value && isCurrent(*waiter) && m_store.memtable.find(record.area, record.name) == nullptr)
                    m_store.memtable.addClean(record.area, record.name, *value);
                loadEnded(waiter);
            };
        });
}

void Preloads::load(Waiting waiter, RangeLoad range)
{
    // A scan misses again if the memtable hides rows, of which there may be many.
    range.rows += (size_t{4} << std::min(waiter->rounds, 10)) - 4;
    for (Area slot = range.range.after.place().area; slot <= range.range.last && isSlot(slot); ++slot)
        range.emptySlots.push_back(m_store.slots[slot].objects == 0);
    ++waiter->loading;
    waiter->holdsRanges = true;
    const bool isSingleRead = range.range.side && waiter->loading == 1;
    m_readers.run(
        isSingleRead ? ReaderPool::Kind::Urgent : ReaderPool::Kind::Bulk,
        [this, waiter, owner = waiter->request.owner, range = std::move(range)](SideReader& reader) {
            const bool isWanted = waiter->bytesLeft > 0 && !owner.expired();
            const WaitWatch watch;
            std::optional<LoadedRange> loaded = isWanted ? reader.read(range) : std::nullopt;
            waiter->bytesLeft -= loaded ? loaded->bytes : 0;
            return [this, waiter, loaded = std::move(loaded), waited = watch.waited()]() mutable {
                if (loaded && loaded->range.side)
                    m_store.disk.countWait(waited);
                if (loaded && isCurrent(*waiter))
                    m_store.disk.loaded().add(&*waiter, std::move(*loaded));
                loadEnded(waiter);
            };
        });
}

void Preloads::loadEnded(Waiting waiter)
{
    if (--waiter->loading > 0)
        return;
    beginRound(waiter);
    settleFolds();
    m_store.memtable.trim();
}

void Preloads::finish(Waiting waiter)
{
    if (!waiter->request.owner.expired())
        waiter->request.then();
    if (waiter->holdsRanges) {
        m_store.disk.loaded().release(&*waiter);
        if (!m_isSimulated && !m_dropReleased.isActive())
            m_dropReleased.start();
    }
    m_setBack -= waiter->isSetBack ? 1 : 0;
    m_waiting.erase(waiter);
}

} // namespace ringmaster
