// SPDX-License-Identifier: GPL-3.0-or-later
// Moves records from the keyed table into segments, in order and in small steps: the objects for schema 2,
// then the index for schema 3, and then the other large tables for schema 4.
//
// Records up to the manifest's boundaries are in segments, and all others are rows. So each record has one
// home at any time, and a migration may stop after any step.
#pragma once

#include "nodecore/io/sqlite/tables/schema.h"
#include "nodecore/io/sqlite/tables/write_ahead_log.h"
#include "nodecore/io/sqlite/upkeep/merge.h"

namespace ringmaster::segments {

struct Migration {
    quint32 schema = 0; // that it needs
    Area first = 0;     // of the areas that it moves
    Area end = 0;
    bool hasBegun = false;
};

// Returns nothing if all migrations are complete.
std::optional<Migration> nextMigration(const Manifest& manifest);

// Creates the tables and raises the schema version. Returns true once the file's header shows that version,
// so that earlier releases refuse the file. Until then nothing may move: call this again.
[[nodiscard]] Result<bool> raiseSchema(Connection& connection, Editor& editor, WriteAheadLog& log,
                                       quint32 schema);

// Moves about `bytes`. Call this within Editor::transact(). Returns Damaged if the next rows cannot be read
// or are out of order. REQUIRES: there is a next migration, and the store has its schema.
[[nodiscard]] Result<StepCost> stepMigration(Connection& connection, Editor& editor, qint64 bytes);

} // namespace ringmaster::segments
