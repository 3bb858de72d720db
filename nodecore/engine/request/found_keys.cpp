// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/found_keys.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr auto isBefore = [](const auto& a, const auto& b) { return isListedBefore(a, b); };

} // namespace

bool goesBack(const wire::KeysReply& reply, const wire::KeysRequest& request)
{
    const ListedUpTo start{request.slot.value, request.after};
    return (reply.more && !(start < ListedUpTo{reply.nextSlot.value, reply.nextAfter})) ||
           std::ranges::any_of(reply.items, [&start](const auto& item) { return start.covers(item); });
}

FoundKeys::FoundKeys(Slot last)
    : m_reached{last.value + 1, std::nullopt}
{}

FoundKeys::FoundKeys(const wire::KeysReply& reply, Slot last)
    : m_items(reply.items)
    , m_reached{last.value + 1, std::nullopt}
{
    if (reply.more)
        m_reached = std::min(m_reached, {reply.nextSlot.value, reply.nextAfter});
    if (!std::ranges::is_sorted(m_items, isBefore))
        std::ranges::sort(m_items, isBefore);
    dropSurplus();
}

void FoundKeys::merge(const FoundKeys& other)
{
    const auto added = m_items.insert(m_items.end(), other.m_items.begin(), other.m_items.end());
    std::ranges::inplace_merge(m_items, added, isBefore);
    m_reached = std::min(m_reached, other.m_reached);
    dropSurplus();
}

void FoundKeys::append(const FoundKeys& next)
{
    m_items.insert(m_items.end(), next.m_items.begin(), next.m_items.end());
    m_reached = next.m_reached;
}

void FoundKeys::keepFirst(size_t count)
{
    if (m_items.size() <= count)
        return;
    m_items.erase(m_items.begin() + static_cast<ptrdiff_t>(count), m_items.end());
    m_reached = {m_items.back().slot.value, m_items.back().key};
}

void FoundKeys::dropSurplus()
{
    std::erase_if(m_items, [this](const auto& item) { return !m_reached.covers(item); });
    m_items.erase(std::ranges::unique(m_items).begin(), m_items.end());
}

} // namespace ringmaster
