// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/health/health_command.h"

#include "app/ringctl/access/credential_options.h"
#include "app/ringctl/health/local_health.h"
#include "app/ringctl/health/past_findings.h"
#include "app/ringctl/health/verdict.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/servers/job_command.h"
#include "app/ringctl/servers/ssh_prompt.h"
#include "nodecore/admin/health/health_check.h"
#include "nodecore/admin/health/remedies.h"
#include "nodecore/admin/health/server_survey.h"
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/admin/servers/ssh/shell_words.h"
#include "nodecore/base/duration_text.h"
#include "nodecore/protocol/health/finding.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

QString findingText(const Finding& finding, const QDateTime& now, const QString& folder)
{
    const qint64 age = finding.since.secsTo(now);
    QStringList lines{finding.title + (age > 0 ? u", for %1"_s.arg(spanText(age)) : QString()) +
                      u" (%1)"_s.arg(finding.code.text())};
    lines << finding.effect << finding.remedy.advice;
    if (const QStringList command = commandFor(finding.remedy); !command.isEmpty() && !folder.isEmpty())
        lines << u"  ringctl %1 %2"_s.arg(shellCommand(command), dirArgument(folder));
    lines.removeAll(QString());
    constexpr int indent = 10;
    return textOf(finding.severity).toUpper().leftJustified(indent) +
           lines.join(u'\n' + QString(indent, u' '));
}

// folder: of the cluster, which each command then names; empty if this machine does not manage the cluster,
// so that a remedy is only advice.
QString healthText(const ClusterHealth& health, const QString& folder)
{
    QStringList paragraphs{(health.cluster.isEmpty() ? QString() : health.cluster + u": "_s) +
                           health.verdict + u'.'};
    for (const Finding& finding : health.findings)
        paragraphs.append(findingText(finding, health.time, folder));
    paragraphs.append(health.inOrder);
    if (!health.dismissed.isEmpty())
        paragraphs.append(u"Dismissed: %1."_s.arg(health.dismissed.join(u", "_s)));
    paragraphs.removeAll(QString());
    return paragraphs.join(u"\n\n"_s);
}

QJsonObject healthJson(const ClusterHealth& health, const QString& folder)
{
    QJsonArray findings;
    for (const Finding& finding : health.findings) {
        QJsonObject object = toJson(finding);
        QJsonObject remedy = object["remedy"_L1].toObject();
        if (const QStringList command = commandFor(finding.remedy); !command.isEmpty() && !folder.isEmpty()) {
            remedy.insert(u"command"_s,
                          QJsonArray::fromStringList(command + QStringList{u"--dir"_s, folder}));
            remedy.insert(u"spares"_s, sparesFor(finding.remedy));
        }
        object.insert(u"remedy"_s, remedy);
        findings.append(object);
    }
    QJsonObject object = toJson(health);
    object.insert(u"findings"_s, findings);
    return object;
}

// Those of the plugins of Nagios, which most monitoring programs follow.
enum class HealthExit : int { Ok, Warning, Critical, Unknown };

ExitCode exitWith(HealthExit code)
{
    return static_cast<ExitCode>(code);
}

ExitCode showHealth(const Invocation& in, const ClusterHealth& health)
{
    if (in.json)
        printJson(healthJson(health, in.folder));
    else
        print(healthText(health, in.folder));
    if (health.severity() == FindingSeverity::Critical)
        return exitWith(HealthExit::Critical);
    return exitWith(health.severity() == FindingSeverity::Warning ? HealthExit::Warning : HealthExit::Ok);
}

ExitCode failToCheck(const Invocation& in, const Error& error)
{
    fail(error, in.json);
    return exitWith(HealthExit::Unknown);
}

ExitCode changeDismissal(const Invocation& in, const QList<QUrl>& nodes)
{
    const bool dismisses = in.isSet(u"dismiss"_s);
    const QString code = in.value(dismisses ? u"dismiss"_s : u"recall"_s);
    NodeClient client(nodes);
    const auto answer = await<QJsonObject>([&](QObject* context, auto done) {
        setDismissal(client, code, dismisses ? Dismissal::Dismiss : Dismissal::Recall, context, done);
    });
    if (!answer)
        fail(answer.error(), in.json);
    else if (in.json)
        printJson(*answer);
    else
        print((dismisses ? u"dismissed "_s : u"recalled "_s) + code);
    return exitWith(answer ? HealthExit::Ok : HealthExit::Unknown);
}

