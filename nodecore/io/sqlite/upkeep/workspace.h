// SPDX-License-Identifier: GPL-3.0-or-later
// The only writing connection to the main database, with the objects that work through it. The writer and its
// schedulers share it. Must be created, used and destroyed on one thread.
#pragma once

#include "nodecore/io/sqlite/segments/editor.h"
#include "nodecore/io/sqlite/sqlite_store_options.h"
#include "nodecore/io/sqlite/tables/write_ahead_log.h"

namespace ringmaster {

// The free space, as background work sees it.
enum class Room {
    Full, // the store takes no values, so clients wait for the space that the work frees
    Enough,
    Ample, // some of it may be spent on speed
};

struct Workspace {
    // The database must exist. The manifest and the volume must outlive the workspace.
    [[nodiscard]] static Result<Workspace> open(const QString& path, const SqliteStoreOptions& options,
                                                segments::SharedManifest& manifest, VolumeRoom& volume);

    VolumeRoom& volume;
    // No pointer is null.
    std::unique_ptr<Connection> connection;
    std::unique_ptr<KeyedTables> tables;
    std::unique_ptr<FreePages> freePages;
    std::unique_ptr<segments::Editor> editor;
    WriteAheadLog log;
};

} // namespace ringmaster
