// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/stories_page.h"

#include "nodecore/engine/ring/partitioner.h"
#include "nodecore/lab/scenario/parser.h"
#include "nodecore/lab/scenario/stories.h"
#include "nodecore/protocol/route.h"
#include "ui/flows/scenarios/run_words.h"
#include "ui/pages/stories/step_list.h"
#include "ui/pages/stories/story_delegate.h"
#include "ui/pages/stories/story_scene.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/leftover_prompt.h"
#include "ui/widgets/scene/scene_view.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QListWidget>
#include <QPushButton>
#include <QRadioButton>

namespace ringmaster {

using scenario::Run;

PageSpec storiesPage()
{
    return {
        .id = QStringLiteral("stories"),
        .name = StoriesPage::tr("Stories"),
        .shortcut = QKeySequence(StoriesPage::tr("F1")),
        .width = PageWidth::Whole,
        .make = [](const PageContext& context, QWidget* parent) { return new StoriesPage(context, parent); },
    };
}

StoriesPage::StoriesPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_open(context.session.source())
    , m_steps(new StepList(this))
{
    auto* columns = new QHBoxLayout(this);
    columns->setContentsMargins(24, 14, 24, 8);
    columns->setSpacing(20);
    columns->addWidget(buildChoice());
    columns->addLayout(buildStory(), 1);
    forwardFocus(this, m_stories);
    for (const scenario::Story& story : scenario::stories())
        addScript(story.script);
    m_stories->setCurrentRow(0);
    connect(&m_runner, &scenario::Runner::changed, this, &StoriesPage::showNow);
    connect(&m_runner, &scenario::Runner::finished, this, &StoriesPage::takeEnd);
    connect(&context.session, &Session::factsChanged, this, [this] {
        if (isVisible())
            showPlace();
    });
}

void StoriesPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    showPlace();
    if (m_stories->isEnabled())
        m_stories->setFocus();
    const auto take = [this](const ClientResult<QJsonObject>& answer) {
        m_injection = injectionIn(answer);
        showPlace();
    };
    m_context.session.source().client().json(route::faults, this, take);
}

void StoriesPage::showSubject(const QString& subject)
{
    const scenario::Story* story = scenario::storyNamed(subject.section(u':', 0, 0));
    if (story == nullptr || m_runner.run().isActive())
        return;
    m_stories->setCurrentRow(int(story - scenario::stories().constData()));
    const qsizetype steps = std::min<qsizetype>(subject.section(u':', 1).toInt(), story->script.steps.size());
    for (qsizetype i = 0; i < steps; ++i) {
        m_wantsOwn = true;
        step();
    }
}

bool StoriesPage::mayClose(const std::function<void()>& proceed)
{
    if (!m_runner.run().isActive() || m_runsOnOwn)
        return true;
    m_closeWhenClean = proceed;
    m_context.say(tr("The window closes when the story has cleaned up."));
    m_runner.stop();
    return false;
}

void StoriesPage::addScript(const scenario::Script& script)
{
    m_scripts.append(script);
    m_stories->addItem(storyText(script.title));
    // Only as high as its rows, so that the rest of the column follows directly.
    m_stories->setMaximumHeight(m_stories->count() * m_stories->sizeHintForRow(0) + 4);
}

// A file replaces the one that was opened before.
void StoriesPage::openFile(const QString& path)
{
    const Result<scenario::Script> script = scenario::readScript(path);
    m_fileProblem = script ? QString() : script.error().message;
    if (!script || m_runner.run().isActive())
        return showNow();
    if (m_scripts.size() > scenario::stories().size()) {
        m_stories->setCurrentRow(0);
        m_scripts.removeLast();
        delete m_stories->takeItem(int(m_scripts.size()));
    }
    addScript(*script);
    m_stories->setCurrentRow(m_stories->count() - 1);
    m_stories->setFocus();
}

void StoriesPage::choose(int row)
{
    if (row < 0)
        return;
    m_chosen.script = m_scripts.at(row);
    m_showsRunner = false;
    m_fileProblem.clear();
    m_title->setWhole(storyText(m_chosen.script.title), Qt::ElideRight);
    m_about->setText(storyText(m_chosen.script.about));
    showNow();
}

// Empty if the chosen script may run on the open cluster.
QString StoriesPage::whyNotHere() const
{
    const ClusterSnapshot& cluster = m_context.session.facts().snapshot;
    if (m_context.session.mark().production)
        return tr("%1 is marked as production.").arg(m_context.session.mark().name);
    if (!cluster.connected)
        return tr("No node answers.");
    for (const MemberSnapshot& member : scenario::ringMembers(cluster)) {
        if (!member.reachable)
            return tr("It needs all nodes, and %1 does not answer.").arg(member.name);
    }
    if (!cutLinksOf(cluster).isEmpty())
        return tr("It needs all links between the nodes, and some are cut.");
    const QString why = scenario::whyNotPlayable(m_chosen.script, cluster, m_open.control(), m_injection);
    const bool mayWrite = whyNotWrite(m_context.session.source(), storyKeyPrefix).isEmpty();
    return why.isEmpty() && !mayWrite ? tr("Your role may not write the story's keys.") : why;
}

scenario::ClusterPort& StoriesPage::port()
{
    if (m_runsOnOwn)
        return m_own;
    return m_open;
}

void StoriesPage::startUnlessActive()
{
    if (m_runner.run().isActive())
        return;
    showPlace();
    m_runsOnOwn = m_elsewhere->isChecked();
    m_showsRunner = true;
    m_round = 1;
    m_fileProblem.clear();
    m_play->setFocus(); // the list and the choice of the cluster are about to be disabled
    m_runner.start(m_chosen.script, port());
}

