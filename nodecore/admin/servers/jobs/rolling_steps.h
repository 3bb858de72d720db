// SPDX-License-Identifier: GPL-3.0-or-later
// The steps that give one node after the other a new build or new settings, on this machine or on servers. A
// node that was stopped on purpose stays down, and takes the change at its next start. Calls block.
#pragma once

#include "nodecore/admin/servers/jobs/ring_steps.h"
#include "nodecore/admin/servers/server_status.h"

namespace ringmaster {

// One node and one change. The functions are all that differs between this machine and a server.
struct NodeTurn {
    struct State {
        ProcessStatus process;
        bool isStored = false;  // the node's next start has the change
        bool isApplied = false; // a process runs, and has it
    };

    QString name;
    QUrl url;
    QString change; // "cache-mb = 128"
    State planned;  // when the job began
    std::function<Result<State>()> look;
    std::function<Result<void>()> store;
    std::function<Result<void>()> restart; // also starts a node that is down
    ProcessCheck check;
};

struct Rollout {
    QList<QUrl> members;
    QList<NodeTurn> turns;
};

bool staysDown(const ProcessStatus& process);
// Returns false if every node is as it is to be.
bool needsRolling(const Rollout& rollout);
// Fails if a node is paused, or if keys would lose their quorums during a restart and the job is not forced.
[[nodiscard]] Result<void> checkRolling(const Job& job, const Rollout& rollout);
// The same check of the quorums. absences: each lists nodes that are down together. stopped: nodes that stay
// down. Any other node may be back by then.
[[nodiscard]] Result<void> checkAbsences(const Job& job, const QList<QUrl>& members,
                                         const QList<QStringList>& absences, const QStringList& stopped);

// The two halves of a restart, for a job that works in between. The first waits until the cluster can do
// without the nodes, unless the job is forced. The second waits until the node serves and has its hints.
[[nodiscard]] Result<void> awaitQuorumsWithout(const Step& step, const QList<QUrl>& members,
                                               const QStringList& nodes);
[[nodiscard]] Result<void> awaitReturn(const Step& step, const QList<QUrl>& members, const QString& node,
                                       const QUrl& url, const ProcessCheck& check);

// Called with the problem if a node does not return. Returns the job's error.
using RestartRecovery = std::function<Error(const Step& step, const QString& node, const QString& why)>;
void addRestarts(Job& job, Rollout rollout, const RestartRecovery& recover);
// For a node that has not returned: the cluster already does without it.
[[nodiscard]] Result<void> restartAtOnce(const Step& step, const NodeTurn& turn);

struct OptionsChange {
    Rollout forward;
    Rollout back;                        // to the present settings
    bool isKept = false;                 // the cluster has the new settings for further nodes
    std::function<Result<void>()> check; // that the nodes accept the settings
    std::function<Result<void>()> keep;
    std::function<Result<void>()> forget; // the job, after it was taken back
};
// Plans the job Configure. If a node does not return, all nodes get their previous settings again.
[[nodiscard]] Result<void> planOptionsChange(Job& job, const OptionsChange& change);

// "cache-mb = 128, history as by default"
QString settingsText(const JobRequest& request);

} // namespace ringmaster
