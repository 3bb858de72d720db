// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/bulk_format.h"

#include "nodecore/base/bytes.h"
#include "nodecore/engine/version/expiry.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr quint8 bulkFormat = 1;
constexpr quint8 bulkFormatWithEnds = 2;
constexpr qsizetype maxStampBytes = 64;

ByteWriter beginBulkBody(quint8 format, const QByteArray& stamp, size_t count)
{
    ByteWriter to(4096);
    to.u8(format);
    to.bytes(stamp);
    to.varint(count);
    return to;
}

} // namespace

QByteArray encodeBulkRequest(const BulkRequest& request)
{
    const bool hasEnds = std::ranges::any_of(request.entries, &BulkEntry::expiresMs);
    ByteWriter to =
        beginBulkBody(hasEnds ? bulkFormatWithEnds : bulkFormat, request.stamp, request.entries.size());
    for (const BulkEntry& entry : request.entries) {
        to.bytes(entry.key.bytes());
        to.bytes(entry.value);
        to.bytes(entry.context);
        to.varint(static_cast<quint64>(entry.ttl.count()));
        if (hasEnds)
            to.varint(static_cast<quint64>(entry.expiresMs));
    }
    return to.take();
}

Result<BulkRequest> decodeBulkRequest(QByteArrayView body)
{
    const auto refused = [](ErrorCode code, const QString& why) {
        return failure(code, why + u" Nothing was read or written."_s);
    };
    ByteReader from(body);
    const quint8 format = from.u8();
    if (format != bulkFormat && format != bulkFormatWithEnds)
        return refused(
            ErrorCode::Malformed,
            u"A bulk request is binary and begins with the byte 1 or 2; /api/v1/batch takes JSON."_s);
    const QByteArray stamp = from.bytes(maxStampBytes);
    const quint64 count = from.varint();
    if (count > maxBulkEntries)
        return refused(ErrorCode::TooLarge,
                       u"The request has %1 entries; up to %2 are allowed."_s.arg(count).arg(maxBulkEntries));
    std::vector<BulkEntry> entries;
    entries.reserve(count);
    while (entries.size() < count) {
        Result<Key> key = Key::fromBytes(from.bytes(Key::maxBytes));
        QByteArray value = from.bytes(body.size());
        QByteArray context = from.bytes(body.size());
        const quint64 ttl = from.varint();
        const auto end = static_cast<qint64>(format == bulkFormatWithEnds ? from.varint() : 0);
        if (from.failed() || !key || end < 0 || ttl > static_cast<quint64>(maxTtl.count()))
            return refused(ErrorCode::Malformed,
                           u"Entry %1 (counted from 0) is cut short, or its key or TTL is invalid."_s.arg(
                               entries.size()));
        entries.push_back({.key = std::move(*key),
                           .value = std::move(value),
                           .context = std::move(context),
                           .ttl = std::chrono::seconds(ttl),
                           .expiresMs = end});
    }
    if (!from.finished())
        return refused(ErrorCode::Malformed, u"The request does not end with its last entry."_s);
    return BulkRequest{std::move(entries), stamp};
}

QByteArray encodeBulkAnswer(const BulkAnswer& answer)
{
    ByteWriter to = beginBulkBody(bulkFormat, answer.stamp, answer.results.size());
    for (const BulkResult& result : answer.results) {
        to.u8(static_cast<quint8>(result.outcome));
        to.bytes(result.context);
    }
    return to.take();
}

std::optional<BulkAnswer> decodeBulkAnswer(QByteArrayView body)
{
    ByteReader from(body);
    if (from.u8() != bulkFormat)
        return std::nullopt;
    const QByteArray stamp = from.bytes(maxStampBytes);
    std::vector<BulkResult> results(from.count(2, maxBulkEntries));
    for (BulkResult& result : results) {
        result = {static_cast<BulkResult::Outcome>(from.u8()), from.bytes(body.size())};
        if (result.outcome > BulkResult::Outcome::Present)
            return std::nullopt;
    }
    return from.finished() ? std::optional(BulkAnswer{std::move(results), stamp}) : std::nullopt;
}

} // namespace ringmaster
