// SPDX-License-Identifier: GPL-3.0-or-later
// One client that follows the change feed.
#pragma once

#include "nodecore/engine/storage/changelog/feed_loader.h"
#include "nodecore/server/api/feed/feed_sink.h"

#include <memory>

namespace ringmaster {

struct FeedReader {
    FeedPosition position;
    QByteArray prefix;
    int limit = 0; // of the changes in a page
    ClientWatch client = {};
    std::unique_ptr<FeedSink> sink = {}; // null: the reader has ended
    FeedLoader loader = {};
    // The page that follows the position, if WaitingReaders has made it.
    std::shared_ptr<const FeedText> dispatched = {};
};

} // namespace ringmaster
