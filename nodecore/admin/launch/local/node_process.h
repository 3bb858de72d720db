// SPDX-License-Identifier: GPL-3.0-or-later
// Starts, watches and stops one ringnode process on this machine.
//
// The process is detached: it continues when this object or program ends, and a later NodeProcess for the
// same folder adopts it. Its output goes to node.log in its folder.
#pragma once

#include "nodecore/admin/launch/local/health_probe.h"
#include "nodecore/admin/launch/node_processes.h"
#include "nodecore/base/result.h"

#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QObject>
#include <QString>
#include <QStringList>
#include <QTimer>

#include <memory>

namespace ringmaster {

class ProcessWatch;
struct ProcessIdentity;

struct NodeProcessSpec {
    QString name;        // n1
    QString folder;      // the node's own: contains data, node.log and node.pid
    QString httpAddress; // 127.0.0.1:8101
    QString peerAddress;
    QStringList join;
    QStringList extraArguments; // --replicas 3, ...
    friend bool operator==(const NodeProcessSpec&, const NodeProcessSpec&) = default;
};

// The command line of ringnode.
QStringList argumentsOf(const NodeProcessSpec& spec);

class NodeProcess : public QObject {
    Q_OBJECT
public:
    NodeProcess(NodeProcessSpec spec, QString program, QObject* parent = nullptr);
    ~NodeProcess() override; // does not stop the process

    const NodeProcessSpec& spec() const { return m_spec; }
    // REQUIRES: the process does not run, and name and folder stay the same.
    void setSpec(NodeProcessSpec spec);
    // Stopped, Starting, Serving, Stopping or Died. Unlike status(), it keeps its value during a pause.
    ProcessState state() const { return m_state; }
    ProcessStatus status() const;
    qint64 pid() const; // 0 if not running
    QString logFile() const;
    // What is wrong, in words for the user, with the end of the log if the process died. Empty if there is no
    // problem.
    QString lastProblem() const { return m_problem; }
    NodeObstacle obstacle() const; // None unless the state is Died
    // True if the node has left the ring or is a standby: it answers and does not serve, and that is no
    // problem.
    bool isOutsideRing() const;
    // True after suspend(), also by an earlier NodeProcess.
    bool isSuspended() const { return m_suspended; }
    // The node's own explanation why it does not serve. Empty if it serves or does not answer.
    QString whyNotServing() const;

    // Adopts the process that runs for this folder, and returns true if there is one. If it has ended without
    // a request, the state becomes Died.
    bool adoptRunning();
    // Takes note of what other programs have done: adopts a process that they have started, and notices that
    // they have suspended or resumed it. Reads only node.pid and the process's state.
    void followOthers();
    // The next process is told that this node has never run (ringnode --first-start).
    void markAsNew() { m_isNew = true; }
    // Does nothing if the process runs. onceArguments: additional ones for this start only.
    void start(const QStringList& onceArguments = {});
    void terminate(); // SIGTERM; SIGKILL after 10 s
    void kill();      // SIGKILL; the state becomes Died
    void restart();   // terminates the process if it runs, then starts it
    // SIGSTOP: to the others it seems to hang. It can still be terminated and killed.
    void suspend() { setSuspended(true); }
    void resume() { setSuspended(false); }
    void act(NodeAct act);

Q_SIGNALS:
    // Also emitted when the state stays the same and lastProblem() or whyNotServing() changes.
    void stateChanged(ringmaster::ProcessState state);
    // kill() was called. On a full disk, node.pid cannot tell of it.
    void killAsked();

private:
    enum class Requested { Nothing, Stop, Kill };

    QString file(const QString& name) const;
    bool adoptProcess();
    void reportUnwatchedEnd();
    void launch(const QStringList& onceArguments);
    void watchProcess(const ProcessIdentity& process);
    void setSuspended(bool suspend);
    void updateFromHealth();
    void ended();
    void fail(const QString& why, NodeObstacle cause = NodeObstacle::None);
    void setState(ProcessState next);

    NodeProcessSpec m_spec;
    QString m_program;
    ProcessState m_state = ProcessState::Stopped;
    QString m_problem;
    NodeObstacle m_obstacle = NodeObstacle::None; // of the last failure
    std::unique_ptr<ProcessWatch> m_watch;
    HealthProbe m_probe;
    QElapsedTimer m_sinceChange;
    QTimer m_stopTimer;
    QDeadlineTimer m_ownSignalSettles;
    Requested m_requested = Requested::Nothing;
    bool m_restartWhenEnded = false;
    bool m_suspended = false;
    bool m_isNew = false; // until the next launch
    bool m_hasServed = false;
};

} // namespace ringmaster
