// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/job_words.h"

#include "ui/flows/servers/backup_fields.h"
#include "ui/flows/servers/job_fields.h"
#include "ui/session/words.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

JobWords wordsOfReplacement(const JobRequest& request)
{
    const QString targets = namesOfTargets(request);
    if (request.servers == request.nodes) {
        const QString act = JobWords::tr("Reinstall %1").arg(targets);
        return {act,
                JobWords::tr("The nodes of %1 are installed anew, and the other replicas refill them. Their "
                             "old certificates are revoked.")
                    .arg(targets),
                act, true};
    }
    const QString act = JobWords::tr("Replace %1").arg(targets);
    const QString explanation =
        request.nodes.size() == 1
            ? JobWords::tr("The new server takes the place of %1 on the ring, and gets its keys from the "
                           "other replicas. The old certificates are revoked.")
            : JobWords::tr("The new servers take the places of %1 on the ring, in this order, and get their "
                           "keys from the other replicas. The old certificates are revoked.");
    return {act, explanation.arg(targets), act, true};
}

JobWords wordsOfRejoin(const JobRequest& request)
{
    const QString targets = namesOfTargets(request);
    const QString act = JobWords::tr("Refill %1").arg(targets);
    const QString explanation =
        request.nodes.size() == 1
            ? JobWords::tr("%1 sets its store aside and starts empty, and the other replicas refill it.")
            : JobWords::tr("%1 set their stores aside and start empty, and the other replicas refill them.");
    return {
        act,
        explanation.arg(targets) + u' ' +
            JobWords::tr("Nothing is deleted, but writes that no other node has taken are no longer served."),
        act, true};
}

JobWords wordsOfMending(const JobRequest& request)
{
    const QString act = request.nodes.isEmpty() ? JobWords::tr("Mend the servers")
                                                : JobWords::tr("Mend %1").arg(namesOfTargets(request));
    return {
        act,
        JobWords::tr("Programs, keys, settings and units are made anew where they are missing or altered. "
                     "The data is kept, and a node restarts only if it must."),
        act};
}

JobWords wordsOfMembership(const JobRequest& request)
{
    const QString node = namesOfTargets(request);
    const QString cluster = visibleText(request.cluster);
    switch (request.kind) {
    case JobKind::Create:
        return {JobWords::tr("Create %1 on servers").arg(cluster),
                JobWords::tr("The servers need only sshd and a shell. Nothing changes until you agree to the "
                             "plan."),
                JobWords::tr("Create and open")};
    case JobKind::Adopt:
        return {
            JobWords::tr("Take over a cluster"),
            JobWords::tr("This machine then manages a cluster that runs on servers, with its data and its "
                         "certificates. One of its servers is enough to find the others."),
            JobWords::tr("Take over and open")};
    case JobKind::Add:
        return {JobWords::tr("Add servers"),
                JobWords::tr("Each new node gets the cluster's program and settings, and takes its share of "
                             "the keys. Clients are served throughout."),
                JobWords::tr("Add")};
    case JobKind::Replace:
        return wordsOfReplacement(request);
    case JobKind::Retire:
        return {
            JobWords::tr("Retire %1").arg(node),
            (request.nodes.size() == 1
                 ? JobWords::tr("The other nodes take over its keys, and %1 leaves the cluster for good.")
                 : JobWords::tr("The other nodes take over their keys, and %1 leave the cluster for good."))
                .arg(node),
            JobWords::tr("Retire %1").arg(node), true};
    default:
        return {JobWords::tr("Destroy %1").arg(cluster),
                JobWords::tr("All nodes are stopped, and their keys and values are deleted. This cannot be "
                             "undone."),
                JobWords::tr("Destroy %1").arg(cluster), true};
    }
}

JobWords wordsOfUpkeep(JobKind kind)
{
    switch (kind) {
    case JobKind::Configure:
        return {
            JobWords::tr("Settings of all nodes"),
            JobWords::tr("An empty field has its default. The options are checked first and applied node by "
                         "node. If a node does not return, the change is taken back."),
            JobWords::tr("Apply")};
    case JobKind::Upgrade:
        return {JobWords::tr("Upgrade"),
                JobWords::tr("The nodes restart one at a time with the new program. Clients are served "
                             "throughout, and you can go back until you finalize."),
                JobWords::tr("Upgrade")};
    case JobKind::GoBack:
        return {
            JobWords::tr("Go back to the earlier program"),
            JobWords::tr("The upgraded nodes restart one at a time with the program that they ran before."),
            JobWords::tr("Go back")};
    case JobKind::Maintain:
        return {
            JobWords::tr("Maintain the servers"),
            JobWords::tr("One server at a time stops its nodes, runs your command and reboots. Clients are "
                         "served throughout, and no alert is sent."),
            JobWords::tr("Begin")};
    case JobKind::Renew:
        return {JobWords::tr("Renew the certificates"),
                JobWords::tr("The same authority issues new ones, before the present ones expire."),
                JobWords::tr("Renew")};
    case JobKind::NewAuthority:
        return {JobWords::tr("Move to a new authority"),
                JobWords::tr("For a key that was lost or stolen. All certificates are replaced, and every "
                             "client needs the new ca.crt afterwards."),
                JobWords::tr("Replace the authority"), true};
    case JobKind::Schedule:
        return {JobWords::tr("Backups on a schedule"),
                JobWords::tr("Each of the servers makes, verifies and keeps backups by itself, also while "
                             "this machine is off. A command of yours can then copy them elsewhere."),
                JobWords::tr("Apply")};
    default:
        return {JobWords::tr("Back up now"), JobWords::tr("The server makes a backup as the schedule would."),
                JobWords::tr("Back up")};
    }
}

