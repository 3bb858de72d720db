// SPDX-License-Identifier: GPL-3.0-or-later
// cluster plan, join, leave, remove, replace, move, cancel, progress.
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/change_report.h"
#include "app/ringctl/ring/change_request.h"
#include "app/ringctl/ring/rebalance_command.h"
#include "app/ringctl/ring/ring_change.h"
#include "app/ringctl/servers/job_command.h"
#include "app/ringctl/servers/server_options.h"
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"

#include <QElapsedTimer>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 startTimeoutMs = 60'000;

ExitCode plan(const Invocation& in)
{
    const auto wishes = wishesFrom(in);
    if (!wishes)
        return fail(wishes.error(), in.json);
    const auto planned = planOf(in, *wishes);
    if (!planned)
        return fail(planned.error(), in.json);
    if (in.json)
        printJson(planJson(*planned));
    else
        print(planText(*planned));
    return planned->risk.isEmpty() ? ExitCode::Ok : ExitCode::Quorum;
}

// The cluster of --dir, and the invocation with that cluster's nodes as its --url.
struct Local {
    std::unique_ptr<LocalCluster> cluster;
    Invocation in;
};

Result<Local> openLocalCluster(const Invocation& in)
{
    const QString folder = in.folder;
    const auto there = ClusterFile::read(folder);
    if (!there)
        return std::unexpected(there.error());
    if (!*there)
        return failure(
            ErrorCode::Absent,
            u"There is no cluster in %1. Create one with \"ringctl cluster start\"."_s.arg(folder));
    LocalClusterSpec spec;
    spec.folder = folder;
    auto cluster = LocalCluster::open(spec);
    if (!cluster)
        return std::unexpected(cluster.error());
    return Local{std::move(*cluster), in};
}

// Adds a STANDBY node to the cluster. Returns when the members know the node.
Result<void> startStandby(Local& local, const QString& name, const QStringList& more)
{
    const auto added = local.cluster->addNode(QStringList{u"--standby"_s} + more);
    if (!added)
        return std::unexpected(added.error());
    note(u"starting %1 at %2"_s.arg(name, (*added)->spec().httpAddress));
    QElapsedTimer clock;
    clock.start();
    while (clock.elapsed() < startTimeoutMs) {
        if ((*added)->state() == ProcessState::Died)
            return failure(ErrorCode::Unavailable, (*added)->lastProblem());
        const auto member = memberNamed(local.in, name);
        if (member && member->reachable && member->state == MemberState::Standby)
            return {};
        pauseFor(std::chrono::milliseconds(100));
    }
    return failure(
        ErrorCode::Unavailable,
        u"%1 runs, but is not in contact with the members yet. See its log, %2. When \"ringctl status\" "
        "shows it, run: ringctl cluster join %1"_s.arg(name, (*added)->logFile()));
}

ExitCode joinNewLocalNode(const Invocation& given)
{
    auto local = openLocalCluster(given);
    if (!local)
        return fail(local.error(), given.json);
    const QString name = local->cluster->nextName();
    const auto joiner = placedChange(given, ChangeWish::Kind::Join, name);
    if (!joiner)
        return fail(joiner.error(), given.json);
    return carryOut(local->in, *joiner, [&] { return startStandby(*local, name, {}); });
}

Error unknownJoiner(const Invocation& in, const QString& name)
{
    const auto members = membersOf(in);
    const QString peer = members && !members->isEmpty() ? members->first().peerAddress : u"HOST:PORT"_s;
    return {
        ErrorCode::Absent,
        u"There is no node %1. Start it first: ringnode --name %1 --data FOLDER --standby --join %2. Without "
        "--standby the node joins at once. For a local cluster, \"ringctl cluster join --dir DIR\" starts a "
        "new node."_s.arg(name, peer)};
}

