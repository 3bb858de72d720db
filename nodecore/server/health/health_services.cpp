// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/health_services.h"

#include "nodecore/engine/node/node.h"
#include "nodecore/io/stream/address.h"
#include "nodecore/protocol/route.h"
#include "nodecore/server/access/access_control.h"
#include "nodecore/server/alerts/alert_routes.h"
#include "nodecore/server/api/http_server.h"
#include "nodecore/server/http/routing/route.h"
#include "nodecore/server/telemetry/metric_writer.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView cachedParameter("cached");

struct FindingPorts {
    HealthMonitor& monitor;
    NodeReporter& reporter;
    AlertSettingsCache& settings;
};

void sendObject(const HttpReply& reply, const QJsonObject& object)
{
    reply.send({.body = QJsonDocument(object).toJson(QJsonDocument::Compact)});
}

void showFindings(const FindingPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const auto send = [&monitor = ports.monitor, reply] { sendObject(reply, toJson(monitor.health())); };
    if (request.parameters.flag(cachedParameter).value_or(false) && ports.monitor.health().time.isValid())
        send();
    else
        ports.monitor.refresh(send);
}

// A single refusal would tell a reader whether a user exists.
void showReport(const FindingPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const bool showsLogins = request.principal->rights.permits(Permission::Operate);
    ports.reporter.report([reply, showsLogins](NodeReport report) {
        if (!showsLogins)
            report.refusedLogins.clear();
        sendObject(reply, toJson(report));
    });
}

QString localAddressOf(const HttpServer& http)
{
    HostPort address = HostPort::parse(http.listeningAddress()).value_or(HostPort());
    if (const QHostAddress host(address.host); host == QHostAddress::AnyIPv4 || host == QHostAddress::AnyIPv6)
        address.host = u"127.0.0.1"_s;
    return address.toString();
}

template <bool isDismissed>
void setDismissed(const FindingPorts& ports, ApiRequest& request, const HttpReply& reply)
{
    const QString code = QString::fromUtf8(request.path.front().encoded);
    QStringList codes;
    for (const FindingCode each : dismissibleFindings)
        codes.append(textOf(each));
    if (!codes.contains(code))
        return reply.fail(Error{ErrorCode::Malformed,
                                u"Only these findings can be dismissed: %1."_s.arg(codes.join(u", "_s))});
    const auto change = [code](AlertSettings& settings) -> Result<void> {
        settings.dismissed.removeAll(code);
        if (isDismissed)
            settings.dismissed.append(code);
        settings.dismissed.sort();
        return {};
    };
    ports.settings.change(change, [&settings = ports.settings, reply](const Result<void>& stored) {
        if (stored)
            sendObject(reply, {{u"dismissed"_s, QJsonArray::fromStringList(settings.settings().dismissed)}});
        else
            reply.fail(stored.error());
    });
}

// The texts may come from another member, and the value of a label must need no escaping.
QByteArray findingLabel(const char* name, QString value)
{
    static const QRegularExpression unusual(u"[^A-Za-z0-9_.,:@-]"_s);
    return name + ("=\"" + value.replace(unusual, u"_"_s).toLatin1() + '"');
}

} // namespace

