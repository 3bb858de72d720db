// SPDX-License-Identifier: GPL-3.0-or-later
// Scans a store for the objects whose keys begin with a prefix. Objects are in the order of their slots, so
// every key in the range is compared; a store gains by doing that before it copies a record.
#pragma once

#include "nodecore/engine/storage/store.h"

namespace ringmaster {

struct PrefixScan {
    ObjectCursor from;
    Slot last;
    QByteArray prefix;
    // As in Store::scan(). A store need not count the objects that it skips, so the caller bounds the work
    // by the choice of `last`.
    int maxRecords = 0;
    qsizetype maxBytes = 0;
};

// Implemented by stores that can skip other keys cheaply.
class PrefixScanner {
public:
    [[nodiscard]] virtual Result<ObjectPage> scanPrefix(const PrefixScan& wanted) = 0;

protected:
    ~PrefixScanner() = default;
};

// Works on any store. A page may be empty without being the last.
[[nodiscard]] Result<ObjectPage> scanWithPrefix(Store& store, const PrefixScan& wanted);

} // namespace ringmaster
