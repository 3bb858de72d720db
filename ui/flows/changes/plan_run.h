// SPDX-License-Identifier: GPL-3.0-or-later
// Carries out a committed plan and measures what happens. The cluster makes one change at a time, so the
// plan's orders run one after another, each as a ChangeRun. Only removals run together: each of them would
// wait forever for the other members that are gone.
//
// GUI thread; nothing blocks. Deleting the run does not end a change that is under way, but the later ones
// never begin.
#pragma once

#include "ui/flows/changes/arrival_watch.h"
#include "ui/flows/changes/change_run.h"

#include <QSet>

namespace ringmaster {

class PlanRun : public QObject {
    Q_OBJECT
public:
    enum class Phase {
        Running,
        // The step has a risk that the user has not accepted, or the ring is not the expected one; see
        // question(). The run waits for proceed() or stop(), and keeps the question up to date meanwhile.
        Asking,
        Failed,  // see problem(); waits for proceed(), which tries the step again, or stop()
        Done,    // all steps are complete
        Stopped, // see isComplete(); the other steps were undone or never began
    };

    // The user has accepted forecast.plan.consequence. forecast: has at least one order. session must outlive
    // the run.
    PlanRun(PlanForecast forecast, Session& session, QObject* parent = nullptr);

    void begin();
    // Accepts the question, or tries a failed step again. Plans the step anew, so the run may ask again.
    void proceed();
    // Undoes the step that is under way if that is still possible, and begins no other.
    void stop();

    const PlanForecast& forecast() const { return m_forecast; }
    const ArrivalWatch& arrivals() const { return m_arrivals; }
    Phase phase() const { return m_phase; }
    bool isOver() const { return m_phase == Phase::Done || m_phase == Phase::Stopped; }
    bool isStopping() const { return m_isStopping; }
    // True if deleting the run now would leave a step undone.
    bool hasStepsToBegin() const;
    qsizetype step() const { return m_step; } // all steps before this one are complete
    // Of removals that run together, a later one may be complete although an earlier one was undone.
    bool isComplete(qsizetype step) const { return m_complete.contains(step); }
    qsizetype completeSteps() const { return m_complete.size(); }
    // The step that was begun last, and its index in the orders. REQUIRES: begin() was called.
    const ChangeRun& change() const { return *m_latest; }
    qsizetype latestStep() const { return m_latestStep; }
    // The unreachable members without which the latest step does not end, and which the plan does not remove.
    QStringList awaitedMembers() const;
    QString problem() const;
    // What proceed() accepts in phase Asking, for people.
    QString question() const;
    // False in phase Asking if the reason for the question is gone, for example because a member is back.
    bool needsConsent() const;
    // How long the ring was changing, without the time for starting nodes and for questions.
    qint64 changingMs() const { return m_changingMs + (m_changing.isValid() ? m_changing.elapsed() : 0); }
    // Whether the cluster has exactly the ring of the plan. Known only in phase Done, if a node has answered.
    std::optional<bool> hasPlannedRing() const { return m_hasPlannedRing; }

Q_SIGNALS:
    void changed();
    void questionChanged(); // in phase Asking: the risk or the ring is no longer the one that was shown

private:
    void enter(Phase phase);
    void beginStep();
    void follow(ChangeRun& change);
    bool findsExpectedRing() const;
    bool isCoveredBy(const ClientPlan& accepted) const;
    void decideStep();
    void updateQuestion();
    void abandonLatest();
    void settle();
    void compareRings();

    PlanForecast m_forecast;
    Session& m_session;
    ArrivalWatch m_arrivals;
    Phase m_phase = Phase::Running;
    qsizetype m_step = 0;
    QList<ChangeRun*> m_changes; // of the orders from m_step on that have begun
    QSet<qsizetype> m_complete;
    QString m_expectedRing;       // the digest of the ring at which the step m_step begins
    QList<ClientPlan> m_accepted; // the whole plan, and the steps that the user was asked about
    ClientPlan m_asked;           // the step's plan that question() describes
    QTimer m_replan;              // in phase Asking
    ChangeRun* m_latest = nullptr;
    qsizetype m_latestStep = 0;
    bool m_isStopping = false;
    QElapsedTimer m_changing; // valid while the step changes the ring
    qint64 m_changingMs = 0;  // of the earlier steps
    std::optional<bool> m_hasPlannedRing;
};

} // namespace ringmaster
