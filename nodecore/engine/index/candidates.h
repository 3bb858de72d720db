// SPDX-License-Identifier: GPL-3.0-or-later
// The first keys of an interval that may have a value, as far as some sources know. A plain value.
#pragma once

#include "nodecore/engine/wire/index_messages.h"

#include <map>
#include <optional>
#include <vector>

namespace ringmaster {

struct Candidates {
    std::vector<Key> names = {}; // in the request's order, each once
    std::optional<Key> upTo =
        {}; // no source has further names up to this key; nothing: in the whole interval

    // Forms the union, which ends where the shorter list does, and at the request's limit or
    // enoughListedBytes.
    void merge(Candidates other, const wire::NamesRequest& request);
    // False if the names are out of order or out of bounds.
    bool answers(const wire::NamesRequest& request) const;
};

// Returns the first entry whose key is not less than the bytes.
template <class T>
auto lowerBoundIn(const std::map<Key, T>& map, const QByteArray& bound)
{
    const Result<Key> key = Key::fromBytes(bound.left(Key::maxBytes));
    if (!key)
        return map.begin();
    return bound.size() > Key::maxBytes ? map.upper_bound(*key) : map.lower_bound(*key);
}

template <class T>
Candidates candidatesIn(const std::map<Key, T>& map, const wire::NamesRequest& request)
{
    Candidates found;
    if (map.empty())
        return found;
    auto first = lowerBoundIn(map, request.keys.start);
    auto end = request.keys.end ? lowerBoundIn(map, *request.keys.end) : map.end();
    while (first != end && found.names.size() < request.limit)
        found.names.push_back((request.order == KeyOrder::Ascending ? first++ : --end)->first);
    if (first != end)
        found.upTo = found.names.back();
    return found;
}

} // namespace ringmaster
