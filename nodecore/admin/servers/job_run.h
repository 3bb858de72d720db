// SPDX-License-Identifier: GPL-3.0-or-later
// Plans and carries out one job on a cluster, on a thread of its own. The window and ringctl both use it.
//
// A job compares the cluster's record with what it finds, and does the steps that are missing. So the same
// request, or JobKind::Continue, continues a job that was interrupted anywhere, also from another machine.
#pragma once

#include "nodecore/admin/servers/job_request.h"
#include "nodecore/admin/servers/server_shell.h"

#include <QObject>

#include <chrono>
#include <memory>

namespace ringmaster {

struct JobStep {
    enum class State { Waiting, Running, Done, Failed };
    QString subject; // a node or a server; empty for the whole cluster
    QString text;    // "Upload Ringmaster 0.2.0 (33 MB)"
    State state = State::Waiting;
    QString detail = {}; // what a running step waits for
    friend bool operator==(const JobStep&, const JobStep&) = default;
};

struct JobPlan {
    QString title;
    QList<JobStep> steps;   // empty: nothing is left to do
    QStringList notes = {}; // what the operator must know or do, as sentences
    friend bool operator==(const JobPlan&, const JobPlan&) = default;
};

// How long a job waits for the cluster. A test shortens a wait whose end it wants to see.
struct JobWaits {
    std::chrono::seconds failureDetection{20}; // until the members notice that a node has ended
    std::chrono::seconds missingMember{30};    // until a member returns that a refill needs
    std::chrono::seconds serverReturn{600};    // until a server is back from a reboot
};

class JobRun : public QObject {
    Q_OBJECT
public:
    enum class State {
        Idle,
        Planning,
        Planned,
        Running,
        Done,
        Failed,      // see problem()
        Interrupted, // the record keeps the job
    };

    // folder: of the cluster on this machine; Create and Adopt make it. shell: may be null for a local
    // cluster.
    JobRun(QString folder, JobRequest request, std::shared_ptr<ServerShell> shell, QObject* parent = nullptr);
    ~JobRun() override; // interrupts the job, and waits for its thread

    void setWaits(const JobWaits& waits); // REQUIRES: !isBusy()

    // Logs in and checks, but changes nothing. Ends in Planned or Failed. REQUIRES: !isBusy().
    void makePlan();
    // Plans again and carries the steps out. Fails with Conflict while another job runs. REQUIRES: !isBusy().
    void start();
    void interrupt();

    const JobRequest& request() const;
    State state() const;
    bool isBusy() const; // Planning or Running
    const JobPlan& plan() const;
    // One paragraph for each server that has a problem, with the remedy.
    const Error& problem() const;

Q_SIGNALS:
    void changed();

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace ringmaster
