// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/store.h"

#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/quick_hash.h"

#include <QCryptographicHash>
#include <QtEndian>

#include <algorithm>

namespace ringmaster {

namespace {

void addLength(QCryptographicHash& hash, qsizetype length)
{
    char raw[8];
    qToBigEndian(static_cast<quint64>(length), raw);
    hash.addData(QByteArrayView(raw, sizeof raw));
}

} // namespace

Result<ObjectPage> StoreReader::scanPrefix(const PrefixScan& wanted)
{
    Result<ObjectPage> page = scan(wanted.from, wanted.last, wanted.maxRecords, wanted.maxBytes);
    if (page) {
        std::erase_if(page->records, [&wanted](const ObjectRecord& record) {
            return !record.key.bytes().startsWith(wanted.prefix);
        });
    }
    return page;
}

Result<SidePage> StoreReader::sidePage(SideTable table, const QByteArray& after, int max)
{
    return sideScan(table, after, max).transform([max](std::vector<SideEntry> entries) {
        const auto next = std::ssize(entries) < max ? std::nullopt : std::optional(entries.back().name);
        return SidePage{std::move(entries), next};
    });
}

quint64 Store::hashOf(Slot /*slot*/, const Key& key, const QByteArray& bytes)
{
    return recordHash(key, bytes);
}

bool WriteBatch::storesValue() const
{
    const bool isNew = !isRestoring;
    return (isNew && std::any_of(objects.begin(), objects.end(),
                                 [](const ObjectChange& change) { return change.bytes && change.live; })) ||
           std::any_of(side.begin(), side.end(),
                       [](const SideChange& change) { return change.bytes && change.holdsValue; });
}

// The lengths distinguish, for example, (key "ab", bytes "c") from (key "a", bytes "bc").
quint64 recordHash(const Key& key, QByteArrayView bytes)
{
    if (bytes.size() >= leastQuickHashBytes && hasQuickHash(bytes))
        return checksumOf(bytes, checksumOf(key.bytes()));
    thread_local QCryptographicHash hash(QCryptographicHash::Md5);
    hash.reset();
    addLength(hash, key.bytes().size());
    hash.addData(key.bytes());
    addLength(hash, bytes.size());
    hash.addData(bytes);
    return qFromBigEndian<quint64>(hash.resultView().data());
}

} // namespace ringmaster
