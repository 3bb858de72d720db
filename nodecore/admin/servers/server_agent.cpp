// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/server_agent.h"

#include "nodecore/admin/servers/backup_duty.h"
#include "nodecore/admin/servers/node_settings.h"
#include "nodecore/admin/servers/ssh/shell_words.h"

#include <QFile>
#include <QThread>

#include <memory>
#include <vector>

// Q_INIT_RESOURCE must stand outside of any namespace.
static void loadServerScripts()
{
    Q_INIT_RESOURCE(server_scripts);
}

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString serverScript(const QStringList& names)
{
    loadServerScripts();
    QString text;
    for (const QString& name : names) {
        QFile file(u":/ringmaster/servers/%1.sh"_s.arg(name));
        if (file.open(QIODevice::ReadOnly))
            text += QString::fromUtf8(file.readAll());
    }
    return text;
}

Result<ToldFacts> runOnServer(const ServerAgent& agent, const QString& commands, ShellCall how)
{
    static const QString functions = serverScript(
        {u"common"_s, u"look"_s, u"control"_s, u"backups"_s, u"install"_s, u"mend"_s, u"maintenance"_s});
    how.server = agent.sshName;
    how.stop = agent.stop;
    how.isPoll = agent.isPoll;
    how.script = (agent.folder.startsWith(u'/') ? shellVariable("folder", agent.folder)
                                                : u"folder=$PWD/%1\n"_s.arg(shellQuoted(agent.folder))) +
                 shellVariable("cluster", agent.clusterId) +
                 shellVariable("unit", u"ringmaster-"_s + agent.clusterId.left(8)) +
                 shellVariable("members", agent.members.join(u' ')) +
                 shellVariable("owner", agent.lockOwner) +
                 shellVariable("revision", QString::number(agent.revision)) + functions + commands + u'\n';
    const Result<QString> output = agent.shell->run(how);
    if (output)
        return ToldFacts(*output);
    Error error = output.error();
    if (!error.message.contains(agent.sshName) && error.code != ErrorCode::Foreign)
        error.message = u"%1: %2"_s.arg(agent.sshName, error.message);
    return std::unexpected(error);
}

ServerFindings findingsOf(const ServerAgent& agent, const Result<ToldFacts>& told)
{
    ServerFindings found =
        told ? findingsFrom(agent.server, *told) : silentServer(agent.server, told.error().message);
    found.status.hasNewHostKey = !told && told.error().code == ErrorCode::Foreign;
    found.status.jumpHost = agent.shell->jumpHostOf(agent.sshName, agent.stop);
    return found;
}

} // namespace

ServerAgent ServerAgent::of(ServerShell& shell, const ClusterRecord& record, const QString& server,
                            std::stop_token stop)
{
    // A retired node may have had another folder there.
    const QList<NodeRecord> nodes = record.formerPlaces + record.nodes + record.nodesOn(server);
    const auto last = std::find_if(nodes.rbegin(), nodes.rend(),
                                   [&server](const NodeRecord& node) { return node.server == server; });
    return {.shell = &shell,
            .server = server,
            .sshName = record.sshNameOf(server),
            .folder = last->folder,
            .clusterId = record.id,
            .members = membersOn(record, server),
            .revision = record.revision,
            .stop = std::move(stop)};
}

QStringList ServerAgent::membersOn(const ClusterRecord& record, const QString& server)
{
    QStringList names;
    for (const NodeRecord& node : record.nodesOn(server)) {
        if (node.phase == NodeRecord::Phase::Member)
            names.append(node.name);
    }
    return names;
}

Result<ToldFacts> ServerAgent::ask(const QStringList& words, ShellCall how) const
{
    return runOnServer(*this, shellCommand(words), std::move(how));
}

Result<void> ServerAgent::call(const QStringList& words, ShellCall how) const
{
    return ask(words, std::move(how)).transform([](const ToldFacts&) {});
}

ServerFindings ServerAgent::look(qint64 known) const
{
    return findingsOf(*this, ask({u"look"_s, QString::number(known)}));
}

ServerFindings ServerAgent::examine(const QString& program) const
{
    return findingsOf(*this, ask({u"examine"_s, program}));
}

Result<void> ServerAgent::act(const QString& node, NodeAct act) const
{
    const QMap<NodeAct, QStringList> words{{NodeAct::Start, {u"start_node"_s, node}},
                                           {NodeAct::Stop, {u"stop_node"_s, node}},
                                           {NodeAct::Restart, {u"restart_node"_s, node}},
                                           {NodeAct::Kill, {u"kill_node"_s, node}},
                                           {NodeAct::Pause, {u"signal_node"_s, node, u"STOP"_s}},
                                           {NodeAct::Resume, {u"signal_node"_s, node, u"CONT"_s}}};
    return call(words.value(act), {.timeout = nodeActTimeout});
}

Result<QStringList> ServerAgent::readLog(const QString& node, int lines) const
{
    return ask({u"read_log"_s, node, QString::number(std::clamp(lines, 1, maxLogLines))})
        .transform([](const ToldFacts& told) { return told.lines(u"log"_s); });
}

Result<void> ServerAgent::put(const ClusterRecord& record, const QList<NodeRecord>& nodes) const
{
    static const QString runNode = serverScript({u"common"_s, u"run_node"_s});
    static const QString runBackup = serverScript({u"common"_s, u"run_backup"_s});
    QStringList commands{u"enter"_s};
    // The record comes first: a node's files must never be ahead of all copies of the record.
    commands << shellCommand(
        {u"put_record"_s, QString::number(record.revision), QString::fromUtf8(record.copy())});
    commands << shellVariable("revision", QString::number(record.revision));
    QStringList seal{u"seal"_s};
    for (const NodeRecord& node : nodes) {
        seal << node.name;
        const QString options = shellVariable("generation", generationOf(node)) +
                                shellCommand(QStringList{u"set"_s, u"--"_s} + argumentsOf(record, node)) +
                                u'\n';
        commands << shellCommand(
            {u"put_node"_s, node.name, record.name, node.build, record.authority, options, runNode});
        commands << shellCommand({u"renew_unit"_s, node.name});
    }
    if (!nodes.isEmpty()) {
        const BackupDuty duty(record, server);
        commands << shellCommand({u"put_backup"_s, duty.options(), runBackup});
        // A timer that cannot be set stops no job. Its link dangles, which is a finding.
        commands << u"(%1) >/dev/null 2>&1 || true"_s.arg(shellCommand(duty.timerCall()));
    }
    commands << shellCommand(seal);
    ServerAgent before = *this;
    before.revision = record.revision - 1; // an equal revision there is another job's
    return runOnServer(before, commands.join(u'\n'), {}).transform([](const ToldFacts&) {});
}

void inParallel(qsizetype count, const std::function<void(qsizetype)>& work)
{
    std::vector<std::unique_ptr<QThread>> threads;
    for (qsizetype index = 0; index < count; ++index)
        threads.emplace_back(QThread::create(work, index))->start();
    for (const auto& thread : threads)
        thread->wait();
}

} // namespace ringmaster
