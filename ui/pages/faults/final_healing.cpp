// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/faults/final_healing.h"

#include "ui/flows/scenarios/run_words.h"
#include "ui/pages/faults/scenario_box.h"
#include "ui/widgets/confirm/leftover_prompt.h"

namespace ringmaster {

namespace {

constexpr std::chrono::seconds longestHealing{10};
constexpr qsizetype mostFaultsLeftListed = 8;

QStringList faultLines(const QList<Fault>& faults)
{
    QStringList lines;
    for (const Fault& fault : faults)
        lines.append(faultWords(fault));
    return lines;
}

QString unhealedWords(const QList<Fault>& faults)
{
    return FinalHealing::
        tr("Not healed: %1%2.\nHeal it later under Faults on the page Live, or with “ringctl fault clear”. "
           "A restart also ends the faults of a node.")
            .arg(faultLines(faults.mid(0, mostFaultsLeftListed)).join(QStringLiteral("; ")),
                 faults.size() > mostFaultsLeftListed ? QStringLiteral("; …") : QString());
}

} // namespace

FinalHealing::FinalHealing(const PageContext& context, ScenarioBox* scenarios)
    : QObject(scenarios)
    , m_context(context)
    , m_watch(context.session.faults())
    , m_scenarios(scenarios)
{
    m_healingDeadline.setSingleShot(true);
    connect(&m_healingDeadline, &QTimer::timeout, this, &FinalHealing::giveUpHealing);
    connect(&m_watch, &FaultWatch::changed, this, &FinalHealing::closeIfHealed);
    connect(scenarios, &ScenarioBox::finished, this, &FinalHealing::closeIfHealed);
    connect(&m_watch, &FaultWatch::failed, this, [this] {
        if (!m_watch.isHealAllDue()) // otherwise an earlier request has failed, and healing is still to come
            giveUpHealing();
    });
}

QStringList FinalHealing::brokenWords() const
{
    const QStringList lines = faultLines(m_watch.board().summary());
    if (lines.isEmpty() && (m_scenarios->isPlaying() || m_watch.isSending()))
        return {tr("nodes are being broken or healed right now")};
    return lines;
}

void FinalHealing::healBeforeClosing(NodesAfterClosing nodes, const std::function<void()>& proceed)
{
    m_closing.reset();
    if (brokenWords().isEmpty())
        return proceed();
    m_closing = Closing{.proceed = proceed, .nodes = nodes, .endsScenario = m_scenarios->isPlaying()};
    m_healingDeadline.start(longestHealing);
    m_context.say(tr("The window closes when the faults are healed."));
    m_scenarios->stop();
    m_watch.healAll();
}

void FinalHealing::giveUpHealing()
{
    if (m_closing)
        m_closing->hasFailed = true;
    closeIfHealed();
}

// Requests and scenarios have their own deadlines, so they are always awaited.
void FinalHealing::closeIfHealed()
{
    if (!m_closing || m_watch.isSending() || m_scenarios->isPlaying())
        return;
    const QList<Fault> faults = m_watch.board().summary();
    if (!faults.isEmpty() && !m_closing->hasFailed)
        return;
    const Closing closing = *std::exchange(m_closing, std::nullopt);
    QStringList leftovers;
    if (!faults.isEmpty() && closing.nodes == NodesAfterClosing::Running)
        leftovers.append(unhealedWords(faults));
    if (closing.endsScenario && !m_scenarios->leftovers().isEmpty())
        leftovers << m_scenarios->leftovers() << keyRemovalWords(QLatin1String(storyKeyPrefix));
    if (leftovers.isEmpty())
        return closing.proceed();
    askAboutLeftovers(leftovers.join(u'\n'), m_scenarios->window(), closing.proceed);
}

} // namespace ringmaster
