// SPDX-License-Identifier: GPL-3.0-or-later
// Copies every record that a read of a damaged database could still return into another store. A record
// whose newest version may be in an unreadable block is left out, so no older version shows through.
#pragma once

#include "nodecore/io/sqlite/sqlite_store.h"

namespace ringmaster {

struct StoreCopy {
    // Rows of the keyed table were unreadable. Unlike objects, side entries are not counted anywhere.
    bool lacksRows = false;
};

// target: an empty store without a thread. Blocks until all is committed. Returns the errors of the target.
[[nodiscard]] Result<StoreCopy> copyReadableRecords(Connection& source, const segments::Manifest& manifest,
                                                    const LoadedStore& loaded, SqliteStore& target);

// Calls write(done), and lets a store without a thread work until `done` has run.
[[nodiscard]] Result<void> commitNow(SqliteStore& store, const std::function<void(Store::WriteDone)>& write);

} // namespace ringmaster
