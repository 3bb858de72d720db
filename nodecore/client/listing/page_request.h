// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for one page of GET /keys, also past ranges that lack their quorum.
#pragma once

#include "nodecore/client/listing/listing_gaps.h"
#include "nodecore/client/node_client.h"
#include "nodecore/engine/ring/hash_ring.h"

#include <optional>

namespace ringmaster {

// What a listing does at a range that lacks its quorum.
enum class AtGap {
    Fail,
    GoOn, // with the keys of the replicas that answer. The caller must tell its user of the gaps
};

struct PageRequest {
    QByteArray prefix = {};
    QString cursor = {};
    int limit = 0;
    std::optional<SlotRange> slots = {}; // nothing: the whole ring
    AtGap atGap = AtGap::Fail;
};

struct ListedPage {
    ClientKeysPage page;
    ListingGaps gaps;
};

// The callback follows the rules of NodeClient.
void listPage(NodeClient& client, const PageRequest& request, QObject* context,
              ClientCallback<ListedPage> done);

} // namespace ringmaster
