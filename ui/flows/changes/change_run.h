// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out one change of the ring: plans it, starts its node where it does not run, begins the change, and
// follows it to its end. GUI thread; nothing blocks. Deleting the run does not end the change.
#pragma once

#include "nodecore/client/change_judge.h"
#include "ui/flows/changes/ring_order.h"
#include "ui/session/session.h"

#include <QElapsedTimer>

#include <memory>

namespace ringmaster {

class ChangeRun : public QObject {
    Q_OBJECT
public:
    enum class Phase {
        Planning,
        Planned,  // waits for begin()
        Starting, // the node starts, or the cluster is asked to begin
        Changing, // see leftMs()
        Ended,    // see end()
        Failed,   // see problem(); nothing was changed, or the plan could not be made
    };

    // session must outlive the run.
    ChangeRun(RingOrder order, Session& session, QObject* parent = nullptr);

    void plan(); // may be repeated until begin(); only the latest answer counts
    // isAccepted: a person accepts the consequences in the plan. A removal needs a majority all the same.
    void begin(bool isAccepted);
    // A change that has not begun never begins. Of one that is under way, the cluster is asked for the
    // previous state until it agrees or the change is complete.
    void cancel();

    const RingOrder& order() const { return m_order; }
    Phase phase() const { return m_phase; }
    const ClientPlan& planned() const { return m_plan; }
    const QString& problem() const { return m_problem; }
    bool wasUnderWay() const { return m_judge.wasUnderWay(); } // a node has reported the change
    ChangeEnd end() const { return m_end; }
    std::optional<double> leftMs() const { return m_leftMs; }

Q_SIGNALS:
    void changed();

private:
    void enter(Phase phase);
    void fail(const QString& problem);
    [[nodiscard]] bool startNode();
    void lookForNode();
    void checkJoiner();
    void post();
    void askToUndo();
    void look();
    void judge();
    const MemberSnapshot* member() const;

    RingOrder m_order;
    Session& m_session;
    ClientPlan m_plan;
    std::unique_ptr<QObject> m_planning; // deleting it drops the answer to plan()
    Phase m_phase = Phase::Planning;
    QString m_problem;
    bool m_isAccepted = false;
    bool m_isCancelled = false;
    bool m_isUndoing = false; // the cluster was asked to undo the change, and has not refused
    ChangeEnd m_end = ChangeEnd::NotReported;
    ChangeJudge m_judge;
    QElapsedTimer m_since; // the node was started, or the change began
    QTimer m_next;         // look again
    QList<ClientProgress> m_seen;
    int m_awaited = 0; // answers of the present look
    std::optional<double> m_leftMs;
};

} // namespace ringmaster
