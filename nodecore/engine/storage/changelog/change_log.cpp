// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/changelog/change_log.h"

#include "nodecore/base/mutant.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/version/sibling_set.h"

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

// ---- adding entries and following their commits ----------------------------------------------------------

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

// ---- keeping the capacity, and deleting entries that belong to no log ------------------------------------

// On a full disk, deletes live on the store's reserve. The log may be what has filled the disk, so it gives
// up its older half. A small log may still grow.
quint64 ChangeLog::limitFor(const StoreHealth& storeHealth)
{
    constexpr quint64 leastLimit = 1024 * 1024;
    if (storeHealth.state == StoreHealth::State::Ok && !storeHealth.isNearlyFull)
        m_limitWhileFull.reset();
    else if (!m_limitWhileFull)
        m_limitWhileFull = std::min(m_capacity, std::max(m_latest.bytes() / 2, leastLimit));
    return m_limitWhileFull.value_or(m_capacity);
}

// Only durable entries are trimmed, so that the oldest position never passes the newest one.
bool ChangeLog::exceeds(quint64 limit) const
{
    return m_latest.bytes() > limit && m_latest.oldest.number < m_durable.end.number;
}

void ChangeLog::trim(WriteBatch& batch, quint64 limit, Removal most)
{
    LogMark& oldest = m_latest.oldest;
    const quint64 enough = oldest.offset + most.bytes;
    for (int left = most.entries; left > 0 && oldest.offset < enough && exceeds(limit); --left) {
        const QByteArray name = ChangeEntry::nameOf(oldest.number);
        // An entry that the store cannot read is left behind: the store would refuse the batch that removes
        // it.
        const std::optional<QByteArray> bytes = side(SideTable::Changes, name).value_or(std::nullopt);
        if (bytes)
            batch.remove(SideTable::Changes, name);
        // The next sound entry corrects the offset after a missing or damaged one.
        const auto entry =
            ChangeEntry::decode(bytes.value_or(QByteArray()), m_lineage.logId(), oldest.number);
        oldest = entry ? entry->end() : LogMark{oldest.number + 1, oldest.offset};
    }
    if (oldest.number == m_durable.end.number)
        oldest = m_durable.end;
}

// Each write to a full log trims it, and cannot wait. So the next entries to go are loaded in advance.
void ChangeLog::loadOldest()
{
    constexpr qsizetype bytesAhead = 512 * 1024;
    const int ahead = entriesIn(1024, bytesAhead);
    const quint64 first = std::max(m_loadedUpTo, m_latest.oldest.number);
    if (m_latest.bytes() <= m_capacity / 8 * 7 || first > m_latest.oldest.number + quint64(ahead))
        return;
    m_loadedUpTo = first + quint64(ahead);
    loadEntries(first, ahead, 2 * bytesAhead, [] {});
}

// Scans one entry at a time, because a scan has no limit in bytes.
void ChangeLog::sweep(WriteBatch& batch, Removal most)
{
    const QByteArray firstKept = ChangeEntry::nameOf(m_latest.oldest.number);
    const QByteArray endOfKept = ChangeEntry::nameOf(m_latest.end.number);
    quint64 bytes = 0;
    for (int left = most.entries; left > 0 && bytes < most.bytes && m_sweptUpTo; --left) {
        const auto found = sideScan(SideTable::Changes, *m_sweptUpTo, 1);
        if (!found || found->empty() || found->front().name <= *m_sweptUpTo)
            return m_sweptUpTo.reset();
        const SideEntry& entry = found->front();
        if (entry.name >= firstKept && entry.name < endOfKept) {
            m_sweptUpTo = std::max(entry.name, ChangeEntry::nameOf(m_latest.end.number - 1));
            continue;
        }
        batch.remove(SideTable::Changes, entry.name);
        bytes += static_cast<quint64>(entry.bytes.size());
        m_sweptUpTo = entry.name;
    }
}

// Writes one small batch at a time; the commit of each starts the next one.
void ChangeLog::continueUpkeep()
{
    constexpr Removal step{.entries = 256, .bytes = 1024 * 1024};
    loadOldest();
    if (m_isUpkeepPending)
        return;
    const quint64 limit = limitFor(health());
    const bool mustTrim = exceeds(limit);
    WriteBatch batch;
    if (mustTrim)
        trim(batch, limit, step);
    else if (m_sweptUpTo)
        sweep(batch, step);
    if (!mustTrim && batch.side.empty() && isLineageStored())
        return;
    m_isUpkeepPending = true;
    Pending pending;
    pending.isUpkeep = true;
    submit(std::move(batch), std::move(pending));
}

// ---- answering readers -----------------------------------------------------------------------------------

std::optional<FeedGap> ChangeLog::gapAfter(FeedPosition position) const
{
    if (position.number < m_latest.oldest.number)
        return FeedGap{FeedGap::Cause::Trimmed, newest()};
    if (position.number > m_durable.end.number || position != m_lineage.positionAt(position.number))
        return FeedGap{FeedGap::Cause::OtherHistory, newest()};
    return std::nullopt;
}