ExitCode join(const Invocation& in)
{
    if (in.isSet(u"on"_s) || (isOnServers(in) && in.arguments.isEmpty()))
        return runJobOnNewServers(in, JobKind::Add);
    if (!in.isSet(u"dir"_s) && in.arguments.isEmpty())
        return fail(
            ExitCode::Usage, u"usage"_s,
            u"Give either the name of a STANDBY node, or --dir DIR to add a new node to a local cluster."_s,
            in.json);
    if (in.arguments.isEmpty())
        return joinNewLocalNode(in);
    const QString name = in.arguments.first();
    const auto wanted = placedChange(in, ChangeWish::Kind::Join, name);
    if (!wanted)
        return fail(wanted.error(), in.json);
    const auto member = memberNamed(in, name);
    if (!member && member.error().word != ErrorWord::Absent)
        return fail(member.error(), in.json);
    if (!member)
        return fail(unknownJoiner(in, name), in.json);
    return carryOut(in, *wanted);
}

ExitCode leave(const Invocation& in)
{
    const QString name = in.arguments.first();
    return carryOut(in, {ChangeWish::Kind::Leave, name});
}

// For remove and replace: refuses if the member is reachable, because it can leave without loss.
std::optional<ExitCode> refuseIfReachable(const Invocation& in, const QString& name)
{
    const auto member = memberNamed(in, name);
    if (!member)
        return fail(member.error(), in.json);
    if (!member->reachable)
        return std::nullopt;
    return fail(ExitCode::Conflict, u"conflict"_s,
                u"%1 is running: use \"ringctl cluster leave %1\", or stop %1 first."_s.arg(name), in.json);
}

// remove --lost: the cluster no longer waits for the data of a REMOVED member.
ExitCode writeOff(const Invocation& in, const QString& name)
{
    NodeClient client(in.nodes);
    const auto told = await<QJsonObject>([&](QObject* context, auto done) {
        client.post(route::remove, {{field::node, name}, {field::lost, true}}, context, done);
    });
    if (!told)
        return fail(told.error(), in.json);
    if (in.json)
        printJson({{u"node"_s, name}, {u"act"_s, u"remove"_s}, {u"outcome"_s, u"lost"_s}});
    else
        print(
            u"The cluster no longer waits for %1. If %1 returns, its data is ignored; tombstones are reaped "
            "without it."_s.arg(name));
    return ExitCode::Ok;
}

ExitCode remove(const Invocation& in)
{
    const QString name = in.arguments.first();
    if (in.isSet(u"lost"_s))
        return writeOff(in, name);
    if (const auto refused = refuseIfReachable(in, name))
        return *refused;
    return carryOut(in, {ChangeWish::Kind::Remove, name});
}

ExitCode move(const Invocation& in)
{
    const QString name = in.arguments.first();
    const auto wanted = placedChange(in, ChangeWish::Kind::Move, name);
    if (!wanted)
        return fail(wanted.error(), in.json);
    if (!in.isSet(u"at"_s))
        return fail(ExitCode::Usage, u"usage"_s, u"Give the new positions with --at POS,..."_s, in.json);
    return carryOut(in, *wanted);
}

// Checks that the standby node was started with --replace for the dead member.
Result<void> checkReplacement(const Invocation& in, const QString& replacement, const QString& gone)
{
    const auto member = memberNamed(in, replacement);
    const QString how =
        u"ringnode --name %1 --data FOLDER --standby --replace %2 --join HOST:PORT"_s.arg(replacement, gone);
    if (!member)
        return failure(ErrorCode::Absent, u"There is no node %1. Start it with: %2"_s.arg(replacement, how));
    NodeClient client({member->url()});
    const auto progress =
        await<ClientProgress>([&](QObject* context, auto done) { client.progress(context, done); });
    if (progress && progress->replaces == gone)
        return {};
    return failure(ErrorCode::Conflict,
                   u"%1 was not started to replace %2. Start it with: %3"_s.arg(replacement, gone, how));
}

ExitCode replace(const Invocation& in)
{
    const QString gone = in.arguments.first();
    if (in.isSet(u"on"_s) || (isOnServers(in) && !in.isSet(u"with"_s)))
        return runJobOnNewServers(in, JobKind::Replace);
    if (!in.isSet(u"dir"_s) && !in.isSet(u"with"_s))
        return fail(
            ExitCode::Usage, u"usage"_s,
            u"Give the replacement: --with NODE for a STANDBY node, or --dir DIR to start a new node of a "
            "local cluster."_s,
            in.json);
    ChangeRequest change{.kind = ChangeWish::Kind::Replace, .node = in.value(u"with"_s), .replaces = gone};
    if (in.isSet(u"with"_s)) {
        if (const auto refused = refuseIfReachable(in, gone))
            return *refused;
        if (const auto fits = checkReplacement(in, change.node, gone); !fits)
            return fail(fits.error(), in.json);
        return carryOut(in, change);
    }
    auto local = openLocalCluster(in);
    if (!local)
        return fail(local.error(), in.json);
    if (const auto refused = refuseIfReachable(local->in, gone))
        return *refused;
    change.node = local->cluster->nextName();
    return carryOut(local->in, change, [&] {
        return startStandby(*local, change.node, {u"--replace"_s, gone});
    });
}

