// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the body of POST /api/v1/batch. Strict: an error names the entry, and concerns the whole batch.
//
//     {"entries": [{"op": "get", "key": "a"},
//                  {"op": "put", "key": "b", "value": "1", "context": "AbC...", "ttl_s": 60},
//                  {"op": "put", "key": "c", "value_base64": "/w==", "content_type": "image/png",
//                  "if_none_match": "*"},
//                  {"op": "delete", "key": "d", "if_match": "*", "idempotency_key": "4f1c"}]}
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/engine/request/request_trace.h"
#include "nodecore/engine/version/expiry.h"

#include <QByteArray>

#include <optional>
#include <vector>

namespace ringmaster {

struct BatchEntry {
    RequestTrace::Kind op = RequestTrace::Kind::Get;
    Key key = Key::placeholder();        // no other entry has it
    QByteArray value = {};               // of a put
    QByteArray contentType = {};         // of a put; empty: none
    Ttl ttl = noTtl;                     // of a put
    std::optional<WallTime> endsAt = {}; // see PutRequest
    // Of a write, as in the header fields of a single one; not checked.
    std::optional<QByteArray> context = {};
    std::optional<QByteArray> ifMatch = {};
    std::optional<QByteArray> ifNoneMatch = {};
    std::optional<QByteArray> idempotencyKey = {};
    bool overwrites = false;
};

inline constexpr qsizetype maxBatchEntries = 1000;

// Returns Malformed or TooLarge. There is at least one entry.
[[nodiscard]] Result<std::vector<BatchEntry>> parseBatchBody(const QByteArray& json);

// Returns the error of one entry as the error of the whole batch.
Error batchError(size_t entry, const Error& error);

} // namespace ringmaster
