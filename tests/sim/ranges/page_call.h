// SPDX-License-Identifier: GPL-3.0-or-later
// One request for a page of a range, and what can be said of its answer without knowing the keys.
#pragma once

#include "nodecore/engine/request/range_request.h"

#include <functional>
#include <optional>

namespace ringmaster::sim {

inline constexpr int rangeClient = 2000; // its number in histories

struct PageCall {
    int node = 0;
    RangeRequest request;
};

// Called when a request is sent. Returns what takes the answer, which never comes if the node crashes.
using PageJudge = std::function<RangeCallback(const PageCall&)>;

// Checks the order, the bounds, the limit, the detail and the cursor.
std::optional<QString> whyMalformed(const RangeRequest& request, const RangePage& page);
// The stretch of which the page claims to have every key.
KeyInterval coveredBy(const RangeRequest& request, const RangePage& page);
// Returns null if the page has no such item.
const RangeItem* itemOf(const RangePage& page, const QByteArray& key);
// False for a count above 0.
bool namesItsKeys(const RangePage& page);

QString describe(const PageCall& call, const RequestResult<RangePage>& page);

} // namespace ringmaster::sim
