// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/merging/order_checker.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

namespace {

// The beginning of an order.
struct OrderPrefix {
    std::vector<size_t>
        left; // the calls without a place: the answered ones by their ends, then those in doubt
    Items items = {};
    bool operator<(const OrderPrefix& other) const
    {
        return std::tie(left, items) < std::tie(other.left, other.items);
    }
};

// Returns nothing if the call cannot have met these items. On a strict key, a context is a condition.
std::optional<Items> itemsAfter(Items items, const MergingCall& call, const MergingCalls& calls)
{
    if (const std::optional<OpId> read = call.operation.basedOn; read && calls[size_t(*read)].shown != items)
        return std::nullopt;
    if (call.clears != MergingCall::Clears::Nothing)
        items.clear();
    for (const auto& [verb, name, bytes, by] : call.changes) {
        if (verb == ItemChange::Verb::Remove)
            items.erase(name);
        else
            items[name] =
                verb == ItemChange::Verb::Put ? bytes : QByteArray::number(items[name].toLongLong() + by);
    }
    return !call.shown || call.shown == items ? std::optional(std::move(items)) : std::nullopt;
}

// The most likely one comes first.
std::vector<OrderPrefix> extensionsOf(const OrderPrefix& prefix, const MergingCalls& calls)
{
    std::vector<OrderPrefix> longer;
    for (const size_t index : prefix.left) {
        const MergingCall& call = calls[index];
        if (calls[prefix.left.front()].precedes(call))
            continue;
        if (std::optional<Items> items = itemsAfter(prefix.items, call, calls)) {
            longer.push_back({prefix.left, *std::move(items)});
            std::erase(longer.back().left, index);
            if (!call.operation.isWriting())
                return {longer.back()}; // a read is never in the way
        }
    }
    if (std::ranges::any_of(calls, [](const MergingCall& call) { return call.operation.ttl > Duration{0}; }))
        longer.push_back({prefix.left});
    return longer;
}

} // namespace

std::vector<Violation> checkOrder(const MergingCalls& calls)
{
    std::vector<size_t> all;
    for (size_t index = 0; index < calls.size(); ++index) {
        if (calls[index].operation.answered() || calls[index].isInDoubt())
            all.push_back(index);
    }
    std::ranges::stable_sort(all, {}, [&calls](size_t index) {
        return std::pair(calls[index].isInDoubt(), calls[index].operation.ended.event);
    });
    std::set<OrderPrefix> visited;
    std::vector<OrderPrefix> open{{all}};
    auto stuckAt = all.begin();
    while (!open.empty()) {
        const auto [prefix, isNew] = visited.insert(std::move(open.back()));
        open.pop_back();
        if (prefix->left.empty() || calls[prefix->left.front()].isInDoubt())
            return {};
        stuckAt = std::max(stuckAt, std::ranges::find(all, prefix->left.front()));
        if (isNew)
            std::ranges::reverse_copy(extensionsOf(*prefix, calls), std::back_inserter(open));
    }
    return {{16, u"not linearizable: "_s + describe(calls[*stuckAt]), calls[*stuckAt].operation.ended}};
}

} // namespace ringmaster::sim