ExitCode showFindings(const Invocation& in, const QList<QUrl>& nodes, const ManagerView& view)
{
    if (in.isSet(u"dismiss"_s) || in.isSet(u"recall"_s))
        return changeDismissal(in, nodes);
    if (!in.isSet(u"history"_s))
        return showHealth(in, awaitHealth(nodes, view));
    const ClientResult<void> printed = printPastFindings(nodes, in.json);
    if (!printed)
        fail(printed.error(), in.json);
    return exitWith(printed ? HealthExit::Ok : HealthExit::Unknown);
}

ExitCode healthOnServers(Invocation in)
{
    const Result<ClusterRecord> record = ClusterRecord::read(in.folder);
    if (!record)
        return failToCheck(in, record.error());
    in.shell = terminalShell(record->sshConfig);
    const ManagerView view = surveyServers(*in.shell, in.folder, *record);
    in.nodes = view.record.value_or(*record).urls();
    // A login that has expired is a finding.
    const bool hasExpired =
        view.loginExpires.isValid() && view.loginExpires <= QDateTime::currentDateTimeUtc();
    if (const Result<void> used = useCredentials(in, PasswordPrompt::Allowed); !used && !hasExpired)
        return failToCheck(in, used.error());
    return showFindings(in, in.nodes, view);
}

ExitCode healthInFolder(const Invocation& in)
{
    const Result<std::optional<ClusterFile>> file = ClusterFile::read(in.folder);
    if (!file)
        return failToCheck(in, file.error());
    if (!*file) {
        showHealth(in, healthOfUnknownFolder(in.folder, QDateTime::currentDateTimeUtc()));
        return exitWith(HealthExit::Unknown);
    }
    QList<QUrl> nodes;
    for (const ClusterFile::Node& node : (*file)->nodes)
        nodes.append(QUrl(u"http://"_s + node.http));
    return showFindings(in, nodes, {.localProcesses = localProcessesIn(in.folder)});
}

ExitCode health(const Invocation& in)
{
    if (QList{in.isSet(u"local"_s), in.isSet(u"history"_s), in.isSet(u"dismiss"_s), in.isSet(u"recall"_s)}
            .count(true) > 1)
        return failToCheck(
            in, {ErrorCode::Malformed, u"Give only one of --local, --history, --dismiss and --recall."_s});
    if (in.isSet(u"local"_s))
        return checkLocalNodes(in);
    if (!in.folder.isEmpty())
        return ClusterRecord::isIn(in.folder) ? healthOnServers(in) : healthInFolder(in);
    if (const Result<void> used = useCredentials(in, PasswordPrompt::Allowed); !used)
        return failToCheck(in, used.error());
    return showFindings(in, in.nodes, {});
}

} // namespace

QList<Command> healthCommands()
{
    return {
        {.name = u"health"_s,
         .arguments = {},
         .summary = u"List what is wrong, with its effect and its remedy."_s,
         .help =
             u"The findings stand in the order in which to mend them. With --dir, the servers and processes "
             "are looked at too, and each remedy is a command; SPARE stands for new servers.\n"
             "The exit code is that of a monitoring plugin: 0 without a warning, 1 after a warning, 2 if "
             "requests fail or no node answers, and 3 if the check cannot be made or an option is wrong."_s,
         .options =
             {{u"history"_s,
               u"List the findings of the last week, as the nodes remember them. The exit code is then 0 or 3."_s},
              {u"dismiss"_s, u"Hide the findings with this code, such as no_alerts, in the whole cluster."_s,
               u"CODE"_s},
              {u"recall"_s, u"Show dismissed findings again."_s, u"CODE"_s},
              {u"local"_s,
               u"Ask only whether the ringnode processes of this machine or container serve. It needs no address and no credentials. The exit code is then 0 or 1."_s}},
         .run = health,
         .asksNodes = false,
         .exitCodeOfMistakes = exitWith(HealthExit::Unknown)}};
}

} // namespace ringmaster::ctl
