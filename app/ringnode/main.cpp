// SPDX-License-Identifier: GPL-3.0-or-later
// ringnode: one node of a cluster, headless. See --help and resources/manual/reference/options.md.
#include "app/common/file_bytes.h"
#include "app/common/node_option_specs.h"
#include "app/common/program_arguments.h"
#include "app/common/standard_streams.h"
#include "app/common/terminal.h"
#include "app/common/text/help_text.h"
#include "app/common/utf8_locale.h"
#include "app/ringnode/node_program.h"
#include "app/ringnode/systemd/journal_library.h"
#include "app/ringnode/systemd/journal_sink.h"
#include "app/ringnode/systemd/service_notifier.h"
#include "nodecore/io/os/this_process.h"
#include "nodecore/server/api/dialects/bitacora/avro/server.h"
#include "nodecore/server/discovery/registry.h"
#include "nodecore/server/host/node_doors.h"
#include "nodecore/server/kafka/kafka_client.h"

#include <QCoreApplication>
#include <QProcessEnvironment>

#include <csignal>
#include <cstdio>
#include <sys/resource.h>

using namespace ringmaster;

namespace {

constexpr qint64 maxConfigBytes = 1024 * 1024;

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
    // GLib's event loop halves the throughput with many connections.
    qputenv("QT_NO_GLIB", "1");
    // Blocks of 8 MiB and more go back to the system when they are freed. glibc would raise this threshold by
    // itself and keep the memory of a burst. A lower threshold would cost a quarter more processor time with
    // values of 1 MiB.
    setAllocatorThresholds({.mappedBlockBytes = 8 * 1024 * 1024, .keptFreeBytes = 64 * 1024 * 1024});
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

Result<QString> readConfigFile(const QString& path)
{
    const auto bytes = cli::bytesOfFile(path, maxConfigBytes);
    if (!bytes)
        return tl::make_unexpected(bytes.error());
    if (!bytes->isValidUtf8())
        return failure(ErrorCode::Malformed, QStringLiteral("%1 is not UTF-8.").arg(path));
    return QString::fromUtf8(*bytes); // without a byte order mark
}

QMap<QString, QString> environment()
{
    QMap<QString, QString> variables;
    const QProcessEnvironment system = QProcessEnvironment::systemEnvironment();
    for (const QString& name : system.keys())
        variables.insert(name, system.value(name));
    return variables;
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
    if (const auto doors = NodeDoors::open(options.host, log); !doors)
        return usageError(doors.error());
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

// Not a part of parseNodeCommand(), which ringctl and the window link without these libraries.
Result<void> checkOptionalLibraries(const NodeHostOptions& options)
{
    if (options.discovery) {
        if (const Result<void> builtIn = checkIsBuiltIn(options.discovery->source.kind); !builtIn)
            return failure(ErrorCode::Malformed, QStringLiteral("--discover: ") + builtIn.error().message);
    }
    if (const Result<void> builtIn = checkAvroLibrary(); !builtIn && !options.avroAddress.isEmpty())
        return builtIn;
    return options.kafka ? checkKafkaClient(*options.kafka) : Result<void>();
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
    const auto command = cli::parseNodeCommand(*arguments, environment(), readConfigFile);
    if (!command)
        return usageError(command.error());
    if (const Result<void> usable = checkOptionalLibraries(command->options.host); !usable)
        return usageError(usable.error());
    switch (command->action) {
    case cli::NodeCommand::Action::ShowHelp:
        return print(cli::helpOf(cli::nodeText(), cli::helpColumns()) + QLatin1Char('\n'));
    case cli::NodeCommand::Action::ShowVersion:
        return print(QStringLiteral("ringnode " RINGMASTER_VERSION "\n"));
    case cli::NodeCommand::Action::Check:
        return check(command->options);
    case cli::NodeCommand::Action::Run:
        break;
    }
    return run(*command, *arguments);
}
