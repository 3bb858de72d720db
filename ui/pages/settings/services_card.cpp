// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/services_card.h"

#include "nodecore/admin/launch/local/node_services.h"
#include "nodecore/admin/servers/node_settings.h"
#include "ui/session/change_log_size.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

ServicesCard::ServicesCard(const PageContext& context, QWidget* parent)
    : TitledCard(tr("Options of the nodes"), parent)
    , m_context(context)
{
    QPushButton* change = makeButton(tr("Change…"), this, "changeOptions");
    addToHead(change);
    connect(change, &QPushButton::clicked, this, [this] { m_context.askJob({.kind = JobKind::Configure}); });
    m_options = addText({}, u"body"_s);
    m_options->setObjectName(u"nodeOptions"_s);
    addRedis();
    addChangeLog();
    refresh();
}

void ServicesCard::addRedis()
{
    addText(tr("Redis port"), u"strong"_s);
    m_redisWords = addText({}, u"secondary"_s);
    m_ports = new TextTable(m_context.theme, {{tr("Node"), 90}, {tr("Connect with")}}, this);
    m_ports->setObjectName(u"redisTable"_s);
    m_ports->setAccessibleName(tr("Redis ports"));
    body()->addWidget(m_ports);
    m_redis = makeButton({}, this, "toggleRedis");
    m_copy = makeButton(tr("Copy the line"), this, "copyRedisLine");
    addControls({m_redis, m_copy});
    connect(m_redis, &QPushButton::clicked, this,
            [this] { toggle(u"redis"_s, QString::number(defaultRedisPort)); });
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
    m_log = makeButton({}, this, "toggleChangeLog");
    addControls({m_log});
    connect(m_log, &QPushButton::clicked, this, [this] { toggle(u"change-log"_s, changeLogSize); });
}

void ServicesCard::refresh()
{
    constexpr int mostPortRows = 5;
    ClusterSource& source = m_context.session.source();
    m_settings = source.settings();
    QStringList options;
    for (const auto& [name, value] : m_settings.asKeyValueRange()) {
        if (checkSettings({.kind = JobKind::Configure, .unset = {name}}))
            options.append(u"%1 = %2"_s.arg(name, value));
    }
    m_options->setText(options.isEmpty() ? tr("All options have their defaults.")
                                         : visibleText(options.join(u", "_s)));
    QList<TextRow> ports;
    for (const ProcessStatus& process : source.processes()) {
        // A closed cluster needs TLS and a login too, which the page Servers has in its snippets.
        if (const QString address = source.redisAddressOf(process.node); !address.isEmpty())
            ports.append({process.node.toUtf8(),
                          {{process.node},
                           {source.access() != nullptr ? u"rediss://"_s + address : redisCliLine(address)}}});
    }
    m_ports->setRows(ports);
    m_ports->fitHeight(mostPortRows);
    m_ports->setVisible(!ports.isEmpty());
    m_copy->setVisible(!ports.isEmpty());
    const bool hasRedis = isOn(u"redis"_s);
    m_redisWords->setText(
        hasRedis ? tr("On. Clients of Redis reach all keys through any node.")
                 : tr("Off. With it, redis-cli and other clients of Redis can read and write keys."));
    m_redis->setText(hasRedis ? tr("Turn Redis off…") : tr("Turn Redis on…"));
    const bool hasLog = isOn(u"change-log"_s);
    m_logWords->setText(
        hasLog ? tr("On, with up to %1 on each node.").arg(visibleText(m_settings.value(u"change-log"_s)))
               : tr("Off. The page Changes and \"ringctl watch\" need it."));
    m_log->setText(hasLog ? tr("Turn the log off…") : tr("Turn the log on…"));
}

bool ServicesCard::isOn(const QString& option) const
{
    return m_settings.value(option, u"0"_s) != u"0";
}

void ServicesCard::toggle(const QString& option, const QString& value)
{
    if (isOn(option))
        m_context.askJob({.kind = JobKind::Configure, .unset = {option}});
    else
        m_context.askJob({.kind = JobKind::Configure, .settings = {{option, value}}});
}

} // namespace ringmaster
