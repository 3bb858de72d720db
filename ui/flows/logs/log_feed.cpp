// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/logs/log_feed.h"

#include "ui/session/words.h"

#include <algorithm>

namespace ringmaster {
namespace {

constexpr std::chrono::milliseconds askServerEvery{1500};
constexpr qsizetype longestServerLine = 4000;

} // namespace

QStringList linesAfter(const QStringList& before, const QStringList& now)
{
    for (qsizetype shared = std::min(before.size(), now.size()); shared > 0; --shared) {
        if (std::equal(before.end() - shared, before.end(), now.begin()))
            return now.mid(shared);
    }
    return now;
}

LogFeed::LogFeed(ClusterSource& source, QObject* parent)
    : QObject(parent)
    , m_source(source)
    , m_remote(new RemoteLog(source, this))
{
    connect(m_remote, &RemoteLog::received, this, &LogFeed::received);
}

void LogFeed::ask(const QList<NodeRow>& nodes)
{
    const QList<ProcessStatus> processes = m_source.processes();
    QStringList elsewhere;
    for (const NodeRow& node : nodes) {
        const auto process = std::ranges::find(processes, node.name, &ProcessStatus::node);
        if (process != processes.end() && m_source.isOnServers())
            askServer(node.name);
        else if (process != processes.end())
            m_files.follow(node.name, process->logFile);
        if (!node.hasProcess && node.state != NodeState::Down && !m_source.isOnServers())
            elsewhere.append(node.name);
    }
    m_remote->ask(elsewhere);
    if (const QList<LogRecord> records = m_files.takeNew(); !records.isEmpty())
        Q_EMIT received(records);
}

void LogFeed::askServer(const QString& node)
{
    if (!m_onServers[node].next.hasExpired())
        return;
    m_onServers[node].next = QDeadlineTimer(QDeadlineTimer::Forever);
    m_source.readLog(node, this, [this, node](const Result<QStringList>& lines) {
        OnServer& log = m_onServers[node];
        log.next.setRemainingTime(askServerEvery);
        log.problem = lines ? QString() : visibleText(lines.error().message);
        if (!lines)
            return;
        QStringList added = linesAfter(std::exchange(log.lines, *lines), *lines);
        for (QString& line : added)
            line = visibleText(line.left(longestServerLine));
        if (const QList<LogRecord> records = recordsOfLines(added, node, log.lastMs); !records.isEmpty())
            Q_EMIT received(records);
    });
}

QString LogFeed::problemOf(const NodeRow& node) const
{
    const bool isDown = node.state == NodeState::Down;
    if (isDown && !node.problem.isEmpty())
        return visibleText(node.problem.section(u'\n', 0, 0));
    if (isDown && !node.hasProcess)
        return tr("%1 is down. Its last lines are only in the log on its machine.").arg(node.name);
    const QString why = m_source.isOnServers() ? m_onServers.value(node.name).problem
                        : node.hasProcess      ? QString()
                                               : m_remote->problemOf(node.name);
    return why.isEmpty() ? why : tr("The log of %1 cannot be read: %2").arg(node.name, why);
}

} // namespace ringmaster
