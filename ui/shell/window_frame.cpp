// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/window_frame.h"

#include "ui/flows/access/access_badge.h"
#include "ui/flows/access/sign_in_page.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/flows/clusters/mark_prompt.h"
#include "ui/session/health/health_watch.h"
#include "ui/session/servers/server_facts.h"
#include "ui/session/writes/key_writer.h"
#include "ui/shell/node_acts.h"
#include "ui/shell/page_area.h"
#include "ui/shell/page_deck.h"
#include "ui/shell/start_page.h"
#include "ui/shell/status_line.h"
#include "ui/shell/top_bar.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/widgets/nodes/node_marks.h"

#include <QLineEdit>
#include <QStackedWidget>

namespace ringmaster {

using namespace Qt::StringLiterals;

WindowFrame::WindowFrame(Session& session, const Theme& theme, NodeActs& acts, const QList<PageSpec>& pages,
                         QWidget* window)
    : QWidget(window)
    , m_session(session)
    , m_source(session.source())
    , m_theme(theme)
    , m_top(new TopBar(theme, this))
    , m_status(new StatusLine(theme, this))
    , m_middle(new QStackedWidget(this))
    , m_area(new PageArea(session, theme, acts, *m_status, pages, this))
    , m_start(new StartPage(theme, this))
{
    build();
    addAccess();
    orderTabsAsLaidOut(this);
    connectParts(acts);
    readMark();
    showFacts();
}

// The pages may use the status line until they end.
WindowFrame::~WindowFrame()
{
    m_session.disconnect(this);
    m_session.health().disconnect(this);
    delete m_area;
}

void WindowFrame::build()
{
    m_middle->addWidget(m_start);
    m_middle->addWidget(m_area);
    QVBoxLayout* layout = bareColumn(this, 0);
    layout->addWidget(m_top);
    layout->addWidget(makeRule("across", this));
    layout->addWidget(m_middle, 1);
    layout->addWidget(makeRule("across", this));
    layout->addWidget(m_status);
    // Otherwise the cluster's name would get the focus, because the other controls are disabled.
    m_start->setFocusPolicy(Qt::ClickFocus);
    m_start->setFocus();
}

void WindowFrame::addAccess()
{
    auto* badge = new AccessBadge(m_session, m_top);
    m_top->addBadge(badge);
    ClusterAccess* access = m_source.access();
    if (access == nullptr)
        return;
    addAction(badge->signOutAction());
    m_signIn = new SignInPage(*access, m_theme, m_middle);
    m_middle->addWidget(m_signIn);
    connect(m_signIn, &SignInPage::clustersAsked, this, [this] { Q_EMIT clustersAsked({}); });
    connect(access, &ClusterAccess::said, m_status, &StatusLine::say);
}

void WindowFrame::connectParts(NodeActs& acts)
{
    connect(&m_session, &Session::factsChanged, this, &WindowFrame::showFacts);
    connect(&m_session.health(), &HealthWatch::changed, this, &WindowFrame::showFacts);
    connect(&m_session, &Session::selectionChanged, this,
            [this] { m_status->marks()->select(m_session.selectedNode()); });
    connect(&m_source, &ClusterSource::refused, m_status, &StatusLine::refuse);
    connect(m_start, &StartPage::retryAsked, &m_source, &ClusterSource::start);
    connect(m_start, &StartPage::freePortsAsked, &m_source, &ClusterSource::moveToFreePorts);
    connect(m_start, &StartPage::continueAsked, this, [this] {
        m_everRan = true;
        showPhase();
    });
    connect(m_top, &TopBar::clustersAsked, this, &WindowFrame::askForClusters);
    connect(m_start, &StartPage::clustersAsked, this, &WindowFrame::askForClusters);
    connect(&acts, &NodeActs::refused, m_status, &StatusLine::refuse);
    connect(m_status->marks(), &NodeMarks::menuAsked, &acts, &NodeActs::showMenu);
    connect(m_status->marks(), &NodeMarks::nodeAsked, this,
            [this](const QString& node) { m_session.select(SelectedNode{node}); });
}

bool WindowFrame::showsPageArea() const
{
    return m_middle->currentWidget() == m_area;
}

void WindowFrame::showFacts()
{
    const ClusterFacts& facts = m_session.facts();
    const ClusterMark mark = m_session.mark();
    m_top->setFacts(facts, mark, m_source.place());
    window()->setWindowTitle(mark.name.isEmpty() ? tr("Ringmaster") : tr("%1 – Ringmaster").arg(mark.name));
    m_status->setFacts(facts, m_session.health().health());
    showPhase();
}

void WindowFrame::showInMiddle(QWidget* part)
{
    const bool isOther = m_middle->currentWidget() != part;
    m_middle->setCurrentWidget(part);
    m_top->findField()->setEnabled(showsPageArea());
    m_status->marks()->setVisible(showsPageArea());
    if (!isOther)
        return;
    Q_EMIT shownChanged();
    if (showsPageArea())
        m_area->deck().current().page->setFocus();
}

void WindowFrame::showPhase()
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
        m_area->openPage(u"dashboard"_s); // it says why no node answers, and what helps
    }
    if (showSignIn())
        return;
    showStartPage();
    const bool usable = m_everRan && phase != Phase::Stopping && phase != Phase::Stopped;
    showInMiddle(usable ? static_cast<QWidget*>(m_area) : m_start);
}

bool WindowFrame::showSignIn()
{
    if (m_signIn == nullptr || m_source.access()->state() != ClusterAccess::State::Asking)
        return false;
    if (m_middle->currentWidget() != m_signIn) {
        showInMiddle(m_signIn);
        m_signIn->begin();
        m_session.writer().forgetUndos();
        m_session.clearSelection(); // the next user may not be allowed to read the selected key
    }
    return true;
}

void WindowFrame::showStartPage()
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

QList<QUrl> WindowFrame::nodeUrls() const
{
    QList<QUrl> nodes;
    if (const ServerFacts* servers = m_source.serverFacts()) {
        nodes = servers->record.urls(); // it may have been marked while it was only attached
    } else if (!m_source.managesProcesses()) {
        for (const MemberSnapshot& member : m_session.facts().snapshot.members)
            nodes.append(member.url());
    }
    return nodes;
}

void WindowFrame::readMark()
{
    m_session.setMark(cluster_memory::markOf(m_source.place(), nodeUrls()).value_or(ClusterMark()));
}

void WindowFrame::changeMark()
{
    MarkPrompt::ask(m_session.mark(), m_theme, window(), [this](const ClusterMark& mark) {
        cluster_memory::setMark(m_source.place(), mark, nodeUrls());
        m_session.setMark(mark);
    });
}

void WindowFrame::askForClusters()
{
    const bool isLost = !m_source.managesProcesses() && !m_session.facts().snapshot.connected;
    Q_EMIT clustersAsked(isLost ? m_source.place() : QString());
}

} // namespace ringmaster
