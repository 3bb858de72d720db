// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/main_window.h"

#include "ui/session/words.h"
#include "ui/shell/page_list.h"
#include "ui/shell/shortcut_sheet.h"
#include "ui/shell/start_page.h"
#include "ui/shell/status_line.h"
#include "ui/shell/top_bar.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/window_size.h"
#include "ui/widgets/forms/data_dock.h"
#include "ui/widgets/forms/form_checks.h"
#include "ui/widgets/inspector/inspector_panel.h"
#include "ui/widgets/nodes/node_panel.h"

#include <QAction>
#include <QIcon>
#include <QShortcut>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace ringmaster {
namespace {

constexpr int leftWidth = 168;

QFrame* makeRule(const char* direction, QWidget* parent)
{
    auto* rule = new QFrame(parent);
    rule->setProperty("rule", QString::fromLatin1(direction));
    return rule;
}

} // namespace

MainWindow::MainWindow(ClusterSource& source, Theme& theme, const QList<PageSpec>& pages, QWidget* parent)
    : QMainWindow(parent)
    , m_source(source)
    , m_theme(theme)
    , m_session(source)
{
    setWindowTitle(tr("Ringmaster"));
    setWindowIcon(QIcon(QStringLiteral(":/ringmaster/icon.png")));
    setOpeningSize(this);
    build();
    addPages(pages);
    addAccess();
    orderTabsAsLaidOut(centralWidget());
    connectParts();
    connectNodes();
    addShortcuts();
    m_theme.applyTo(this);
    connect(&m_theme, &Theme::changed, this, [this] { m_theme.applyTo(this); });
    readMark();
    showFacts();
    m_source.start();
}

// The parts use the session when they are hidden or destroyed. ~QWidget would do both after the session's
// end.
MainWindow::~MainWindow()
{
    hide();
    delete takeCentralWidget();
}

void MainWindow::build()
{
    auto* central = new QWidget(this);
    auto* layout = new QVBoxLayout(central);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    m_top = new TopBar(m_theme, central);
    m_status = new StatusLine(m_theme, central);
    auto* body = new QWidget(central);
    auto* columns = new QHBoxLayout(body);
    columns->setContentsMargins(0, 0, 0, 0);
    columns->setSpacing(0);
    columns->addWidget(buildLeft());
    columns->addWidget(makeRule("down", body));
    columns->addWidget(buildMiddle(), 1);
    m_start = new StartPage(m_theme, central);
    m_whole = new QStackedWidget(central);
    m_whole->addWidget(m_start);
    m_whole->addWidget(body);
    layout->addWidget(m_top);
    layout->addWidget(makeRule("across", central));
    layout->addWidget(m_whole, 1);
    layout->addWidget(makeRule("across", central));
    layout->addWidget(m_status);
    setCentralWidget(central);
    // Otherwise the theme button would get the focus, because the other buttons are disabled.
    m_start->setFocusPolicy(Qt::ClickFocus);
    m_start->setFocus();
}

QWidget* MainWindow::buildLeft()
{
    auto* left = new QWidget(this);
    left->setProperty("ground", QStringLiteral("panel"));
    left->setAttribute(Qt::WA_StyledBackground);
    left->setFixedWidth(leftWidth);
    m_pageList = new PageList(m_theme, left);
    m_nodes = new NodePanel(m_theme, left);
    auto* layout = new QVBoxLayout(left);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(12);
    layout->addWidget(m_pageList);
    layout->addWidget(m_nodes, 1);
    return left;
}

QWidget* MainWindow::buildMiddle()
{
    m_pages = new QStackedWidget(this);
    m_inspector = new InspectorPanel(m_session, m_theme, this);
    m_across = new QSplitter(Qt::Horizontal, this);
    m_across->addWidget(m_pages);
    m_across->addWidget(m_inspector);
    m_across->setStretchFactor(0, 3);
    m_across->setStretchFactor(1, 1);
    m_across->setSizes({742, 528});
    m_dock = new DataDock(m_source.port(), m_theme, this);
    m_down = new QSplitter(Qt::Vertical, this);
    m_down->addWidget(m_across);
    m_down->addWidget(m_dock);
    m_down->setStretchFactor(0, 1);
    m_down->setStretchFactor(1, 0);
    m_heights = {618, 200};
    m_down->setSizes(m_heights);
    for (QSplitter* splitter : {m_across, m_down}) {
        splitter->setHandleWidth(1);
        splitter->setChildrenCollapsible(false);
    }
    return m_down;
}