ExitCode progress(const Invocation& in)
{
    const auto nodes = progressOfAll(in);
    if (!nodes)
        return fail(nodes.error(), in.json);
    if (in.json) {
        printJson(progressJson(*nodes));
        return ExitCode::Ok;
    }
    print(progressText(*nodes));
    const QStringList full = fullMembers(membersOf(in).value_or(Members()));
    if (!full.isEmpty() && std::ranges::any_of(*nodes, &ClientProgress::changing))
        note(fullMembersText(full));
    return ExitCode::Ok;
}

// Returns the change of the named member; without a name, the first change found.
std::optional<ClientProgress::Changing> changingOf(const QList<ClientProgress>& nodes, const QString& name)
{
    for (const ClientProgress& node : nodes) {
        if (name.isEmpty() && !node.members.isEmpty())
            return node.members.first();
        if (const auto* found = node.of(name))
            return *found;
    }
    return std::nullopt;
}

ClientResult<QJsonObject> undoChange(const Invocation& in, const ClientProgress::Changing& changing)
{
    return membersOf(in).and_then([&](const Members& members) {
        NodeClient cluster(in.nodes);
        ChangeDriver driver({changing.kind.value().value_or(ChangeWish::Kind::Join), changing.node}, cluster,
                            members);
        return await<QJsonObject>([&](QObject*, auto done) { driver.askToUndo(done); });
    });
}

ExitCode cancel(const Invocation& in)
{
    const QString name = in.arguments.value(0);
    const auto nodes = progressOfAll(in);
    if (!nodes)
        return fail(nodes.error(), in.json);
    const auto changing = changingOf(*nodes, name);
    if (!changing)
        return fail(
            ExitCode::Conflict, u"conflict"_s,
            u"There is nothing to cancel: %1 is not changing."_s.arg(name.isEmpty() ? u"the ring"_s : name),
            in.json);
    const auto told = undoChange(in, *changing);
    if (!told)
        return fail(told.error(), in.json);
    if (in.json)
        printJson({{u"node"_s, changing->node}, {u"act"_s, u"cancel"_s}, {u"outcome"_s, u"done"_s}});
    else
        print(u"Cancelled the %1 of %2: it returns to its previous state."_s.arg(changing->kind.text(),
                                                                                 changing->node));
    return ExitCode::Ok;
}

QCommandLineOption dirOption(const QString& what)
{
    return {u"dir"_s, what, u"DIR"_s};
}

const QString changeHelp =
    u"Shows the plan, asks for confirmation, and reports progress until the change is complete. After Ctrl-C "
    "the change continues in the background. Exit code 1 if the change was cancelled, 6 if another change is "
    "in progress."_s;

const QString forceHelp =
    u" Refused with exit code 6 if keys would permanently lose data, a quorum or a replica, unless --force "
    "is given."_s;

QList<Command> planningCommands()
{
    return {
        {.name = u"cluster plan"_s,
         .arguments = {},
         .summary = u"Show the effect of changes to the ring without making them."_s,
         .help =
             u"Shows the load before and after, the data that moves between nodes, and the estimated "
             u"time. Exit "
             "code 4 if a quorum is at risk or the change would wait for a member that is unreachable or takes no writes. Options can be repeated."_s,
         .options =
             QList<QCommandLineOption>{
                 {u"join"_s, u"NODE joins; it need not run yet."_s, u"NODE"_s},
                 {u"leave"_s, u"The running member NODE leaves."_s, u"NODE"_s},
                 {u"remove"_s, u"The dead member NODE is removed."_s, u"NODE"_s},
                 {u"move"_s, u"NODE moves to the positions in --at."_s, u"NODE"_s},
                 {u"replace"_s, u"The new node NEW takes over the tokens of the dead member OLD."_s,
                  u"OLD=NEW"_s},
                 {u"rebalance"_s, u"After the other changes, members move until the load is even."_s}} +
             placeOptions(),
         .run = plan,
         .repeatable = {u"join"_s, u"leave"_s, u"remove"_s, u"move"_s, u"replace"_s}},
        {u"cluster progress"_s, {}, 0, u"Show the progress of changes to the ring."_s, {}, {}, progress},
        {u"cluster cancel"_s,
         u"[NODE]"_s,
         0,
         u"Cancel a change of the ring that is not complete."_s,
         u"Cancels a join, leave, move, removal or change of settings. The member returns to its previous "
         "state."_s,
         {},
         cancel,
         1}};
}

