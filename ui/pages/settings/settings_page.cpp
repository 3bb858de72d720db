// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/settings_page.h"

#include "nodecore/client/key_history.h"
#include "nodecore/protocol/route.h"
#include "ui/pages/settings/prefixes_card.h"
#include "ui/pages/settings/replication_card.h"
#include "ui/pages/settings/services_card.h"
#include "ui/pages/settings/upgrade_card.h"
#include "ui/pages/settings/users/open_cluster_card.h"
#include "ui/pages/settings/users/users_panel.h"
#include "ui/theme/focus.h"
#include "ui/widgets/command/command_link.h"

#include <QBoxLayout>
#include <QScrollArea>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds askSettingsEvery{2};
constexpr int mostFeatureRows = 10;

// A node says how long its history is only in the answer about a key, which need not exist.
void askFeatures(NodeClient& member, QObject* context, const ClientCallback<NodeFeatures>& done)
{
    member.json(route::stats, context, [&member, context, done](const ClientResult<QJsonObject>& stats) {
        if (!stats)
            return done(std::unexpected(stats.error()));
        member.history(
            *Key::fromBytes("settings"), context,
            [done, stats](const ClientResult<ClientKeyHistory>& history) {
                done(NodeFeatures{.stats = *stats,
                                  .historyKept = history ? std::optional(history->keeps) : std::nullopt});
            });
    });
}

} // namespace

PageSpec settingsPage()
{
    return {
        .id = u"settings"_s,
        .name = SettingsPage::tr("Settings and users"),
        .shortcut = QKeySequence(SettingsPage::tr("Ctrl+,")),
        .width = PageWidth::Whole,
        .make = makePage<SettingsPage>,
        .parts = {{u"users"_s, SettingsPage::tr("Users"), QKeySequence(SettingsPage::tr("Ctrl+Shift+A"))}},
    };
}

SettingsPage::SettingsPage(const PageContext& context, QWidget* parent)
    : Page(parent)
    , m_context(context)
    , m_poll(context.session, [this] { showFeatures(); })
    , m_upgrade(new UpgradeCard(context, this))
{
    auto* replication = new ReplicationCard(context, this);
    auto* link = new CommandLink(
        context.session.source(), [replication] { return replication->command(); }, this);
    link->gatherFrom(this, tr("Copies and quorums"));
    m_link = link;
    auto* content = new QWidget(this);
    auto* rows = new QVBoxLayout(content);
    rows->setContentsMargins(16, 8, 16, 16);
    rows->setSpacing(12);
    auto* columns = new QHBoxLayout;
    auto* left = new QVBoxLayout;
    auto* right = new QVBoxLayout;
    rows->addLayout(columns);
    columns->addLayout(left, 2);
    columns->addLayout(right, 3);
    left->addWidget(replication);
    if (context.session.source().access() == nullptr) {
        m_users = new OpenClusterCard(context, this);
        left->addWidget(m_users);
    } else {
        m_users = new UsersPanel(context, this);
        rows->addWidget(m_users, 1);
    }
    left->addWidget(m_upgrade);
    left->addStretch(1);
    right->addWidget(new PrefixesCard(context, this));
    right->addWidget(makeFeatures());
    if (context.session.source().managesProcesses()) {
        m_services = new ServicesCard(context, this);
        right->addWidget(m_services);
    }
    right->addStretch(1);
    fillWithScrolling(this, content);
    forwardFocus(this, replication);
    connect(&m_refresh, &QTimer::timeout, this, &SettingsPage::refreshCards);
}

// Queued, because the page is shown and laid out only after this call.
void SettingsPage::showPart(const QString& /*id*/)
{
    QTimer::singleShot(0, this, [this] {
        findChild<QScrollArea*>()->ensureWidgetVisible(m_users, 0, 0);
        m_users->setFocus();
    });
}

QWidget* SettingsPage::makeFeatures()
{
    auto* card = new TitledCard(tr("What the nodes run with"), this);
    m_features =
        new TextTable(m_context.theme, {{tr("Feature"), 110}, {tr("Nodes"), 110}, {tr("State")}}, card);
    m_features->setObjectName(u"featureTable"_s);
    m_features->setAccessibleName(tr("Features of the nodes"));
    m_features->fitHeight(mostFeatureRows);
    card->body()->addWidget(m_features);
    return card;
}

void SettingsPage::showEvent(QShowEvent* event)
{
    Page::showEvent(event);
    m_poll.start(askSettingsEvery, askFeatures);
    m_refresh.start(askSettingsEvery);
    refreshCards();
}

void SettingsPage::hideEvent(QHideEvent* event)
{
    Page::hideEvent(event);
    m_poll.stop();
    m_refresh.stop();
}

void SettingsPage::refreshCards()
{
    m_upgrade->refresh();
    if (m_services != nullptr)
        m_services->refresh();
}

void SettingsPage::showFeatures()
{
    if (!m_poll.isSettled())
        return;
    QStringList members;
    for (const MemberSnapshot& member : m_context.session.facts().snapshot.members) {
        if (!hasLeftRing(member))
            members.append(member.name);
    }
    m_features->setRows(featureRows(members, m_poll.answers()));
    m_features->fitHeight(mostFeatureRows);
}

} // namespace ringmaster
