// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/all_commands.h"

#include "app/ringctl/access/credential_options.h"
#include "app/ringctl/alerts/alert_commands.h"
#include "app/ringctl/cluster/redis_command.h"
#include "app/ringctl/examples.h"
#include "app/ringctl/health/health_command.h"
#include "app/ringctl/keys/index_commands.h"
#include "app/ringctl/keys/strict_commands.h"
#include "app/ringctl/keys/update_commands.h"
#include "app/ringctl/ring/settings_command.h"
#include "app/ringctl/servers/job_commands.h"
#include "app/ringctl/servers/process_commands.h"
#include "nodecore/base/build.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// No topic has the name of a command, because "ringctl help WORD" takes both.
struct Group {
    QString topic;
    QString title;
    QString help;
    QList<Command> commands;
};

// Removes the command `name` from `commands`, and returns it.
Command takeCommand(QList<Command>& commands, const QString& name)
{
    return commands.takeAt(std::ranges::find(commands, name, &Command::name) - commands.begin());
}

QList<Group> dataGroups()
{
    return {
        {.topic = u"values"_s,
         .title = u"Keys, values and conflicts"_s,
         .help =
             u"A write replaces only the versions that its writer has read. Any other version stays, as a sibling. \"put --replace\" reads the key first, and \"resolve\" merges siblings."_s,
         .commands = keyCommands() + conflictCommands() + resolveCommands() + historyCommands()},
        {.topic = u"bulk"_s,
         .title = u"Many keys: lists, ranges, import, export and changes"_s,
         .help = {},
         .commands = listCommands() + indexCommands() + watchCommands()},
        {.topic = u"counters"_s,
         .title = u"Counters, sets and maps that merge themselves"_s,
         .help =
             u"These commands change such a key. \"ringctl get\" reads it, and \"ringctl delete\" deletes it."_s,
         .commands = updateCommands()},
        {.topic = u"locks"_s,
         .title = u"Strict keys: locks, exact counters and unique names"_s,
         .help = {},
         .commands = strictCommands()}};
}

QList<Group> clusterGroups()
{
    QList<Command> jobs = jobCommands();
    const Command retire = takeCommand(jobs, u"cluster retire"_s);
    const Command upgrade = takeCommand(jobs, u"cluster upgrade"_s);
    const Command schedule = takeCommand(jobs, u"cluster schedule"_s);
    const Command destroy = takeCommand(jobs, u"cluster destroy"_s);
    return {
        {.topic = u"clusters"_s,
         .title = u"Starting and stopping clusters and nodes"_s,
         .help = {},
         .commands = clusterCommands() + processCommands() + clusterListCommands() << destroy},
        {.topic = u"nodes"_s,
         .title = u"Adding, removing and moving nodes"_s,
         .help =
             u"To take a node out of a cluster that ringctl or the window has started, use \"cluster retire\". If you start the nodes yourself, use \"cluster leave\" for a running node, and \"cluster remove\" for a dead one."_s,
         .commands = changeCommands() + QList{retire} + whatIfCommands()},
        {.topic = u"settings"_s,
         .title = u"Settings, restarts and upgrades"_s,
         .help =
             u"\"cluster set\" changes N, R and W, and restarts no node. \"cluster configure\" changes the other options of ringnode, and restarts one node at a time."_s,
         .commands = settingsCommands() + upgradeCommands() + QList{upgrade} + redisCommands()},
        {.topic = u"servers"_s,
         .title = u"Jobs on servers, and load balancers"_s,
         .help =
             u"\"ringctl cluster start --on SERVERS --name NAME\" makes a cluster on servers. After that, \"--dir NAME\" directs any command to it."_s,
         .commands = jobs + proxyCommands()},
        {.topic = u"backups"_s,
         .title = u"Backups and repairs"_s,
         .help = {},
         .commands =
             backupCommands() + QList{schedule} + repairCommands() + scrubCommands() + storeCommands()}};
}

QList<Group> otherGroups()
{
    return {
        {.topic = u"monitoring"_s,
         .title = u"Health, state, traces and alerts"_s,
         .help = {},
         .commands = healthCommands() + statusCommands() + latencyCommands() + hintCommands() +
                     traceCommands() + recordCommands() + alertCommands()},
        {.topic = u"security"_s,
         .title = u"Users, access tokens and certificates"_s,
         .help = u"Only a closed cluster, whose nodes run with TLS, has users."_s,
         .commands = userCommands() + grantCommands() + tokenCommands() + pkiCommands()},
        {.topic = u"testing"_s,
         .title = u"Checks, benchmarks, faults and scenarios"_s,
         .help =
             u"Faults need nodes that run with --enable-fault-injection, such as those of a local cluster."_s,
         .commands =
             checkCommands() + stalenessCommands() + benchCommands() + faultCommands() + scenarioCommands()},
        {.topic = u"shell"_s,
         .title = u"Completion and manual pages"_s,
         .help = {},
         .commands = textCommands()}};
}

const QList<Group>& groups()
{
    static const QList<Group> all = dataGroups() + clusterGroups() + otherGroups();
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
    text.help =
        u"ringctl asks the node at http://127.0.0.1:8101, unless --url names another node, or --dir another cluster. Programs add --json."_s;
    text.examples = firstExamples();
    QStringList names;
    for (const Command& command : allCommands())
        names.append(command.name);
    const QMap<QString, QStringList> examples = examplesByCommand(names);
    for (const Group& group : groups()) {
        cli::CommandGroup added{
            .topic = group.topic, .title = group.title, .help = group.help, .commands = {}};
        for (const Command& command : group.commands) {
            const QString help = command.signpost + u'\n' + command.help;
            added.commands.append({.name = command.name,
                                   .arguments = command.arguments,
                                   .summary = command.summary,
                                   .help = help.trimmed(),
                                   .options = textsOf(command.options),
                                   .examples = examples.value(command.name)});
        }
        text.groups.append(added);
    }
    text.options = textsOf(commonOptions());
    text.exitCodes = {
        {0, u"success"_s},
        {1, u"a failure without a code of its own"_s},
        {2, u"invalid command line; nothing was changed"_s},
        {3, u"the key, user or access token does not exist"_s},
        {4, u"the quorum was not met in time"_s},
        {5, u"no node answers"_s},
        {6, u"conflict: the current state of the key or the cluster does not allow the command"_s},
        {7, u"not signed in: the password, access token or certificate is missing, wrong or revoked"_s},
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
        {u"literal"_s, u"Take a prefix as it is typed, also with a * or a comma."_s},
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
