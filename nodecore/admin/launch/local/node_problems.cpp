// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/node_problems.h"

#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/node_log.h"
#include "nodecore/admin/launch/local/node_services.h"
#include "nodecore/admin/launch/local/ports.h"

#include <QFileInfo>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int logLinesShown = 5;

} // namespace

QString portProblem(const NodeProcessSpec& spec)
{
    for (const QString& address :
         {spec.httpAddress, spec.peerAddress, servicesIn(spec.extraArguments).redisAddress}) {
        if (!address.isEmpty() && !canListen(address))
            return u"Port %1 is in use by another program, so %2 cannot start. Stop that program and start "
                   "%2 again, or give %2 another port in %3."_s.arg(
                       address.section(u':', -1), spec.name,
                       ClusterFile::pathIn(QFileInfo(spec.folder).path()));
    }
    return {};
}

QString whyNotStarted(const NodeProcessSpec& spec, const QString& logFile)
{
    if (const QString inUse = portProblem(spec); !inUse.isEmpty())
        return inUse;
    if (const QString error = errorAtEnd(logFile); !error.isEmpty())
        return u"%1 cannot start (its log is %2): %3"_s.arg(spec.name, logFile, error);
    return u"%1 ended while it was starting."_s.arg(spec.name) + logEnding(logFile);
}

QString whyEnded(const NodeProcessSpec& spec, const QString& logFile)
{
    const std::optional<NodeExitCode> code = exitCodeAtEnd(logFile);
    if (code == NodeExitCode::Removed)
        return u"%1 was removed from the cluster and has ended."_s.arg(spec.name) + logEnding(logFile);
    const QString how = code ? u"with exit code %1"_s.arg(static_cast<int>(*code))
                             : u"without an exit code: it crashed or was killed"_s;
    return u"%1 ended unexpectedly, %2. Its data is kept: start it again."_s.arg(spec.name, how) +
           logEnding(logFile);
}

NodeObstacle obstacleOf(const NodeProcessSpec& spec, const QString& logFile)
{
    if (!portProblem(spec).isEmpty())
        return NodeObstacle::PortInUse;
    if (endsWithDamagedStore(logFile))
        return NodeObstacle::DamagedData;
    return exitCodeAtEnd(logFile) == NodeExitCode::Removed ? NodeObstacle::Removed : NodeObstacle::None;
}

QString logEnding(const QString& logFile)
{
    const QStringList lines = lastLogLines(logFile, logLinesShown);
    return lines.isEmpty() ? u" Its log is empty."_s
                           : u" Its log (%1) ends:\n%2"_s.arg(logFile, lines.join(u'\n'));
}

} // namespace ringmaster
