// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/local_settings.h"

#include "nodecore/admin/launch/local/new_nodes.h"
#include "nodecore/admin/launch/local/node_services.h"
#include "nodecore/admin/servers/node_settings.h"
#include "nodecore/io/os/callers_environment.h"

#include <QFileInfo>
#include <QProcess>

namespace ringmaster {

using namespace Qt::StringLiterals;

Result<void> checkLocalSettings(const JobRequest& request)
{
    const QStringList changed = request.settings.keys() + request.unset;
    if (changed.contains(u"avro"_s))
        return failure(ErrorCode::Malformed, u"A local cluster gets its Avro ports when it is created, with "
                                             "\"ringctl cluster start --avro PORT\"."_s);
    if (changed.contains(u"enable-fault-injection"_s))
        return failure(ErrorCode::Malformed, u"A local cluster always allows fault injection."_s);
    return checkSettings(request);
}

Result<void> checkLocalOptions(const QString& program, const ClusterFile& file, const QString& folder)
{
    constexpr int checkTimeoutMs = 10'000;
    const NodeProcessSpec spec = processSpecOf(file, file.nodes.size() - 1, folder);
    Subprocess check;
    if (QFileInfo::exists(folder))
        check.setWorkingDirectory(folder);
    check.start(program, argumentsOf(spec) << u"--check"_s, QIODevice::ReadOnly);
    if (check.waitForFinished(checkTimeoutMs) && check.exitStatus() == QProcess::NormalExit &&
        check.exitCode() == 0)
        return {};
    const QString said = QString::fromUtf8(check.readAllStandardError()).section(u'\n', 0, 0);
    return failure(ErrorCode::Malformed, said.isEmpty() ? u"%1 cannot be run."_s.arg(program) : said);
}

NodeSettings settingsOfArguments(const QStringList& arguments)
{
    NodeSettings settings;
    for (qsizetype at = 0; at < arguments.size(); ++at) {
        const QString option = arguments.at(at).mid(2);
        if (option.contains(u'=')) {
            settings.insert(option.section(u'=', 0, 0), option.section(u'=', 1));
            continue;
        }
        const bool hasValue = at + 1 < arguments.size() && !arguments.at(at + 1).startsWith(u"--");
        settings.insert(option, hasValue ? arguments.at(++at) : u"true"_s);
    }
    return settings;
}

NodeSettings settingsOf(const ClusterFile& file)
{
    NodeSettings settings = settingsOfArguments(file.arguments);
    if (const QString redis = file.nodes.value(0).redis; !redis.isEmpty())
        settings.insert(u"redis"_s, redis.section(u':', -1));
    return settings;
}

QStringList withSettings(QStringList arguments, JobRequest request)
{
    request.settings.remove(u"redis"_s);
    for (const QString& name : request.settings.keys() + request.unset) {
        const QString option = u"--"_s + name;
        if (const qsizetype at = arguments.indexOf(option); at >= 0) {
            const bool hasValue = at + 1 < arguments.size() && !arguments.at(at + 1).startsWith("--"_L1);
            arguments.remove(at, hasValue ? 2 : 1);
        }
        arguments.removeIf([&option](const QString& argument) { return argument.startsWith(option + u'='); });
    }
    for (const auto& [name, value] : std::as_const(request.settings).asKeyValueRange()) {
        // Other code finds these two by the word before their value.
        if (name == u"change-log" || name == u"tokens")
            arguments << u"--"_s + name << value;
        else
            arguments << u"--%1=%2"_s.arg(name, value);
    }
    return arguments;
}

Result<ClusterFile> withSettings(ClusterFile file, const JobRequest& request)
{
    const int port = request.settings.value(u"redis"_s).toInt();
    const bool isOtherPort =
        port != 0 && port != defaultRedisPort && port != settingsOf(file).value(u"redis"_s).toInt();
    if (isOtherPort || request.unset.contains(u"redis"_s)) {
        for (ClusterFile::Node& node : file.nodes)
            node.redis.clear();
    }
    file.arguments = withSettings(file.arguments, request);
    return port == 0 ? file : withRedisPorts(file, isOtherPort ? port : 0);
}

Result<void> storeSettings(const QString& folder, const JobRequest& request)
{
    return ClusterFile::read(folder).and_then([&](const std::optional<ClusterFile>& file) -> Result<void> {
        if (!file)
            return failure(ErrorCode::Absent, u"There is no cluster in %1."_s.arg(folder));
        return withSettings(*file, request).and_then([&](const ClusterFile& next) {
            return next.write(folder);
        });
    });
}

} // namespace ringmaster
