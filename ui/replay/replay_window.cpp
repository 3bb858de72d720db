// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/replay/replay_window.h"

#include "ui/replay/replay_view.h"
#include "ui/session/words.h"
#include "ui/shell/help_sheets.h"
#include "ui/shell/theme_button.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/window_size.h"

#include <QAction>
#include <QFileDialog>
#include <QPushButton>
#include <QStackedWidget>

namespace ringmaster {

namespace {

constexpr int replayTopHeight = 48;
constexpr int noticeWidth = 560;

} // namespace

ReplayWindow::ReplayWindow(Theme& theme, QString programFolder)
    : m_theme(theme)
    , m_programFolder(std::move(programFolder))
{
    setWindowIcon(QIcon(QStringLiteral(":/ringmaster/icon.png")));
    setOpeningSize(this);
    auto* central = new QWidget(this);
    QFrame* rule = makeRule("across", central);
    m_pages = new QStackedWidget(central);
    m_pages->addWidget(makeNotice());
    QVBoxLayout* layout = bareColumn(central, 0);
    layout->addWidget(makeTop());
    layout->addWidget(rule);
    layout->addWidget(m_pages, 1);
    setCentralWidget(central);
    addAction(tr("Open a recording…"), tr("Ctrl+O"), this, &ReplayWindow::askForFile);
    addAction(tr("Switch between light and dark"), tr("Ctrl+T"), &m_theme, &Theme::toggle);
    addAction(tr("Show all keys of the window"), tr("?"), this, &ReplayWindow::showKeys);
    addAction(tr("Close the window"), tr("Ctrl+Q"), this, &QWidget::close);
    m_theme.applyTo(this);
    connect(&m_theme, &Theme::changed, this, [this] { m_theme.applyTo(this); });
    showNotice(
        tr("No recording is open"),
        tr("“ringctl record FILE” records a running cluster, and “ringsim --seed S --save FILE” a run of the "
           "simulator. Open such a file with Ctrl+O."));
}

ReplayWindow::~ReplayWindow() = default;

void ReplayWindow::open(const ReplaySubject& subject)
{
    if (const auto* seed = std::get_if<SimulatedSeed>(&subject))
        showNotice(tr("Simulating seed %1…").arg(seed->seed), visibleText(seed->mutant));
    else
        showNotice(tr("Reading the recording…"), visibleText(std::get<QString>(subject)));
    m_loader = std::make_unique<RunLoader>(subject, m_programFolder);
    connect(m_loader.get(), &RunLoader::loaded, this, &ReplayWindow::showRun);
    connect(m_loader.get(), &RunLoader::failed, this, [this](const QString& why) {
        showNotice(tr("There is nothing to replay"), visibleLines(why));
        Q_EMIT failed(why);
    });
}

void ReplayWindow::askForFile()
{
    auto* dialog = new QFileDialog(this, tr("Open a recording"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& path) { open(path); });
    dialog->open();
}

QWidget* ReplayWindow::makeTop()
{
    auto* top = new QWidget(this);
    top->setProperty("ground", QStringLiteral("panel"));
    top->setAttribute(Qt::WA_StyledBackground);
    top->setFixedHeight(replayTopHeight);
    m_title = new ElidedLabel(QStringLiteral("body"), top);
    m_cutShort = makeLabel(tr("The file is cut short: the run went on."), QStringLiteral("warning"), top,
                           "replayCutShort");
    auto* row = new QHBoxLayout(top);
    row->setContentsMargins(24, 0, 12, 0);
    row->setSpacing(12);
    row->addWidget(makeLabel(tr("Replay"), QStringLiteral("title"), top));
    row->addWidget(m_title, 1);
    row->addWidget(m_cutShort);
    const auto addButton = [&](const QString& text, void (ReplayWindow::*act)()) {
        auto* button = new QPushButton(text, top);
        button->setProperty("kind", QStringLiteral("bar"));
        button->setFocusPolicy(Qt::NoFocus); // Space plays and pauses
        connect(button, &QPushButton::clicked, this, act);
        row->addWidget(button);
    };
    addButton(tr("Open…"), &ReplayWindow::askForFile);
    addButton(tr("Shortcuts"), &ReplayWindow::showKeys);
    auto* themeButton = new ThemeButton(m_theme, top);
    themeButton->setFocusPolicy(Qt::NoFocus);
    row->addWidget(themeButton);
    return top;
}

QWidget* ReplayWindow::makeNotice()
{
    auto* notice = new QWidget(this);
    m_headline = makeLabel({}, QStringLiteral("headline"), notice);
    m_words = makeParagraph({}, QStringLiteral("body"), notice, "replayNotice");
    m_words->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* column = new QVBoxLayout;
    column->addStretch(2);
    for (QLabel* label : {m_headline, m_words}) {
        label->setAlignment(Qt::AlignHCenter);
        label->setFixedWidth(noticeWidth);
        column->addWidget(label);
    }
    column->addStretch(3);
    auto* row = new QHBoxLayout(notice);
    row->addStretch(1);
    row->addLayout(column);
    row->addStretch(1);
    return notice;
}

void ReplayWindow::showNotice(const QString& headline, const QString& words)
{
    m_view.reset();
    m_playback.reset();
    m_headline->setText(headline);
    m_words->setText(words);
    m_title->setWhole({});
    m_cutShort->hide();
    setWindowTitle(tr("Replay – Ringmaster"));
}

void ReplayWindow::showRun(const SharedRun& run)
{
    const QString title = visibleText(run->recording().title);
    m_title->setWhole(title);
    m_cutShort->setVisible(run->recording().isCutShort);
    setWindowTitle(tr("%1 – Ringmaster").arg(title));
    m_playback = std::make_unique<Playback>(run);
    m_view = std::make_unique<ReplayView>(*m_playback, m_theme);
    m_pages->setCurrentIndex(m_pages->addWidget(m_view.get()));
    m_view->setFocus();
    Q_EMIT opened();
}

void ReplayWindow::showKeys()
{
    ShortcutGroup group{tr("Replay")};
    for (const QAction* action : findChildren<QAction*>()) {
        if (!action->shortcut().isEmpty())
            group.keys.emplaceBack(action->text(), action->shortcut().toString(QKeySequence::NativeText));
    }
    showShortcuts({group}, this);
}

} // namespace ringmaster
