// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/job_fields.h"

#include "nodecore/admin/launch/local/base_ports.h"
#include "nodecore/admin/servers/cluster_record.h"
#include "ui/flows/servers/backup_fields.h"
#include "ui/session/words.h"

#include <QDir>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView faultSetting("enable-fault-injection");
constexpr int lowestServerBasePort = 2024; // the peer ports lie 1000 lower, and need no root

// Each of these returns what is wrong with the text, or nothing.

// servers: those that the form names; empty if the job is for all of the cluster's.
QString readAddresses(const QString& text, const QStringList& servers, QMap<QString, QString>& addresses)
{
    addresses.clear();
    for (const QString& word : wordsInField(text)) {
        const QString server = word.section(u'=', 0, 0);
        const QString address = word.section(u'=', 1);
        if (server.isEmpty() || address.isEmpty())
            return JobFieldSpec::tr("Write server=address, such as db1=10.0.0.1.");
        if (!servers.isEmpty() && !servers.contains(server))
            return JobFieldSpec::tr("%1 is not one of the servers above.").arg(visibleText(server));
        addresses.insert(server, address);
    }
    return {};
}

QString readBasePort(const QString& text, JobRequest& request)
{
    int base = usualBasePort;
    if (QString wrong = readCount(text, lowestServerBasePort, highestBasePort, base); !wrong.isEmpty())
        return wrong;
    request.httpPort = base + 1;
    request.peerPort = peerBasePortFor(base) + 1;
    return {};
}

void keepChangedSettings(const NodeSettings& present, JobRequest& request)
{
    request.unset = present.keys();
    request.unset.removeIf([&](const QString& name) { return request.settings.contains(name); });
    request.settings.removeIf([&](NodeSettings::iterator each) {
        return present.contains(each.key()) && present.value(each.key()) == each.value();
    });
}

QString readServers(const QString& text, JobRequest& request)
{
    request.servers = wordsInField(text);
    if (request.servers.isEmpty() && request.kind != JobKind::Maintain)
        return JobFieldSpec::tr("Name a server as you would for ssh, such as db1 or op@10.0.0.5.");
    if (request.kind != JobKind::Replace || request.servers.size() == request.nodes.size())
        return {};
    return request.nodes.size() == 1
               ? JobFieldSpec::tr("Name one server.")
               : JobFieldSpec::tr("Name %1 servers: one for each of %2.")
                     .arg(QString::number(request.nodes.size()), namesOfTargets(request));
}

QString readCluster(const QString& text, JobRequest& request)
{
    static const QRegularExpression name(u"^[A-Za-z0-9][A-Za-z0-9._-]*$"_s); // it also names a folder
    request.cluster = text;
    return name.match(text).hasMatch() ? QString()
                                       : JobFieldSpec::tr("Type a name of letters, digits, dots and dashes.");
}

QString readJobField(JobField field, const QString& text, const NodeSettings& present, JobRequest& request)
{
    switch (field) {
    case JobField::Cluster:
        return readCluster(text, request);
    case JobField::Servers:
        return readServers(text, request);
    case JobField::PerServer:
        return readCount(text, 1, ClusterRecord::maxNodes, request.nodesPerServer);
    case JobField::Addresses:
        return readAddresses(text, request.servers, request.addresses);
    case JobField::PeerAddresses:
        return readAddresses(text, request.servers, request.peerAddresses);
    case JobField::BasePort:
        return readBasePort(text, request);
    case JobField::Settings:
        keepChangedSettings(present, request);
        break;
    case JobField::Zones:
        request.zones = wordsInField(text);
        break;
    case JobField::ServerFolder:
        request.serverFolder = text;
        break;
    case JobField::Bundle:
        request.bundles = text.isEmpty() ? QStringList() : QStringList{pathInField(text)};
        break;
    case JobField::Installed:
        request.installed = text;
        break;
    case JobField::Authority:
        request.authority = pathInField(text);
        break;
    case JobField::SshConfig:
        request.sshConfig = pathInField(text);
        break;
    case JobField::Faults:
        if (!text.isEmpty())
            request.settings.insert(faultSetting, u"true"_s);
        break;
    case JobField::Command:
        request.command = text;
        break;
    case JobField::Reboot:
        request.reboots = !text.isEmpty();
        break;
    case JobField::Force:
    case JobField::ForceRestart:
    case JobField::ForceDestroy:
        request.isForced = !text.isEmpty();
        break;
    default:
        return readBackupField(field, text, request);
    }
    return {};
}

