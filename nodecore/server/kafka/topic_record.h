// SPDX-License-Identifier: GPL-3.0-or-later
// The record that stands for one state of a key in the topic; resources/manual/operating/integrations.md
// specifies the format. Pure.
#pragma once

#include "nodecore/engine/version/sibling_set.h"

namespace ringmaster {

namespace record_header {
inline constexpr QByteArrayView cluster = "ringmaster-cluster";
inline constexpr QByteArrayView node = "ringmaster-node";
inline constexpr QByteArrayView context = "ringmaster-context";
inline constexpr QByteArrayView dots = "ringmaster-dots";
inline constexpr QByteArrayView tombstones = "ringmaster-tombstones";
inline constexpr QByteArrayView expires = "ringmaster-expires";
inline constexpr QByteArrayView expired = "ringmaster-expired";
inline constexpr QByteArrayView contentType = "ringmaster-content-type";
inline constexpr QByteArrayView sibling = "ringmaster-sibling";
inline constexpr QByteArrayView set = "ringmaster-set";
inline constexpr QByteArrayView omitted = "ringmaster-omitted";
} // namespace record_header

struct TopicRecord {
    struct Header {
        QByteArray name;
        QByteArray value;
    };
    QByteArray key;
    std::optional<QByteArray> value; // nothing: Kafka's null
    std::vector<Header> headers = {};

    // Returns the value of the first header with this name.
    std::optional<QByteArray> header(QByteArrayView name) const;
};

struct RecordOrigin {
    QByteArray cluster;
    QByteArray node;
};

// A key with its encoded sibling set.
struct KeyedSet {
    Key key;
    QByteArray set;
};

// Returns Damaged if the set is not sound.
[[nodiscard]] Result<TopicRecord> recordOf(const KeyedSet& change, const RecordOrigin& origin);

// Returns the record that replaces one which is too large for the brokers: it names the same versions, but
// has none of their values.
TopicRecord withoutValues(const TopicRecord& record);

// The inverse of recordOf(). The record may come from anybody. Returns nothing unless it contains a sound set
// of a key that is not reserved. Checksums do not detect forgery, so a result is not proof of anything.
std::optional<KeyedSet> setIn(const TopicRecord& record);

} // namespace ringmaster
