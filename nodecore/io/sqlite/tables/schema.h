// SPDX-License-Identifier: GPL-3.0-or-later
// The tables of a store's database. Creates new databases and checks existing ones.
//
//   records(area, name, live, bytes)          the keyed table; change.h explains (area, name)
//   slots(slotgroup, seq, summaries)          the summaries of some slots, including journal rows
//                                             up to seq; see slot_group.h
//   journal(seq, changes)                     groups of batches that are not (completely) folded yet, see
//                                             journal_codec.h; row 0 is never read
//   manifest, blocks, large_values            the objects and the large tables; see segments/manifest.h
//
// The state of the store is the content of records and segments plus all journal rows, applied in order of
// seq. The summary of a slot is its value in slots plus the deltas of the journal rows with a larger seq.
#pragma once

#include "nodecore/io/sqlite/tables/connection.h"

namespace ringmaster {

inline constexpr quint32 ourApplicationId = 0x524e474d; // "RNGM"
// Schema 5 adds patches. A store keeps schema 4, which release 0.3.0 can open, until Store::finalizeFormat().
inline constexpr quint32 schemaBeforePatches = 4;
inline constexpr quint32 schemaWithPatches = 5;
// While upgrade/store_upgrade.h is at work. Every earlier release refuses such a file as too new.
inline constexpr quint32 schemaInUpgrade = 1'000'000 + schemaBeforePatches;

// Creates a database, completely or not at all, even if the machine stops meanwhile. maxPages: maximum size
// in pages, 0 for none.
[[nodiscard]] Result<void> createDatabase(const QString& path, int maxPages);

// Checks the first bytes of the file, so that SQLite never touches a file that is not ours. Returns the
// schema that they name, or Damaged, Foreign or Newer.
[[nodiscard]] Result<quint32> checkHeader(const QString& path);

// Checks the whole database. Returns Damaged with the first problem.
[[nodiscard]] Result<void> checkPages(Connection& connection);

} // namespace ringmaster
