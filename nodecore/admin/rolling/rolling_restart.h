// SPDX-License-Identifier: GPL-3.0-or-later
// The state machine of a rolling restart; admin/README.md lists its stages. Pure: the caller surveys the
// cluster, sends the request to restart, and passes the time in.
#pragma once

#include "nodecore/admin/rolling/cluster_survey.h"

#include <chrono>

namespace ringmaster {

class RollingRestart {
public:
    using Time = std::chrono::milliseconds; // since the run began
    static constexpr Time checkTimeout = std::chrono::seconds(15);
    static constexpr Time defaultTimeout = std::chrono::minutes(2);

    enum class Stage {
        Checking,
        Asking, // the caller must now ask node() to restart, and report its answer
        Returning,
        Linking,
        HandingOff,
        Done,
        Stopped, // status() says at which node and why
        Cancelled,
    };

    // nodes: in the order of their restarts. timeout: for each stage after a node's restart.
    explicit RollingRestart(QStringList nodes, Time timeout = defaultTimeout);
    // Begins in the stage Returning, for a node that the caller has started.
    static RollingRestart returnOf(const QString& node);

    // The survey must have begun after the previous call of any of these functions.
    void observe(const ClusterSurvey& survey, Time now);
    // The node's answer in the stage Asking. why: a sentence.
    void restartAccepted(Time now);
    void restartRefused(const QString& why);
    // No further node is restarted. A node that is restarting continues by itself.
    void cancel();

    Stage stage() const { return m_stage; }
    bool isOver() const { return m_stage >= Stage::Done; }
    const QStringList& nodes() const { return m_nodes; }
    // The number of nodes that are restarted and back.
    qsizetype completed() const { return m_completed; }
    // The node whose turn it is; empty if all are completed.
    QString node() const { return m_nodes.value(m_completed); }
    // For people: what the run waits for, or how it has ended.
    const QString& status() const { return m_status; }

private:
    void check(const ClusterSurvey& survey, Time now);
    QString obstacle(const ClusterSurvey& survey) const;
    void awaitReturn(const ClusterSurvey& survey, Time now);
    void awaitLinks(const ClusterSurvey& survey, Time now);
    void awaitHandoff(const ClusterSurvey& survey, Time now);
    void enter(Stage stage, Time now, const QString& status);
    void keepWaiting(Time now, const QString& status, const QString& failure);
    void end(Stage stage, const QString& why);

    QStringList m_nodes;
    Time m_timeout;
    qsizetype m_completed = 0;
    Stage m_stage = Stage::Checking;
    Time m_since{0}; // the stage began, or the last hint was delivered
    QString m_status;
    QString m_oldProcess; // of node()
    qint64 m_fewestHints = 0;
};

// Returns the names of the members that a restart of the whole cluster includes: all but former ones.
QStringList membersToRestart(const QList<MemberSnapshot>& members);

} // namespace ringmaster
