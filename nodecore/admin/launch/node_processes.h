// SPDX-License-Identifier: GPL-3.0-or-later
// The processes of a cluster's nodes: their states, and the acts on them. LocalCluster manages those on this
// machine, and Supervisor those on servers.
#pragma once

#include <QList>
#include <QString>
#include <QStringList>

#include <array>

namespace ringmaster {

enum class NodeAct {
    Start,
    Stop,
    Restart, // starts the node if it does not run
    Kill,
    Pause, // the node keeps its data and its place, and does not answer until it is resumed
    Resume,
};

inline QString participleOf(NodeAct act)
{
    static constexpr std::array words{"started", "stopped", "restarted", "killed", "paused", "resumed"};
    return QString::fromLatin1(words.at(static_cast<size_t>(act)));
}

enum class ProcessState {
    Unknown,  // its server does not answer; the node may well run
    Missing,  // its server does not hold the node
    Running,  // a server cannot tell Starting from Serving; the cluster can
    Starting, // runs, but does not serve
    Serving,  // /health answers 200
    Stopping, // asked to stop, but still runs
    Paused,
    Stopped, // on purpose, so it stays down; or never started
    Killed,  // likewise, on a server. A local node that was killed has Died
    Died,    // by itself or with its server, or it could not start
};

// A cause of a local node's end that starting it again does not cure. LocalCluster has a remedy for each.
enum class NodeObstacle {
    None,
    PortInUse,
    DamagedData,
    Removed, // from the cluster
};

struct ProcessStatus {
    QString node;
    ProcessState state = ProcessState::Unknown;
    QString problem = {}; // for people; always set if the state is Missing or Died
    QString httpAddress = {};
    qint64 pid = 0;
    bool needsRejoin = false; // it has died, and refuses its store until the job Rejoin has run

    // Only on this machine:
    qint64 sinceMs = 0; // time in this state
    QString logFile = {};
    NodeObstacle obstacle = NodeObstacle::None;

    // Only on a server:
    qint64 uptimeSeconds = 0;
    QString version = {}; // of the build that the next start uses: "0.2.0"
    QString build = {};
    bool hasData = false;
    bool returnsAfterReboot = false;
    QString rebootRemedy = {};  // if it does not: what helps; the job Start then applies it
    QString certificate = {};   // PEM, as the server has it; see certificate_rules.h
    QStringList endpoints = {}; // with which the process was started, as "--http=192.0.2.1:8101"

    bool isSeen() const { return state != ProcessState::Unknown && state != ProcessState::Missing; }
    bool isAwake() const { return state >= ProcessState::Running && state <= ProcessState::Stopping; }
    bool isAlive() const { return isAwake() || state == ProcessState::Paused; }
    friend bool operator==(const ProcessStatus&, const ProcessStatus&) = default;
};

// Lives on one thread; calls do not block.
class NodeProcesses {
public:
    virtual ~NodeProcesses() = default;

    // Begins the act; status() shows when it has taken effect.
    virtual void act(const QString& node, NodeAct act) = 0;
    virtual QList<ProcessStatus> status() const = 0;
};

} // namespace ringmaster