const QString preferRetire =
    u"If ringctl or the window has started the cluster, prefer \"ringctl cluster retire\", which takes out a running or a dead node, and cleans up after it."_s;

Command leaveCommand()
{
    return {.name = u"cluster leave"_s,
            .arguments = u"NODE"_s,
            .argumentCount = 1,
            .summary = u"Take a running member off the ring; it hands its data over first."_s,
            .help = changeHelp + forceHelp,
            .options = changeOptions() << forceOption(u"Leave even if keys lose a quorum or a replica."_s),
            .run = leave,
            .signpost = u"For a dead member, use \"ringctl cluster remove\". "_s + preferRetire};
}

Command removeCommand()
{
    return {
        .name = u"cluster remove"_s,
        .arguments = u"NODE"_s,
        .argumentCount = 1,
        .summary = u"Take a dead member off the ring; the others restore its replicas."_s,
        .help =
            u"A majority of the ring's members must find the member unreachable. If it returns within a day (ringnode --removed-may-return), it hands its data to the current owners and stops. Until then no tombstone is reaped.\n"_s +
            changeHelp + forceHelp,
        .options =
            changeOptions() +
            QList<QCommandLineOption>{
                {u"accept"_s, u"Remove despite the consequences in the plan, but only with a majority."_s},
                forceOption(
                    u"Remove without a majority, and despite the consequences in the plan. Writes that only this member holds may be lost."_s),
                {u"lost"_s, u"For a REMOVED member whose disk is lost: stop waiting for its data."_s}},
        .run = remove,
        .signpost = u"For a running member, use \"ringctl cluster leave\". "_s + preferRetire};
}

} // namespace

QList<Command> changeCommands()
{
    return QList<Command>{
               {u"cluster join"_s,
                u"[NODE]"_s,
                0,
                u"Add a STANDBY node, a new local node or a server to the ring."_s,
                changeHelp,
                placeOptions() + changeOptions() +
                    QList<QCommandLineOption>{
                        dirOption(u"Without NODE, start a new node of the cluster in this folder."_s),
                        dryRunOption()} +
                    placementOptions() + programOptions(),
                join,
                1,
                true,
                {u"on"_s, u"address"_s, u"peer-address"_s, u"bundle"_s}},
               leaveCommand(),
               removeCommand(),
               {u"cluster replace"_s,
                u"NODE"_s,
                1,
                u"Give the tokens of a dead member to a new node."_s,
                changeHelp +
                    u" On servers, NODE may name several nodes or servers, and --on one new server for each, both separated by commas."_s,
                changeOptions() +
                    QList<QCommandLineOption>{
                        {u"with"_s, u"The new node, started with --standby --replace NODE."_s, u"NEW"_s},
                        forceOption(
                            u"Replace without a majority, or even if the dead member has the last copy of a "
                            "key. Writes that only this member holds are lost unless it returns."_s),
                        dirOption(u"Without --with, start the new node in the cluster in this folder."_s),
                        dryRunOption()} +
                    placementOptions() + programOptions(),
                replace,
                0,
                true,
                {u"bundle"_s, u"address"_s, u"peer-address"_s}},
               {u"cluster move"_s, u"NODE"_s, 1, u"Move a member to other positions on the ring."_s,
                changeHelp, changeOptions() + QList<QCommandLineOption>{atOption()}, move}} +
           rebalanceCommands() + planningCommands();
}

} // namespace ringmaster::ctl
