// SPDX-License-Identifier: GPL-3.0-or-later
// Moves the objects of schema 1 from the keyed table into segments, in order and in small steps.
//
// Objects up to the manifest's boundary are in segments, and all others are rows. So each object has one home
// at any time, and the migration may stop after any step.
#pragma once

#include "nodecore/io/sqlite/tables/write_ahead_log.h"
#include "nodecore/io/sqlite/upkeep/merge.h"

namespace ringmaster::segments {

// Creates the tables and raises the schema version. Returns true once the file's header shows that version,
// so that earlier releases refuse the file. Until then nothing may move: call this again.
[[nodiscard]] Result<bool> raiseSchema(Connection& connection, Editor& editor, WriteAheadLog& log);

// Moves about `bytes`. Call this within Editor::transact(). Returns Damaged if the next rows cannot be read
// or are out of order.
[[nodiscard]] Result<StepCost> stepMigration(Connection& connection, Editor& editor, qint64 bytes);

} // namespace ringmaster::segments