QStringList addressArguments(const JobRequest& request)
{
    QStringList words;
    for (const auto& [server, address] : request.addresses.asKeyValueRange())
        words << u"--address"_s << server + u'=' + address;
    for (const auto& [server, address] : request.peerAddresses.asKeyValueRange())
        words << u"--peer-address"_s << server + u'=' + address;
    return words;
}

QStringList placementArguments(const JobRequest& request)
{
    const JobRequest usual;
    QStringList words{u"--on"_s, request.servers.join(u',')};
    if (request.nodesPerServer != usual.nodesPerServer)
        words << u"--per-server"_s << QString::number(request.nodesPerServer);
    if (!request.zones.isEmpty())
        words << u"--zones"_s << request.zones.join(u',');
    words += addressArguments(request);
    if (request.kind != JobKind::Adopt && request.httpPort != usual.httpPort)
        words << u"--base-port"_s << QString::number(request.httpPort - 1);
    return words;
}

QStringList commandOfJob(const JobRequest& request)
{
    switch (request.kind) {
    case JobKind::Create:
        return QStringList{u"start"_s, u"--name"_s, request.cluster} + placementArguments(request);
    case JobKind::Start:
        return QStringList{u"start"_s} + addressArguments(request);
    case JobKind::Rejoin:
        return {u"start"_s, request.nodes.join(u','), u"--"_s + optionOf(request.storeRemedy)};
    case JobKind::Adopt:
        return QStringList{u"adopt"_s, u"--name"_s, request.cluster} + placementArguments(request);
    case JobKind::Add:
        return QStringList{u"join"_s} + placementArguments(request);
    case JobKind::Replace:
        return QStringList{u"replace"_s, request.nodes.join(u',')} + placementArguments(request);
    case JobKind::Mend:
        return request.nodes.isEmpty() ? QStringList{u"mend"_s}
                                       : QStringList{u"mend"_s, request.nodes.join(u',')};
    case JobKind::Retire:
        return {u"retire"_s, request.nodes.join(u',')};
    case JobKind::GoBack:
        return {u"upgrade"_s, u"--back"_s};
    case JobKind::Maintain:
        return QStringList{u"maintain"_s} + request.servers;
    case JobKind::NewAuthority:
        return {u"renew"_s, u"--new-authority"_s};
    case JobKind::BackUp:
        return {u"schedule"_s, u"--now"_s};
    case JobKind::Destroy:
        return {u"destroy"_s, request.cluster};
    default:
        return {wordOf(request.kind)};
    }
}

} // namespace

JobWords jobWordsOf(const JobRequest& request)
{
    if (request.rebuilds)
        return rebuildWords(request);
    switch (request.kind) {
    case JobKind::Create:
    case JobKind::Adopt:
    case JobKind::Add:
    case JobKind::Replace:
    case JobKind::Retire:
    case JobKind::Destroy:
        return wordsOfMembership(request);
    case JobKind::Rejoin:
        return wordsOfRejoin(request);
    case JobKind::Mend:
        return wordsOfMending(request);
    case JobKind::Start:
        return {JobWords::tr("Start all nodes, and bring the servers up to date"),
                JobWords::tr(
                    "Starts the nodes that do not run, follows servers to their new addresses, and gives "
                    "each server what it has missed. Where a server's systemd allows it, its nodes "
                    "then return after a crash and after a reboot."),
                JobWords::tr("Start")};
    case JobKind::Stop:
        return {JobWords::tr("Stop all nodes"),
                JobWords::tr("No key can be read or written until you start them again. They stay down after "
                             "a reboot, and their data is kept."),
                JobWords::tr("Stop all nodes"), true};
    case JobKind::Continue:
        return {JobWords::tr("Continue the job"), JobWords::tr("Does the steps that are still missing."),
                JobWords::tr("Continue")};
    case JobKind::Abandon:
        return {JobWords::tr("Give up the job"),
                JobWords::tr("No other job can begin until this one is finished or given up."),
                JobWords::tr("Give up"), true};
    default:
        return wordsOfUpkeep(request.kind);
    }
}

QStringList jobArguments(const JobRequest& request, const QString& folder)
{
    QStringList words = QStringList{u"cluster"_s} + commandOfJob(request) + backupArguments(request);
    for (const auto& [name, value] : request.settings.asKeyValueRange())
        words << u"--set"_s << name + u'=' + value;
    for (const QString& name : request.unset)
        words << u"--unset"_s << name;
    for (const QString& bundle : request.bundles)
        words << u"--bundle"_s << bundle;
    if (request.reboots)
        words << u"--reboot"_s;
    if (request.isForced)
        words << u"--force"_s;
    for (const auto& [option, value] : {std::pair{u"--server-folder"_s, request.serverFolder},
                                        {u"--run"_s, request.command},
                                        {u"--installed"_s, request.installed},
                                        {u"--authority"_s, request.authority},
                                        {u"--ssh-config"_s, request.sshConfig},
                                        {u"--dir"_s, folder}}) {
        if (!value.isEmpty())
            words << option << value;
    }
    return words;
}

} // namespace ringmaster
