// SPDX-License-Identifier: GPL-3.0-or-later
// Parses ringnode's command line, environment and configuration file. A pure function: the caller supplies
// the environment and the means to read a file.
#pragma once

#include "app/ringnode/log/event_log.h"
#include "app/ringnode/options/telemetry_options.h"
#include "nodecore/io/sqlite/sqlite_store_options.h"
#include "nodecore/server/host/node_host.h"

#include <QMap>
#include <QStringList>

#include <functional>

namespace ringmaster::cli {

struct NodeOptions {
    NodeHostOptions host;
    SqliteStoreOptions store;
    // The nodes of one machine share store.cacheBytes, but each gets at least this.
    qsizetype leastCacheBytes = 0;
    bool rejoin = false;  // see --rejoin
    bool rebuild = false; // see --rebuild
    // Before the node drains, /health fails for this long.
    std::chrono::seconds drainDelay{0};
    EventLog::Format logFormat = EventLog::Format::Text;
    Severity logLevel = Severity::Info;
    TelemetryOptions telemetry;
};

struct NodeCommand {
    enum class Action { Run, Check, ShowHelp, ShowVersion };
    Action action = Action::Run;
    NodeOptions options; // valid if action is Run or Check
    QStringList warnings;
};

// Returns the content of a file, or an error that says why the file cannot be read.
using ReadFile = std::function<Result<QString>(const QString& path)>;

// arguments: without the program's name. Precedence: command line, environment, file, defaults. Fails with
// Malformed at the first invalid option, and names the option and its source.
[[nodiscard]] Result<NodeCommand> parseNodeCommand(const QStringList& arguments,
                                                   const QMap<QString, QString>& environment,
                                                   const ReadFile& readFile);

} // namespace ringmaster::cli
