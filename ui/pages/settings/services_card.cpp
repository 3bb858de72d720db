// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/services_card.h"

#include "ui/flows/restart/apply_services.h"
#include "ui/flows/restart/restart_dialog.h"
#include "ui/session/words.h"
#include "ui/widgets/command/command_link.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>

namespace ringmaster {

using namespace Qt::StringLiterals;

ServicesCard::ServicesCard(const PageContext& context, QWidget* parent)
    : TitledCard(tr("Services of this local cluster"), parent)
    , m_context(context)
{
    addRedis();
    addChangeLog();
    m_pending = addText({}, u"warning"_s);
    m_pending->setObjectName(u"servicesPending"_s);
    m_restart = makeButton(tr("Restart one at a time…"), "applyServices");
    m_restartAtOnce = makeButton(tr("Restart at once…"), "applyServicesAtOnce");
    addControls({m_restart, m_restartAtOnce});
    connect(m_restartAtOnce, &QPushButton::clicked, this,
            [this] { offerRestartAtOnce(m_context.session, this); });
    connect(m_restart, &QPushButton::clicked, this, &ServicesCard::offerRestart);
    refresh();
}

QPushButton* ServicesCard::makeLink(const std::function<QStringList()>& options)
{
    ClusterSource& source = m_context.session.source();
    return new CommandLink(
        source,
        [&source, options] {
            return QStringList{u"cluster"_s, u"configure"_s, u"--dir"_s, source.place()} + options();
        },
        this);
}

void ServicesCard::addRedis()
{
    addText(tr("Redis port"), u"strong"_s);
    m_redisWords = addText({}, u"secondary"_s);
    m_ports = new TextTable(m_context.theme, {{tr("Node"), 90}, {tr("Connect with")}}, this);
    m_ports->setObjectName(u"redisTable"_s);
    m_ports->setAccessibleName(tr("Redis ports"));
    body()->addWidget(m_ports);
    m_redis = makeButton({}, "toggleRedis");
    m_copy = makeButton(tr("Copy the line"), "copyRedisLine");
    addControls({m_redis, m_copy, makeLink([this] {
                     return QStringList{u"--redis"_s, m_wanted.redisAddress.isEmpty() ? u"on"_s : u"off"_s};
                 })});
    connect(m_redis, &QPushButton::clicked, this, &ServicesCard::toggleRedis);
    connect(m_ports, &TextTable::opened, m_copy, &QPushButton::click);
    connect(m_copy, &QPushButton::clicked, this, [this] {
        const QString line =
            m_ports->rows().value(std::max(0, m_ports->currentIndex().row())).cells.value(1).text;
        QGuiApplication::clipboard()->setText(line);
        m_context.say(tr("Copied: %1").arg(line));
    });
}

void ServicesCard::addChangeLog()
{
    body()->addSpacing(4);
    addText(tr("Change log"), u"strong"_s);
    m_logWords = addText({}, u"secondary"_s);
    m_log = makeButton({}, "toggleChangeLog");
    addControls({m_log, makeLink([this] {
                     return QStringList{u"--change-log"_s,
                                        m_wanted.changeLog.isEmpty() ? QString(changeLogSize) : u"0"_s};
                 })});
    connect(m_log, &QPushButton::clicked, this, &ServicesCard::toggleChangeLog);
}

void ServicesCard::refresh()
{
    constexpr int mostPortRows = 5;
    const QList<NodeServicesState> nodes = servicesOfCluster(m_context.session.source().place());
    m_wanted = nodes.value(0).wanted;
    QList<TextRow> ports;
    for (const NodeServicesState& state : nodes) {
        if (!state.wanted.redisAddress.isEmpty())
            ports.append({state.node.toUtf8(), {{state.node}, {redisCliLine(state.wanted.redisAddress)}}});
    }
    m_ports->setRows(ports);
    m_ports->fitHeight(mostPortRows);
    m_ports->setVisible(!ports.isEmpty());
    m_copy->setVisible(!ports.isEmpty());
    const QStringList due = nodesToRestart(nodes);
    const auto on = [&nodes](QString NodeServices::*service) {
        const auto isDue = [service](const NodeServicesState& state) {
            return state.running && (*state.running).*service != state.wanted.*service;
        };
        return std::ranges::any_of(nodes, isDue) ? tr("On after the restart") : tr("On");
    };
    const bool hasRedis = !m_wanted.redisAddress.isEmpty();
    m_redisWords->setText(
        hasRedis
            ? tr("%1. Clients of Redis reach all keys through any node.").arg(on(&NodeServices::redisAddress))
            : tr("Off. With it, redis-cli and other clients of Redis can read and write keys."));
    m_redis->setText(hasRedis ? tr("Turn Redis off…") : tr("Turn Redis on…"));
    const bool hasLog = !m_wanted.changeLog.isEmpty();
    m_logWords->setText(hasLog ? tr("%1, with up to %2 on each node.")
                                     .arg(on(&NodeServices::changeLog), visibleText(m_wanted.changeLog))
                               : tr("Off. The page Changes and \"ringctl watch\" need it."));
    m_log->setText(hasLog ? tr("Turn the log off…") : tr("Turn the log on…"));
    m_pending->setText(
        tr("Still running with the earlier settings: %1. A node takes the new ones at its next start.")
            .arg(listed(due, tr("and"))));
    m_pending->setVisible(!due.isEmpty());
    m_restart->setVisible(!due.isEmpty());
    m_restartAtOnce->setVisible(!due.isEmpty());
}

void ServicesCard::toggleRedis()
{
    if (m_wanted.redisAddress.isEmpty())
        return apply({.hasRedis = true});
    const Danger danger{tr("Turn off the Redis ports of %1?").arg(m_context.session.mark().name),
                        tr("After the restart, clients of Redis cannot connect. No key is deleted. If you "
                           "turn Redis on again, the nodes get other ports."),
                        tr("Turn Redis off")};
    DangerPrompt::ask(danger, m_context.session.mark(), this, [this] { apply({.hasRedis = false}); });
}

void ServicesCard::toggleChangeLog()
{
    if (m_wanted.changeLog.isEmpty())
        return apply({.changeLog = QString(changeLogSize)});
    const Danger danger{tr("Turn off the change log of %1?").arg(m_context.session.mark().name),
                        tr("Each node deletes its log when it restarts, and clients can no longer follow the "
                           "changes. No key is deleted."),
                        tr("Turn the log off")};
    DangerPrompt::ask(danger, m_context.session.mark(), this, [this] { apply({.changeLog = QString()}); });
}

void ServicesCard::apply(const ServicesRequest& request)
{
    if (const Result<void> stored = applyServices(request, m_context.session, m_context.theme, this); !stored)
        m_context.say(stored.error().message);
    refresh();
}

void ServicesCard::offerRestart()
{
    RestartDialog::showFor(m_context.session, m_context.theme, window());
}

} // namespace ringmaster