void MainWindow::addPages(const QList<PageSpec>& pages)
{
    const PageContext context{
        .theme = m_theme,
        .session = m_session,
        .openPage = [this](const QString& id, const QString& subject) { enterPage(id, subject); },
        .writeKey = [this](const Key& key) { writeKey(key); },
        .say = [this](const QString& message) { m_status->say(message); },
        .commandNode =
            [this](NodeCommand command, const QString& node) {
                if (command == NodeCommand::Kill)
                    Q_EMIT m_nodes->killAsked(node);
                else if (command == NodeCommand::Start)
                    Q_EMIT m_nodes->restartAsked(node);
                else
                    Q_EMIT m_nodes->pauseAsked(node, false);
            },
        .showNodeMenu = [this](const QString& node, QPoint) { m_session.select(SelectedNode{node}); },
    };
    for (const PageSpec& spec : pages) {
        Page* page = spec.make(context, m_pages);
        m_pages->addWidget(page);
        m_places.insert(spec.id, {page, spec.width, spec.forms == FormsAtFirst::Open});
        m_pageList->addPage(spec);
        new QShortcut(spec.shortcut, m_pageList, this, [this, id = spec.id] { enterPage(id); });
        const auto showBadge = [this, page, id = spec.id] { m_pageList->setBadge(id, page->badge()); };
        connect(page, &Page::badgeChanged, this, showBadge);
        showBadge();
    }
    openPage(pages.first().id);
}

void MainWindow::connectParts()
{
    connect(&m_session, &Session::factsChanged, this, &MainWindow::showFacts);
    connect(&m_session, &Session::selectionChanged, this,
            [this] { m_nodes->select(m_session.selectedNode()); });
    connect(&m_source, &ClusterSource::refused, m_status, &StatusLine::refuse);
    connect(m_start, &StartPage::retryAsked, &m_source, &ClusterSource::start);
    connect(m_start, &StartPage::freePortsAsked, &m_source, &ClusterSource::moveToFreePorts);
    connect(m_start, &StartPage::continueAsked, this, [this] {
        m_everRan = true;
        showPhase();
    });
    connect(m_top, &TopBar::keyAsked, this, &MainWindow::findKey);
    connect(m_top, &TopBar::addAsked, this, &MainWindow::addNode);
    connect(m_top, &TopBar::clustersAsked, this, &MainWindow::askForClusters);
    connect(m_start, &StartPage::clustersAsked, this, &MainWindow::askForClusters);
    connect(m_pageList, &PageList::pageAsked, this, [this](const QString& id) { openPage(id); });
    connect(m_inspector, &InspectorPanel::said, m_status, &StatusLine::say);
    connect(m_inspector, &InspectorPanel::conflictAsked, this,
            [this](const QString& key) { enterPage(QStringLiteral("conflicts"), key); });
    connect(m_inspector, &InspectorPanel::replicasAsked, this,
            [this](const QString& subject) { enterPage(QStringLiteral("replicas"), subject); });
    connect(m_dock, &DataDock::keyShown, &m_session, &Session::selectRead);
    connect(m_dock, &DataDock::openAsked, this, &MainWindow::showForms);
}

void MainWindow::addShortcuts()
{
    act(tr("Find a key, a node or a command"), tr("Ctrl+K"), [this] { m_top->focusFind(); });
    act(tr("Switch between light and dark"), tr("Ctrl+T"), [this] { m_theme.toggle(); });
    act(tr("Add a node…"), tr("Ctrl+N"), [this] { addNode(); });
    act(tr("Show all clusters"), tr("Ctrl+O"), [this] { askForClusters(); });
    act(tr("Open a recording…"), tr("Ctrl+Shift+O"), [this] { Q_EMIT recordingAsked(); });
    act(tr("Change this cluster's name, colour and production mark…"), {}, [this] { changeMark(); });
    act(tr("Write a key"), tr("Ctrl+S"), [this] {
        showForms(true);
        m_dock->writeForm()->focusKey();
    });
    act(tr("Read a key"), tr("Ctrl+R"), [this] {
        showForms(true);
        m_dock->readForm()->focusKey();
    });
    act(tr("History of the selected key, and undo…"), tr("Ctrl+Shift+H"),
        [this] { m_inspector->openHistory(); });
    act(tr("Close the window"), tr("Ctrl+Q"), [this] { close(); });
    act(tr("Show all keys of the window"), tr("?"), [this] { showKeys(); });
    new CommandPalette(
        m_top->findField(), [this](const QString& typed) { return entriesFor(typed); }, this);
}

void MainWindow::act(const QString& text, const QString& keys, const std::function<void()>& run)
{
    auto* action = new QAction(text, this);
    action->setShortcut(QKeySequence(keys));
    connect(action, &QAction::triggered, this, run);
    addAction(action);
}

void MainWindow::showKeys()
{
    QMap<QString, QString> keys;
    for (const QAction* action : allActions()) {
        if (!action->shortcut().isEmpty())
            keys.insert(action->text(), action->shortcut().toString(QKeySequence::NativeText));
    }
    for (const PageSpec& page : m_pageList->pages())
        keys.insert(tr("Page %1").arg(page.name), page.shortcut.toString(QKeySequence::NativeText));
    showShortcuts(keys, this);
}

QList<QAction*> MainWindow::allActions() const
{
    return actions() + m_nodes->actions() + m_pages->currentWidget()->actions();
}

