// SPDX-License-Identifier: GPL-3.0-or-later
// The tables of a store's database. Creates new databases and checks existing ones.
//
//   records(area, name, live, bytes)          the keyed table; change.h explains (area, name)
//   slots(slotgroup, seq, summaries)          the summaries of some slots, including journal rows
//                                             up to seq; see slot_group.h
//   journal(seq, changes)                     groups of batches that are not (completely) in records yet, see
//                                             journal_codec.h; row 0 is never read
//
// The state of the store is the content of records plus all journal rows, applied in order of seq. The
// summary of a slot is its value in slots plus the deltas of the journal rows with a larger seq.
//
// Schema 2 keeps objects in segments instead of records, schema 3 also the index, and schema 4 all other
// large tables; see segments/manifest.h. Schema 4 also compresses values.
#pragma once

#include "nodecore/io/sqlite/tables/connection.h"

namespace ringmaster {

inline constexpr quint32 ourApplicationId = 0x524e474d; // "RNGM"
// A new database has schema 1, which every release reads. upkeep/migration.h raises it.
inline constexpr quint32 firstSchemaVersion = 1;
inline constexpr quint32 schemaWithSegments = 2;
inline constexpr quint32 schemaWithIndexSegments = 3;
inline constexpr quint32 schemaWithAllSegments = 4;
inline constexpr quint32 ourSchemaVersion = schemaWithAllSegments;

// Creates a database, completely or not at all, even if the machine stops meanwhile. maxPages: maximum size
// in pages, 0 for none.
[[nodiscard]] Result<void> createDatabase(const QString& path, int maxPages);

// Checks the first bytes of the file, so that SQLite never touches a file that is not ours. Returns Damaged,
// Foreign or Newer.
[[nodiscard]] Result<void> checkHeader(const QString& path);

// Checks the whole database. Returns Damaged with the first problem.
[[nodiscard]] Result<void> checkPages(Connection& connection);

} // namespace ringmaster