// Looks the entry up by its name instead of scanning, so that the store answers from memory for recent ones.
std::optional<ChangeEntry> ChangeLog::entryAt(quint64 number)
{
    const auto bytes = side(SideTable::Changes, ChangeEntry::nameOf(number));
    return bytes && *bytes ? ChangeEntry::decode(**bytes, m_lineage.logId(), number) : std::nullopt;
}

// Returns no bytes if the key is gone or its copy is damaged. Its tombstone, or its repair, is a later
// change.
QByteArray ChangeLog::currentSetOf(const ChangeEntry& entry)
{
    const auto set = durableObject(entry.slot, entry.key);
    return set && *set && SiblingSet::verify(entry.key, **set) == Soundness::Sound ? **set : QByteArray();
}

std::expected<FeedPage, FeedGap> ChangeLog::read(FeedPosition after, int maxChanges, qsizetype maxBytes)
{
    if (isMutant(Mutant::HideLogGaps) && gapAfter(after))
        after = newest();
    if (const auto gap = gapAfter(after))
        return std::unexpected(*gap);
    FeedPage page;
    quint64 number = after.number;
    qsizetype bytes = 0;
    bool mustWait = false;
    for (int left = maxChanges; left > 0 && bytes < maxBytes && number < m_durable.end.number; --left) {
        const auto exception = m_lineage.exceptionAt(number);
        if (exception && exception->kind == LogLineage::Exception::Kind::Refused) {
            number = exception->end;
            continue;
        }
        std::optional<ChangeEntry> entry = entryAt(number);
        if (!entry && number == after.number)
            return std::unexpected(FeedGap{FeedGap::Cause::Damaged, newest()});
        if (!entry)
            break; // the next read reports the gap
        // The logged set is missing or must not be shown. The key's current set includes all that is left of
        // it.
        if (exception || entry->set.isEmpty()) {
            mustWait = m_isHeldBack && m_isHeldBack(entry->key);
            if (mustWait)
                break;
            entry->set = currentSetOf(*entry);
        }
        ++number;
        bytes += entry->key.bytes().size() + entry->set.size();
        if (!entry->set.isEmpty())
            page.changes.push_back(
                {m_lineage.positionAt(number), std::move(entry->key), std::move(entry->set)});
    }
    page.next = m_lineage.positionAt(number);
    page.hasMore = number < m_durable.end.number && !mustWait;
    return page;
}

int ChangeLog::entriesIn(int maxChanges, qsizetype maxBytes) const
{
    const quint64 average = m_latest.bytes() / (m_latest.end.number - m_latest.oldest.number + 1) + 1;
    return static_cast<int>(std::min(quint64(maxChanges), 2 * quint64(maxBytes) / average + 1));
}

void ChangeLog::touchEntries(StoreReader& reader, quint64 first, int count, qsizetype maxBytes) const
{
    const quint64 end = std::min(first + quint64(count), m_durable.end.number);
    qsizetype left = 2 * maxBytes; // a reader counts only keys and sets
    for (quint64 number = std::max(first, m_latest.oldest.number); number < end && left > 0; ++number) {
        const auto entry = reader.side(SideTable::Changes, ChangeEntry::nameOf(number));
        left -= entry && *entry ? (*entry)->size() : 0;
    }
}

// One scan reads far fewer pages than a look-up for each entry.
void ChangeLog::loadEntries(quint64 first, int maxChanges, qsizetype maxBytes, std::function<void()> then)
{
    const QByteArray after = first == 0 ? QByteArray() : ChangeEntry::nameOf(first - 1);
    const int count = entriesIn(maxChanges, maxBytes);
    m_preloader.load(
        [after, count](StoreReader& reader) { (void)reader.sideScan(SideTable::Changes, after, count); },
        [this, first, count, maxBytes, then = std::move(then)] {
            touchEntries(*this, first, count, maxBytes);
            then();
        });
}

bool ChangeLog::mustLoad(FeedPosition after, int maxChanges, qsizetype maxBytes)
{
    return !gapAfter(after) && !isLoaded([&](StoreReader& reader) {
        touchEntries(reader, after.number, entriesIn(maxChanges, maxBytes), maxBytes);
    });
}

ChangeFeed::Subscription ChangeLog::load(FeedPosition after, int maxChanges, qsizetype maxBytes,
                                         std::function<void()> loaded)
{
    auto subscription = std::make_shared<const std::function<void()>>(std::move(loaded));
    loadEntries(after.number, maxChanges, maxBytes, [weak = Subscription::weak_type(subscription)] {
        if (const Subscription listener = weak.lock())
            (*listener)();
    });
    return subscription;
}

FeedBacklog ChangeLog::backlog(FeedPosition after)
{
    LogMark from = m_latest.oldest;
    if (!gapAfter(after) && after.number > from.number) {
        const auto exception = m_lineage.exceptionAt(after.number);
        const bool isRefused = exception && exception->kind == LogLineage::Exception::Kind::Refused;
        const quint64 number = isRefused ? exception->end : after.number;
        if (number == m_durable.end.number)
            return {};
        const auto entry = entryAt(number);
        from = entry ? entry->at : LogMark{number, from.offset};
    }
    return {.changes = m_durable.end.number - from.number - m_lineage.refusedFrom(from.number),
            .bytes = m_durable.end.offset - from.offset};
}

} // namespace ringmaster
