// SPDX-License-Identifier: GPL-3.0-or-later
// SQLite's write-ahead log (WAL), as the writer sees it: whether transactions are synced, and when the log is
// copied to the database file.
//
// SQLite does not tell how long the log is, so the writer reports what each transaction may have added.
// Used by the writer's thread.
#pragma once

#include "nodecore/io/sqlite/tables/connection.h"
#include "nodecore/io/sqlite/tables/volume_room.h"

#include <optional>

namespace ringmaster {

class WriteAheadLog {
public:
    // Bytes that transactions have added to the log.
    struct Growth {
        qint64 likely = 0;
        qint64 atMost = 0;
    };
    enum class Sync { EachCommit, AtCheckpoints };
    enum class Checkpoint { KeepsLogFile, TruncatesLogFile };

    // checkpointBytes, reserveBytes: see SqliteStoreOptions. Both references must outlive this object.
    WriteAheadLog(Connection& connection, VolumeRoom& room, qint64 checkpointBytes, qint64 reserveBytes)
        : m_connection(connection)
        , m_room(room)
        , m_checkpointBytes(checkpointBytes)
        , m_reserveBytes(reserveBytes)
    {}

    // Applies to the following transactions. A synced commit also syncs all earlier ones, because the log is
    // one file.
    [[nodiscard]] Result<void> setSync(Sync sync);

    void count(Growth growth);
    bool isEmpty() const { return m_length.atMost == 0; }
    qint64 likelyBytes() const { return m_length.likely; }
    // True if the volume has so little space that only the worst case may be relied on.
    bool isSpaceTight() const;
    // A transaction has found no space. lacksRoom() is true until the next checkpoint.
    void noteLackOfRoom() { m_lacksRoom = true; }
    bool lacksRoom() const { return m_lacksRoom; }
    // True if a checkpoint must not be put off.
    bool isLong() const;
    // Copies the log to the database file, so that the next transaction writes it from its beginning. Waits
    // about a second for the read transactions that use the log; no reader waits for it.
    // Returns false if a reader has outlasted that. Later calls do not wait for the same reader again.
    [[nodiscard]] Result<bool> checkpoint(Checkpoint kind);

private:
    struct Attempt {
        bool isComplete = false;
        qint64 copiedPages = 0; // since the log's beginning
    };

    Result<Attempt> attempt(Checkpoint kind);
    Result<bool> outwaitReaders(Checkpoint kind);

    Connection& m_connection;
    VolumeRoom& m_room;
    const qint64 m_checkpointBytes;
    const qint64 m_reserveBytes;
    std::optional<Sync> m_sync;        // nothing: unknown
    Growth m_length;                   // since the last checkpoint
    std::optional<qint64> m_blockedAt; // the copiedPages of the last checkpoint, if it was incomplete
    bool m_lacksRoom = false;
};

} // namespace ringmaster
