// SPDX-License-Identifier: GPL-3.0-or-later
// watch: prints the writes and deletes of the cluster as they happen.
#include "app/ringctl/keys/watch_run.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/client/client_json.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/feed_words.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// Returns a snapshot without members if the user may not list them, but may still have a grant for the keys.
ClientResult<ClusterSnapshot> clusterToWatch(const Invocation& in)
{
    const auto cluster = snapshotOf(in);
    if (cluster || cluster.error().word != ErrorWord::Forbidden || in.isSet(u"node"_s))
        return cluster;
    note(u"You may not list the members, so only the nodes in --url are watched. Name all nodes there to see "
         "all writes."_s);
    return ClusterSnapshot();
}

Result<void> checkWatchedMember(const QString& name, const Members& members)
{
    QStringList names;
    for (const MemberSnapshot& member : members) {
        if (!isGoneForGood(member))
            names += member.name;
    }
    if (names.contains(name))
        return {};
    return failure(ErrorCode::Malformed,
                   u"There is no member \"%1\". The members are %2."_s.arg(name, names.join(u", "_s)));
}

ExitCode watchCluster(const Invocation& in)
{
    const QString since = in.value(u"since"_s);
    if (since != sinceNow && since != sinceOldest)
        return fail(Error{ErrorCode::Malformed, u"--since must be now or oldest."_s}, in.json);
    const QString stateFile = in.value(u"state"_s);
    if (in.isSet(u"state"_s) && stateFile.isEmpty())
        return fail(Error{ErrorCode::Malformed, u"--state needs the name of a file."_s}, in.json);
    const ClientResult<ClusterSnapshot> cluster = clusterToWatch(in);
    if (!cluster)
        return fail(cluster.error(), in.json);
    ClusterWatch::Options options{.nodes = in.nodes,
                                  .members = cluster->members,
                                  .cluster = cluster->cluster,
                                  .onlyMember = in.value(u"node"_s),
                                  .prefix = in.value(u"prefix"_s).toUtf8(),
                                  .startsNow = since == sinceNow};
    if (in.isSet(u"node"_s)) {
        if (const auto known = checkWatchedMember(options.onlyMember, options.members); !known)
            return fail(known.error(), in.json);
    }
    if (!stateFile.isEmpty()) {
        const auto position = readWatchPosition(stateFile, {options.cluster, options.prefix});
        if (!position)
            return fail(position.error(), in.json);
        options.position = *position;
    }
    return WatchRun(options, stateFile, in.json).run();
}

} // namespace

QList<Command> watchCommands()
{
    return {
        {u"watch"_s,
         {},
         0,
         u"Print writes and deletes as they happen."_s,
         u"Follows all members, also through restarts and joins, and prints one line for each write; "
         "with --json one object per line. A write may be printed more than once. A write that only "
         "fallbacks hold is printed when its hint is delivered. If writes may be missing, the watch says "
         "so and goes on. The nodes must run with --change-log; otherwise the exit code is 8. Ctrl-C "
         "ends the watch."_s,
         {{u"prefix"_s, u"Only keys that begin with P."_s, u"P"_s},
          {u"state"_s,
           u"Remember in FILE what was printed, and continue there at the next start, even after a kill."_s,
           u"FILE"_s},
          {u"since"_s,
           u"Where to begin without a state: now (default), or at the oldest change in the logs."_s,
           u"now|oldest"_s, u"now"_s},
          {u"node"_s, u"Follow only this member, and so only the keys of which it is a replica."_s,
           u"NODE"_s}},
         watchCluster}};
}

} // namespace ringmaster::ctl
