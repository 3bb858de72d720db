// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/failover_tour.h"

#include "nodecore/lab/scenario/parser.h"
#include "ui/flows/scenarios/run_words.h"
#include "ui/session/words.h"

namespace ringmaster {
namespace {

constexpr std::chrono::milliseconds filmPace{2000};
constexpr qsizetype leastTourNodes = 3;

struct TourStep {
    QString doing; // said while the step runs
    QString done;  // said when the picture shows it
    const char* statements;
};

// The sleeps let the picture catch up. The script never reads its key, so its writes replace only its own.
QList<TourStep> tourSteps(const QString& key)
{
    return {
        {FailoverTour::tr("A client writes the key %1 through {B}…").arg(key),
         FailoverTour::tr(
             "{B} has sent %1 to its replicas, and has answered when enough of them had stored it.")
             .arg(key),
         "put \"milk\" via B\nsleep 1800ms"},
        {FailoverTour::tr("Now {A} gets killed, without warning…"),
         FailoverTour::tr("{A} is dead, and its ranges are hatched. It is one of the replicas of %1.")
             .arg(key),
         "kill A\nwait B sees A down\nwait C sees A down\nsleep 1s"},
        {FailoverTour::tr("The client writes %1 again…").arg(key),
         FailoverTour::tr("The write has succeeded. Another node keeps the copy for {A} as a hint."),
         "put \"milk, tea\" via B\nsleep 1800ms"},
        {FailoverTour::tr("Other clients keep writing…"),
         FailoverTour::tr("The hints for {A} pile up. The score shows what the clients have got."),
         "sleep 3s"},
        {FailoverTour::tr("{A} starts again…"),
         FailoverTour::tr("The hints have flown home, and {A} has the writes that it missed."),
         "restart A\nwait no hints are left\nsleep 2s"},
        {FailoverTour::tr("The tour reads the last writes back, and removes its keys…"),
         {},
         "wait all nodes are up"},
    };
}

scenario::Script tourScript()
{
    QByteArray text;
    for (const TourStep& step : tourSteps(QStringLiteral("its key")))
        text += "> " + step.doing.toUtf8() + '\n' + step.statements + '\n';
    return scenario::parseScript(text, QStringLiteral("failover")).value_or(scenario::Script());
}

} // namespace

FailoverTour::FailoverTour(Session& session, Traffic& traffic)
    : m_session(session)
    , m_traffic(traffic)
    , m_cluster(session.source())
{
    m_runner.setPace(filmPace);
    connect(&m_runner, &scenario::Runner::changed, this, &FailoverTour::follow);
    connect(&m_runner, &scenario::Runner::finished, this, [this] {
        if (m_ownsTraffic)
            m_traffic.setRate(0);
        endIfOver();
    });
    connect(&m_traffic, &Traffic::changed, this, &FailoverTour::endIfOver);
}

// A traffic that ends reads its last writes back first.
void FailoverTour::endIfOver()
{
    const scenario::Run& run = m_runner.run();
    if (!m_isRunning || run.isActive() || (m_traffic.rate() == 0 && !m_traffic.isIdle()))
        return;
    m_isRunning = false;
    const WriteCounts& writes = m_traffic.score().writes;
    const bool isClean = writes.readBack > 0 && writes.lost + writes.missing == 0;
    Q_EMIT ended(run.outcome != scenario::Run::Outcome::Passed ? runWords(run).text
                 : isClean ? tr("No acknowledged write was lost: %1 were read back. The tour has removed its "
                                "keys. Now kill a node yourself.")
                                 .arg(grouped(writes.readBack))
                           : tr("The tour has ended, but not all writes of the traffic were found again."),
                 run.leftovers);
}

QString FailoverTour::whyNot() const
{
    const ClusterFacts& facts = m_session.facts();
    if (m_session.mark().production)
        return tr("%1 is marked as production.").arg(m_session.mark().name);
    if (!facts.managesProcesses)
        return tr("These nodes run elsewhere, so this window cannot kill one.");
    if (facts.snapshot.replicas < leastTourNodes || facts.availability.membersTotal < leastTourNodes)
        return tr("It needs three nodes, and three copies of each key.");
    if (facts.snapshot.strict.covers(scenario::storyKeyPrefix))
        return tr("It shows hints, and the strict keys of this cluster have none.");
    if (facts.snapshot.writeQuorum >= facts.availability.membersTotal)
        return tr("With W=%1, writes need every node.").arg(facts.snapshot.writeQuorum);
    if (facts.availability.membersUp < facts.availability.membersTotal || facts.sides.size() != 1)
        return tr("It needs all nodes up, and a whole network.");
    return {};
}

void FailoverTour::start(Pace pace)
{
    if (isRunning() || !whyNot().isEmpty())
        return;
    m_pace = pace;
    m_ownsTraffic = m_traffic.rate() == 0;
    if (m_ownsTraffic)
        m_traffic.setRate(Traffic::usualRate);
    m_isRunning = true;
    m_runner.start(tourScript(), m_cluster);
    m_runner.step();
}

bool FailoverTour::isWaiting() const
{
    return m_pace == Pace::Waits && m_runner.run().phase == scenario::Run::Phase::BeforeStep;
}

void FailoverTour::goOn()
{
    if (isWaiting())
        m_runner.step();
}

QString FailoverTour::narration() const
{
    const scenario::Run& run = m_runner.run();
    if (!run.isActive() || run.steps.isEmpty())
        return {};
    if (run.outcome == scenario::Run::Outcome::Stopped || run.outcome == scenario::Run::Outcome::Failed)
        return runWords(run).text;
    const TourStep step = tourSteps(visibleBytes(run.key)).at(run.steps.size() - 1);
    return run.cast.filled(run.phase == scenario::Run::Phase::BeforeStep ? step.done : step.doing);
}

// The picture draws the requests of the selected key whole.
void FailoverTour::follow()
{
    using Phase = scenario::Run::Phase;
    const scenario::Run& run = m_runner.run();
    const bool showsKey = run.isActive() && !run.key.isEmpty() && run.phase != Phase::CleaningUp;
    if (std::exchange(m_showsKey, showsKey) != showsKey) {
        if (showsKey)
            m_session.select(*Key::fromBytes(run.key));
        else if (m_session.selectedKey() && m_session.selectedKey()->bytes() == run.key)
            m_session.clearSelection();
    }
    if (m_pace == Pace::Film && run.phase == Phase::InStep && !m_runner.isPlaying())
        m_runner.play();
    Q_EMIT changed();
}

} // namespace ringmaster
