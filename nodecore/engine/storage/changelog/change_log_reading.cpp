// SPDX-License-Identifier: GPL-3.0-or-later
// ChangeLog: answers readers.
#include "nodecore/base/mutant.h"
#include "nodecore/engine/storage/changelog/change_log.h"
#include "nodecore/engine/version/sibling_set.h"

namespace ringmaster {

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
