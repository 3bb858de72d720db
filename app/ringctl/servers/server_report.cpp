// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/servers/server_report.h"

#include "app/ringctl/access/credential_options.h"
#include "app/ringctl/cluster/local_options.h"
#include "app/ringctl/cluster/node_states.h"
#include "app/ringctl/health/verdict.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/servers/ssh_prompt.h"
#include "nodecore/admin/health/server_survey.h"
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/node_routes.h"
#include "nodecore/admin/servers/record_json.h"
#include "nodecore/admin/servers/server_agent.h"
#include "nodecore/admin/servers/store_remedies.h"
#include "nodecore/protocol/route.h"

#include <QDir>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

struct NodeLine {
    NodeRecord node;
    ServerStatus server;
    ProcessStatus process;
    bool serves = false;
    QString trouble; // of a process that runs
};

// A node may serve although ssh does not reach its server.
void askWhetherItServes(NodeLine& report, ServerShell& shell, const ClusterRecord& record,
                        const Result<SharedCredentials>& login)
{
    const bool isUnknown = report.process.state == ProcessState::Unknown;
    if (isUnknown ? !isReachedDirectly(report.node) : report.process.state != ProcessState::Running)
        return;
    const Result<NodeRoute> route =
        login.and_then([&](const auto&) { return openRoute(shell, record, report.node, {}); });
    if (!route) {
        report.trouble = route.error().message;
        return;
    }
    NodeClient client({report.node.url()});
    client.setCredentials(*login);
    const auto health =
        await<QJsonObject>([&](QObject* context, auto done) { client.json(route::health, context, done); });
    report.serves = health.has_value();
    report.trouble = health
                         ? QString()
                         : u"%1 runs, but does not serve: %2"_s.arg(
                               report.node.name, withStoreCommands(report.node.name, health.error().message));
}

QString problemOf(const NodeLine& report)
{
    return report.process.problem.isEmpty() ? report.trouble : report.process.problem;
}

QJsonObject nodeReportJson(const NodeLine& report)
{
    QJsonObject object{
        {u"name"_s, report.node.name},
        {u"server"_s, report.node.server},
        {u"system"_s, report.server.system},
        {u"url"_s, report.node.url().toString()},
        {u"state"_s, stateWordOf(report.serves ? ProcessState::Serving : report.process.state)},
        {u"pid"_s, report.process.pid},
        {u"uptime_seconds"_s, report.process.uptimeSeconds},
        {u"log"_s, u"%1/%2/node.log"_s.arg(report.node.folder, report.node.name)},
        {u"version"_s, report.process.version},
        {u"build"_s, report.node.build},
        {u"free_bytes"_s, report.server.freeBytes},
        {u"returns_after_reboot"_s, report.process.returnsAfterReboot},
        {u"certificate_expires"_s, report.node.certificateExpires().toUTC().toString(Qt::ISODate)}};
    if (!problemOf(report).isEmpty())
        object.insert(u"problem"_s, problemOf(report));
    if (!report.node.redisAddress().isEmpty())
        object.insert(u"redis"_s, report.node.redisAddress());
    return object;
}

std::optional<BackupResult> lastBackupOf(const QList<NodeLine>& reports)
{
    std::optional<BackupResult> last;
    for (const NodeLine& report : reports) {
        if (report.server.lastBackup && (!last || report.server.lastBackup->ended > last->ended))
            last = report.server.lastBackup;
    }
    return last;
}

QJsonObject serversJson(const QString& folder, const ClusterRecord& record, const QList<NodeLine>& reports)
{
    QJsonArray nodes;
    for (const NodeLine& report : reports)
        nodes.append(nodeReportJson(report));
    QJsonObject backup = record.backup ? scheduleJson(*record.backup) : QJsonObject();
    if (const std::optional<BackupResult> last = lastBackupOf(reports))
        backup.insert(u"last"_s, QJsonObject{{u"ended"_s, last->ended.toUTC().toString(Qt::ISODate)},
                                             {u"verified"_s, last->isVerified},
                                             {u"message"_s, last->message}});
    return {{u"dir"_s, QDir(folder).absolutePath()},
            {u"cluster"_s, record.name},
            {u"nodes"_s, nodes},
            {u"settings"_s, textMapJson(record.settings)},
            {u"backup"_s, backup.isEmpty() ? QJsonValue() : backup},
            {u"unfinished"_s, record.unfinished ? wordOf(record.unfinished->kind) : QJsonValue()}};
}

