// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/main_window.h"

#include "nodecore/base/utf8.h"
#include "ui/flows/scenarios/run_words.h"
#include "ui/session/health/health_watch.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/words.h"
#include "ui/session/writes/key_writer.h"
#include "ui/shell/node_acts.h"
#include "ui/shell/page_deck.h"
#include "ui/shell/section_rail.h"
#include "ui/shell/start_page.h"
#include "ui/shell/status_line.h"
#include "ui/shell/top_bar.h"
#include "ui/theme/focus.h"
#include "ui/theme/window_size.h"
#include "ui/widgets/forms/form_checks.h"
#include "ui/widgets/forms/forms_panel.h"
#include "ui/widgets/inspector/inspector_panel.h"
#include "ui/widgets/nodes/node_marks.h"

#include <QAction>
#include <QDialog>
#include <QIcon>
#include <QLineEdit>
#include <QSplitter>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace ringmaster {
namespace {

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
    , m_pages(pages)
    , m_session(source)
{
    setWindowTitle(tr("Ringmaster"));
    setWindowIcon(QIcon(QStringLiteral(":/ringmaster/icon.png")));
    setOpeningSize(this);
    takeDrops();
    makeParts();
    connect(&m_theme, &Theme::changed, this, [this] { m_theme.applyTo(this); });
    m_source.start();
}

// The parts use the session when they are hidden or destroyed. ~QWidget would do both after the session's
// end.
MainWindow::~MainWindow()
{
    hide();
    delete m_trial;
    deleteParts();
}

void MainWindow::makeParts()
{
    m_acts = new NodeActs(m_session, m_theme, this);
    build();
    m_inspector->offerNodeActions(m_acts->buttonActions());
    m_inspector->offerNodeRemedy(m_acts->remedyAction());
    addPages(m_pages);
    addAccess();
    orderTabsAsLaidOut(centralWidget());
    connectParts();
    connectForms();
    followWrites();
    followJobs();
    addPalette();
    addMenus();
    m_theme.applyTo(this);
    readMark();
    showFacts();
}

void MainWindow::deleteParts()
{
    m_session.disconnect(this);
    m_session.port().disconnect(this);
    m_session.jobs().disconnect(this);
    m_session.writer().disconnect(this);
    qDeleteAll(findChildren<QDialog*>(Qt::FindDirectChildrenOnly));
    delete m_palette;
    delete takeCentralWidget();
    delete m_acts;
    qDeleteAll(findChildren<QAction*>(Qt::FindDirectChildrenOnly));
    m_pageActions.clear();
}

void MainWindow::build()
{
    auto* central = new QWidget(this);
    auto* layout = new QVBoxLayout(central);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    m_top = new TopBar(m_theme, central);
    m_status = new StatusLine(m_theme, central);
    m_body = buildBody();
    m_start = new StartPage(m_theme, central);
    m_whole = new QStackedWidget(central);
    m_whole->addWidget(m_start);
    m_whole->addWidget(m_body);
    layout->addWidget(m_top);
    layout->addWidget(makeRule("across", central));
    layout->addWidget(m_whole, 1);
    layout->addWidget(makeRule("across", central));
    layout->addWidget(m_status);
    setCentralWidget(central);
    // Otherwise the cluster's name would get the focus, because the other controls are disabled.
    m_start->setFocusPolicy(Qt::ClickFocus);
    m_start->setFocus();
}

QWidget* MainWindow::buildBody()
{
    auto* body = new QWidget(this);
    auto* rail = new SectionRail(m_theme, body);
    m_deck = new PageDeck(*rail, body);
    m_inspector = new InspectorPanel(m_session, m_theme, body);
    m_forms = new FormsPanel(m_session.port(), m_theme, m_inspector, body);
    m_across = new QSplitter(Qt::Horizontal, body);
    m_across->addWidget(m_deck);
    m_across->addWidget(m_forms);
    m_across->setStretchFactor(0, 1);
    m_across->setHandleWidth(1);
    m_across->setChildrenCollapsible(false);
    connect(m_across, &QSplitter::splitterMoved, this, [this] { m_columnWidth = m_forms->width(); });
    auto* columns = new QHBoxLayout(body);
    columns->setContentsMargins(0, 0, 0, 0);
    columns->setSpacing(0);
    columns->addWidget(rail);
    columns->addWidget(makeRule("down", body));
    columns->addWidget(m_across, 1);
    return body;
}

void MainWindow::resizeEvent(QResizeEvent* event)
{
    QMainWindow::resizeEvent(event);
    fitColumn();
}

void MainWindow::fitColumn()
{
    const int wanted = m_columnWidth > 0 ? m_columnWidth : std::min(width() * 293 / 1000, 480);
    const int column = std::max(std::min(wanted, width() / 2), m_forms->minimumSizeHint().width());
    m_across->setSizes({std::max(1, m_across->width() - column - 1), column});
}

void MainWindow::addPages(const QList<PageSpec>& pages)
{
    const PageContext context{
        .theme = m_theme,
        .session = m_session,
        .openPage = [this](const QString& id, const QString& subject) { enterPage(id, subject); },
        .writeKey = [this](const Key& key) { writeKey(key); },
        .say = [this](const QString& message) { m_status->say(message); },
        .commandNode = [this](NodeCommand command, const QString& node) { m_acts->command(command, node); },
        .showNodeMenu = [this](const QString& node, QPoint at) { m_acts->showMenu(node, at); },
        .askJob = [this](const JobRequest& request) { openJob(request); },
    };
    connect(m_deck, &PageDeck::opened, this,
            [this] { m_forms->setVisible(m_deck->current().spec.width == PageWidth::BesideInspector); });
    for (const PageSpec& spec : pages)
        m_deck->addPage(spec, context);
    openPage(pages.first().id);
}

void MainWindow::connectParts()
{
    connect(&m_session, &Session::factsChanged, this, &MainWindow::showFacts);
    connect(&m_session.health(), &HealthWatch::changed, this, &MainWindow::showFacts);
    connect(&m_session, &Session::selectionChanged, this, &MainWindow::showSelection);
    connect(&m_source, &ClusterSource::refused, m_status, &StatusLine::refuse);
    connect(m_start, &StartPage::retryAsked, &m_source, &ClusterSource::start);
    connect(m_start, &StartPage::freePortsAsked, &m_source, &ClusterSource::moveToFreePorts);
    connect(m_start, &StartPage::continueAsked, this, [this] {
        m_everRan = true;
        showPhase();
    });
    connect(m_top, &TopBar::clustersAsked, this, &MainWindow::askForClusters);
    connect(m_start, &StartPage::clustersAsked, this, &MainWindow::askForClusters);
    connect(m_acts, &NodeActs::pageAsked, this, &MainWindow::openPage);
    connect(m_acts, &NodeActs::refused, m_status, &StatusLine::refuse);
    connect(m_status->marks(), &NodeMarks::menuAsked, m_acts, &NodeActs::showMenu);
    connect(m_status->marks(), &NodeMarks::nodeAsked, this,
            [this](const QString& node) { m_session.select(SelectedNode{node}); });
    connect(m_inspector, &InspectorPanel::logAsked, this,
            [this](const QString& node) { openPage(QStringLiteral("logs"), node); });
    connect(m_inspector, &InspectorPanel::said, m_status, &StatusLine::say);
    connect(m_inspector, &InspectorPanel::conflictAsked, this,
            [this](const QString& key) { enterPage(QStringLiteral("conflicts"), key); });
    connect(m_inspector, &InspectorPanel::replicasAsked, this,
            [this](const QString& subject) { enterPage(QStringLiteral("replicas"), subject); });
}

void MainWindow::connectForms()
{
    UserPort& port = m_session.port();
    m_forms->follow(m_session);
    connect(m_forms, &FormsPanel::throughAsked, &port, &UserPort::setThrough);
    connect(&port, &UserPort::throughChanged, this,
            [this] { m_forms->setFacts(m_session.facts(), m_session.port().through()); });
    connect(m_forms, &FormsPanel::keyShown, this, [this](const Key& key, const ClientValue& value) {
        m_selection = key; // the form stays in front
        m_session.selectRead(key, value);
    });
    connect(m_forms, &FormsPanel::keyMissed, this, [this](const Key& key) {
        m_selection = key;
        m_session.select(key);
    });
}

void MainWindow::addPalette()
{
    QLineEdit* field = m_top->findField();
    m_palette = new CommandPalette(
        field, [this] { return paletteEntries(); }, m_source, m_theme);
    connect(field, &QLineEdit::returnPressed, this, [this, field] { findKey(field->text()); });
    connect(m_palette, &CommandPalette::keyAsked, this, &MainWindow::showKey);
    connect(m_palette, &CommandPalette::prefixAsked, this,
            [this](const QString& prefix) { enterPage(QStringLiteral("keys"), prefix); });
    connect(m_palette, &CommandPalette::left, this, [this] { m_deck->current().page->setFocus(); });
}

void MainWindow::showSelection()
{
    m_status->marks()->select(m_session.selectedNode());
    if (std::exchange(m_selection, m_session.selection()) == m_session.selection())
        return;
    const Key* key = std::get_if<Key>(&m_selection);
    if (key != nullptr && isUtf8(key->bytes()) && !key->bytes().startsWith(storyKeyPrefix))
        m_forms->offerKey(textFromUtf8(key->bytes()));
    if (!std::holds_alternative<std::monostate>(m_selection))
        m_forms->showTab(FormsPanel::Tab::Inspector);
}

void MainWindow::showFacts()
{
    const ClusterFacts& facts = m_session.facts();
    showName();
    m_forms->setFacts(facts, m_session.port().through());
    m_status->setFacts(facts, m_session.health().health().findings);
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
    } else if (!m_everRan && phase == Phase::Running && m_source.isOnServers() && !facts.snapshot.connected) {
        m_everRan = true;
        openPage(QStringLiteral("dashboard")); // it says why no node answers, and what helps
    }
    if (showSignIn())
        return;
    showStartPage();
    const bool usable = m_everRan && phase != Phase::Stopping && phase != Phase::Stopped;
    const bool begins = usable && m_whole->currentIndex() != 1;
    m_whole->setCurrentIndex(usable ? 1 : 0);
    setUsable(usable);
    if (begins) {
        fitColumn();
        m_deck->current().page->setFocus();
    }
}

