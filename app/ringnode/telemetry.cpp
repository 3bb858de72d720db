// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/telemetry.h"

#include "nodecore/server/telemetry/metric_writer.h"
#include "nodecore/server/telemetry/syslog_message.h"

#include <QCoreApplication>
#include <QSysInfo>

#include <atomic>

namespace ringmaster {

namespace {

class SyslogSink final : public cli::LogSink {
public:
    SyslogSink(SyslogFormat format, std::shared_ptr<Outbox> outbox)
        : m_format(std::move(format))
        , m_outbox(std::move(outbox))
    {}

    void write(const cli::LogLine& line) override
    {
        m_outbox->post(m_format.messageOf(line.entry, line.at, m_written++));
    }

private:
    const SyslogFormat m_format;
    const std::shared_ptr<Outbox> m_outbox;
    std::atomic<quint64> m_written{0};
};

QByteArray graphitePrefixOf(const cli::NodeOptions& options)
{
    if (!options.telemetry.graphitePrefix.isEmpty())
        return options.telemetry.graphitePrefix;
    return "ringmaster." + GraphiteWriter::pathPartOf(options.host.node.cluster.toUtf8()) + '.' +
           GraphiteWriter::pathPartOf(options.host.node.name.toUtf8());
}

} // namespace

Telemetry::Telemetry(const cli::NodeOptions& options, cli::EventLog& log)
    : m_log(log)
{
    if (const auto& syslog = options.telemetry.syslog) {
        const SyslogOrigin origin{.hostName = QSysInfo::machineHostName(),
                                  .processId = QCoreApplication::applicationPid(),
                                  .cluster = options.host.node.cluster,
                                  .node = options.host.node.name};
        log.addSink(std::make_shared<SyslogSink>(SyslogFormat(origin, syslog->protocol),
                                                 addReceiver("syslog", *syslog)));
    }
    if (const auto& graphite = options.telemetry.graphite) {
        m_graphiteTimer.callOnTimeout(
            [this, outbox = addReceiver("graphite", *graphite), prefix = graphitePrefixOf(options)] {
                reportMetrics(*outbox, prefix);
            });
        m_graphiteTimer.setTimerType(Qt::PreciseTimer); // so that no interval of Graphite stays empty
        m_graphiteTimer.start(options.telemetry.graphiteInterval);
    }
    m_checkTimer.callOnTimeout([this] {
        for (Receiver& receiver : m_receivers)
            logChanges(receiver);
    });
    if (!m_receivers.empty())
        m_checkTimer.start(std::chrono::seconds(1));
}

std::shared_ptr<Outbox> Telemetry::addReceiver(const QByteArray& name, const Destination& destination)
{
    m_receivers.push_back({name, destination.toString(), std::make_shared<Outbox>(destination)});
    return m_receivers.back().outbox;
}

void Telemetry::reportMetrics(Outbox& graphite, const QByteArray& prefix)
{
    if (!m_host)
        return;
    GraphiteWriter writer(prefix, QDateTime::currentSecsSinceEpoch());
    m_host->writeMetrics(writer);
    for (const QByteArray& line : writer.lines())
        graphite.post(line);
}

void Telemetry::logChanges(Receiver& receiver)
{
    const OutboxStats stats = receiver.outbox->stats();
    if (std::exchange(receiver.problemLogged, stats.problem) == stats.problem)
        return;
    const QString name = QString::fromLatin1(receiver.name);
    if (!stats.problem.isEmpty()) {
        return m_log.write(
            {Severity::Warning,
             "outbox-down",
             QStringLiteral("cannot deliver to {outbox} at {address}: {why}. The lines wait in a queue"),
             {{"outbox", name}, {"address", receiver.address}, {"why", stats.problem}},
             name});
    }
    const quint64 dropped = stats.dropped - std::exchange(receiver.droppedLogged, stats.dropped);
    m_log.write({Severity::Info,
                 "outbox-up",
                 QStringLiteral("delivering to {outbox} at {address} again; {dropped} lines were dropped"),
                 {{"outbox", name}, {"address", receiver.address}, {"dropped", dropped}},
                 name});
}

std::vector<NamedOutboxStats> Telemetry::stats() const
{
    std::vector<NamedOutboxStats> all;
    for (const Receiver& receiver : m_receivers)
        all.push_back({receiver.name, receiver.outbox->stats()});
    return all;
}

void Telemetry::flush()
{
    const QDeadlineTimer deadline(flushBound);
    for (const Receiver& receiver : m_receivers)
        receiver.outbox->flush(deadline);
}

} // namespace ringmaster
