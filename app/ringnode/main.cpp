// SPDX-License-Identifier: GPL-3.0-or-later
// ringnode: one node of a cluster, headless. See --help and resources/manual/reference/options.md.
#include "app/common/node_text.h"
#include "app/common/program_arguments.h"
#include "app/common/standard_streams.h"
#include "app/common/terminal.h"
#include "app/common/text/help_text.h"
#include "app/common/utf8_locale.h"
#include "app/ringnode/node_program.h"
#include "app/ringnode/start_check.h"
#include "app/ringnode/systemd/journal_library.h"
#include "app/ringnode/systemd/journal_sink.h"
#include "app/ringnode/systemd/service_notifier.h"
#include "nodecore/base/build.h"
#include "nodecore/io/eventloop/event_dispatcher.h"
#include "nodecore/io/os/callers_environment.h"
#include "nodecore/io/os/this_process.h"
#include "nodecore/io/sqlite/opening.h"
#include "nodecore/io/sqlite/upgrade/store_upgrade.h"

#include <QCoreApplication>
#include <QNetworkProxy>

#include <csignal>
#include <cstdio>
#include <sys/resource.h>
#include <sys/stat.h>

using namespace ringmaster;

namespace {

// Receives Qt's own messages.
Log* programLog = nullptr;

void logQtMessage(QtMsgType type, const QMessageLogContext&, const QString& message)
{
    const bool isMinor = type == QtDebugMsg || type == QtInfoMsg;
    if (programLog)
        programLog->write({isMinor ? Severity::Debug : Severity::Warning, "qt", message});
}

void prepareProcess()
{
    EventDispatcher::installOnMainThread();
    // The other threads use Qt's plain event loop, which is cheaper than GLib's.
    setOwnVariable("QT_NO_GLIB", "1");
    // Blocks of 8 MiB and more go back to the system when they are freed. glibc would raise this threshold by
    // itself and keep the memory of a burst. A lower threshold would cost a quarter more processor time with
    // values of 1 MiB.
    setAllocatorThresholds({.mappedBlockBytes = 8 * 1024 * 1024, .keptFreeBytes = 64 * 1024 * 1024});
    QNetworkProxy::setApplicationProxy(QNetworkProxy::NoProxy); // Only the alerts use the server's proxy.
    ::umask(0077);
    std::signal(SIGPIPE, SIG_IGN);
    // "systemctl reload" must not end a node that has nothing to reload.
    if (cli::isRunBySystemd())
        std::signal(SIGHUP, SIG_IGN);
    rlimit files{};
    if (::getrlimit(RLIMIT_NOFILE, &files) == 0) {
        files.rlim_cur = files.rlim_max;
        ::setrlimit(RLIMIT_NOFILE, &files);
    }
}

int print(const QString& text)
{
    return static_cast<int>(cli::printAnswer(text) ? NodeExitCode::Ok : NodeExitCode::Other);
}

int usageError(const Error& error)
{
    std::fputs(QStringLiteral("ringnode: %1\nSee \"ringnode --help\".\n").arg(error.message).toUtf8(),
               stderr);
    return static_cast<int>(NodeExitCode::Usage);
}

// Also loads the TLS files: a running node keeps its certificate when they become unfit, but could not
// restart.
int check(const cli::NodeOptions& options)
{
    cli::EventLog log(options.logFormat, Severity::Error, options.host.node.name);
    // The ports of a running node are taken by that node, which checks new ones before it restarts.
    const bool isRunning = isFolderInUse(options.store.directory);
    const Ports ports = isRunning ? Ports::MayBeTaken : Ports::MustBeFree;
    if (const auto obstacle = findStartObstacle(options, ports, log))
        return usageError(obstacle->error);
    const QString database = StorePaths(options.store.directory).database;
    if (const Result<void> fits = isRunning ? checkRollingUpgrade(database) : Result<void>(); !fits)
        return usageError(fits.error());
    return print(NextProgram::checkAnswer(options.host.peers.speaks.newest));
}

// JSON stays on standard error: whoever asks for it has a program that reads it.
void useJournalIfPresent(cli::EventLog& log, const cli::NodeOptions& options)
{
    if (options.logFormat != cli::EventLog::Format::Text || !cli::hasJournalLibrary() ||
        !cli::standardErrorIsJournal())
        return;
    log.addSink(std::make_shared<cli::JournalSink>(QStringLiteral("ringnode"), options.host.node.name));
    log.silenceStandardError();
}

int run(const cli::NodeCommand& command, const QStringList& arguments)
{
    cli::EventLog log(command.options.logFormat, command.options.logLevel, command.options.host.node.name);
    Telemetry telemetry(command.options, log);
    useJournalIfPresent(log, command.options);
    programLog = &log;
    qInstallMessageHandler(logQtMessage);
    for (const QString& warning : command.warnings)
        log.write({Severity::Warning, "options", warning});
    const NodeExitCode code = NodeProgram(command.options, arguments, log, telemetry).run();
    telemetry.flush();
    programLog = nullptr;
    return static_cast<int>(code);
}

} // namespace

int main(int argc, char* argv[])
{
    cli::occupyStandardStreams();
    cli::useUtf8Locale();
    prepareProcess();
    QCoreApplication application(argc, argv);
    const auto arguments = cli::programArguments(argc, argv);
    if (!arguments)
        return usageError(arguments.error());
    const auto command = readNodeCommand(*arguments);
    if (!command)
        return usageError(command.error());
    switch (command->action) {
    case cli::NodeCommand::Action::ShowHelp:
        return print(cli::helpOf(cli::nodeText(), cli::helpColumns()) + QLatin1Char('\n'));
    case cli::NodeCommand::Action::ShowVersion:
        return print(QStringLiteral("ringnode %1 (build %2)\n").arg(releaseVersion(), buildName()));
    case cli::NodeCommand::Action::Check:
        return check(command->options);
    case cli::NodeCommand::Action::Run:
        break;
    }
    return run(*command, *arguments);
}
