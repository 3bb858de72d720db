// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/key_pages.h"

#include "app/ringctl/parts/await.h"

namespace ringmaster::ctl {

KeyPages::KeyPages(NodeClient& client, QByteArray prefix, AtGap atGap)
    : m_client(client)
    , m_request{.prefix = std::move(prefix), .atGap = atGap}
{}

ClientResult<QList<QByteArray>> KeyPages::next(int limit)
{
    m_request.limit = limit;
    const auto listed =
        await<ListedPage>([&](QObject* context, auto done) { listPage(m_client, m_request, context, done); });
    if (!listed)
        return tl::make_unexpected(listed.error());
    m_request.cursor = listed->page.nextCursor;
    m_atEnd = m_request.cursor.isEmpty();
    m_gaps.add(listed->gaps);
    return listed->page.keys;
}

} // namespace ringmaster::ctl
