// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/history/history_keeper.h"

#include "nodecore/io/os/this_process.h"
#include "nodecore/protocol/route.h"
#include "nodecore/server/health/health_monitor.h"
#include "nodecore/server/health/node_reporter.h"

#include <algorithm>

namespace ringmaster {

HistoryKeeper::HistoryKeeper(const Ports& ports)
    : m_ports(ports)
    , m_meter(totals(), QDateTime::currentMSecsSinceEpoch())
{
    if (!ports.dataFolder.isEmpty()) {
        m_file = std::make_unique<HistoryFile>(ports.dataFolder, m_week, ports.log);
        m_file->load();
        m_week.thinOut(QDateTime::currentMSecsSinceEpoch());
        ports.monitor.remember(m_week.openFindings());
    }
    QObject::connect(&ports.monitor, &HealthMonitor::checked, &m_minute, [this] { takeFindings(); });
    QObject::connect(&m_minute, &QTimer::timeout, &m_minute, [this] {
        endMinute();
        awaitMinute();
        m_ports.reporter.report([](const NodeReport&) {}); // Perhaps no leader asks this node for reports.
    });
    m_minute.setSingleShot(true);
    m_minute.setTimerType(Qt::PreciseTimer);
    awaitMinute();
}

HistoryKeeper::~HistoryKeeper()
{
    endMinute();
}

NodeFigures HistoryKeeper::totals() const
{
    const StatsView stats = m_ports.node.stats();
    NodeFigures totals{.ms = std::chrono::duration_cast<std::chrono::milliseconds>(stats.uptime).count(),
                       .reads = static_cast<qint64>(stats.gets),
                       .writes = static_cast<qint64>(stats.puts + stats.deletes),
                       .readLatencies = LatencyCounts(stats.allGets),
                       .writeLatencies = LatencyCounts(stats.allPuts),
                       .copied = static_cast<qint64>(stats.repair.objectsGiven + stats.repair.objectsTaken),
                       .readRepairs = static_cast<qint64>(stats.repair.readRepairs),
                       .hintsDelivered = static_cast<qint64>(stats.repair.hintsDelivered),
                       .hints = static_cast<qint64>(stats.hints),
                       .diskBytes = m_ports.reporter.storedBytes(),
                       .diskFreeBytes = m_ports.reporter.freeBytes(),
                       .memoryBytes = residentBytes()};
    for (const auto& [code, count] : stats.failures)
        totals.failures.at(static_cast<size_t>(failureKindOf(errorWordOf(code)))) +=
            static_cast<qint64>(count);
    return totals;
}

void HistoryKeeper::takeFindings()
{
    if (!m_settling.hasExpired())
        return;
    const QList<Episode> changed =
        m_week.observe(m_ports.monitor.health().findings, QDateTime::currentDateTimeUtc());
    if (m_file && !changed.isEmpty())
        m_file->append(changed);
}

// Also stores the open episodes, so that after a kill the file says until when they held.
void HistoryKeeper::endMinute()
{
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    std::optional<FigureSpan> span = m_meter.cut(totals(), nowMs);
    if (span && !m_week.add(*span))
        span.reset();
    m_week.thinOut(nowMs);
    QList<Episode> open = m_week.history().episodes;
    open.removeIf([](const Episode& episode) { return !episode.isOpen; });
    if (m_file)
        m_file->append(open, span);
}

void HistoryKeeper::awaitMinute()
{
    const qint64 leftMs = m_meter.dueMs() - QDateTime::currentMSecsSinceEpoch();
    m_minute.start(std::chrono::milliseconds(std::max<qint64>(leftMs, 0) + 1));
}

void HistoryKeeper::show(const ApiRequest& request, const HttpReply& reply)
{
    const auto episodes = [this] { return jsonTextOf(NodeHistory{.episodes = m_week.history().episodes}); };
    const auto all = [this] {
        Week week = m_week;
        if (const std::optional<FigureSpan> begun =
                m_meter.peek(totals(), QDateTime::currentMSecsSinceEpoch()))
            week.add(*begun);
        return jsonTextOf(week.history());
    };
    const bool hasFigures = request.parameters.flag(history_word::figures).value_or(true);
    reply.send({.body = hasFigures ? m_withFigures.get(all) : m_withoutFigures.get(episodes)});
}

RouteFamily HistoryKeeper::routes()
{
    return {
        .routes = {{.method = HttpMethod::Get,
                    .path = route::findingsHistory.data(),
                    .permission = Permission::Read,
                    .handler = [this](ApiRequest& request, const HttpReply& reply) { show(request, reply); },
                    .parameters = {flagParameter(history_word::figures)}}}};
}

} // namespace ringmaster
