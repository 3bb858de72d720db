// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/dropwizard/dump.h"

namespace ringmaster::dropwizard {

Dump::Dump(const ClientKeys& keys, std::function<bool()> isWanted, Callback done)
    : m_service(keys)
    , m_isWanted(std::move(isWanted))
    , m_done(std::move(done))
{}

void Dump::start(const ClientKeys& keys, Partitioner partitioner, std::function<bool()> isWanted,
                 Callback done)
{
    const std::shared_ptr<Dump> dump(new Dump(keys, std::move(isWanted), std::move(done)));
    dump->list({partitioner, {}, {}, mostKeys}, mostPages);
}

void Dump::list(ClientKeys::Listing listing, int pagesLeft)
{
    m_service.keys(listing, [self = shared_from_this(), listing,
                             pagesLeft](const RequestResult<PageOfKeys>& page) mutable {
        if (!page)
            return self->m_done(std::unexpected(page.error().error));
        self->m_keys.insert(self->m_keys.end(), page->keys.begin(), page->keys.end());
        listing.limit -= static_cast<int>(page->keys.size());
        if (page->next && listing.limit > 0 && pagesLeft > 1 && self->m_isWanted()) {
            listing.from = *page->next;
            return self->list(listing, pagesLeft - 1);
        }
        self->m_held.isWhole = !page->next;
        self->proceed();
    });
}

// A placement may be answered before the call returns. The loop goes on then; a recursion would be as deep as
// there are keys.
void Dump::proceed()
{
    while (m_next < m_keys.size() && m_bytes < mostBytes) {
        if (!m_isWanted())
            return;
        enum class Answer : quint8 { Awaited, AtOnce, Later };
        const auto answer = std::make_shared<Answer>(Answer::Awaited);
        m_service.placement(m_keys[m_next++],
                            [self = shared_from_this(), answer](const Result<PlacementView>& view) {
                                if (view)
                                    self->take(*view);
                                if (*answer == Answer::Later)
                                    return self->proceed();
                                *answer = Answer::AtOnce;
                            });
        if (*answer == Answer::Awaited) {
            *answer = Answer::Later;
            return;
        }
    }
    m_held.isWhole = m_held.isWhole && m_next == m_keys.size();
    m_done(std::move(m_held));
}

void Dump::take(const PlacementView& view)
{
    const Key& key = m_keys[m_next - 1];
    for (const PlacementReplica& replica : view.preferenceList) {
        if (!replica.set.hasValue())
            continue;
        for (const Sibling& sibling : *replica.siblings)
            m_bytes += sibling.value.size();
        m_held.byNode[replica.node].emplace(key, replica.set);
    }
}

} // namespace ringmaster::dropwizard
