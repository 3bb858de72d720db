// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/prefix_scan.h"

namespace ringmaster {

Result<ObjectPage> scanWithPrefix(Store& store, const PrefixScan& wanted)
{
    if (auto* scanner = dynamic_cast<PrefixScanner*>(&store))
        return scanner->scanPrefix(wanted);
    Result<ObjectPage> page = store.scan(wanted.from, wanted.last, wanted.maxRecords, wanted.maxBytes);
    if (page) {
        std::erase_if(page->records, [&wanted](const ObjectRecord& record) {
            return !record.key.bytes().startsWith(wanted.prefix);
        });
    }
    return page;
}

} // namespace ringmaster
