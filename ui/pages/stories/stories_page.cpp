// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/stories_page.h"

#include "nodecore/lab/scenario/parser.h"
#include "nodecore/lab/scenario/stories.h"
#include "nodecore/protocol/route.h"
#include "ui/flows/present/story_words.h"
#include "ui/flows/scenarios/run_words.h"
#include "ui/pages/stories/step_list.h"
#include "ui/pages/stories/story_acts.h"
#include "ui/pages/stories/story_delegate.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/leftover_prompt.h"
#include "ui/widgets/slides/slide_view.h"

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
    , m_picture(new SlideView(context.theme, this))
    , m_teller(m_picture->deck())
    , m_runner(m_teller.runner())
    , m_steps(new StepList(this))
{
    auto* columns = new QHBoxLayout(this);
    columns->setContentsMargins(24, 14, 24, 8);
    columns->setSpacing(20);
    columns->addWidget(buildChoice());
    columns->addLayout(buildStory(), 1);
    buildTools();
    forwardFocus(this, m_stories);
    for (const scenario::Story& story : scenario::stories())
        addScript(story.script);
    m_stories->setCurrentRow(0);
    connect(&m_runner, &scenario::Runner::changed, this, &StoriesPage::showNow);
    connect(&m_runner, &scenario::Runner::finished, this, &StoriesPage::takeEnd);
    connect(&m_runner, &scenario::Runner::stepEnded, this, [this] { m_runner.setPace(timeToSee()); });
    connect(&m_picture->deck(), &SlideDeck::changed, this, &StoriesPage::markShownStep);
    connect(&m_picture->deck(), &SlideDeck::moreAsked, this, &StoriesPage::goOn);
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
    if (steps > 0)
        m_picture->deck().play({});
}

bool StoriesPage::mayClose(const std::function<void()>& proceed)
{
    const auto askAgain = [this, proceed] {
        if (mayClose(proceed))
            proceed();
    };
    if (m_acts->waitForSave(askAgain)) {
        m_context.say(tr("The window closes when the story is saved."));
        return false;
    }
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
    m_picture->deck().restart(titleSlide(m_chosen.script));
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
    startRun();
}

void StoriesPage::startRun()
{
    m_teller.start(m_chosen.script, port(), m_runsOnOwn ? NodeHues() : m_context.session.facts().hues);
}

void StoriesPage::step()
{
    const bool hadFocus = m_step->hasFocus();
    SlideDeck& deck = m_picture->deck();
    if (!m_runner.run().isActive() && deck.slidesAhead() > 0)
        return deck.skip(1);
    startUnlessActive();
    deck.goTo(deck.slides().size() - 1);
    deck.play(m_pace / 2);
    m_runner.step();
    if (hadFocus)
        m_step->setFocus();
}

// The user has asked for the slide after the last one.
void StoriesPage::goOn()
{
    if (!m_showsRunner) {
        startUnlessActive();
        m_picture->setFocus();
        m_runner.step();
    } else if (m_runner.run().phase == Run::Phase::BeforeStep) {
        m_runner.step();
    }
}

bool StoriesPage::isPlaying() const
{
    const SlideDeck& deck = m_picture->deck(); // it goes on for a while after the run
    return m_runner.run().isActive() ? m_runner.isPlaying() : deck.isPlaying() && deck.slidesAhead() > 0;
}

void StoriesPage::playOrPause()
{
    SlideDeck& deck = m_picture->deck();
    if (isPlaying()) {
        deck.goTo(deck.index());
        return m_runner.pause();
    }
    if (deck.slidesAhead() == 0)
        startUnlessActive();
    deck.play(m_pace / 2);
    m_runner.setPace(deck.slidesAhead() == 0 ? m_pace / 2 : timeToSee());
    m_runner.play();
}

// Each message gets half the time of a step's sentence.
std::chrono::milliseconds StoriesPage::timeToSee() const
{
    return m_pace + m_picture->deck().slidesAhead() * m_pace / 2;
}

void StoriesPage::setPace(std::chrono::milliseconds pace)
{
    m_pace = pace;
    if (m_picture->deck().isPlaying())
        m_picture->deck().play(m_pace / 2);
    m_runner.setPace(timeToSee());
}

void StoriesPage::stop()
{
    m_repeat->setChecked(false);
    m_picture->deck().play({});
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
    if (run.outcome == Run::Outcome::Failed)
        m_script->setChecked(true);
    if (!hasPassed || !m_repeat->isChecked())
        return;
    // The last step has ended, but its slides have not been seen yet.
    QTimer::singleShot(timeToSee(), this, [this, round = m_round] {
        if (round != m_round || !m_showsRunner || !m_repeat->isChecked() || m_runner.run().isActive() ||
            (!m_runsOnOwn && m_context.session.mark().production))
            return;
        ++m_round;
        startRun();
        playOrPause();
    });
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
    m_steps->setRows(stepRows(run));
    markShownStep();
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

void StoriesPage::markShownStep()
{
    const SlideDeck& deck = m_picture->deck();
    if (m_runner.isPlaying() && !deck.isPlaying()) // the user has turned a slide
        m_runner.pause();
    m_play->setText(isPlaying() ? tr("Pause") : tr("Play"));
    m_stepView->setCurrentIndex(m_steps->index(deck.current().step - 1));
}

void StoriesPage::showStep(int row)
{
    SlideDeck& deck = m_picture->deck();
    if (row >= 0 && row < deck.slides().last().step && row + 1 != deck.current().step)
        deck.goToEndOf(row + 1);
}

} // namespace ringmaster
