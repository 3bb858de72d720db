// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/runner.h"

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

constexpr int lateLookMs = 100;
constexpr int mostLateLooks = 5;

} // namespace

int Run::checksHeld() const
{
    int held = 0;
    for (qsizetype step = 0; step < steps.size(); ++step) {
        const QList<Verdict>& verdicts = steps.at(step).verdicts;
        for (qsizetype i = 0; i < verdicts.size(); ++i)
            held +=
                verdicts.at(i).isOk && script.steps.at(step).statements.at(i).mode != Statement::Mode::Act;
    }
    return held;
}

Runner::Runner(Looks looks)
    : m_looks(looks)
{
    m_pace.setSingleShot(true);
    connect(&m_pace, &QTimer::timeout, this, &Runner::beginStep);
}

Runner::~Runner() = default;

void Runner::start(const Script& script, ClusterPort& port)
{
    if (m_run.isActive())
        return;
    using Runs = Stage::Runs;
    m_stage =
        std::make_unique<Stage>(port, script, m_looks == Looks::EachStatement ? Runs::Alike : Runs::Varied);
    m_run = {};
    m_run.script = script;
    m_allowedSteps = 0;
    setPhase(Run::Phase::Preparing);
    m_stage->open(later(&Runner::opened));
}

void Runner::step()
{
    m_isPlaying = false;
    ++m_allowedSteps;
    proceed();
}

void Runner::play()
{
    m_isPlaying = m_run.isActive();
    proceed();
}

void Runner::pause()
{
    m_isPlaying = false;
    m_allowedSteps = 0;
    proceed();
}

void Runner::stop()
{
    if (!m_run.isActive() || m_run.outcome != Run::Outcome::Open)
        return;
    m_run.outcome = Run::Outcome::Stopped;
    if (m_run.phase == Run::Phase::BeforeStep)
        return cleanUp();
    m_stage->interrupt();
    Q_EMIT changed();
}

void Runner::setPace(std::chrono::milliseconds pace)
{
    m_pace.setInterval(pace);
}

Done Runner::later(void (Runner::*next)(const Verdict&))
{
    return [this, next](const Verdict& verdict) {
        QTimer::singleShot(0, this, [this, next, verdict] { (this->*next)(verdict); });
    };
}

void Runner::setPhase(Run::Phase phase)
{
    m_run.phase = phase;
    Q_EMIT changed();
}

void Runner::opened(const Verdict& verdict)
{
    if (!verdict.isOk && m_run.outcome == Run::Outcome::Open) {
        m_run.outcome = Run::Outcome::NotStarted;
        m_run.problem = verdict.remark;
    }
    if (m_run.outcome != Run::Outcome::Open)
        return finish({});
    m_run.cast = m_stage->cast();
    m_run.key = m_stage->keys().first().stored.bytes();
    if (m_looks == Looks::EachStep)
        return awaitStep();
    m_stage->look([this](const Sight& sight) {
        m_run.opening = sight;
        awaitStep();
    });
}

void Runner::awaitStep()
{
    if (m_run.outcome != Run::Outcome::Open)
        return cleanUp();
    m_run.phase = Run::Phase::BeforeStep;
    proceed();
}

void Runner::proceed()
{
    m_pace.stop();
    if (m_run.phase == Run::Phase::BeforeStep && m_allowedSteps > 0) {
        --m_allowedSteps;
        return beginStep();
    }
    if (m_run.phase == Run::Phase::BeforeStep && m_isPlaying)
        m_pace.start();
    Q_EMIT changed();
}

void Runner::beginStep()
{
    m_run.steps.emplaceBack();
    m_run.phase = Run::Phase::InStep;
    runStatement();
}

void Runner::runStatement()
{
    const Step& step = m_run.script.steps.at(m_run.steps.size() - 1);
    const qsizetype next = m_run.steps.last().verdicts.size();
    if (next == step.statements.size() || m_run.outcome != Run::Outcome::Open)
        endStep();
    else
        m_stage->run(step.statements.at(next), later(&Runner::takeVerdict));
    Q_EMIT changed();
}

void Runner::takeVerdict(const Verdict& verdict)
{
    if (!verdict.isOk && m_run.outcome == Run::Outcome::Stopped)
        return runStatement(); // it was interrupted, which is no failure
    QList<Verdict>& verdicts = m_run.steps.last().verdicts;
    const Statement& statement = m_run.script.steps.at(m_run.steps.size() - 1).statements.at(verdicts.size());
    verdicts.append(verdict);
    m_run.cast = m_stage->cast();
    if (!verdict.isOk) {
        const QString what = statement.mode == Statement::Mode::Act ? u"Line %1: '%2' failed: %3"_s
                             : statement.mode == Statement::Mode::Expect
                                 ? u"Line %1: expected that %2, but %3"_s
                                 : u"Line %1: waited in vain until %2: %3"_s;
        m_run.outcome = Run::Outcome::Failed;
        m_run.problem =
            what.arg(QString::number(statement.line), m_run.cast.filled(statement.text), verdict.remark);
        if (!m_run.problem.endsWith(u'.'))
            m_run.problem += u'.';
    }
    Q_EMIT statementEnded();
    if (m_looks == Looks::EachStep)
        return runStatement();
    lookAfterStatement(statement.subject == Subject::Request ? mostLateLooks : 0);
}

// A request goes on after its answer: the last replica stores the write, or one is repaired.
void Runner::lookAfterStatement(int attemptsLeft)
{
    const auto take = [this, attemptsLeft](const Sight& sight) {
        if (attemptsLeft > 1 && !sight.requests.isEmpty() && !isComplete(sight.requests.last()))
            return lookAfterStatement(attemptsLeft - 1);
        m_run.steps.last().sights.append(sight);
        runStatement();
    };
    QTimer::singleShot(attemptsLeft > 0 ? lateLookMs : 0, this, [this, take] { m_stage->look(take); });
}

void Runner::endStep()
{
    m_stage->look([this](const Sight& sight) {
        m_run.sight = sight;
        Q_EMIT stepEnded();
        if (m_run.outcome == Run::Outcome::Open && m_run.steps.size() == m_run.script.steps.size())
            m_run.outcome = Run::Outcome::Passed;
        awaitStep();
    });
}

void Runner::cleanUp()
{
    m_pace.stop();
    setPhase(Run::Phase::CleaningUp);
    m_stage->cleanUp(later(&Runner::finish));
}

void Runner::finish(const Verdict& cleaned)
{
    m_stage.reset();
    m_isPlaying = false;
    m_run.leftovers = cleaned.remark;
    setPhase(Run::Phase::Finished);
    Q_EMIT finished();
}

} // namespace ringmaster::scenario