QString textOfAddresses(const QMap<QString, QString>& addresses)
{
    QStringList words;
    for (const auto& [server, address] : addresses.asKeyValueRange())
        words.append(server + u'=' + address);
    return words.join(u' ');
}

JobFieldSpec specOfServers(const JobRequest& request)
{
    using Spec = JobFieldSpec;
    constexpr const char* name = "jobServers";
    if (request.kind == JobKind::Maintain)
        return {name, Spec::Input::Line, Spec::tr("Servers"), Spec::tr("all, or some: db1 db2")};
    if (request.kind != JobKind::Replace)
        return {name, Spec::Input::Line, request.rebuilds ? Spec::tr("New servers") : Spec::tr("Servers"),
                Spec::tr("as for ssh: db1 db2 op@db3")};
    if (request.nodes.size() == 1)
        return {name, Spec::Input::Line, Spec::tr("New server"), Spec::tr("as for ssh: db6 or op@10.0.0.6")};
    return {name, Spec::Input::Line, Spec::tr("New servers"),
            Spec::tr("as for ssh, one for each of %1").arg(namesOfTargets(request))};
}

} // namespace

QString namesOfTargets(const JobRequest& request)
{
    return visibleText(listed(request.nodes, JobFieldSpec::tr("and")));
}

QStringList wordsInField(const QString& text)
{
    static const QRegularExpression separator(u"[\\s,]+"_s);
    return text.split(separator, Qt::SkipEmptyParts);
}

QString pathInField(const QString& text)
{
    return text.isEmpty()
               ? text
               : QDir(text.startsWith(u"~/") ? QDir::homePath() + text.mid(1) : text).absolutePath();
}

QString readCount(const QString& text, int least, int most, int& count)
{
    if (text.isEmpty())
        return {};
    bool isNumber = false;
    count = text.toInt(&isNumber);
    return isNumber && count >= least && count <= most
               ? QString()
               : JobFieldSpec::tr("Type a number from %1 to %2.").arg(least).arg(most);
}

JobFieldSpec specOf(JobField field, const JobRequest& request)
{
    using Input = JobFieldSpec::Input;
    using Spec = JobFieldSpec;
    switch (field) {
    case JobField::Cluster:
        return {"jobCluster", Input::Line, Spec::tr("Name"), Spec::tr("of the cluster")};
    case JobField::Servers:
        return specOfServers(request);
    case JobField::PerServer:
        return {"jobPerServer", Input::Line, Spec::tr("Nodes each"), u"1"_s};
    case JobField::Zones:
        return {"jobZones", Input::Line, Spec::tr("Zones"), Spec::tr("a b c, taken in turn")};
    case JobField::Addresses:
        return {"jobAddresses", Input::Line,
                request.kind == JobKind::Start ? Spec::tr("New addresses") : Spec::tr("Addresses"),
                Spec::tr("found by ssh, or db1=10.0.0.1")};
    case JobField::PeerAddresses:
        return {"jobPeerAddresses", Input::Line, Spec::tr("For peers"),
                request.kind == JobKind::Start ? Spec::tr("unchanged, or db1=10.1.0.1")
                                               : Spec::tr("the same, or db1=10.1.0.1")};
    case JobField::ServerFolder:
        return {"jobServerFolder", Input::Line, Spec::tr("Folder there"), Spec::tr("ringmaster/NAME")};
    case JobField::BasePort:
        return {"jobBasePort", Input::Line, Spec::tr("Base port"), Spec::tr("8100: ports 8101 and 7101")};
    case JobField::Bundle:
        return {"jobBundle", Input::File, Spec::tr("Bundle"), Spec::tr("this machine's program")};
    case JobField::Installed:
        return {"jobInstalled", Input::Line, Spec::tr("Program there"), Spec::tr("only if it was installed")};
    case JobField::Authority:
        return {"jobAuthority", Input::Folder, Spec::tr("Authority"),
                request.rebuilds ? Spec::tr("its saved folder, unless this machine still has it")
                                 : Spec::tr("if you have saved it")};
    case JobField::SshConfig:
        return {"jobSshConfig", Input::File, Spec::tr("ssh settings"), Spec::tr("~/.ssh/config")};
    case JobField::Faults:
        return {"jobFaults", Input::Flag, Spec::tr("Allow fault injection, for demos")};
    case JobField::Settings:
        return {"jobSettings", Input::Settings, Spec::tr("Settings of the nodes")};
    case JobField::Command:
        return {"jobRun", Input::Line, Spec::tr("Command"), Spec::tr("none, or: sudo apt-get -y upgrade")};
    case JobField::Reboot:
        return {"jobReboot", Input::Flag, Spec::tr("Reboot each server")};
    case JobField::Force:
        return {"jobForce", Input::Flag, Spec::tr("Force: also if keys are left with fewer replicas")};
    case JobField::ForceRestart:
        return {"jobForce", Input::Flag, Spec::tr("Force: also if keys are unavailable during a restart")};
    case JobField::ForceDestroy:
        return {"jobForce", Input::Flag, Spec::tr("Force: leave out servers that do not answer")};
    default:
        return specOfBackupField(field);
    }
}