HealthServices::HealthServices(Ports ports)
    : m_ports(std::move(ports))
    , m_prober(
          m_ports.node.status(), [this] { return localAddressOf(m_ports.http); }, m_ports.tls,
          m_certificateWorker)
    , m_probeAnswers({.node = m_ports.node, .store = m_ports.store, .otherPorts = m_ports.otherPorts})
    , m_reporter({.node = m_ports.node.status(),
                  .clock = m_ports.clock,
                  .worker = m_diskWorker,
                  .prober = m_prober,
                  .complete = [this](NodeReport& report) { complete(report); },
                  .security = m_ports.security,
                  .dataFolder = m_ports.dataFolder})
    , m_requests(m_ports.tls, m_certificateWorker)
    , m_monitor(m_ports.node.status(), m_reporter, m_requests)
    , m_alerts(m_ports.node, m_ports.clock, m_ports.log, m_ports.dataFolder, m_ports.alertDelays)
    , m_history({.node = m_ports.node.status(),
                 .monitor = m_monitor,
                 .reporter = m_reporter,
                 .log = m_ports.log,
                 .dataFolder = m_ports.dataFolder})
{
    QObject::connect(&m_monitor, &HealthMonitor::checked, &m_monitor, [this] {
        m_alerts.takeRound({.findings = m_monitor.health().findings,
                            .leads = m_monitor.leads(),
                            .speaksForCluster = m_monitor.speaksForCluster()});
    });
    m_ports.http.add(alertRoutes(m_alerts));
    m_ports.http.add(m_history.routes());
    const FindingPorts used{.monitor = m_monitor, .reporter = m_reporter, .settings = m_alerts.settings()};
    m_ports.http.add({.routes = {{.path = route::findings.data(),
                                  .permission = Permission::Read,
                                  .handler = handledBy(showFindings, used),
                                  .parameters = {flagParameter(cachedParameter)}},
                                 {.path = route::report.data(),
                                  .permission = Permission::Read,
                                  .handler = handledBy(showReport, used)},
                                 {.method = HttpMethod::Put,
                                  .path = route::dismissedFinding.data(),
                                  .permission = Permission::Operate,
                                  .handler = handledBy(setDismissed<true>, used)},
                                 {.method = HttpMethod::Delete,
                                  .path = route::dismissedFinding.data(),
                                  .permission = Permission::Operate,
                                  .handler = handledBy(setDismissed<false>, used)},
                                 m_probeAnswers.route()}});
}

void HealthServices::complete(NodeReport& report)
{
    if (isDiskFull(report) && !report.fullMembers.contains(report.name))
        m_probeAnswers.commit();
    report.wasProbed = m_probeAnswers.wasProbed();
    report.refusedLogins = m_ports.access.logins().refusals();
    if (const UserDirectory* users = m_ports.access.directory().usable())
        report.expiringTokens = m_ports.access.logins().expiringTokens(*users);
    report.isUpgrading = m_ports.isUpgrading();
    const AlertSettings& settings = m_alerts.settings().settings();
    report.lacksAlerts = settings.targets.webhook.isEmpty() && settings.targets.heartbeat.isEmpty();
    report.dismissed = settings.dismissed;
    report.dismissedRevision = settings.dismissedRevision;
}

void HealthServices::start()
{
    m_monitor.start();
    m_reporter.report([](const NodeReport&) {}); // for the metrics
}

void HealthServices::writeMetrics(MetricWriter& to) const
{
    const QList<Finding>& findings = m_monitor.health().findings;
    to.begin("finding", MetricKind::Gauge, "1 for each finding that holds.");
    QByteArrayList written;
    for (const Finding& finding : findings) {
        const QByteArray labels = findingLabel("code", finding.code.text()) + ',' +
                                  findingLabel("severity", textOf(finding.severity)) + ',' +
                                  findingLabel("subject", finding.subjects.join(u','));
        if (!written.contains(labels))
            to.sample("finding", labels, 1);
        written.append(labels);
    }
    to.begin("findings", MetricKind::Gauge, "Findings that hold, by their severity.");
    for (const auto& severity : wordsOf<FindingSeverity>)
        to.sample("findings", findingLabel("severity", severity.word),
                  static_cast<double>(std::ranges::count(findings, severity.value, &Finding::severity)));
    to.begin("backup_verified_timestamp_seconds", MetricKind::Gauge,
             "When this node's server has made its last good backup.");
    if (const auto& server = m_reporter.server(); server && server->lastGoodBackup.isValid())
        to.sample("backup_verified_timestamp_seconds", {},
                  static_cast<double>(server->lastGoodBackup.toSecsSinceEpoch()));
    to.begin("backup_failed", MetricKind::Gauge, "1 if the last backup of this node's server has failed.");
    if (const auto& server = m_reporter.server())
        to.sample("backup_failed", {}, server->backup.hasFailed ? 1 : 0);
}

} // namespace ringmaster
