// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/start_check.h"

#include "app/common/file_bytes.h"
#include "app/common/prefix_options.h"
#include "nodecore/engine/node/start_state.h"
#include "nodecore/io/os/lock_holder.h"
#include "nodecore/io/sqlite/opening.h"
#include "nodecore/io/sqlite/tables/connection.h"
#include "nodecore/io/stream/address.h"
#include "nodecore/server/api/dialects/bitacora/avro/server.h"
#include "nodecore/server/discovery/registry.h"
#include "nodecore/server/host/node_doors.h"
#include "nodecore/server/kafka/kafka_client.h"

#include <QDir>
#include <QProcessEnvironment>
#include <QTcpServer>

#include <list>
#include <unistd.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 maxConfigBytes = 1024 * 1024;

Result<QString> readConfigFile(const QString& path)
{
    const auto bytes = cli::bytesOfFile(path, maxConfigBytes);
    if (!bytes)
        return std::unexpected(bytes.error());
    if (!bytes->isValidUtf8())
        return failure(ErrorCode::Malformed, QStringLiteral("%1 is not UTF-8.").arg(path));
    return QString::fromUtf8(*bytes); // without a byte order mark
}

// These options only found a cluster, so they never keep an existing node from its start.
Result<cli::NodeCommand> unlessPrefixesAreSlips(cli::NodeCommand command)
{
    if (QFile::exists(StorePaths(command.options.store.directory).database))
        return command;
    const NodeConfig& node = command.options.host.node;
    return cli::checkIsNoList(node.strict.all(), u"strict")
        .and_then([&] { return cli::checkIsNoList(node.indexed, u"index"); })
        .transform([&] { return std::move(command); });
}

QMap<QString, QString> environment()
{
    QMap<QString, QString> variables;
    const QProcessEnvironment system = QProcessEnvironment::systemEnvironment();
    for (const QString& name : system.keys())
        variables.insert(name, system.value(name));
    return variables;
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

// Unlike the file's mode, access() also knows of a read-only mount.
bool mayWriteTo(const QFileInfo& file)
{
    return ::access(QFile::encodeName(file.absoluteFilePath()), W_OK) == 0;
}

Result<void> checkDataFolder(const QString& path)
{
    QFileInfo nearest(QDir(path).absolutePath());
    while (!nearest.exists() && !nearest.isRoot())
        nearest.setFile(nearest.absolutePath());
    if (nearest.isDir() && mayWriteTo(nearest))
        return {};
    return failure(
        ErrorCode::Unavailable,
        u"The data folder \"%1\" cannot be used: %2 %3. Choose another one with --data."_s.arg(
            path, nearest.filePath(), nearest.isDir() ? u"cannot be written"_s : u"is not a folder"_s));
}

Result<void> checkAuditLog(const QString& path, const QString& dataFolder)
{
    if (path.isEmpty())
        return {};
    if (QDir(path).absolutePath() == QDir(dataFolder).absolutePath())
        return failure(ErrorCode::Malformed, u"--audit-log must name a file, not the data folder."_s);
    const QFileInfo file(path);
    const QFileInfo folder(file.absolutePath());
    const bool comesWithData =
        !folder.exists() && (QDir(dataFolder).absolutePath() + u'/').startsWith(folder.filePath() + u'/');
    if (file.exists() ? !file.isDir() && mayWriteTo(file)
                      : comesWithData || (folder.isDir() && mayWriteTo(folder)))
        return {};
    return failure(ErrorCode::Malformed,
                   u"Cannot append to the audit log %1: %2. Choose another file with --audit-log."_s.arg(
                       path, folder.exists() ? u"it cannot be written"_s : u"its folder does not exist"_s));
}

// Listens on all addresses at once. For a port that mayBeTaken, tries only the host.
Result<void> checkAddresses(const NodeHostOptions& options, const std::function<bool(quint16)>& mayBeTaken)
{
    std::list<QTcpServer> servers;
    const QStringList all{options.node.peerAddress, options.node.httpAddress, options.avroAddress,
                          options.redisAddress};
    for (const QString& text : all) {
        const auto address = HostPort::parse(text);
        if (!address)
            continue; // that port is off
        const auto host = address->resolved();
        if (!host)
            return std::unexpected(host.error());
        if (address->port != 0 && all.count(text) > 1)
            return failure(ErrorCode::Unavailable,
                           u"Cannot listen on %1 twice. Give each option a port of its own."_s.arg(text));
        if (!servers.emplace_back().listen(*host, mayBeTaken(address->port) ? 0 : address->port))
            return failure(ErrorCode::Unavailable,
                           u"Cannot listen on %1: %2. Choose a free address of this machine."_s.arg(
                               text, servers.back().errorString()));
    }
    return {};
}

} // namespace

Result<cli::NodeCommand> readNodeCommand(const QStringList& arguments)
{
    return cli::parseNodeCommand(arguments, environment(), readConfigFile)
        .and_then(unlessPrefixesAreSlips)
        .and_then([](const cli::NodeCommand& command) {
            return checkOptionalLibraries(command.options.host).transform([&] { return command; });
        });
}

std::optional<StartObstacle> findStartObstacle(const cli::NodeOptions& options, Ports ports, Log& log)
{
    if (const auto doors = NodeDoors::open(options.host, log); !doors)
        return StartObstacle{NodeExitCode::Usage, doors.error()};
    if (const auto driver = Connection::checkDriver(); !driver)
        return StartObstacle{NodeExitCode::DataRefused, driver.error()};
    if (const auto folder = checkDataFolder(options.store.directory); !folder)
        return StartObstacle{NodeExitCode::DataRefused, folder.error()};
    if (const auto audit = checkAuditLog(options.host.access.auditFile, options.store.directory); !audit)
        return StartObstacle{NodeExitCode::Usage, audit.error()};
    if (const auto bound =
            checkAddresses(options.host, [ports](quint16) { return ports == Ports::MayBeTaken; });
        !bound)
        return StartObstacle{NodeExitCode::AddressRefused, bound.error()};
    return std::nullopt;
}

bool isFolderInUse(const QString& dataFolder)
{
    return lockHolderOf(QDir(dataFolder).filePath(u"ringmaster.lock"_s)).has_value();
}

Result<void> checkSuccession(const cli::NodeOptions& next, const NodeHost& running, const QString& dataFolder,
                             Store& store, Log& log)
{
    if (QDir(next.store.directory) != QDir(dataFolder))
        return failure(ErrorCode::Conflict,
                       u"A restart cannot change the data folder. Stop the node to move it."_s);
    const QStringList own{running.httpAddress(), running.peerAddress(), running.avroAddress(),
                          running.redisAddress()};
    const auto isOwn = [&own](quint16 port) {
        return std::ranges::any_of(
            own, [port](const QString& address) { return address.endsWith(u":%1"_s.arg(port)); });
    };
    NodeConfig config = next.host.node;
    return validateStart(config, store, log).and_then([&](const StartState&) {
        return checkAddresses(next.host, isOwn);
    });
}

} // namespace ringmaster
