// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/servers_page.h"

#include "nodecore/client/access/access_json.h"
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/route.h"
#include "ui/pages/servers/connect_card.h"
#include "ui/pages/servers/job_strip.h"
#include "ui/pages/servers/node_log_card.h"
#include "ui/pages/servers/schedule_card.h"
#include "ui/pages/servers/server_table.h"
#include "ui/pages/servers/server_tools.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/words.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/danger_prompt.h"
#include "ui/widgets/nodes/node_list_model.h"

#include <QPushButton>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int leastCardsHeight = 180; // below the table

} // namespace

PageSpec serversPage()
{
    return {
        .id = u"servers"_s,
        .name = ServersPage::tr("Servers"),
        .shortcut = QKeySequence(ServersPage::tr("Ctrl+Shift+N")),
        .width = PageWidth::Whole,
        .make = makePage<ServersPage>,
    };
}

ServersPage::ServersPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_stats(context.session, [this] { takeReports(); })
    , m_strip(new JobStrip(context, this))
    , m_table(new ServerTable(context.theme, this))
    , m_tools(new ServerTools(context, this))
    , m_trouble(makeButton({}, this, "nodesInTrouble"))
    , m_former(makeButton({}, this, "formerMembers"))
{
    m_former->setToolTip(tr("Nodes that have left the ring or were removed"));
    m_former->setCheckable(true);
    m_trouble->setToolTip(tr("Goes to the next node that is not up, or has a problem"));
    for (QPushButton* link : {m_former, m_trouble}) {
        link->setProperty("kind", u"link"_s);
        m_tools->prepend(link);
    }
    buildLayout();
    forwardFocus(this, m_table);
    connect(m_trouble, &QPushButton::clicked, this, &ServersPage::selectNextInTrouble);
    connect(m_former, &QPushButton::toggled, this, &ServersPage::showRows);
    connect(m_table, &ServerTable::chosen, this, &ServersPage::showSubject);
    connect(m_table, &ServerTable::commandAsked, this, m_context.commandNode);
    connect(m_table, &ServerTable::menuAsked, this, m_context.showNodeMenu);
    connect(m_table, &ServerTable::rebootRemedyAsked, this,
            [this] { m_context.askJob({.kind = JobKind::Start}); });
    connect(&context.session, &Session::factsChanged, this, &ServersPage::showRows);
    connect(&context.session, &Session::selectionChanged, this, &ServersPage::showRows);
    showRows();
}

void ServersPage::buildLayout()
{
    auto* frame = new QFrame(this);
    frame->setProperty("card", u"panel"_s);
    frame->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    auto* inFrame = new QVBoxLayout(frame);
    inFrame->setContentsMargins(8, 4, 8, 4);
    inFrame->addWidget(m_table);
    auto* cards = new QWidget(this);
    QVBoxLayout* side = bareColumn(cards, 12);
    side->addWidget(new ScheduleCard(m_context, this));
    side->addWidget(new ConnectCard(m_context, this), 1);
    auto* scrolled = new QWidget(this);
    scrolled->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    scrolled->setMinimumHeight(leastCardsHeight);
    fillWithScrolling(scrolled, cards);
    auto* below = new QHBoxLayout;
    below->addWidget(new NodeLogCard(m_context, this), 3);
    below->addWidget(scrolled, 2);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(16, 8, 16, 12);
    layout->setSpacing(12);
    layout->addWidget(m_strip);
    layout->addWidget(frame);
    layout->addLayout(below, 1);
}

QWidget* ServersPage::tools()
{
    return m_tools;
}

void ServersPage::showSubject(const QString& subject)
{
    m_context.session.select(SelectedNode{subject});
}

bool ServersPage::mayClose(const std::function<void()>& proceed)
{
    const JobKeeper& jobs = m_context.session.jobs();
    if (!jobs.isBusy() || (m_context.session.source().isOnServers() && isKeptInRecord(jobs.kind())))
        return true;
    const Danger danger{tr("Interrupt the job and close?"),
                        tr("%1: this job is not done, and is not offered again. What it has done stays. "
                           "Repeat it to do the rest.")
                            .arg(visibleText(jobs.run()->plan().title)),
                        tr("Interrupt the job")};
    DangerPrompt::ask(danger, {}, this, proceed);
    return false;
}

void ServersPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    m_stats.start(std::chrono::seconds(2),
                  [](NodeClient& member, QObject* call, ClientCallback<QJsonObject> done) {
                      member.json(route::stats, call, std::move(done));
                  });
    showRows();
}

void ServersPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_stats.stop();
}

void ServersPage::takeReports()
{
    m_reports.clear();
    for (const auto& [node, answer] : m_stats.answers()) {
        const ClientStats stats = statsFrom(answer).value_or(ClientStats());
        m_reports.insert(node, {stats.uptimeMs / 1000, stats.diskFreeBytes,
                                securityInStats(answer).value_or(NodeSecurity())});
    }
    m_strip->refreshVersions();
    showRows();
}

void ServersPage::showBadge()
{
    const auto troubled = std::ranges::count_if(m_context.session.facts().nodes, isInTrouble);
    if (m_context.session.jobs().isBusy())
        setBadge({tr("running")});
    else
        setBadge(troubled > 0 ? PageBadge{grouped(troubled), Health::Warning} : PageBadge());
}

// The selected node stays in the table, so that a node does not vanish while the user takes it off the ring.
void ServersPage::showRows()
{
    showBadge();
    if (!isVisible())
        return;
    const Session& session = m_context.session;
    QList<ServerRow> rows = serverRows({.cluster = session.facts(),
                                        .servers = session.source().serverFacts(),
                                        .reports = m_reports,
                                        .now = QDateTime::currentDateTimeUtc()});
    const QString selected = session.selectedNode();
    const auto former = std::ranges::count_if(rows, [](const ServerRow& row) { return row.node.isFormer; });
    const auto troubled = std::ranges::count_if(rows, &ServerRow::needsAttention);
    if (!m_former->isChecked())
        rows.removeIf([&](const ServerRow& row) { return row.node.isFormer && row.node.name != selected; });
    m_table->setRows(rows, selected);
    m_former->setVisible(former > 0);
    m_former->setText(
        (m_former->isChecked() ? tr("Hide %1 former") : tr("Show %1 former")).arg(grouped(former)));
    m_trouble->setVisible(troubled > 0);
    m_trouble->setText(tr("%1 to look at").arg(grouped(troubled)));
}

void ServersPage::selectNextInTrouble()
{
    const QList<ServerRow> rows = m_table->rows();
    const QString selected = m_context.session.selectedNode();
    const auto current =
        std::ranges::find_if(rows, [&](const ServerRow& row) { return row.node.name == selected; });
    const qsizetype first = current == rows.end() ? 0 : current - rows.begin() + 1;
    for (qsizetype step = 0; step < rows.size(); ++step) {
        if (const ServerRow& next = rows.at((first + step) % rows.size()); next.needsAttention)
            return showSubject(next.node.name);
    }
}

} // namespace ringmaster