void MainWindow::setUsable(bool isUsable)
{
    m_top->findField()->setEnabled(isUsable);
    m_status->marks()->setVisible(isUsable);
    for (QAction* action : std::as_const(m_pageActions))
        action->setEnabled(isUsable);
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
    else if (const ServerFacts* servers = m_source.serverFacts())
        m_start->showLoggingIn(*servers);
    else
        m_start->showStarting(facts.nodes, m_source.place(), facts.managesProcesses,
                              facts.managesProcesses ? QString() : m_source.problem());
}

bool MainWindow::hasPage(const QString& id) const
{
    return m_deck->entryOf(id) != nullptr;
}

void MainWindow::openPage(const QString& id, const QString& subject)
{
    m_deck->open(id, subject);
}

void MainWindow::enterPage(const QString& id, const QString& subject)
{
    openPage(id, subject);
    m_deck->current().page->setFocus(Qt::ShortcutFocusReason);
}

void MainWindow::showForms()
{
    if (m_deck->current().spec.width == PageWidth::Whole)
        enterPage(m_deck->entries().first().spec.id);
}

void MainWindow::writeKey(const Key& key)
{
    showForms();
    m_forms->beginChange(textFromUtf8(key.bytes()));
}

void MainWindow::findKey(const QString& text)
{
    const Result<Key> key = checkKey(text);
    if (!key)
        return m_status->refuse(key.error().message);
    showKey(*key);
}

void MainWindow::showKey(const Key& key)
{
    enterPage(QStringLiteral("live"));
    if (isUtf8(key.bytes()))
        m_forms->setKey(textFromUtf8(key.bytes()));
    m_session.select(key);
}

} // namespace ringmaster
