// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/ring/settings_command.h"

#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/admin/changes/settings_request.h"
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "nodecore/engine/ring/replication.h"

#include <algorithm>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

Result<ReplicationWish> requestedSettings(const Invocation& in)
{
    ReplicationWish asked;
    for (const auto& [option, number] : {std::pair{u"replicas"_s, &asked.replicas},
                                         {u"read-quorum"_s, &asked.readQuorum},
                                         {u"write-quorum"_s, &asked.writeQuorum}}) {
        if (!in.isSet(option))
            continue;
        const auto value = in.intValue(option, 1, Replication::maxReplicas);
        if (!value)
            return std::unexpected(value.error());
        *number = *value;
    }
    if (asked.isEmpty())
        return failure(ErrorCode::Malformed,
                       u"Give at least one of --replicas N, --read-quorum R and --write-quorum W."_s);
    return asked;
}

Replication replicationOf(const ClusterSnapshot& snapshot)
{
    return {snapshot.replicas, snapshot.readQuorum, snapshot.writeQuorum};
}

// Writes the new settings to the file of a local cluster, which passes them to its nodes at the next start.
void updateClusterFile(const Invocation& in)
{
    const QString folder = in.isSet(u"dir"_s) ? in.value(u"dir"_s) : defaultClusterFolder();
    const auto snapshot = snapshotOf(in);
    const auto there = ClusterFile::read(folder);
    if (folder.isEmpty() || !snapshot || !there || !*there)
        return;
    ClusterFile file = **there;
    const bool isOfThisCluster =
        std::any_of(snapshot->members.begin(), snapshot->members.end(), [&](const MemberSnapshot& member) {
            return std::any_of(file.nodes.begin(), file.nodes.end(), [&](const ClusterFile::Node& node) {
                return node.name == member.name && node.http == member.httpAddress;
            });
        });
    if (!isOfThisCluster || !file.updateReplication(replicationOf(*snapshot)))
        return;
    if (const auto written = file.write(folder); !written)
        note(written.error().message);
}

void printEffect(const Invocation& in, const ReplicationWish& asked)
{
    const auto now = snapshotOf(in).transform(replicationOf);
    const auto next = now ? changed(*now, asked) : Result<Replication>();
    if (!now || !next)
        return; // the change itself reports why
    print(u"%1 becomes %2."_s.arg(describe(*now), describe(*next)));
    if (next->readQuorum + next->writeQuorum <= next->replicas)
        print(u"R + W is not above N, so a read may miss an acknowledged write."_s);
}

ExitCode set(const Invocation& in)
{
    const auto asked = requestedSettings(in);
    if (!asked)
        return fail(asked.error(), in.json);
    const auto members = membersOf(in);
    if (!members)
        return fail(members.error(), in.json);
    const ChangeRequest request = settingsRequest(*asked, *members);
    if (request.node.isEmpty())
        return fail(ExitCode::Conflict, u"conflict"_s,
                    u"The settings cannot be changed: no member is READY."_s, in.json);
    if (in.isOnTerminal && !in.json)
        printEffect(in, *asked);
    const ExitCode code = carryOut(in, request);
    updateClusterFile(in);
    return code;
}

} // namespace

QList<Command> settingsCommands()
{
    return {
        {.name = u"cluster set"_s,
         .arguments = {},
         .summary = u"Change N, R and W of the cluster."_s,
         .help =
             u"N is the number of nodes that hold each key; R and W are the replicas that a read and a write "
             "wait for. If R or W is not given and is a majority now, it stays a majority.\nShows the plan, "
             "asks "
             "for confirmation, and waits until the change is complete. If data must be copied, every member "
             "must be reachable, and until the copy is complete requests need both the old and the new "
             "quorums. "
             "Exit code 6 if the cluster has fewer than N nodes, unless --force is given."_s,
         .options = {{u"replicas"_s, u"Nodes that hold each key."_s, u"N"_s},
                     {u"read-quorum"_s, u"Replicas that must answer a read, 1 to N."_s, u"R"_s},
                     {u"write-quorum"_s, u"Replicas that must store a write, 1 to N."_s, u"W"_s},
                     forceOption(u"Set N even if the cluster has fewer nodes."_s),
                     {u"dir"_s, u"The folder of the local cluster, whose configuration is updated too."_s,
                      u"DIR"_s},
                     yesOption(),
                     {u"no-wait"_s, u"Return as soon as the change has started."_s}},
         .run = set,
         .signpost =
             u"For any other option of the nodes, use \"ringctl cluster configure --set OPTION=VALUE\"."_s}};
}

} // namespace ringmaster::ctl