QStringList rowOf(const NodeLine& report)
{
    const bool isKnown = report.process.isSeen();
    const QDateTime expires = report.node.certificateExpires();
    const qint64 days = QDateTime::currentDateTimeUtc().daysTo(expires);
    return {report.node.name,
            report.node.server,
            stateWordOf(report.serves ? ProcessState::Serving : report.process.state),
            report.node.url().toString(),
            report.node.build,
            report.server.answers ? bytesText(report.server.freeBytes) : u"-"_s,
            !isKnown                            ? u"-"_s
            : report.process.returnsAfterReboot ? u"starts"_s
                                                : u"stays down"_s,
            !expires.isValid() ? u"-"_s
            : days < 0         ? u"expired"_s
                               : counted(days, u"day"_s)};
}

QString backupsLine(const ClusterRecord& record, const std::optional<BackupResult>& last)
{
    const QString schedule =
        record.backup
            ? u"Backups: %1 on %2, %3 kept."_s.arg(record.backup->when, record.backup->servers.join(u", "_s))
                  .arg(record.backup->keep)
            : QString();
    if (!last)
        return schedule;
    const QString when = last->ended.toUTC().toString(u"yyyy-MM-dd HH:mm 'UTC'"_s);
    return last->isVerified ? u"%1 The last one was verified at %2."_s.arg(schedule, when)
                            : u"%1 The last one FAILED at %2: %3"_s.arg(schedule, when, last->message);
}

void printServers(const ClusterRecord& record, const QList<NodeLine>& reports)
{
    QList<QStringList> rows;
    QStringList lines;
    for (const NodeLine& report : reports) {
        rows.append(rowOf(report));
        lines << problemOf(report) << report.process.rebootRemedy;
        if (report.node.settings != record.settings && !record.unfinished)
            lines
                << u"%1 has other settings than the cluster, from a job that was given up. The next \"ringctl cluster configure\" evens them out."_s
                       .arg(report.node.name);
    }
    print(table({u"NODE"_s, u"SERVER"_s, u"STATE"_s, u"ADDRESS"_s, u"BUILD"_s, u"FREE"_s, u"AFTER REBOOT"_s,
                 u"CERTIFICATE"_s},
                rows, {5, 7}));
    QStringList settings;
    for (const auto& [name, value] : record.settings.asKeyValueRange())
        settings.append(name + u'=' + shown(value.toUtf8()));
    // The cluster keeps these itself, and may have changed them.
    settings.removeIf([](const QString& setting) {
        return setting.startsWith("replicas="_L1) || setting.contains("-quorum="_L1);
    });
    if (!settings.isEmpty())
        lines << u"Settings: "_s + settings.join(u", "_s);
    lines << backupsLine(record, lastBackupOf(reports)).trimmed();
    if (record.unfinished)
        lines << u"A job runs or is unfinished: %1. \"ringctl cluster continue\" finishes it."_s.arg(
            titleOf(*record.unfinished));
    lines.removeAll(QString());
    lines.removeDuplicates();
    print(u'\n' + lines.join(u'\n'));
}

} // namespace

ExitCode showServers(const Invocation& in)
{
    const QString folder = folderFrom(in).value_or(QString());
    Result<ClusterRecord> record = ClusterRecord::read(folder);
    if (!record)
        return fail(record.error(), in.json);
    const std::shared_ptr<ServerShell> shell = terminalShell(record->sshConfig);
    const ManagerView view = surveyServers(*shell, folder, *record);
    record = view.record.value_or(*record);
    QList<NodeLine> reports;
    for (const NodeRecord& node : record->activeNodes()) {
        const ServerStatus& server = *std::ranges::find(view.servers, node.server, &ServerStatus::server);
        reports.append({.node = node,
                        .server = server,
                        .process = *std::ranges::find(server.nodes, node.name, &ProcessStatus::node),
                        .trouble = {}});
    }
    const Result<SharedCredentials> login = Credentials::load(loginFilesIn(folder));
    inParallel(reports.size(), [&, all = reports.data()](qsizetype index) {
        askWhetherItServes(all[index], *shell, *record, login);
    });
    Invocation asking = in;
    asking.folder = folder;
    asking.shell = shell;
    asking.nodes = record->urls();
    std::ignore = useCredentials(asking, PasswordPrompt::Never); // a login that has expired is a finding
    const ClusterHealth health = awaitHealth(asking.nodes, view);
    if (in.json) {
        QJsonObject object = serversJson(folder, *record, reports);
        object.insert(u"health"_s, toJson(health));
        printJson(object);
    } else {
        printServers(*record, reports);
        print(verdictText(health));
    }
    const bool allServe = std::ranges::all_of(reports, &NodeLine::serves) && !health.keepsClientsOut();
    return allServe ? ExitCode::Ok : ExitCode::Failed;
}

} // namespace ringmaster::ctl
