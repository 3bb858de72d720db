// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/index/candidates.h"

#include "nodecore/engine/request/found_keys.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>

namespace ringmaster {

namespace {

auto orderOfNames(const wire::NamesRequest& request)
{
    return [order = request.order](const Key& one, const Key& other) {
        return comesBefore(order, one.bytes(), other.bytes());
    };
}

} // namespace

void Candidates::merge(Candidates other, const wire::NamesRequest& request)
{
    const auto isBefore = orderOfNames(request);
    if (other.upTo && (!upTo || isBefore(*other.upTo, *upTo)))
        upTo = std::move(other.upTo);
    const auto added = names.insert(names.end(), std::move_iterator(other.names.begin()),
                                    std::move_iterator(other.names.end()));
    std::inplace_merge(names.begin(), added, names.end(), isBefore);
    names.erase(std::unique(names.begin(), names.end()), names.end());
    if (upTo)
        names.erase(std::ranges::upper_bound(names, *upTo, isBefore), names.end());
    auto end = names.begin();
    for (qsizetype bytes = 0;
         end != names.end() && end - names.begin() < request.limit && bytes < enoughListedBytes; ++end)
        bytes += end->bytes().size();
    if (end != names.end()) {
        names.erase(end, names.end());
        upTo = names.back();
    }
}

bool Candidates::answers(const wire::NamesRequest& request) const
{
    const auto isWithin = [&request](const Key& key) { return request.keys.contains(key.bytes()); };
    return std::ranges::is_sorted(names, orderOfNames(request)) && (!upTo || isWithin(*upTo)) &&
           (names.empty() || (isWithin(names.front()) && isWithin(names.back())));
}

} // namespace ringmaster
