// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/all_commands.h"

#include "app/ringctl/access/credential_options.h"
#include "app/ringctl/alerts/alert_commands.h"
#include "app/ringctl/cluster/redis_command.h"
#include "app/ringctl/health/health_command.h"
#include "app/ringctl/keys/index_commands.h"
#include "app/ringctl/keys/strict_commands.h"
#include "app/ringctl/keys/update_commands.h"
#include "app/ringctl/servers/job_commands.h"
#include "app/ringctl/servers/process_commands.h"
#include "nodecore/base/build.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

struct Group {
    QString title;
    QList<Command> commands;
};

const QList<Group>& groups()
{
    static const QList<Group> all{
        {u"Clusters, on this machine or on servers"_s,
         clusterCommands() + processCommands() + clusterListCommands()},
        {u"Jobs on a cluster that ringctl or the window has started"_s, jobCommands()},
        {u"Keys and values"_s,
         keyCommands() + listCommands() + conflictCommands() + historyCommands() + resolveCommands()},
        {u"Counters, sets and maps that merge themselves"_s, updateCommands()},
        {u"Strict keys: locks, counters and unique names"_s, strictCommands()},
        {u"Following changes"_s, watchCommands()},
        {u"Indexes, for keys in order"_s, indexCommands()},
        {u"State and maintenance"_s, healthCommands() + statusCommands() + latencyCommands() +
                                         hintCommands() + traceCommands() + recordCommands() +
                                         repairCommands() + scrubCommands() + benchCommands()},
        {u"Alerts"_s, alertCommands()},
        {u"Backups"_s, backupCommands()},
        {u"Consistency"_s, checkCommands() + stalenessCommands()},
        {u"Changing the ring"_s, whatIfCommands() + changeCommands()},
        {u"Certificates"_s, pkiCommands()},
        {u"Restarts and upgrades"_s, upgradeCommands() + redisCommands()},
        {u"After a lost or outdated data folder"_s, storeCommands()},
        {u"Load balancers"_s, proxyCommands()},
        {u"Users of a closed cluster"_s, userCommands() + grantCommands() + tokenCommands()},
        {u"Fault injection, for demos and tests"_s, faultCommands() + scenarioCommands()},
        {u"Shell and manual"_s, textCommands()}};
    return all;
}

QList<cli::OptionText> textsOf(const QList<QCommandLineOption>& options)
{
    QList<cli::OptionText> texts;
    for (const QCommandLineOption& option : options)
        texts.append({option.names(), option.valueName(), option.description()});
    return texts;
}

cli::ProgramText makeText()
{
    cli::ProgramText text;
    text.name = u"ringctl"_s;
    text.version = releaseVersion();
    text.summary = u"the command line of a Ringmaster cluster."_s;
    text.usage = u"COMMAND [options]"_s;
    for (const Group& group : groups()) {
        cli::CommandGroup& added = text.groups.emplaceBack(cli::CommandGroup{group.title, {}});
        for (const Command& command : group.commands)
            added.commands.append(
                {command.name, command.arguments, command.summary, command.help, textsOf(command.options)});
    }
    text.options = textsOf(commonOptions());
    text.exitCodes = {
        {0, u"success"_s},
        {1, u"a failure without a code of its own"_s},
        {2, u"invalid command line; nothing was changed"_s},
        {3, u"the key, user or token does not exist"_s},
        {4, u"the quorum was not met in time"_s},
        {5, u"no node answers"_s},
        {6, u"conflict: the current state of the key or the cluster does not allow the command"_s},
        {7, u"not signed in: the password, token or certificate is missing, wrong or revoked"_s},
        {8, u"the user's role or the node's options forbid the command"_s},
        {9,
         u"no trusted connection: an unknown authority, an invalid certificate, or http and https mixed up"_s}};
    return text;
}

} // namespace

const QList<Command>& allCommands()
{
    static const QList<Command> all = [] {
        QList<Command> commands;
        for (const Group& group : groups())
            commands += group.commands;
        return commands;
    }();
    return all;
}

QList<QCommandLineOption> commonOptions()
{
    const QList<QCommandLineOption> general{
        {u"url"_s,
         u"Addresses of the cluster's nodes, separated by commas; ringctl uses the first one that answers. "
         "Default: $RINGCTL_URL, or http://127.0.0.1:8101."_s,
         u"URL"_s},
        {u"dir"_s,
         u"The folder of a cluster that ringctl or the window has started, or the name of such a cluster on servers. It has the addresses and the credentials."_s,
         u"DIR"_s},
        {u"json"_s, u"Print results and errors as JSON."_s},
        {u"verbose"_s,
         u"Also show the details that a terminal otherwise lacks, such as dots, contexts and timings. A pipe always gets them."_s},
        {{u"h"_s, u"help"_s}, u"Show this help."_s}};
    return general.first(2) + credentialOptions() + general.sliced(2);
}

QList<QCommandLineOption> optionsOf(const Command& command)
{
    QList<QCommandLineOption> options = command.options;
    for (const QCommandLineOption& common : commonOptions()) {
        if (std::ranges::find(options, common.names(), &QCommandLineOption::names) == options.end())
            options.append(common);
    }
    return options;
}

const cli::ProgramText& ringctlText()
{
    static const cli::ProgramText text = makeText();
    return text;
}

} // namespace ringmaster::ctl
