// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/options/telemetry_options.h"

#include "app/ringnode/options/tls_plugin.h"

#include <QRegularExpression>
#include <QSslCertificate>

namespace ringmaster::cli {

namespace {

bool isGraphitePath(const QString& text)
{
    static const QRegularExpression path(QStringLiteral(R"(\A[\w-]+(\.[\w-]+)*\z)"));
    return text.size() <= 200 && path.match(text).hasMatch();
}

void readGraphite(ValueReader& from, TelemetryOptions& to)
{
    const QString graphite = QStringLiteral("graphite");
    const QString prefix = QStringLiteral("graphite-prefix");
    const QString interval = QStringLiteral("graphite-interval");
    for (const QString& option : {prefix, interval}) {
        if (from.has(option) && !from.has(graphite))
            from.fail(option, QStringLiteral("has no effect without --graphite."));
    }
    if (!from.has(graphite))
        return;
    const auto address = HostPort::parse(from.text(graphite));
    if (!address || address->port == 0)
        return from.fail(graphite,
                         QStringLiteral("\"%1\" is not the address of carbon, such as 127.0.0.1:2003.")
                             .arg(from.text(graphite).left(100)));
    to.graphite = Destination{Destination::Protocol::Tcp, *address};
    to.graphitePrefix =
        from.checked(prefix, {}, isGraphitePath, QStringLiteral("a path of Graphite, such as shop.db.n1."))
            .toUtf8();
    to.graphiteInterval =
        from.duration(interval, to.graphiteInterval, std::chrono::seconds(1), std::chrono::days(1));
}

void readSyslog(ValueReader& from, const std::function<Result<QString>(const QString&)>& readFile,
                TelemetryOptions& to)
{
    const QString syslog = QStringLiteral("syslog");
    const QString authorities = QStringLiteral("syslog-ca");
    if (from.has(syslog)) {
        const auto destination = parseSyslogDestination(from.text(syslog));
        if (!destination)
            return from.fail(syslog, destination.error().message);
        if (destination->protocol == Destination::Protocol::Tls && !requireTlsPlugin(from, syslog))
            return;
        to.syslog = *destination;
    }
    if (!from.has(authorities))
        return;
    if (!to.syslog || to.syslog->protocol != Destination::Protocol::Tls)
        return from.fail(authorities, QStringLiteral("has no effect without --syslog tls://HOST:PORT."));
    const auto content = readFile(from.text(authorities));
    if (!content)
        return from.fail(authorities, content.error().message);
    to.syslog->authorities = content->toUtf8();
    if (QSslCertificate::fromData(to.syslog->authorities).isEmpty())
        from.fail(authorities,
                  QStringLiteral("%1 contains no certificate in PEM format.").arg(from.text(authorities)));
}

} // namespace

TelemetryOptions readTelemetry(ValueReader& from,
                               const std::function<Result<QString>(const QString&)>& readFile)
{
    TelemetryOptions options;
    readGraphite(from, options);
    readSyslog(from, readFile, options);
    return options;
}

} // namespace ringmaster::cli
