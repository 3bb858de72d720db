// SPDX-License-Identifier: GPL-3.0-or-later
// What a server says of itself and of its nodes' processes. Plain values.
#pragma once

#include "nodecore/admin/launch/node_processes.h"

#include <QDateTime>
#include <QList>
#include <QString>

#include <optional>

namespace ringmaster {

struct BackupResult {
    QDateTime ended;
    bool isVerified = false;
    QString message; // what was backed up, or why the backup has failed
    friend bool operator==(const BackupResult&, const BackupResult&) = default;
};

// A file or a folder of the cluster that is not as a job has left it. The job Mend makes it anew.
struct FileFlaw {
    QString node; // empty if it concerns all nodes of the server
    // "missing", "empty", "altered", "unreadable" or "read-only"; "locked" for a folder; "deleted" for a file
    // of the store that the running node has open.
    QString kind;
    QString path; // below the cluster's folder, or absolute
    friend bool operator==(const FileFlaw&, const FileFlaw&) = default;
};

struct ServerStatus {
    QString server;
    bool answers = false;
    QString problem = {};       // why it does not
    bool hasNewHostKey = false; // so ssh has refused to log in
    QString system = {};        // "Debian 13"
    QString jumpHost = {};
    qint64 diskBytes = 0;
    qint64 freeBytes = 0;
    QList<ProcessStatus> nodes = {};
    std::optional<BackupResult> lastBackup = {};
    QDateTime lastGoodBackup = {};             // invalid if the server has made none
    std::optional<BackupResult> lastCopy = {}; // of the hand-over; isVerified if its command has succeeded
    int keptBackups = 0;
    QString reachedAt = {};     // the address at which ssh has arrived
    QStringList addresses = {}; // all that it has
    qint64 revision = 0;        // of its copy of the record
    bool isLocked = false;      // a job runs
    QList<FileFlaw> flaws = {};
    friend bool operator==(const ServerStatus&, const ServerStatus&) = default;
};

} // namespace ringmaster
