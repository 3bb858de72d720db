// SPDX-License-Identifier: GPL-3.0-or-later
// StoriesPage: its widgets.
#include "ui/flows/scenarios/script_dialog.h"
#include "ui/pages/stories/step_list.h"
#include "ui/pages/stories/stories_page.h"
#include "ui/pages/stories/story_acts.h"
#include "ui/pages/stories/story_delegate.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/slides/slide_view.h"

#include <QAction>
#include <QBoxLayout>
#include <QButtonGroup>
#include <QCheckBox>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QRadioButton>
#include <QShortcut>

namespace ringmaster {

namespace {

constexpr int choiceWidth = 204;
constexpr int leastStepsWidth = 220;

QLabel* makeParagraph(const QString& name, QWidget* parent)
{
    QLabel* label = makeLabel({}, QStringLiteral("secondary"), parent);
    label->setObjectName(name);
    label->setWordWrap(true);
    return label;
}

} // namespace

QWidget* StoriesPage::buildChoice()
{
    auto* part = new QWidget(this);
    part->setFixedWidth(choiceWidth);
    m_stories = new QListWidget(part);
    m_stories->setObjectName(QStringLiteral("storyList"));
    m_stories->setAccessibleName(tr("Stories; Return plays one"));
    m_stories->setItemDelegate(new StoryDelegate(m_context.theme, m_stories));
    m_stories->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(m_stories, &QListWidget::currentRowChanged, this, &StoriesPage::choose);
    connect(m_stories, &QListWidget::doubleClicked, this, &StoriesPage::playOrPause);
    // Not activated(): on some desktops a single click activates a row.
    for (const Qt::Key key : {Qt::Key_Return, Qt::Key_Enter})
        new QShortcut(
            key, m_stories, this, [this] { playOrPause(); }, Qt::WidgetShortcut);
    m_openFile = new QPushButton(tr("Open a file…"), part);
    m_openFile->setObjectName(QStringLiteral("openStory"));
    connect(m_openFile, &QPushButton::clicked, this, [this] {
        chooseScriptFile(this, QFileDialog::AcceptOpen, [this](const QString& path) { openFile(path); });
    });
    m_here = new QRadioButton(tr("This cluster"), part);
    m_here->setObjectName(QStringLiteral("onOpenCluster"));
    m_elsewhere = new QRadioButton(tr("Its own cluster"), part);
    m_elsewhere->setObjectName(QStringLiteral("onOwnCluster"));
    for (QRadioButton* button : {m_here, m_elsewhere}) {
        connect(button, &QRadioButton::clicked, this, [this] {
            m_wantsOwn = m_elsewhere->isChecked();
            showPlace();
        });
    }
    m_placeNote = makeParagraph(QStringLiteral("storyPlace"), part);
    auto* layout = new QVBoxLayout(part);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    layout->addWidget(m_stories, 1);
    layout->addSpacing(4);
    layout->addWidget(m_openFile);
    layout->addSpacing(8);
    layout->addWidget(makeLabel(tr("RUNS ON"), QStringLiteral("section"), part));
    layout->addWidget(m_here);
    layout->addWidget(m_elsewhere);
    layout->addWidget(m_placeNote);
    layout->addStretch(0);
    return part;
}

QLayout* StoriesPage::buildStory()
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
    columns->addWidget(m_picture, 2);
    columns->addWidget(m_stepView, 1);
    auto* layout = new QVBoxLayout;
    layout->setSpacing(4);
    layout->addLayout(columns, 1);
    layout->addLayout(controls);
    layout->addWidget(m_status);
    return layout;
}

void StoriesPage::buildTools()
{
    m_acts = new StoryActs(m_context, m_chosen.script, m_picture->deck(), *this);
    m_tools = new QWidget(this);
    m_script = new QPushButton(tr("Script"), m_tools);
    m_script->setObjectName(QStringLiteral("showScript"));
    m_script->setProperty("kind", QStringLiteral("choice"));
    m_script->setCheckable(true);
    connect(m_script, &QPushButton::toggled, m_stepView, &QWidget::setVisible);
    auto* save = new QPushButton(tr("Save"), m_tools);
    save->setMenu(new QMenu(save));
    save->menu()->addActions(m_acts->saveActions());
    auto* present = new QPushButton(tr("Present"), m_tools);
    present->setObjectName(QStringLiteral("presentStory"));
    present->setToolTip(tr("Shows the story on the full screen, message by message (F11)"));
    connect(present, &QPushButton::clicked, m_acts, &StoryActs::present);
    auto* row = new QHBoxLayout(m_tools);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    for (QPushButton* button : {m_script, save, present})
        row->addWidget(button);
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
