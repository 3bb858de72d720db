// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a script on a cluster, step by step or by itself, and always cleans up: after the last step, after a
// failure and after stop() it heals its faults, restarts the nodes that it killed, and deletes its keys.
//
// Asynchronous; lives on one thread. Cleaning up needs the event loop, so call stop() and wait for finished()
// before an active runner is destroyed.
#pragma once

#include "nodecore/lab/scenario/stage.h"

namespace ringmaster::scenario {

// What has happened in a run so far. A plain value.
struct Run {
    enum class Phase { Idle, Preparing, BeforeStep, InStep, CleaningUp, Finished };
    enum class Outcome {
        Open,
        Passed,
        Failed,     // a statement failed; it is the last one with a verdict
        NotStarted, // the cluster cannot play the script; nothing was changed
        Stopped,
    };
    struct StepRecord {
        QList<Verdict> verdicts; // of the statements that have ended
        QList<Sight> sights;     // after each of them; see Runner::Looks
    };

    Script script;
    Phase phase = Phase::Idle;
    Outcome outcome = Outcome::Open; // known before the cleaning up
    Cast cast;
    QByteArray key;               // the first key's name in the store; empty until the cluster is prepared
    std::optional<Sight> opening; // before the first step; see Runner::Looks
    QList<StepRecord> steps;      // those that have begun
    Sight sight;                  // at the end of the latest step
    QString problem;              // for Failed and NotStarted
    QString leftovers;            // what could not be cleaned up; empty if nothing is left

    bool isActive() const { return phase != Phase::Idle && phase != Phase::Finished; }
    int checksHeld() const;
};

class Runner : public QObject {
    Q_OBJECT
public:
    // When the runner waits for a look at the nodes. EachStatement also fills Run::opening and
    // StepRecord::sights, makes the runs alike for slides, and slows the script a little.
    enum class Looks { EachStep, EachStatement };

    explicit Runner(Looks looks = Looks::EachStep);
    ~Runner() override;

    const Run& run() const { return m_run; }
    bool isPlaying() const { return m_isPlaying; }

    // Prepares a new run, which then waits for step() or play(). Does nothing while a run is active. port:
    // must stay valid until finished().
    void start(const Script& script, ClusterPort& port);
    // Allows one more step, and ends play().
    void step();
    // Runs all further steps; each begins `pace` after the one before has ended.
    void play();
    // The present step is completed.
    void pause();
    void stop();
    void setPace(std::chrono::milliseconds pace);

Q_SIGNALS:
    void changed(); // anything in run(), or isPlaying()
    // Run::steps.last() has a new verdict.
    void statementEnded();
    // Run::sight is that of the latest step, also if the step has failed.
    void stepEnded();
    void finished();

private:
    // Returns a callback that calls `next` from the event loop.
    Done later(void (Runner::*next)(const Verdict&));
    void setPhase(Run::Phase phase);
    void opened(const Verdict& verdict);
    void awaitStep();
    void proceed();
    void beginStep();
    void runStatement();
    void takeVerdict(const Verdict& verdict);
    void lookAfterStatement(int attemptsLeft);
    void endStep();
    void cleanUp();
    void finish(const Verdict& cleaned);

    const Looks m_looks;
    Run m_run;
    std::unique_ptr<Stage> m_stage;
    bool m_isPlaying = false;
    int m_allowedSteps = 0;
    QTimer m_pace;
};

} // namespace ringmaster::scenario