JobFieldSet fieldsOf(const JobRequest& request)
{
    using enum JobField;
    switch (request.kind) {
    case JobKind::Create:
        if (request.rebuilds)
            return rebuildFields();
        return {{Cluster, Servers},
                {PerServer, Zones, Addresses, PeerAddresses, ServerFolder, BasePort, Bundle, Authority,
                 SshConfig, Settings, Faults}};
    case JobKind::Adopt:
        return {{Cluster, Servers, Authority}, {ServerFolder, Installed, SshConfig}};
    case JobKind::Add:
        return {{Servers}, {PerServer, Zones, Addresses, PeerAddresses, ServerFolder, BasePort, Bundle}};
    case JobKind::Replace:
        return {{Servers}, {Addresses, PeerAddresses, ServerFolder, BasePort, Bundle}};
    case JobKind::Start:
        return {{}, {Addresses, PeerAddresses}};
    case JobKind::Retire:
        return {{Force}};
    case JobKind::Configure:
        return {{Settings, ForceRestart}};
    case JobKind::Upgrade:
        return {{Bundle, ForceRestart}};
    case JobKind::Mend:
        return {{}, {Bundle, ForceRestart}};
    case JobKind::GoBack:
        return {{ForceRestart}};
    case JobKind::Maintain:
        return {{Servers, Command, Reboot, ForceRestart}};
    case JobKind::Destroy:
        return {{ForceDestroy}};
    case JobKind::Schedule:
        return scheduleFields();
    default:
        return {};
    }
}

JobTexts textsOf(const JobRequest& request)
{
    const bool hasUsualPort = request.httpPort == JobRequest().httpPort;
    const QString forced = request.isForced ? u"true"_s : QString();
    JobTexts texts{{JobField::Cluster, request.cluster},
                   {JobField::Servers, request.servers.join(u' ')},
                   {JobField::PerServer,
                    request.nodesPerServer == 1 ? QString() : QString::number(request.nodesPerServer)},
                   {JobField::Zones, request.zones.join(u' ')},
                   {JobField::Addresses, textOfAddresses(request.addresses)},
                   {JobField::PeerAddresses, textOfAddresses(request.peerAddresses)},
                   {JobField::ServerFolder, request.serverFolder},
                   {JobField::BasePort, hasUsualPort ? QString() : QString::number(request.httpPort - 1)},
                   {JobField::Bundle, request.bundles.value(0)},
                   {JobField::Installed, request.installed},
                   {JobField::Authority, request.authority},
                   {JobField::SshConfig, request.sshConfig},
                   {JobField::Command, request.command},
                   {JobField::Reboot, request.reboots ? u"true"_s : QString()},
                   {JobField::Force, forced},
                   {JobField::ForceRestart, forced},
                   {JobField::ForceDestroy, forced}};
    texts.insert(backupTextsOf(request));
    return texts;
}

std::expected<JobRequest, JobFieldError> requestFrom(JobRequest request, const JobTexts& texts,
                                                     const NodeSettings& present)
{
    const JobFieldSet fields = fieldsOf(request);
    for (const JobField field : fields.main + fields.options) {
        const QString wrong = readJobField(field, texts.value(field).trimmed(), present, request);
        if (!wrong.isEmpty())
            return std::unexpected(JobFieldError{field, wrong});
    }
    return request;
}

} // namespace ringmaster
