// SPDX-License-Identifier: GPL-3.0-or-later
// Replaces a damaged store by a new one with all records that can still be read.
//
// SQLite can neither change nor free a damaged page, so only a new file mends every kind of damage. It also
// takes the data off the sectors that have failed. The damaged store is only read, and is then set aside.
// After a crash at any point the next opening finds the damaged store or the whole new one.
#pragma once

#include "nodecore/engine/storage/store.h"
#include "nodecore/io/sqlite/sqlite_store_options.h"

#include <functional>

namespace ringmaster {

struct RebuildRules {
    // Takes the readable records even if they may be outdated, which can bring deleted values back.
    // Otherwise the witnesses of the store must vouch for them; see examination.h.
    bool isForced = false;
    // Says whether other members have the keys of the copy too. Without them, a copy that lacks something
    // needs force. An error refuses the copy.
    std::function<Result<bool>(Store& copy)> hasOtherReplicas;
};

struct RebuiltStore {
    QString setAsideFolder;
    quint64 objects = 0;
    // False: the new store says Store::hasLostWrites().
    bool isComplete = false;
};

// The store must be closed. Blocks for a time that grows with its size. Errors, after which the store is as
// it was: Damaged if too little can be read or the rules refuse the copy, ReadOnly if the disk lacks room for
// the copy, and those of SqliteStore::open().
[[nodiscard]] Result<RebuiltStore> rebuildStore(const SqliteStoreOptions& options, const RebuildRules& rules);

// Returns ReadOnly, with the size that is needed, if the disk lacks room for a second store.
[[nodiscard]] Result<void> checkRoomToRebuild(const SqliteStoreOptions& options);

// Returns true if the database has left a part of its journal in a sheet file that is not there, as in a copy
// by SQLite's backup call. The store must be closed.
bool lacksItsSheetFile(const QString& directory);

// Makes each opening of the store fail with Damaged and this reason, until the store is rebuilt or set aside.
// For damage that an opening would not find again.
[[nodiscard]] Result<void> condemnStore(const QString& directory, const QString& reason);

} // namespace ringmaster
