// SPDX-License-Identifier: GPL-3.0-or-later
// StoriesPage: its widgets.
#include "ui/pages/stories/script_editor.h"
#include "ui/pages/stories/step_list.h"
#include "ui/pages/stories/stories_page.h"
#include "ui/pages/stories/story_acts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/slides/slide_view.h"

#include <QAction>
#include <QBoxLayout>
#include <QButtonGroup>
#include <QCheckBox>
#include <QLabel>
#include <QListView>
#include <QMenu>
#include <QPushButton>
#include <QRadioButton>

namespace ringmaster {

namespace {

constexpr int leastStepsWidth = 220;

QLabel* makeParagraph(const QString& name, QWidget* parent)
{
    QLabel* label = makeLabel({}, QStringLiteral("secondary"), parent);
    label->setObjectName(name);
    label->setWordWrap(true);
    return label;
}

QWidget* makeToolRow(QWidget* parent)
{
    auto* row = new QWidget(parent);
    auto* layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(8);
    return row;
}

QPushButton* addTool(QWidget* row, const QString& text, const char* name)
{
    auto* button = new QPushButton(text, row);
    button->setObjectName(QLatin1String(name));
    row->layout()->addWidget(button);
    return button;
}

} // namespace

QLayout* StoriesPage::buildPlace()
{
    m_here = new QRadioButton(tr("This cluster"), this);
    m_here->setObjectName(QStringLiteral("onOpenCluster"));
    m_elsewhere = new QRadioButton(tr("Its own cluster"), this);
    m_elsewhere->setObjectName(QStringLiteral("onOwnCluster"));
    for (QRadioButton* button : {m_here, m_elsewhere}) {
        connect(button, &QRadioButton::clicked, this, [this] {
            m_wantsOwn = m_elsewhere->isChecked();
            showPlace();
        });
    }
    m_placeNote = makeParagraph(QStringLiteral("storyPlace"), this);
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(makeLabel(tr("RUNS ON"), QStringLiteral("section"), this));
    row->addWidget(m_here);
    row->addWidget(m_elsewhere);
    row->addWidget(m_placeNote, 1);
    return row;
}

QWidget* StoriesPage::buildStory()
{
    m_picture->setObjectName(QStringLiteral("storyPicture"));
    QLayout* controls = buildControls();
    m_status = makeParagraph(QStringLiteral("storyStatus"), this);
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
    layout->addLayout(controls);
    layout->addLayout(buildPlace());
    layout->addWidget(m_status);
    return story;
}

// The command palette triggers them from any page.
void StoriesPage::buildScriptActions()
{
    const auto add = [this](const QString& text, const std::function<void()>& act) {
        return addAction(text, this, [this, act] {
            m_context.openPage(storiesPage().id, {});
            act();
        });
    };
    m_newScript = add(tr("Write a new story"), [this] { m_editor->startNew(); });
    m_openScript = add(tr("Open a story's script…"), [this] { m_editor->askAndOpen(); });
    m_saveScript = add(tr("Save the story's script"), [this] { m_editor->save(); });
    m_saveScriptAs = add(tr("Save the story's script as…"), [this] { m_editor->saveAs(); });
}

void StoriesPage::buildTools()
{
    m_acts =
        new StoryActs(m_context, m_chosen.script, m_picture->deck(), *this, [this] { return checkScript(); });
    m_tools = new QWidget(this);
    m_galleryTools = makeToolRow(m_tools);
    m_storyTools = makeToolRow(m_tools);
    auto* rows = new QHBoxLayout(m_tools);
    rows->setContentsMargins(0, 0, 0, 0);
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

QLayout* StoriesPage::buildControls()
{
    using namespace std::chrono_literals;
    m_play = makeControl(QStringLiteral("playStory"), tr("Play or pause the story"), tr("F5"),
                         &StoriesPage::playOrPause);
    m_play->setProperty("kind", QStringLiteral("primary"));
    m_step = makeControl(QStringLiteral("stepStory"), tr("Run the next step of the story"), tr("F10"),
                         &StoriesPage::step);
    m_step->setText(tr("Step"));
    m_stop = makeControl(QStringLiteral("stopStory"), tr("Stop the story and heal"), tr("Shift+F5"),
                         &StoriesPage::stop);
    m_stop->setText(tr("Stop"));
    auto* row = new QHBoxLayout;
    row->setSpacing(4);
    for (QPushButton* button : {m_play, m_step, m_stop})
        row->addWidget(button);
    row->addStretch(1);
    auto* speeds = new QButtonGroup(this);
    for (const auto& [name, pace] :
         {std::pair(tr("Slow"), 8000ms), std::pair(tr("Normal"), 4000ms), std::pair(tr("Fast"), 300ms)}) {
        auto* button = new QPushButton(name, this);
        button->setObjectName(QStringLiteral("storySpeed%1").arg(speeds->buttons().size()));
        button->setAccessibleName(tr("Speed: %1").arg(name));
        button->setProperty("kind", QStringLiteral("choice"));
        button->setCheckable(true);
        connect(button, &QPushButton::toggled, this, [this, time = pace](bool isChosen) {
            if (isChosen)
                setPace(time);
        });
        speeds->addButton(button);
        row->addWidget(button);
    }
    speeds->buttons().at(1)->setChecked(true);
    m_repeat = new QCheckBox(tr("Repeat"), this);
    m_repeat->setObjectName(QStringLiteral("repeatStory"));
    m_repeat->setToolTip(plainToolTip(tr("Plays the story again and again, until it fails or you stop it.")));
    row->addWidget(m_repeat);
    return row;
}

QPushButton* StoriesPage::makeControl(const QString& name, const QString& description,
                                      const QKeySequence& shortcut, void (StoriesPage::*act)())
{
    auto* action = new QAction(description, this);
    action->setShortcut(shortcut);
    addAction(action);
    // The command palette triggers it from any page, and nothing may be broken out of sight.
    connect(action, &QAction::triggered, this, [this, act] {
        m_context.openPage(storiesPage().id, {});
        (this->*act)();
    });
    auto* button = new QPushButton(this);
    button->setObjectName(name);
    button->setToolTip(
        plainToolTip(tr("%1 (%2)").arg(description, shortcut.toString(QKeySequence::NativeText))));
    connect(button, &QPushButton::clicked, this, act);
    return button;
}

} // namespace ringmaster
