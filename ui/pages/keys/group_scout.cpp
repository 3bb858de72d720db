// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/group_scout.h"

#include "nodecore/client/listing/sorted_keys.h"

namespace ringmaster {

namespace {

// Returns the rest of the range, without the group in which the page ends.
ClientRange rangeAfterGroup(ClientRange range, const ClientRangePage& page)
{
    const std::optional<QByteArray> group =
        page.items.isEmpty() ? std::nullopt
                             : SortedKeys::groupOf(page.items.last().key.bytes(), range.prefix);
    range.cursor = group ? QString() : page.nextCursor;
    if (group)
        range.start = *KeyInterval::withPrefix(*group).end; // a separator is not the highest byte
    return range;
}

} // namespace

void GroupScout::explore(const QByteArray& prefix, const QList<QUrl>& nodes)
{
    if (m_explored.contains(prefix))
        return;
    m_explored.insert(prefix);
    if (m_client)
        m_client->setNodes(nodes);
    else
        m_client = std::make_unique<NodeClient>(nodes);
    step({.prefix = prefix, .detail = RangeRequest::Detail::Names, .limit = keysPerStep}, mostSteps);
}

void GroupScout::reset()
{
    m_client.reset();
    m_explored.clear();
}

void GroupScout::step(const ClientRange& range, int stepsLeft)
{
    const auto take = [this, range, stepsLeft](const ClientResult<ClientRangePage>& page) {
        if (!page)
            return;
        QList<QByteArray> keys;
        for (const ClientRangePage::Item& item : page->items)
            keys.append(item.key.bytes());
        if (!page->nextCursor.isEmpty() && stepsLeft > 1)
            step(rangeAfterGroup(range, *page), stepsLeft - 1);
        Q_EMIT found(keys);
    };
    readRange(*m_client, range, m_client.get(), take);
}

} // namespace ringmaster
