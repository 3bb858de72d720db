// SPDX-License-Identifier: GPL-3.0-or-later
// Brings the database of an earlier release to the present schema. Nothing else in the store knows an earlier
// one.
//
// Schemas 1 to 3 kept objects or large tables in the keyed table, and their releases moved them into segments
// while they served. So a file of any schema may still have such rows. The upgrade moves them, a few in each
// transaction. The rows that are left say what remains to be done, so it may stop anywhere and begin again.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/io/sqlite/sqlite_store_options.h"
#include "nodecore/io/sqlite/tables/connection.h"

namespace ringmaster {

// Does nothing if the database is up to date, and otherwise blocks for a time that grows with its size.
// reader: a read-only connection, which keeps SQLite from removing the log. Errors, after which the upgrade
// can be repeated: ReadOnly if the disk is full, Damaged, Unavailable, Internal.
[[nodiscard]] Result<void> upgradeDatabase(Connection& reader, const SqliteStoreOptions& options);

// True if the next opening of the closed store will upgrade it.
bool needsUpgrade(const QString& database);

// For a database that another process uses. Returns Conflict, with the steps that work, if that node's
// cluster is too old for a rolling upgrade to this program.
[[nodiscard]] Result<void> checkRollingUpgrade(const QString& database);

} // namespace ringmaster
