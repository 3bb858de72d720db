// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/store.h"

namespace ringmaster {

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

} // namespace ringmaster
