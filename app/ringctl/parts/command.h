// SPDX-License-Identifier: GPL-3.0-or-later
// A command of ringctl: its name, arguments, options, help and function.
#pragma once

#include "app/ringctl/parts/exit_code.h"

#include <QCommandLineOption>
#include <QCommandLineParser>
#include <QList>
#include <QStringList>
#include <QUrl>

#include <functional>
#include <memory>
#include <optional>

namespace ringmaster {
class ServerShell;
} // namespace ringmaster

namespace ringmaster::ctl {

// One call of a command: its parsed command line. The number of arguments and the names of the options are
// already checked.
struct Invocation {
    QStringList arguments;   // positional arguments
    QList<QUrl> nodes;       // from --url, RINGCTL_URL or the default
    bool nodesGiven = false; // by --url, --dir or RINGCTL_URL
    bool json = false;
    bool isOnTerminal = false; // the standard output is one, so the wording is for people and may change
    QString folder; // of the cluster that --dir names, or that has the nodes of --url; empty: neither
    std::shared_ptr<ServerShell>
        shell; // set if `nodes` are those of a cluster on servers; it has the tunnels
    const QCommandLineParser* options = nullptr;
    QStringList setOptions; // with all their aliases

    // Also false if the command has no such option.
    bool isSet(const QString& name) const { return setOptions.contains(name); }
    QString value(const QString& name) const;
    // True on a terminal without --verbose: the output leaves out dots, contexts and timings.
    bool isBrief() const { return isOnTerminal && !isSet(QStringLiteral("verbose")); }
    // Returns the options that named the cluster and the user, each after a blank.
    QString clusterOptions() const;
    // Returns "ringctl WORDS" with these options, for an advice on stdout. note() adds them by itself.
    QString nextCommand(const QString& words) const;
    // Fail with Malformed, naming the option, if the value is not a number or out of range.
    [[nodiscard]] Result<int> intValue(const QString& name, int least, int most) const;
    [[nodiscard]] Result<double> realValue(const QString& name, double least, double most) const;
};

struct Command {
    QString name;          // "get", "cluster start"
    QString arguments;     // "KEY VALUE", for the help
    int argumentCount = 0; // required arguments
    QString summary;       // one line
    QString help;          // details; may be empty
    QList<QCommandLineOption> options;
    std::function<ExitCode(const Invocation&)> run;
    int optionalCount = 0;       // optional arguments after the required ones
    bool asksNodes = true;       // sends requests to the nodes of --url
    QStringList repeatable = {}; // the options that may have several values
    // Names the commands that this one is mistaken for. Its help and its usage errors show this sentence.
    QString signpost = {};
    // Replaces the exit code of each failure before `run`, for a command whose codes mean something else.
    std::optional<ExitCode> exitCodeOfMistakes = {};
};

// -y, --yes
QCommandLineOption yesOption(const QString& help = QStringLiteral("Do not ask for confirmation."));

QList<Command> keyCommands();         // get, put, delete, placement
QList<Command> listCommands();        // keys, import, export
QList<Command> watchCommands();       // watch
QList<Command> statusCommands();      // status, ring
QList<Command> latencyCommands();     // latency
QList<Command> clusterCommands();     // cluster start
QList<Command> clusterListCommands(); // cluster list
QList<Command> whatIfCommands();      // cluster whatif
QList<Command> changeCommands();      // cluster plan, join, leave, remove, replace, move, cancel, progress
QList<Command> upgradeCommands();     // cluster restart, finalize
QList<Command> storeCommands();       // cluster merge, accept-loss
QList<Command> proxyCommands();       // proxy
QList<Command> userCommands();        // whoami, user add, list, set, remove
QList<Command> grantCommands();       // grant add, remove
QList<Command> tokenCommands();       // token create, list, revoke
QList<Command> benchCommands();       // bench
QList<Command> checkCommands();       // check
QList<Command> stalenessCommands();   // staleness
QList<Command> traceCommands();       // trace
QList<Command> recordCommands();      // record
QList<Command> hintCommands();        // hints
QList<Command> repairCommands();      // repair
QList<Command> scrubCommands();       // scrub
QList<Command> backupCommands();      // backup, backup list, backup verify, restore
QList<Command> conflictCommands();    // conflicts
QList<Command> historyCommands();     // history
QList<Command> resolveCommands();     // resolve
QList<Command> faultCommands();       // fault show, clear, cut, delay, loss, heal, pause, disk, clock
QList<Command> scenarioCommands();    // scenario run, list, show
QList<Command> textCommands();        // completion, manual
QList<Command> pkiCommands();         // pki init, issue, renew, show

} // namespace ringmaster::ctl