QList<PaletteEntry> MainWindow::entriesFor(const QString& typed)
{
    QList<PaletteEntry> entries;
    for (QAction* action : allActions()) {
        if (action->isEnabled())
            entries.append({action->text(), action->shortcut().toString(QKeySequence::NativeText),
                            [action] { action->trigger(); }});
    }
    for (const PageSpec& page : m_pageList->pages())
        entries.append({tr("Page %1").arg(page.name), page.shortcut.toString(QKeySequence::NativeText),
                        [this, id = page.id] { enterPage(id); }});
    for (const NodeRow& node : m_session.facts().nodes)
        entries.append({tr("Node %1").arg(node.name), stateWords(node),
                        [this, name = node.name] { m_session.select(SelectedNode{name}); }});
    entries = matchingEntries(entries, typed);
    if (!checkKey(typed))
        return entries;
    entries.prepend({tr("Key %1").arg(visibleText(typed)), {}, [this, typed] { findKey(typed); }});
    const PaletteEntry prefix{tr("Keys that begin with %1").arg(visibleText(typed)), {}, [this, typed] {
                                  enterPage(QStringLiteral("keys"), typed);
                              }};
    entries.insert(qMin(entries.size(), CommandPalette::mostShown - 1), prefix);
    return entries;
}

void MainWindow::showFacts()
{
    const ClusterFacts& facts = m_session.facts();
    showName();
    m_nodes->setRows(facts.nodes, facts.managesProcesses);
    m_nodes->select(m_session.selectedNode());
    m_dock->setFacts(facts);
    m_status->setFacts(facts);
    showPhase();
    if (m_source.phase() == ClusterSource::Phase::Stopped)
        closeNow();
}

void MainWindow::showPhase()
{
    using Phase = ClusterSource::Phase;
    const ClusterFacts& facts = m_session.facts();
    const Phase phase = m_source.phase();
    const bool ready = facts.snapshot.connected && !facts.ring.hashRing().isEmpty();
    if (!m_everRan && phase == Phase::Running && ready) {
        m_everRan = true;
        readMark(); // a cluster elsewhere is also known by the addresses of its members
    }
    if (showSignIn())
        return;
    showStartPage();
    const bool usable = m_everRan && phase != Phase::Stopping && phase != Phase::Stopped;
    const bool begins = usable && m_whole->currentIndex() != 1;
    m_whole->setCurrentIndex(usable ? 1 : 0);
    m_top->setUsable(usable);
    if (begins)
        m_pages->currentWidget()->setFocus();
}

void MainWindow::showStartPage()
{
    using Phase = ClusterSource::Phase;
    const ClusterFacts& facts = m_session.facts();
    const Phase phase = m_source.phase();
    if (phase == Phase::Stopping || phase == Phase::Stopped)
        m_start->showStopping(facts.nodes);
    else if (phase == Phase::Failed)
        m_start->showFailed(facts.nodes, m_source.place(), m_source.problem(), facts.snapshot.connected);
    else
        m_start->showStarting(facts.nodes, m_source.place(), facts.managesProcesses,
                              facts.managesProcesses ? QString() : m_source.problem());
}

void MainWindow::openPage(const QString& id, const QString& subject)
{
    const Place place = m_places.value(id);
    if (place.page == nullptr)
        return;
    if (!subject.isEmpty())
        place.page->showSubject(subject);
    m_page = id;
    m_pages->setCurrentWidget(place.page);
    m_pageList->setCurrent(id);
    m_inspector->setVisible(place.width == PageWidth::BesideInspector);
    showForms(place.formsOpen);
}

void MainWindow::enterPage(const QString& id, const QString& subject)
{
    openPage(id, subject);
    m_pages->currentWidget()->setFocus(Qt::ShortcutFocusReason);
}

void MainWindow::showForms(bool open)
{
    m_places[m_page].formsOpen = open;
    if (open == m_dock->isOpen())
        return;
    if (!open)
        m_heights = m_down->sizes();
    m_dock->setOpen(open);
    m_dock->setMaximumHeight(open ? QWIDGETSIZE_MAX : DataDock::closedHeight);
    m_down->setSizes(open ? m_heights : QList<int>{m_down->height(), DataDock::closedHeight});
}

void MainWindow::writeKey(const Key& key)
{
    showForms(true);
    m_dock->setKey(QString::fromUtf8(key.bytes()));
    m_dock->writeForm()->focusKey();
}

void MainWindow::planChange(const QString& change)
{
    openPage(QStringLiteral("plan"), change);
}

void MainWindow::addNode()
{
    planChange(QStringLiteral("join"));
}

void MainWindow::findKey(const QString& text)
{
    const Result<Key> key = checkKey(text);
    if (!key)
        return m_status->refuse(key.error().message);
    openPage(QStringLiteral("live"));
    m_dock->setKey(text);
    m_session.select(*key);
}

} // namespace ringmaster
