// SPDX-License-Identifier: GPL-3.0-or-later
// How far a node has come in writing to a topic. It is stored in SideTable::Meta. Pure.
#pragma once

#include "nodecore/engine/storage/changelog/feed_position.h"
#include "nodecore/engine/storage/store.h"

namespace ringmaster {

struct TopicCursor {
    static constexpr QByteArrayView entryName = "kafka cursor";

    QString topic;
    FeedPosition position;                 // in the change log
    std::optional<ObjectCursor> scan = {}; // where the scan of the store continues; nothing: none is needed

    QByteArray encoded() const;
    // Returns nothing if the bytes are damaged.
    static std::optional<TopicCursor> decode(QByteArrayView bytes);
};

} // namespace ringmaster
