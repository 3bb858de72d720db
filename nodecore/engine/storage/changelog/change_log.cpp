// SPDX-License-Identifier: GPL-3.0-or-later
// ChangeLog: adds entries to batches, and follows their commits.
#include "nodecore/engine/storage/changelog/change_log.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/storage/replica.h"

#include <algorithm>

namespace ringmaster {

namespace {

// A write makes room for its own entries, but reads no more old ones than this. The upkeep removes the rest.
constexpr int mostTrimmedByWrite = 2048;

bool isLogged(const WriteBatch::ObjectChange& change)
{
    return change.bytes && !isReservedKey(change.key.bytes());
}

qsizetype bytesIn(const WriteBatch& batch)
{
    qsizetype bytes = 0;
    for (const WriteBatch::ObjectChange& change : batch.objects)
        bytes += change.key.bytes().size() + (change.bytes ? change.bytes->size() : 0);
    for (const WriteBatch::SideChange& change : batch.side)
        bytes += change.name.size() + (change.bytes ? change.bytes->size() : 0);
    return bytes;
}

} // namespace

ChangeLog::ChangeLog(Store& under, quint64 capacityBytes)
    : ForwardingStore(under)
    , m_capacity(capacityBytes)
{}

Result<std::unique_ptr<ChangeLog>> ChangeLog::open(Store& under, quint64 capacityBytes, Random& random)
{
    const auto storedBounds = under.side(SideTable::Meta, logBoundsName.toByteArray());
    const auto storedLineage = under.side(SideTable::Meta, logLineageName.toByteArray());
    if (!storedBounds || !storedLineage)
        return std::unexpected(storedBounds ? storedLineage.error() : storedBounds.error());
    std::unique_ptr<ChangeLog> log(new ChangeLog(under, capacityBytes));
    if (log->isOn() || *storedBounds || *storedLineage)
        ++log->m_lineageVersion;
    if (!log->isOn())
        return log;
    const auto bounds = LogBounds::decode(storedBounds->value_or(QByteArray()));
    const auto lineage = LogLineage::decode(storedLineage->value_or(QByteArray()));
    const bool continues = bounds && lineage;
    log->m_durable = log->m_latest = continues ? *bounds : LogBounds();
    log->m_lineage = continues ? *lineage : LogLineage(random.next());
    log->m_lineage.forgetBefore(log->m_durable.oldest.number);
    log->m_lineage.beginEpoch(random.next(), log->m_durable.end.number);
    return log;
}

void ChangeLog::start(std::function<bool(const Key&)> isHeldBack)
{
    m_isHeldBack = std::move(isHeldBack);
    continueUpkeep();
}

void ChangeLog::write(WriteBatch batch, WriteDone done)
{
    const bool hasChanges = isOn() && (batch.isRestoring || std::ranges::any_of(batch.objects, isLogged));
    if (!hasChanges && isLineageStored())
        return under().write(std::move(batch), std::move(done));
    const StoreHealth storeHealth = health();
    // The store would refuse this batch. Refusing it here, in order, keeps it from using up numbers.
    if (storeHealth.state == StoreHealth::State::ReadOnly && batch.storesValue()) {
        const Error full{ErrorCode::ReadOnly, storeHealth.reason};
        return under().write({}, [this, full, done = std::move(done)](const Result<void>& stored) {
            if (done)
                done(std::unexpected(stored ? full : stored.error()));
            if (stored)
                continueUpkeep();
        });
    }
    Pending pending;
    pending.isRestoring = batch.isRestoring;
    pending.done = std::move(done);
    if (hasChanges) {
        const quint64 limit = limitFor(storeHealth);
        const quint64 offsetBefore = m_latest.end.offset;
        pending.keys = appendEntries(batch);
        trim(batch, limit, {.entries = mostTrimmedByWrite, .bytes = m_latest.end.offset - offsetBefore});
    }
    submit(std::move(batch), std::move(pending));
}

std::vector<Key> ChangeLog::appendEntries(WriteBatch& batch)
{
    std::vector<Key> keys;
    // Every store accepts a batch of this size.
    qsizetype room = SetMerger::maxSetBytes - bytesIn(batch);
    for (const WriteBatch::ObjectChange& change : batch.objects) {
        if (!isLogged(change) || SiblingSet::verify(change.key, *change.bytes) != Soundness::Sound)
            continue;
        const ChangeEntry entry{.at = m_latest.end,
                                .slot = change.slot,
                                .key = change.key,
                                .set = change.bytes->size() <= room ? *change.bytes : QByteArray()};
        batch.put(SideTable::Changes, ChangeEntry::nameOf(entry.at.number), entry.encoded(m_lineage.logId()));
        room -= static_cast<qsizetype>(entry.cost());
        m_latest.end = entry.end();
        keys.push_back(change.key);
    }
    return keys;
}

void ChangeLog::submit(WriteBatch batch, Pending pending)
{
    if (isOn()) {
        batch.put(SideTable::Meta, logBoundsName.toByteArray(), m_latest.encoded());
        if (!isLineageStored())
            batch.put(SideTable::Meta, logLineageName.toByteArray(), m_lineage.encoded());
    } else if (!isLineageStored()) {
        batch.remove(SideTable::Meta, logBoundsName.toByteArray());
        batch.remove(SideTable::Meta, logLineageName.toByteArray());
    }
    pending.bounds = m_latest;
    pending.lineageVersion = m_lineageVersion;
    m_pending.push_back(std::move(pending));
    under().write(std::move(batch), [this](const Result<void>& stored) { finish(stored); });
}

void ChangeLog::finish(const Result<void>& stored)
{
    const Pending batch = std::move(m_pending.front());
    m_pending.pop_front();
    if (batch.isUpkeep)
        m_isUpkeepPending = false;
    if (stored)
        m_storedLineageVersion = batch.lineageVersion;
    else if (m_pending.empty())
        m_latest = m_durable; // no reader has seen these numbers
    else if (!batch.isUpkeep) // a later batch may move the bounds past entries that this one had trimmed
        m_sweptUpTo = QByteArray();
    // The callback comes first, because the replica decides in it whether a key is held back.
    if (batch.done)
        batch.done(stored);
    if (!stored)
        return;
    noteExceptions(batch);
    m_durable = batch.bounds;
    if (!batch.keys.empty() || batch.isRestoring)
        notifyListeners();
    continueUpkeep();
}

void ChangeLog::noteExceptions(const Pending& committed)
{
    using Kind = LogLineage::Exception::Kind;
    const auto note = [this](LogLineage::Exception exception) {
        m_lineage.forgetBefore(m_durable.oldest.number);
        m_lineage.add(exception);
        ++m_lineageVersion;
    };
    quint64 number = committed.bounds.end.number - committed.keys.size();
    if (number > m_durable.end.number)
        note({Kind::Refused, m_durable.end.number, number});
    for (const Key& key : committed.keys) {
        if (m_isHeldBack && m_isHeldBack(key))
            note({Kind::HeldBack, number, number + 1});
        ++number;
    }
}

ChangeFeed::Subscription ChangeLog::subscribe(std::function<void()> listener)
{
    std::erase_if(m_listeners, [](const Subscription::weak_type& each) { return each.expired(); });
    auto subscription = std::make_shared<const std::function<void()>>(std::move(listener));
    m_listeners.push_back(subscription);
    return subscription;
}

void ChangeLog::notifyListeners()
{
    const auto listeners = m_listeners; // a listener may subscribe
    for (const Subscription::weak_type& each : listeners) {
        if (const Subscription listener = each.lock())
            (*listener)();
    }
}

} // namespace ringmaster
