// SPDX-License-Identifier: GPL-3.0-or-later
//   cursor = topic (text), position (token as bytes), has a scan (u8), [scan], checksum (u64)
//   scan   = slot (u16), key (bytes, may be empty)
#include "nodecore/server/kafka/topic_cursor.h"

#include "nodecore/engine/storage/changelog/log_records.h"

namespace ringmaster {

QByteArray TopicCursor::encoded() const
{
    ByteWriter to;
    to.text(topic);
    to.bytes(position.token());
    to.u8(scan ? 1 : 0);
    if (scan) {
        to.u16(scan->slot.value);
        to.bytes(scan->after ? scan->after->bytes() : QByteArray());
    }
    return withLogChecksum(to);
}

std::optional<TopicCursor> TopicCursor::decode(QByteArrayView bytes)
{
    ByteReader from = checkedLogReader(bytes);
    const QString topic = from.text(bytes.size());
    const Result<FeedPosition> position = FeedPosition::fromToken(from.view(bytes.size()));
    std::optional<ObjectCursor> scan;
    if (from.u8() != 0) {
        scan = ObjectCursor{Slot{from.u16()}, std::nullopt};
        if (const Result<Key> after = Key::fromBytes(from.bytes(Key::maxBytes)))
            scan->after = *after;
    }
    if (!position || !from.finished())
        return std::nullopt;
    return TopicCursor{topic, *position, scan};
}

} // namespace ringmaster
