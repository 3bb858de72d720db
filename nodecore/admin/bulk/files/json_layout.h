// SPDX-License-Identifier: GPL-3.0-or-later
// Which fields of a JSON object are key, value and expiry.
#pragma once

#include "nodecore/admin/bulk/files/expiry_column.h"
#include "nodecore/admin/bulk/files/json_text.h"
#include "nodecore/admin/bulk/files/read_options.h"

namespace ringmaster {

class JsonLayout {
public:
    // Both must outlive this object.
    JsonLayout(const ReadOptions& options, FileFindings& findings)
        : m_options(options)
        , m_findings(findings)
    {}

    // Other stores whose exports have base64 in fields that do not say so.
    enum class Origin { Unknown, Consul, Etcd };
    static Origin originOf(const QByteArrayList& names);

    // True if an object with these members is one record, not a map of keys to values.
    bool isRecord(const jsontext::Members& members) const;
    // json: an object, an item of DynamoDB, or a pair [key, value]. Returns nothing if it is left out.
    [[nodiscard]] std::optional<Result<Record>> recordOf(QByteArrayView json);
    // member: "key": value
    [[nodiscard]] Result<Record> recordOfMember(QByteArrayView member) const;

private:
    void place(const QByteArrayList& names, bool isItem);
    void placeExpiry();
    void adoptPair();
    void noteFirstRecord();
    void doubtBase64(const jsontext::Members& members);
    bool hasLease(const jsontext::Members& members) const;
    Result<QByteArray> valueOf(QByteArrayView object, const jsontext::Members& members) const;
    std::optional<Result<Record>> recordOfObject(QByteArrayView object, const jsontext::Members& members,
                                                 bool isItem);

    const ReadOptions& m_options;
    FileFindings& m_findings;
    // The fields of the last record, which are usually those of the next.
    QByteArrayList m_names;
    QList<qsizetype> m_key{-1};
    qsizetype m_value = -1;
    qsizetype m_ttl = -1;
    ExpiryColumn m_expiry;
    bool m_isWholeObject = false;
    bool m_hasTypeOrKind = false;
    Origin m_origin = Origin::Unknown;
    // The two fields of the first record, if it has no more and lacks the names "key" and "value".
    QByteArray m_pairKey;
    QByteArray m_pairValue;
};

} // namespace ringmaster
