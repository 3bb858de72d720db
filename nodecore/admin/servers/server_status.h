// SPDX-License-Identifier: GPL-3.0-or-later
// What a server says of itself and of its nodes' processes. Plain values.
#pragma once

#include <QDateTime>
#include <QList>
#include <QString>

#include <array>
#include <optional>

namespace ringmaster {

struct ProcessStatus {
    enum class State {
        Unknown, // the server does not answer; the node may well run
        Missing, // the server does not hold the node
        Running, // whether it serves, the cluster says
        Paused,
        Stopped, // on purpose, so it stays down
        Killed,  // likewise
        Ended,   // by itself, or with its server
    };
    QString node;
    State state = State::Unknown;
    QString problem = {}; // Unknown, Missing and Ended: a sentence that says why
    qint64 pid = 0;
    qint64 uptimeSeconds = 0;
    QString version = {}; // of the build that the next start uses: "0.2.0"
    QString build = {};
    bool hasData = false;
    bool returnsAfterReboot = false;
    QString rebootRemedy = {};  // if it does not: what helps; the job Start then applies it
    bool needsRejoin = false;   // it has ended, and refuses its store until the job Rejoin has run
    QString certificate = {};   // PEM, as the server has it; see certificate_rules.h
    QStringList endpoints = {}; // with which the process was started, as "--http=192.0.2.1:8101"

    bool isAlive() const { return state == State::Running || state == State::Paused; }
    friend bool operator==(const ProcessStatus&, const ProcessStatus&) = default;
};

struct BackupResult {
    QDateTime ended;
    bool isVerified = false;
    QString message; // what was backed up, or why the backup has failed
    friend bool operator==(const BackupResult&, const BackupResult&) = default;
};

struct ServerStatus {
    QString server;
    bool answers = false;
    QString problem = {}; // why it does not
    QString system = {};  // "Debian 13"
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
    friend bool operator==(const ServerStatus&, const ServerStatus&) = default;
};

enum class NodeAct { Start, Stop, Restart, Kill, Pause, Resume };

inline QString participleOf(NodeAct act)
{
    static constexpr std::array words{"started", "stopped", "restarted", "killed", "paused", "resumed"};
    return QString::fromLatin1(words.at(static_cast<size_t>(act)));
}

} // namespace ringmaster
