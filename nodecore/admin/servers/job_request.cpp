// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/job_request.h"

#include "nodecore/admin/servers/record_json.h"

#include <QJsonArray>

#include <array>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// In the order of JobKind.
constexpr std::array jobWords{"create",  "start",    "rejoin",  "mend",          "stop",
                              "add",     "replace",  "retire",  "configure",     "upgrade",
                              "go-back", "maintain", "renew",   "new-authority", "schedule",
                              "back-up", "adopt",    "destroy", "continue",      "abandon"};
static_assert(jobWords.size() == static_cast<size_t>(JobKind::Abandon) + 1);

} // namespace

QString wordOf(JobKind kind)
{
    return QString::fromLatin1(jobWords.at(static_cast<size_t>(kind)));
}

QString optionOf(StoreRemedy remedy)
{
    static constexpr std::array options{"rejoin", "rebuild", "trust-copy"};
    return QString::fromLatin1(options.at(static_cast<size_t>(remedy)));
}

bool isKeptInRecord(JobKind kind)
{
    using enum JobKind;
    return kind != Start && kind != Rejoin && kind != Mend && kind != Stop && kind != BackUp &&
           kind != Adopt && kind != Destroy && kind != Abandon && kind != Continue;
}

QString titleOf(const JobRequest& request)
{
    const QString servers = request.servers.join(u", "_s);
    const QString nodes = request.nodes.join(u", "_s);
    switch (request.kind) {
    case JobKind::Create:
        return (request.rebuilds ? u"Rebuilding %1 on %2"_s : u"Creating %1 on %2"_s)
            .arg(request.cluster, servers);
    case JobKind::Start:
        return u"Starting the nodes"_s;
    case JobKind::Rejoin:
        return u"Starting %1 with --%2"_s.arg(nodes, optionOf(request.storeRemedy));
    case JobKind::Mend:
        return u"Mending %1"_s.arg(nodes.isEmpty() ? u"the servers"_s : nodes);
    case JobKind::Stop:
        return u"Stopping the nodes"_s;
    case JobKind::Add:
        return u"Adding %1"_s.arg(servers);
    case JobKind::Replace:
        return u"Replacing %1 by %2"_s.arg(nodes, servers);
    case JobKind::Retire:
        return u"Retiring %1"_s.arg(nodes);
    case JobKind::Configure:
        return u"Changing %1, one node at a time"_s.arg(
            (request.settings.keys() + request.unset).join(u", "_s));
    case JobKind::Upgrade:
        return u"Upgrading, one node at a time"_s;
    case JobKind::GoBack:
        return u"Going back to the previous build, one node at a time"_s;
    case JobKind::Maintain:
        return u"%1 %2, one at a time"_s.arg(request.command.isEmpty() ? u"Rebooting"_s : u"Maintaining"_s,
                                             servers.isEmpty() ? u"the servers"_s : servers);
    case JobKind::Renew:
        return u"Renewing the certificates"_s;
    case JobKind::NewAuthority:
        return u"Moving to a new authority"_s;
    case JobKind::Schedule:
        return request.backup ? u"Scheduling backups"_s : u"Ending the schedule of backups"_s;
    case JobKind::BackUp:
        return u"Backing up"_s;
    case JobKind::Adopt:
        return u"Taking over the cluster on %1"_s.arg(servers);
    case JobKind::Destroy:
        return u"Destroying %1"_s.arg(request.cluster);
    case JobKind::Continue:
        return u"Continuing the unfinished job"_s;
    case JobKind::Abandon:
        break;
    }
    return u"Giving up the unfinished job"_s;
}

