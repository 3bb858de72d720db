// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/redis_command.h"

#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/redis_words.h"

#include <QDeadlineTimer>

#include <chrono>
#include <utility>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

ExitCode reportDatabases(const Invocation& in, bool areOn)
{
    if (in.json)
        printJson({{redis_word::databases, areOn}});
    else
        print(areOn ? u"Redis clients have the databases 0 to 15."_s
                    : u"Redis clients have only database 0."_s);
    return ExitCode::Ok;
}

// Returns the members that do not answer, or still have the other state.
QStringList membersBeforeSwitch(const Members& members, bool areOn)
{
    const auto ask = [](NodeClient& client, QObject* context, ClientCallback<ClusterSnapshot> done) {
        askForMembers(client, context, std::move(done));
    };
    QStringList names;
    for (const auto& [name, answer] : askMembers<ClusterSnapshot>(members, ask)) {
        if (!answer || answer->hasRedisDatabases != areOn)
            names.append(name);
    }
    return names;
}

ExitCode awaitSwitch(const Invocation& in, Members members, bool areOn)
{
    members.removeIf(hasLeftRing);
    for (const QDeadlineTimer deadline(std::chrono::seconds(10));; pauseFor(std::chrono::milliseconds(50))) {
        const QStringList late = membersBeforeSwitch(members, areOn);
        if (late.isEmpty())
            return reportDatabases(in, areOn);
        if (deadline.hasExpired())
            return fail(
                ExitCode::Failed, u"unavailable"_s,
                u"The switch is not confirmed by %1. Look for a dead node, a full disk or a split in \"ringctl status\", then repeat the command."_s
                    .arg(late.join(u", ")),
                in.json);
    }
}

ExitCode switchDatabases(const Invocation& in, Members members, bool areOn)
{
    NodeClient client(in.nodes);
    const auto begun = await<QJsonObject>([&](QObject* context, auto done) {
        client.send(areOn ? "PUT" : "DELETE", route::redisDatabases, {}, context, done);
    });
    if (!begun)
        return fail(begun.error(), in.json);
    return awaitSwitch(in, std::move(members), areOn);
}

ExitCode showOrSwitchDatabases(const Invocation& in)
{
    const bool areOn = in.arguments.value(0) == u"on";
    if (!in.arguments.isEmpty() && !areOn && in.arguments.first() != u"off")
        return fail(ExitCode::Usage, u"usage"_s, u"Give on, off, or nothing to see the state."_s, in.json);
    const auto cluster = snapshotOf(in);
    if (!cluster)
        return fail(cluster.error(), in.json);
    if (in.arguments.isEmpty())
        return reportDatabases(in, cluster->hasRedisDatabases);
    if (cluster->hasRedisDatabases == areOn)
        return awaitSwitch(in, cluster->members, areOn);
    if (!in.json)
        print(
            areOn
                ? u"Clients that select database N will use the keys under redis-db/N/, which need strict prefixes and grants of their own. What they have stored so far stays in database 0."_s
                : u"The databases 1 to 15 will be refused, and some libraries then use database 0. Their keys stay under redis-db/, as keys of database 0."_s);
    if (const auto declined = confirm(in))
        return *declined;
    return switchDatabases(in, cluster->members, areOn);
}

} // namespace

QList<Command> redisCommands()
{
    return {
        {.name = u"redis databases"_s,
         .arguments = u"[on|off]"_s,
         .summary = u"Show or switch whether Redis clients have 16 databases."_s,
         .help =
             u"A new cluster has them. A cluster of an earlier release has only database 0. The switch moves no key, and the clients of an earlier release may have theirs in database 0. Needs every member."_s,
         .options = {yesOption()},
         .run = showOrSwitchDatabases,
         .optionalCount = 1}};
}

} // namespace ringmaster::ctl
