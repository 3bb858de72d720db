// SPDX-License-Identifier: GPL-3.0-or-later
// One step of a plan in the window: plans the change, starts its node where it does not run, and hands the
// change to a ChangeDriver. GUI thread; nothing blocks. Deleting the run does not end the change.
#pragma once

#include "nodecore/admin/changes/change_driver.h"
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
    void cancel(); // see ChangeDriver::cancel()

    const RingOrder& order() const { return m_order; }
    Phase phase() const { return m_phase; }
    const ClientPlan& planned() const { return m_plan; }
    const QString& problem() const { return m_problem; }
    bool wasUnderWay() const { return m_driver && m_driver->wasUnderWay(); } // a node has reported the change
    ChangeEnd end() const { return m_end; }
    std::optional<double> leftMs() const { return m_driver ? m_driver->status().timeLeftMs : std::nullopt; }

Q_SIGNALS:
    void changed();

private:
    void enter(Phase phase);
    void fail(const QString& problem);
    [[nodiscard]] bool startNode();
    void lookForNode();
    void drive();
    void finish(ChangeEnd end);

    RingOrder m_order;
    Session& m_session;
    ClientPlan m_plan;
    std::unique_ptr<QObject> m_planning; // deleting it drops the answer to plan()
    Phase m_phase = Phase::Planning;
    QString m_problem;
    bool m_isAccepted = false;
    bool m_isCancelled = false;
    ChangeEnd m_end = ChangeEnd::NotReported;
    QElapsedTimer m_sinceStarted;
    std::unique_ptr<ChangeDriver> m_driver; // once the node runs
};

} // namespace ringmaster
