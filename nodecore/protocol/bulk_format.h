// SPDX-License-Identifier: GPL-3.0-or-later
// The bodies of POST /api/v1/bulk/contexts and /bulk/values. They are binary, because JSON would cost more
// than the writes do.
//
//   request = 01, stamp:bytes, [key:bytes, value:bytes, context:bytes, ttl in seconds:var]
//           | 02, the same with expires_ms:var after each ttl
//   answer  = 01, stamp:bytes, [outcome:u8, context:bytes]                    in the request's order
//
// The time of a request with the stamp of an earlier answer counts from that answer, and only the same
// process takes it. So a node that was suspended does not write values that the client has written elsewhere
// since.
#pragma once

#include "nodecore/base/key.h"

#include <chrono>
#include <optional>
#include <vector>

namespace ringmaster {

inline constexpr size_t maxBulkEntries = 500;
inline constexpr QByteArrayView bulkContentType = "application/octet-stream";

// A request for contexts uses only the key.
struct BulkEntry {
    Key key;
    QByteArray value = {};
    QByteArray context = {};
    std::chrono::seconds ttl{0}; // 0: none
    qint64 expiresMs = 0;        // see WholeValue
};

struct BulkResult {
    enum class Outcome : quint8 {
        Failed,   // nothing was read or written; the key's own route says why
        MayExist, // the write failed, but may still become visible
        Written,
        Absent,
        Present,
    };
    Outcome outcome = Outcome::Failed;
    QByteArray context = {}; // with Absent and Present
};

struct BulkRequest {
    std::vector<BulkEntry> entries;
    QByteArray stamp = {}; // may be empty
};
QByteArray encodeBulkRequest(const BulkRequest& request);
// Returns Malformed or TooLarge.
[[nodiscard]] Result<BulkRequest> decodeBulkRequest(QByteArrayView body);

struct BulkAnswer {
    std::vector<BulkResult> results;
    QByteArray stamp = {};
};
QByteArray encodeBulkAnswer(const BulkAnswer& answer);
std::optional<BulkAnswer> decodeBulkAnswer(QByteArrayView body);

} // namespace ringmaster