void StoriesPage::step()
{
    const bool hadFocus = m_step->hasFocus();
    startUnlessActive();
    m_runner.step();
    if (hadFocus)
        m_step->setFocus();
}

void StoriesPage::playOrPause()
{
    if (m_runner.isPlaying())
        return m_runner.pause();
    startUnlessActive();
    m_runner.play();
}

void StoriesPage::stop()
{
    m_repeat->setChecked(false);
    m_runner.stop();
}

void StoriesPage::takeEnd()
{
    const Run& run = m_runner.run();
    const bool hasPassed = run.outcome == Run::Outcome::Passed && run.leftovers.isEmpty();
    if (hasPassed || run.outcome == Run::Outcome::Failed)
        m_stories->currentItem()->setData(StoryDelegate::passedRole, hasPassed);
    if (const auto proceed = std::exchange(m_closeWhenClean, nullptr)) {
        if (run.leftovers.isEmpty())
            return proceed();
        m_context.openPage(storiesPage().id, {});
        return askAboutLeftovers(run.leftovers + u'\n' + keyRemovalWords(QLatin1String(storyKeyPrefix)), this,
                                 proceed);
    }
    if (!hasPassed || !m_repeat->isChecked() || (!m_runsOnOwn && m_context.session.mark().production))
        return;
    ++m_round;
    m_runner.start(m_chosen.script, port());
    m_runner.play();
}

const Run& StoriesPage::shownRun() const
{
    return m_showsRunner ? m_runner.run() : m_chosen;
}

void StoriesPage::showNow()
{
    const Run& run = shownRun();
    setBadge(
        {run.isActive() ? tr("%1 of %2").arg(run.steps.size()).arg(run.script.steps.size()) : QString()});
    m_stories->setEnabled(!run.isActive());
    m_openFile->setEnabled(!run.isActive());
    m_play->setText(m_runner.isPlaying() ? tr("Pause") : tr("Play"));
    m_stop->setEnabled(run.isActive());
    RunWords words = runWords(run);
    if (run.phase == Run::Phase::Idle)
        words.text = tr("It uses only keys of its own, and heals what it breaks.");
    else if (m_round > 1)
        words.text = tr("Run %1 · %2").arg(m_round).arg(words.text);
    if (!m_fileProblem.isEmpty())
        words = {m_fileProblem, QStringLiteral("bad")};
    m_status->setText(words.text);
    setLook(m_status, "role", words.role);
    showPlace();
    showSteps();
    showSight();
}

void StoriesPage::showPlace()
{
    const bool isActive = m_runner.run().isActive();
    m_elsewhere->setEnabled(!isActive);
    if (isActive) // the story itself makes the cluster unfit for a start
        return m_here->setEnabled(false);
    const QString why = whyNotHere();
    const bool isOwn = m_wantsOwn || !why.isEmpty();
    m_here->setEnabled(why.isEmpty());
    (isOwn ? m_elsewhere : m_here)->setChecked(true);
    const QString note = isOwn ? tr("It starts %1 temporary nodes on this machine.")
                                     .arg(scenario::TemporaryCluster::nodesFor(m_chosen.script))
                         : m_chosen.script.breaksCluster()
                             ? tr("It breaks this cluster until it ends. Other clients will notice.")
                             : tr("The other pages show what happens, too.");
    m_placeNote->setText(why.isEmpty() ? note : why + u' ' + note);
}

// The list marks the step that the picture shows; between two steps the user may select an earlier one.
void StoriesPage::showSteps()
{
    const Run& run = shownRun();
    m_steps->setRows(stepRows(run));
    const int due = int(run.steps.size()) - 1;
    if (std::exchange(m_dueStep, due) == due)
        return;
    m_stepView->setCurrentIndex(m_steps->index(due));
    if (due < 0)
        return m_stepView->scrollToTop();
    m_stepView->scrollTo(m_steps->index(std::min(m_steps->rowCount() - 1, due + 1)));
    m_stepView->scrollTo(m_steps->index(due));
}

// Choosing an earlier step plays its requests again.
void StoriesPage::showSight()
{
    const Run& run = shownRun();
    const int step = m_stepView->currentIndex().row();
    const int latest = int(run.steps.size()) - 1;
    const bool isLatest = step < 0 || step >= latest;
    const scenario::Sight sight = isLatest ? run.sight : run.steps.at(step).sight.value_or(run.sight);
    const int shown = isLatest ? latest : step;
    ScenePlayer& player = m_picture->player();
    if (const int before = std::exchange(m_picturedStep, shown); shown != before && shown != before + 1) {
        player.restart();
        m_pictured = run.steps.value(shown - 1).sight.value_or(scenario::Sight());
    }
    ClusterScene scene = sceneOf(sight, m_runsOnOwn ? NodeHues() : m_context.session.facts().hues);
    if (scene.nodes.isEmpty())
        scene.ring.lines = {
            {tr("While the story runs, you see here what each node holds, and every request.")}};
    player.show(scene);
    for (const ScenePlay& play : playsBetween(std::exchange(m_pictured, sight), sight))
        player.play(play);
    RingMarks marks;
    if (const Result<Key> key = Key::fromBytes(run.key); key && sight.showsKey)
        marks.key = MarkedKey{
            tr("the key"),
            positionOf(partitionerNamed(sight.cluster.partitioner).value_or(Partitioner::Md5), *key)};
    m_picture->setMarks(marks);
    const bool isOfEarlierStep =
        sight.caption == run.steps.value(shown - 1).sight.value_or(scenario::Sight()).caption;
    m_caption->setWhole(isOfEarlierStep ? QString() : visibleText(sight.caption), Qt::ElideRight);
}

} // namespace ringmaster
