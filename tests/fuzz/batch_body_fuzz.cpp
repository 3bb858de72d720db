// SPDX-License-Identifier: GPL-3.0-or-later
// The body of POST /api/v1/batch, and the body that a client writes for the same entries.
#include "nodecore/client/batch/batch_json.h"
#include "nodecore/server/api/native/batch_body.h"
#include "tests/fuzz/fuzz.h"

#include <QSet>

using namespace ringmaster;
using fuzz::require;

namespace {

void checkWrittenAgain(const std::vector<BatchEntry>& entries)
{
    QList<ClientBatchEntry> same;
    for (const BatchEntry& entry : entries)
        same.append({.op = entry.op,
                     .key = entry.key,
                     .value = {.bytes = entry.value, .contentType = entry.contentType}});
    const auto again = parseBatchBody(batchBody(same));
    const auto isEqual = [](const BatchEntry& a, const BatchEntry& b) {
        return a.op == b.op && a.key == b.key && a.value == b.value && a.contentType == b.contentType;
    };
    require(again && std::equal(again->begin(), again->end(), entries.begin(), entries.end(), isEqual),
            "a node reads what a client writes");
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    const auto entries = parseBatchBody(fuzz::viewOf(data, size).toByteArray());
    if (!fuzz::isUnderstood(entries))
        return 0;
    require(!entries->empty() && static_cast<qsizetype>(entries->size()) <= maxBatchEntries,
            "entries are bounded");
    QSet<Key> keys;
    qsizetype bytes = 0;
    for (const BatchEntry& entry : *entries) {
        require(!keys.contains(entry.key), "no key is there twice");
        keys.insert(entry.key);
        bytes += entry.key.bytes().size() + entry.value.size();
        const bool hasTerms = entry.context || entry.ifMatch || entry.ifNoneMatch || entry.idempotencyKey;
        require(entry.op != RequestTrace::Kind::Get || !hasTerms, "a read has no terms");
        require(entry.op == RequestTrace::Kind::Put || entry.value.isEmpty(), "only a put has a value");
    }
    require(bytes <= static_cast<qsizetype>(size), "an entry is no larger than its text");
    checkWrittenAgain(*entries);
    return 0;
}
