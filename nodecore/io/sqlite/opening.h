// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the database in a folder, after checking that it is ours and not damaged, and loads it. Never changes
// the content of an existing database.
#pragma once

#include "nodecore/io/sqlite/damage/examination.h"
#include "nodecore/io/sqlite/folder/open_mark.h"
#include "nodecore/io/sqlite/folder/reserve_file.h"
#include "nodecore/io/sqlite/folder/store_lock.h"
#include "nodecore/io/sqlite/sqlite_store_options.h"
#include "nodecore/io/sqlite/tables/loader.h"

namespace ringmaster {

// The files of a store in its folder.
struct StorePaths {
    explicit StorePaths(const QString& directory);
    QString directory;
    QString database;
    QString log;    // SQLite's; it exists while the store is open, and after a crash
    QString sheets; // exists under load, and after a crash
    QString lock;
    QString identity;
    QString open;   // exists while the store is open; see OpenMark
    QString commit; // see CommitMark
    QString reserve;
    // See damage/rebuild.h.
    QString condemned;
    QString rebuilding; // the folder of a new store while it is filled
    QString rebuilt;    // its database, until the damaged store is set aside
};

struct OpenedDatabase {
    std::unique_ptr<StoreLock> lock = {};
    std::unique_ptr<ReserveFile> reserve = {};
    std::unique_ptr<Connection> connection; // read-only
    LoadedStore loaded;
    Examination examination;
    bool hasLostLog = false; // the open mark was invalidated for that
};

// Creates the folder and the database if they do not exist. Errors: see SqliteStore::open().
[[nodiscard]] Result<OpenedDatabase> openDatabase(const SqliteStoreOptions& options, const StorePaths& paths,
                                                  const OpenMark& mark);

} // namespace ringmaster
