// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/stories_page.h"

#include "nodecore/lab/scenario/parser.h"
#include "nodecore/lab/scenario/stories.h"
#include "ui/flows/present/story_words.h"
#include "ui/flows/scenarios/run_words.h"
#include "ui/pages/stories/own_stories.h"
#include "ui/pages/stories/script_editor.h"
#include "ui/pages/stories/step_list.h"
#include "ui/pages/stories/story_acts.h"
#include "ui/pages/stories/story_controls.h"
#include "ui/pages/stories/story_gallery.h"
#include "ui/pages/stories/story_place.h"
#include "ui/session/words.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/leftover_prompt.h"
#include "ui/widgets/slides/slide_view.h"

#include <QAction>
#include <QCheckBox>
#include <QFileInfo>
#include <QKeyEvent>
#include <QLabel>
#include <QListView>
#include <QMenu>
#include <QPushButton>
#include <QStackedWidget>

namespace ringmaster {

using scenario::Run;

namespace {

constexpr int leastStepsWidth = 220;
constexpr qsizetype mostOwnStories = 60;

QWidget* makeToolRow(QWidget* parent)
{
    auto* row = new QWidget(parent);
    bareRow(row, 8);
    return row;
}

QPushButton* addTool(QWidget* row, const QString& text, const char* name)
{
    auto* button = new QPushButton(text, row);
    button->setObjectName(QLatin1String(name));
    row->layout()->addWidget(button);
    return button;
}

// The failed statement is the last one with a verdict. Returns 0 if there is none.
int failedLine(const Run& run)
{
    const qsizetype step = run.steps.size() - 1;
    return run.script.steps.value(step).statements.value(run.steps.value(step).verdicts.size() - 1).line;
}

} // namespace

PageSpec storiesPage()
{
    return {
        .id = QStringLiteral("stories"),
        .name = StoriesPage::tr("Stories"),
        .shortcut = QKeySequence(StoriesPage::tr("F1")),
        .width = PageWidth::Whole,
        .make = makePage<StoriesPage>,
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
    , m_stories(new StoryGallery(context.theme, this))
    , m_editor(new ScriptEditor(context.theme, this))
    , m_views(new QStackedWidget(this))
    , m_controls(new StoryControls(this))
    , m_place(new StoryPlace(context.session, m_open, m_chosen.script, this))
{
    m_stories->setObjectName(QStringLiteral("storyList"));
    m_views->addWidget(m_stories);
    m_views->addWidget(buildStory());
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(16, 6, 16, 4);
    layout->addWidget(m_views);
    buildTools();
    installEventFilter(this);
    m_tools->installEventFilter(this);
    connect(m_stories, &QListWidget::currentRowChanged, this, &StoriesPage::choose);
    connect(m_stories, &StoryGallery::opened, this, &StoriesPage::openChosen);
    connect(m_editor, &ScriptEditor::replaced, this, &StoriesPage::takeOwnScript);
    connect(m_editor, &ScriptEditor::edited, this, &StoriesPage::takeEdit);
    connect(m_editor, &ScriptEditor::written, this, &StoriesPage::showOwnScriptInGallery);
    connect(m_editor, &ScriptEditor::said, this, context.say);
    for (const scenario::Story& story : scenario::stories())
        m_stories->setStory(m_stories->count(), story.script, story.name, storyText(story.script.about));
    showOwnScriptInGallery();
    m_stories->setCurrentRow(0);
    connect(&m_runner, &scenario::Runner::changed, this, &StoriesPage::showNow);
    connect(&m_runner, &scenario::Runner::finished, this, &StoriesPage::takeEnd);
    connect(&m_runner, &scenario::Runner::stepEnded, this, [this] { m_runner.setPace(timeToSee()); });
    connect(&m_picture->deck(), &SlideDeck::changed, this, &StoriesPage::markShownStep);
    connect(&m_picture->deck(), &SlideDeck::moreAsked, this, &StoriesPage::goOn);
    connect(m_controls, &StoryControls::playAsked, this, &StoriesPage::playOrPause);
    connect(m_controls, &StoryControls::stepAsked, this, &StoriesPage::step);
    connect(m_controls, &StoryControls::stopAsked, this, &StoriesPage::stop);
    connect(m_controls, &StoryControls::paceAsked, this, &StoriesPage::setPace);
    setPace(StoryControls::normalPace);
}

QWidget* StoriesPage::buildStory()
{
    m_picture->setObjectName(QStringLiteral("storyPicture"));
    m_status = makeParagraph({}, QStringLiteral("secondary"), this, "storyStatus");
    m_stepView = new QListView(this);
    m_stepView->setObjectName(QStringLiteral("storySteps"));
    m_stepView->setAccessibleName(tr("Steps; the picture shows the end of the selected one"));
    m_stepView->setModel(m_steps);
    m_stepView->setItemDelegate(new StepDelegate(m_context.theme, *m_steps, m_stepView));
    m_stepView->setResizeMode(QListView::Adjust);
    m_stepView->setWordWrap(true); // lays the rows out again when the width changes
    m_stepView->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    m_stepView->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(m_stepView->selectionModel(), &QItemSelectionModel::currentChanged, this,
            [this](const QModelIndex& row) { showStep(row.row()); });
    m_stepView->hide();
    m_stepView->setMinimumWidth(leastStepsWidth);

    auto* columns = new QHBoxLayout;
    columns->setSpacing(12);
    columns->addWidget(m_editor, 4);
    columns->addWidget(m_picture, 6);
    columns->addWidget(m_stepView, 3);
    auto* story = new QWidget(this);
    auto* layout = new QVBoxLayout(story);
    layout->setContentsMargins(8, 4, 0, 4);
    layout->setSpacing(4);
    layout->addLayout(columns, 1);
    layout->addWidget(m_controls);
    layout->addWidget(m_place);
    layout->addWidget(m_status);
    return story;
}

void StoriesPage::buildTools()
{
    m_newScript = addAction(tr("Write a new story"), this, [this] { m_editor->startNew(); });
    m_openScript = addAction(tr("Open a story's script…"), this, [this] { m_editor->askAndOpen(); });
    m_saveScript = addAction(tr("Save the story's script"), this, [this] { m_editor->save(); });
    m_saveScriptAs = addAction(tr("Save the story's script as…"), this, [this] { m_editor->saveAs(); });
    m_acts =
        new StoryActs(m_context, m_chosen.script, m_picture->deck(), *this, [this] { return checkScript(); });
    m_tools = new QWidget(this);
    m_galleryTools = makeToolRow(m_tools);
    m_storyTools = makeToolRow(m_tools);
    QHBoxLayout* rows = bareRow(m_tools);
    rows->addWidget(m_galleryTools);
    rows->addWidget(m_storyTools);
    connect(addTool(m_galleryTools, tr("New story"), "newStory"), &QPushButton::clicked, m_newScript,
            &QAction::trigger);
    connect(addTool(m_galleryTools, tr("Open a file…"), "openStory"), &QPushButton::clicked, m_openScript,
            &QAction::trigger);

    m_back = addTool(m_storyTools, tr("All stories"), "allStories");
    connect(m_back, &QPushButton::clicked, this, &StoriesPage::showGallery);
    m_edit = addTool(m_storyTools, {}, "editStory");
    connect(m_edit, &QPushButton::clicked, this, &StoriesPage::edit);
    m_script = addTool(m_storyTools, tr("Steps"), "showScript");
    m_script->setCheckable(true);
    connect(m_script, &QPushButton::toggled, m_stepView, &QWidget::setVisible);
    for (QPushButton* button : {m_edit, m_script})
        button->setProperty("kind", QStringLiteral("choice"));
    QPushButton* save = addTool(m_storyTools, tr("Save"), "storySaveMenu");
    save->setMenu(new QMenu(save));
    save->menu()->addActions({m_saveScript, m_saveScriptAs});
    save->menu()->addSeparator();
    save->menu()->addActions(m_acts->saveActions());
    QPushButton* present = addTool(m_storyTools, tr("Present"), "presentStory");
    present->setToolTip(tr("Shows the story on the full screen, message by message (F11)"));
    connect(present, &QPushButton::clicked, m_acts, &StoryActs::present);
}

void StoriesPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    listOwnStories();
    focusView();
    m_place->askForInjection();
}

void StoriesPage::focusInEvent(QFocusEvent* /*event*/)
{
    focusView();
}

// With the own script, the keys of Save never open the Write form, also if nothing has changed.
bool StoriesPage::eventFilter(QObject* watched, QEvent* event)
{
    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    if (!isKey || !isOwnScriptChosen() || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Save))
        return Page::eventFilter(watched, event);
    if (event->type() == QEvent::KeyPress)
        m_editor->save();
    event->accept();
    return true;
}

void StoriesPage::showSubject(const QString& subject)
{
    if (subject == u":recent")
        return saveRecent();
    const scenario::Story* story = scenario::storyNamed(subject.section(u':', 0, 0));
    if (story == nullptr || m_runner.run().isActive())
        return;
    m_stories->setCurrentRow(int(story - scenario::stories().constData()));
    showStory();
    const qsizetype steps = std::min<qsizetype>(subject.section(u':', 1).toInt(), story->script.steps.size());
    for (qsizetype i = 0; i < steps; ++i) {
        m_place->preferOwn();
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

bool StoriesPage::isOwnScriptChosen() const
{
    return m_stories->currentRow() == scenario::stories().size();
}

void StoriesPage::showOwnScriptInGallery()
{
    const QString about =
        m_editor->hasUnsavedChanges() ? tr("Your script %1, with unsaved changes.") : tr("Your script %1.");
    m_stories->setStory(int(scenario::stories().size()), m_editor->script(), {},
                        about.arg(visibleText(m_editor->name())));
    m_stories->setRowHidden(int(scenario::stories().size()), m_editor->name().isEmpty());
}

void StoriesPage::listOwnStories()
{
    if (m_runner.run().isActive() || (!chosenFile().isEmpty() && m_views->currentWidget() != m_stories))
        return;
    const int first = int(scenario::stories().size()) + 1;
    if (m_stories->currentRow() >= first)
        m_stories->setCurrentRow(0);
    while (m_stories->count() > first)
        delete m_stories->item(m_stories->count() - 1);
    m_files.clear();
    for (const QString& path : ownStories().mid(0, mostOwnStories)) {
        if (m_editor->hasFile(path))
            continue;
        const QString name = QFileInfo(path).fileName();
        if (m_files.isEmpty() && name.startsWith(ScriptEditor::draftNameOf({})))
            m_context.say(tr("%1 was not saved. It follows the built-in stories.").arg(visibleText(name)));
        m_files.append({path, scenario::readScript(path).value_or(
                                  scenario::Script{.title = name, .about = {}, .keys = {}, .steps = {}})});
        m_stories->setStory(m_stories->count(), m_files.last().second, {},
                            tr("Your script %1.").arg(visibleText(name)));
    }
}

QString StoriesPage::chosenFile() const
{
    return m_files.value(m_stories->currentRow() - scenario::stories().size() - 1).first;
}

void StoriesPage::openChosen()
{
    chosenFile().isEmpty() ? showStory() : m_editor->openFile(chosenFile());
}

void StoriesPage::saveRecent()
{
    const Result<QString> path = saveJournalAsStory(m_context.session);
    m_context.say(path ? tr("Saved to %1.").arg(*path) : path.error().message);
    if (!path)
        return QTimer::singleShot(0, this, [this] { m_context.openPage(QStringLiteral("live"), {}); });
    m_place->preferOwn();
    if (!m_runner.run().isActive())
        m_editor->openFile(*path);
}

void StoriesPage::takeOwnScript()
{
    takeEdit();
    if (m_runner.run().isActive()) // a repetition has begun while the user chose a file
        return;
    m_stories->setCurrentRow(int(scenario::stories().size()));
    m_edit->setChecked(true);
    showStory();
}

// The slides of the last run are no longer those of the script.
void StoriesPage::takeEdit()
{
    showOwnScriptInGallery();
    m_stories->setPassed(int(scenario::stories().size()), std::nullopt);
    if (isOwnScriptChosen() && !m_runner.run().isActive())
        choose(m_stories->currentRow());
}

void StoriesPage::edit()
{
    if (isOwnScriptChosen())
        return showStory();
    if (!chosenFile().isEmpty())
        return openChosen();
    const scenario::Story& story = scenario::stories().at(m_stories->currentRow());
    m_editor->start(story.name + QStringLiteral(".ring"), QString::fromUtf8(story.source));
}

// Returns false, and shows the error, if the chosen script cannot run.
bool StoriesPage::checkScript()
{
    m_editor->finishTyping();
    if (!chosenFile().isEmpty())
        openChosen();
    if (!chosenFile().isEmpty()) // it cannot be opened, or the editor asks about its own script first
        return false;
    if (!isOwnScriptChosen() || m_editor->isValid())
        return true;
    m_context.openPage(storiesPage().id, {});
    m_context.say(tr("The script has an error. Correct the marked line first."));
    m_edit->setChecked(true);
    showStory();
    return false;
}

void StoriesPage::choose(int row)
{
    if (row < 0)
        return;
    const qsizetype own = row - scenario::stories().size();
    m_chosen.script = own < 0    ? scenario::stories().at(row).script
                      : own == 0 ? m_editor->script()
                                 : m_files.at(own - 1).second;
    m_showsRunner = false;
    m_picture->deck().restart(titleSlide(m_chosen.script));
    showNow();
}

void StoriesPage::showGallery()
{
    m_editor->finishTyping();
    m_views->setCurrentWidget(m_stories);
    listOwnStories();
    focusView();
    choose(m_stories->currentRow());
}

void StoriesPage::showStory()
{
    m_views->setCurrentIndex(1);
    showTools();
    focusView();
}

void StoriesPage::focusView()
{
    if (m_views->currentWidget() == m_stories)
        m_stories->setFocus();
    else if (!m_editor->isHidden())
        m_editor->focusText();
    else
        m_controls->playButton()->setFocus();
}

void StoriesPage::showTools()
{
    const bool isActive = m_runner.run().isActive();
    const bool isOwn = isOwnScriptChosen();
    const bool isGallery = m_views->currentWidget() == m_stories;
    m_galleryTools->setVisible(isGallery);
    m_storyTools->setVisible(!isGallery);
    m_back->setEnabled(!isActive);
    m_back->setToolTip(isActive ? tr("Stop the story first") : QString());
    m_newScript->setEnabled(!isActive);
    m_openScript->setEnabled(!isActive);
    m_saveScript->setVisible(isOwn);
    m_saveScriptAs->setVisible(isOwn);
    m_edit->setText(isOwn ? tr("Edit") : tr("Edit a copy"));
    m_edit->setEnabled(isOwn || !isActive);
    if (m_edit->isCheckable() != isOwn) {
        m_edit->setCheckable(isOwn);
        m_edit->setChecked(isOwn);
    }
    m_editor->setVisible(m_edit->isChecked());
    m_editor->setRunning(isOwn && isActive);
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
    m_place->refresh();
    m_runsOnOwn = m_place->isOwn();
    m_showsRunner = true;
    m_round = 1;
    if (m_views->currentWidget() == m_stories)
        showStory();
    if (!m_editor->isAncestorOf(window()->focusWidget()))
        m_controls->playButton()
            ->setFocus(); // some buttons and the choice of the cluster are about to be disabled
    startRun();
}

void StoriesPage::startRun()
{
    m_teller.start(m_chosen.script, port(), m_runsOnOwn ? NodeHues() : m_context.session.facts().hues);
}

void StoriesPage::step()
{
    if (!checkScript())
        return;
    const bool hadFocus = m_controls->stepButton()->hasFocus();
    SlideDeck& deck = m_picture->deck();
    if (!m_runner.run().isActive() && deck.slidesAhead() > 0)
        return deck.skip(1);
    startUnlessActive();
    deck.goTo(deck.slides().size() - 1);
    deck.play(m_pace / 2);
    m_runner.step();
    if (hadFocus)
        m_controls->stepButton()->setFocus();
}

// The user has asked for the slide after the last one.
void StoriesPage::goOn()
{
    if (!checkScript())
        return;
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
    if (!checkScript())
        return;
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
    m_controls->repeatBox()->setChecked(false);
    m_picture->deck().play({});
    m_runner.stop();
}

void StoriesPage::takeEnd()
{
    m_own.discard(); // the next run gets new nodes
    const Run& run = m_runner.run();
    const bool hasPassed = run.outcome == Run::Outcome::Passed && run.leftovers.isEmpty();
    if (hasPassed || run.outcome == Run::Outcome::Failed)
        m_stories->setPassed(m_stories->currentRow(), hasPassed);
    if (const auto proceed = std::exchange(m_closeWhenClean, nullptr)) {
        if (run.leftovers.isEmpty())
            return proceed();
        m_context.openPage(storiesPage().id, {});
        return askAboutLeftovers(run.leftovers + u'\n' + keyRemovalWords(QLatin1String(storyKeyPrefix)), this,
                                 proceed);
    }
    if (run.outcome == Run::Outcome::Failed && isOwnScriptChosen()) {
        m_edit->setChecked(true);
        showTools();
        m_editor->showFailure(failedLine(run), run.problem);
    } else if (run.outcome == Run::Outcome::Failed) {
        m_script->setChecked(true);
    }
    if (!hasPassed || !m_controls->repeatBox()->isChecked())
        return;
    // The last step has ended, but its slides have not been seen yet.
    QTimer::singleShot(timeToSee(), this, [this, round = m_round] {
        m_editor->finishTyping();
        if (round != m_round || !m_showsRunner || !m_controls->repeatBox()->isChecked() ||
            m_runner.run().isActive() || (!m_runsOnOwn && m_context.session.mark().production))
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
    showTools();
    m_controls->stopButton()->setEnabled(run.isActive());
    RunWords words = runWords(run);
    if (run.phase == Run::Phase::Idle)
        words.text = tr("It uses only keys of its own, and heals what it breaks.");
    else if (m_round > 1)
        words.text = tr("Run %1 · %2").arg(m_round).arg(words.text);
    m_status->setText(words.text);
    setLook(m_status, "role", words.role);
    m_place->setRunning(m_runner.run().isActive());
    m_steps->setRows(stepRows(run));
    markShownStep();
}

void StoriesPage::markShownStep()
{
    const SlideDeck& deck = m_picture->deck();
    if (m_runner.isPlaying() && !deck.isPlaying()) // the user has turned a slide
        m_runner.pause();
    m_controls->playButton()->setText(isPlaying() ? tr("Pause") : tr("Play"));
    m_stepView->setCurrentIndex(m_steps->index(deck.current().step - 1));
}

void StoriesPage::showStep(int row)
{
    SlideDeck& deck = m_picture->deck();
    if (row >= 0 && row < deck.slides().last().step && row + 1 != deck.current().step)
        deck.goToEndOf(row + 1);
}

} // namespace ringmaster
