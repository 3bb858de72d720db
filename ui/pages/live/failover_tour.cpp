// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/live/failover_tour.h"

#include "nodecore/lab/scenario/parser.h"
#include "ui/flows/scenarios/run_words.h"

namespace ringmaster {
namespace {

constexpr std::chrono::milliseconds tourPace{1500};
constexpr qsizetype leastTourNodes = 3;

// The sleeps leave the time to watch.
scenario::Script tourScript()
{
    const QList<std::pair<QString, const char*>> steps{
        {FailoverTour::tr(
             "A client writes a key. {B} sends it to the key's replicas, and answers when enough "
             "have stored it."),
         "put \"red\" via B\nsleep 1s"},
        {FailoverTour::tr("{A} is killed without warning. Its ranges go pale."),
         "kill A\nwait B sees A down\nwait C sees A down"},
        {FailoverTour::tr("Writes go on. Another node keeps the copy for {A} as a hint."),
         "put \"green\" via B\nsleep 1500ms"},
        {FailoverTour::tr("More clients write, and the hints for {A} pile up."),
         "load start\nwait 45 more writes succeed"},
        {FailoverTour::tr("{A} starts again, and its hints fly home."),
         "load stop\nrestart A\nwait no hints are left\nwait A holds \"green\"\nsleep 2500ms\nexpect no "
         "write is lost"},
    };
    QByteArray text;
    for (const auto& [sentence, statements] : steps)
        text += "> " + sentence.toUtf8() + '\n' + statements + '\n';
    return scenario::parseScript(text, QStringLiteral("failover")).value_or(scenario::Script());
}

} // namespace

FailoverTour::FailoverTour(Session& session)
    : m_session(session)
    , m_cluster(session.source())
{
    m_runner.setPace(tourPace);
    connect(&m_runner, &scenario::Runner::changed, this, &FailoverTour::follow);
    connect(&m_runner, &scenario::Runner::finished, this, [this] {
        const scenario::Run& run = m_runner.run();
        const bool hasPassed = run.outcome == scenario::Run::Outcome::Passed;
        Q_EMIT ended(hasPassed ? tr("No acknowledged write was lost, and the tour has removed its keys. Try "
                                    "it yourself: point at a node, and press Kill.")
                               : runWords(run).text,
                     run.leftovers);
    });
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

void FailoverTour::start()
{
    if (isRunning() || !whyNot().isEmpty())
        return;
    m_runner.start(tourScript(), m_cluster);
    m_runner.step();
}

QString FailoverTour::narration() const
{
    const scenario::Run& run = m_runner.run();
    if (!run.isActive() || run.steps.isEmpty())
        return {};
    return run.cast.filled(run.script.steps.at(run.steps.size() - 1).sentence);
}

// The picture draws the requests of the selected key whole.
void FailoverTour::follow()
{
    using Phase = scenario::Run::Phase;
    const scenario::Run& run = m_runner.run();
    const bool showsKey = run.isActive() && run.phase != Phase::CleaningUp;
    if (std::exchange(m_showsKey, showsKey) != showsKey) {
        if (showsKey)
            m_session.select(*Key::fromBytes(run.key));
        else if (m_session.selectedKey() && m_session.selectedKey()->bytes() == run.key)
            m_session.clearSelection();
    }
    if (run.phase == Phase::InStep && !m_runner.isPlaying())
        m_runner.play();
    Q_EMIT changed();
}

} // namespace ringmaster
