// SPDX-License-Identifier: GPL-3.0-or-later
// A client's request for keys in order, and what it learns of the indexes. See index/README.md.
#pragma once

#include "nodecore/base/key_interval.h"
#include "nodecore/engine/request/client_request.h"

#include <functional>
#include <optional>
#include <vector>

namespace ringmaster {

inline constexpr int maxRangeItems = 1000;

struct RangeRequest {
    enum class Detail : quint8 { Values, Names, Count };

    KeyInterval keys;
    KeyOrder order = KeyOrder::Ascending;
    int limit = maxRangeItems; // at least 1; only a count may exceed maxRangeItems
    Detail detail = Detail::Values;
    RequestOptions options = {}; // only the quorum and the timeout
};

struct RangeItem {
    Key key;
    SiblingSet siblings = {}; // as in a GetResponse; only with Detail::Values
};

struct RangePage {
    std::vector<RangeItem> items = {}; // none with Detail::Count
    int count = 0;
    // The range goes on after this key, even if the page is short or empty; see KeyInterval::after().
    std::optional<Key> next = {};
};

using RangeCallback = std::function<void(RequestResult<RangePage>)>;

struct IndexView {
    enum class Stage : quint8 { Unreachable, Building, DiskFull, Complete };
    struct OnMember {
        NodeId node;
        Stage stage = Stage::Building;
        int percent = 0;
    };

    QByteArray prefix;
    std::vector<OnMember> members = {}; // of both rings
    bool isComplete = false;            // on every reachable member
};

} // namespace ringmaster
