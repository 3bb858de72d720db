// SPDX-License-Identifier: GPL-3.0-or-later
// A record from a topic of Kafka. The input is a list of byte strings, each after its length as a varint: the
// header ringmaster-set, the record's value if it has one, and the values of its siblings.
#include "nodecore/server/kafka/topic_record.h"
#include "tests/fuzz/fuzz.h"

using namespace ringmaster;
using fuzz::require;

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    const QByteArrayView input = fuzz::viewOf(data, size);
    ByteReader from(input);
    TopicRecord record{fuzz::anyKey().bytes(), std::nullopt};
    record.headers.push_back({record_header::set.toByteArray(), from.bytes(input.size())});
    if (from.remaining() > 0)
        record.value = from.bytes(input.size());
    while (from.remaining() > 0 && !from.failed())
        record.headers.push_back({record_header::sibling.toByteArray(), from.bytes(input.size())});

    const std::optional<KeyedSet> found = setIn(record);
    if (!found)
        return 0;
    require(found->set.size() <= input.size(), "a set is no larger than its record");
    const Result<TopicRecord> again = recordOf(*found, {"cluster", "node"});
    require(again.has_value(), "a set that is taken is sound");
    const std::optional<KeyedSet> back = setIn(*again);
    require(back && back->set == found->set, "a record contains its exact set");
    require(!setIn(withoutValues(*again)), "a record without values contains no set");
    return 0;
}
