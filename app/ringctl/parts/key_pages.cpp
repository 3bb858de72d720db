// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/key_pages.h"

#include "app/ringctl/parts/await.h"
#include "nodecore/client/listing/range_calls.h"
#include "nodecore/protocol/index_budget.h"

namespace ringmaster::ctl {

KeyPages::KeyPages(NodeClient& client, QByteArray prefix, AtGap atGap, Order order)
    : m_client(client)
    , m_request{.prefix = std::move(prefix), .atGap = atGap}
    , m_indexBudget(order == Order::Any ? indexBudget(m_request.prefix) : 0)
{}

ClientResult<QList<QByteArray>> KeyPages::next(int limit)
{
    return m_indexBudget > 0 ? nextFromIndex(limit) : nextFromRing(limit);
}

ClientResult<QList<QByteArray>> KeyPages::nextFromIndex(int limit)
{
    const ClientRange range{.prefix = m_request.prefix,
                            .detail = RangeRequest::Detail::Names,
                            .limit = limit,
                            .cursor = m_indexCursor};
    const auto page = await<ClientRangePage>(
        [&](QObject* context, auto done) { readRange(m_client, range, context, done); });
    if (!page) {
        // Do not wait twice for silent nodes, and do not spend two attempts on a wrong password.
        if (page.error().status == 0 || page.error().word == ErrorWord::Unauthenticated)
            return tl::make_unexpected(page.error());
        m_indexBudget = 0;
        return nextFromRing(limit);
    }
    m_indexBudget -= limit;
    m_indexCursor = page->nextCursor;
    m_atEnd = m_indexCursor.isEmpty();
    QList<QByteArray> keys;
    for (const ClientRangePage::Item& item : page->items)
        keys.append(item.key.bytes());
    if (!keys.isEmpty())
        m_lastFromIndex = keys.last();
    return keys;
}

ClientResult<QList<QByteArray>> KeyPages::nextFromRing(int limit)
{
    m_request.limit = limit;
    auto listed =
        await<ListedPage>([&](QObject* context, auto done) { listPage(m_client, m_request, context, done); });
    if (!listed)
        return tl::make_unexpected(listed.error());
    m_request.cursor = listed->page.nextCursor;
    m_atEnd = m_request.cursor.isEmpty();
    m_gaps.add(listed->gaps);
    listed->page.keys.removeIf([this](const QByteArray& key) { return key <= m_lastFromIndex; });
    return listed->page.keys;
}

} // namespace ringmaster::ctl
