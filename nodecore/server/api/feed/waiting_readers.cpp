// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/feed/waiting_readers.h"

#include <algorithm>
#include <iterator>
#include <memory>
#include <utility>

namespace ringmaster {

void WaitingReaders::add(FeedReader reader)
{
    if (m_size++ == 0)
        m_front = reader.position;
    std::vector<FeedReader>& readers = m_byPrefix[reader.prefix];
    readers.push_back(std::move(reader));
}

// The last prefix that is not after the key either begins the key, or shows how long the longest such prefix
// can be.
template <class Visit>
void WaitingReaders::forEachPrefixOf(QByteArrayView key, Visit visit) const
{
    for (auto end = m_byPrefix.upper_bound(key); end != m_byPrefix.begin();) {
        const QByteArray& candidate = std::prev(end)->first;
        if (key.startsWith(candidate)) {
            visit(candidate);
            --end;
        } else {
            key = key.first(std::ranges::mismatch(key, candidate).in1 - key.begin());
            end = m_byPrefix.upper_bound(key);
        }
    }
}

void WaitingReaders::take(FeedReader& reader, std::vector<FeedReader>& taken)
{
    if (reader.position.number < m_front.number)
        reader.position = m_front;
    taken.push_back(std::move(reader));
    --m_size;
}

std::vector<FeedReader> WaitingReaders::dispatch(const FeedPage& page, const FeedJson& json)
{
    std::map<QByteArray, QByteArrayList> changesByPrefix;
    for (const KeyChange& change : page.changes) {
        QByteArray text;
        forEachPrefixOf(change.key.bytes(), [&](const QByteArray& prefix) {
            if (text.isEmpty())
                text = json.textOf(change);
            changesByPrefix[prefix].append(text);
        });
    }
    std::vector<FeedReader> taken;
    for (auto& [prefix, changes] : changesByPrefix) {
        const auto text =
            std::make_shared<const FeedText>(FeedText{std::move(changes), page.next, page.hasMore});
        const auto group = m_byPrefix.extract(prefix);
        for (FeedReader& reader : group.mapped()) {
            if (reader.position.number <= m_front.number && text->changes.size() <= reader.limit)
                reader.dispatched = text;
            take(reader, taken);
        }
    }
    m_front = page.next;
    return taken;
}

std::vector<FeedReader> WaitingReaders::takeIf(const std::function<bool(const FeedReader&)>& isWanted)
{
    std::vector<FeedReader> taken;
    for (auto group = m_byPrefix.begin(); group != m_byPrefix.end();) {
        std::vector<FeedReader>& readers = group->second;
        for (FeedReader& reader : readers) {
            if (isWanted(reader))
                take(reader, taken);
        }
        std::erase_if(readers, [](const FeedReader& reader) { return !reader.sink; });
        group = readers.empty() ? m_byPrefix.erase(group) : std::next(group);
    }
    return taken;
}

} // namespace ringmaster