QJsonObject toJson(const JobRequest& request)
{
    QJsonObject object{{u"kind"_s, wordOf(request.kind)},
                       {u"cluster"_s, request.cluster},
                       {u"servers"_s, QJsonArray::fromStringList(request.servers)},
                       {u"node"_s, request.nodes.join(u',')},
                       {u"nodes_per_server"_s, request.nodesPerServer},
                       {u"zones"_s, QJsonArray::fromStringList(request.zones)},
                       {u"addresses"_s, textMapJson(request.addresses)},
                       {u"peer_addresses"_s, textMapJson(request.peerAddresses)},
                       {u"server_folder"_s, request.serverFolder},
                       {u"http_port"_s, request.httpPort},
                       {u"peer_port"_s, request.peerPort},
                       {u"settings"_s, textMapJson(request.settings)},
                       {u"unset"_s, QJsonArray::fromStringList(request.unset)},
                       {u"bundles"_s, QJsonArray::fromStringList(request.bundles)},
                       {u"program_folder"_s, request.programFolder},
                       {u"installed"_s, request.installed},
                       {u"chosen_builds"_s, textMapJson(request.chosenBuilds)},
                       {u"authority"_s, request.authority},
                       {u"ssh_config"_s, request.sshConfig},
                       {u"forced"_s, request.isForced}};
    if (request.kind == JobKind::Maintain)
        object.insert(u"maintenance"_s,
                      QJsonObject{{u"command"_s, request.command},
                                  {u"reboots"_s, request.reboots},
                                  {u"done"_s, QJsonArray::fromStringList(request.progress.done)},
                                  {u"server"_s, request.progress.server},
                                  {u"turn"_s, request.progress.turn}});
    if (request.backup)
        object.insert(u"backup"_s, scheduleJson(*request.backup));
    if (request.rebuilds)
        object.insert(u"backup_folder"_s, request.backupFolder);
    if (request.backupNumber)
        object.insert(u"backup_number"_s, *request.backupNumber);
    return object;
}

std::optional<JobRequest> jobRequestFrom(const QJsonObject& object)
{
    const auto text = [&object](const char* name) {
        return object.value(QLatin1StringView(name)).toString();
    };
    const auto list = [&object](const char* name) {
        return object.value(QLatin1StringView(name)).toVariant().toStringList();
    };
    const auto word = std::ranges::find_if(
        jobWords, [&](const char* each) { return text("kind") == QLatin1StringView(each); });
    if (word == jobWords.end())
        return std::nullopt;
    const QJsonValue number = object.value("backup_number"_L1);
    const QJsonValue maintenance = object.value("maintenance"_L1);
    return JobRequest{.kind = static_cast<JobKind>(word - jobWords.begin()),
                      .cluster = text("cluster"),
                      .servers = list("servers"),
                      .nodes = text("node").split(u',', Qt::SkipEmptyParts),
                      .nodesPerServer = object.value("nodes_per_server"_L1).toInt(),
                      .zones = list("zones"),
                      .addresses = textMapFrom(object.value("addresses"_L1)),
                      .peerAddresses = textMapFrom(object.value("peer_addresses"_L1)),
                      .serverFolder = text("server_folder"),
                      .httpPort = object.value("http_port"_L1).toInt(),
                      .peerPort = object.value("peer_port"_L1).toInt(),
                      .settings = textMapFrom(object.value("settings"_L1)),
                      .unset = list("unset"),
                      .bundles = list("bundles"),
                      .programFolder = text("program_folder"),
                      .installed = text("installed"),
                      .chosenBuilds = textMapFrom(object.value("chosen_builds"_L1)),
                      .command = maintenance["command"_L1].toString(),
                      .reboots = maintenance["reboots"_L1].toBool(),
                      .progress = {.done = maintenance["done"_L1].toVariant().toStringList(),
                                   .server = maintenance["server"_L1].toString(),
                                   .turn = maintenance["turn"_L1].toInteger()},
                      .backup = scheduleChangeFrom(object.value("backup"_L1)),
                      .rebuilds = object.contains("backup_folder"_L1),
                      .backupFolder = text("backup_folder"),
                      .backupNumber = number.isDouble() ? std::optional(number.toInt()) : std::nullopt,
                      .authority = text("authority"),
                      .sshConfig = text("ssh_config"),
                      .isForced = object.value("forced"_L1).toBool()};
}

} // namespace ringmaster
