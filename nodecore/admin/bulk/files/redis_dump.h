// SPDX-License-Identifier: GPL-3.0-or-later
// The JSON in which tools dump Redis. Each key has an entry with its type, its value and its expiry:
//
//   {"cart": {"type": "set", "value": ["tea"], "ttl": 60}, ...}                a map of keys to entries
//   {"db": 0, "key": "cart", "type": "set", "value": ["tea"], "ttl": 60} ...   lines, or an array
#pragma once

#include "nodecore/admin/bulk/files/expiry_column.h"
#include "nodecore/admin/bulk/files/json_text.h"
#include "nodecore/admin/bulk/files/read_options.h"

#include <cstdint>

namespace ringmaster {

class RedisDump {
public:
    // Both must outlive this object.
    RedisDump(const ReadOptions& options, FileFindings& findings)
        : m_options(options)
        , m_findings(findings)
    {}

    enum class Form : std::uint8_t {
        None,
        Map,
        Entries,
        Untyped, // [{"cart": ["tea"], ...}], which does not tell a list from a set
    };
    // sample: the beginning of a JSON file.
    static Form formOf(QByteArrayView sample);

    // Both return nothing for a key whose type is left out, and a record without values for an expired key.
    [[nodiscard]] std::optional<Result<Record>> recordOfEntry(QByteArrayView entry);
    // member: "key": entry
    [[nodiscard]] std::optional<Result<Record>> recordOfMember(QByteArrayView member);

private:
    std::optional<Result<Record>> recordOf(const QByteArray& name, const jsontext::Members& entry);
    Result<QByteArray> storedKeyOf(const QByteArray& name, const jsontext::Members& entry);
    Result<ColumnExpiry> expiryOf(const jsontext::Members& entry) const;

    const ReadOptions& m_options;
    FileFindings& m_findings;
    ExpiryColumn m_ttl{"ttl"};
    ExpiryColumn m_moment{"expireat"};
};

} // namespace ringmaster
