// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/telemetry/destination.h"

#include <QStringList>

namespace ringmaster {

namespace {

// In the order of Destination::Protocol.
const QStringList& protocolPrefixes()
{
    static const QStringList prefixes{QStringLiteral("udp://"), QStringLiteral("tcp://"),
                                      QStringLiteral("tls://")};
    return prefixes;
}

} // namespace

QString Destination::toString() const
{
    return protocolPrefixes().at(static_cast<int>(protocol)) + address.toString();
}

Result<Destination> parseSyslogDestination(const QString& text)
{
    auto protocol = Destination::Protocol::Udp;
    QString rest = text;
    for (int i = 0; i < protocolPrefixes().size(); ++i) {
        if (text.startsWith(protocolPrefixes().at(i))) {
            protocol = static_cast<Destination::Protocol>(i);
            rest = text.mid(protocolPrefixes().at(i).size());
        }
    }
    if (!rest.contains(u':') || rest.endsWith(u']'))
        rest += protocol == Destination::Protocol::Tls ? QLatin1String(":6514") : QLatin1String(":514");
    const auto address = HostPort::parse(rest);
    if (!address || address->port == 0) {
        return failure(
            ErrorCode::Malformed,
            QStringLiteral("\"%1\" is not a syslog server. Write udp://HOST:PORT, tcp://HOST:PORT or "
                           "tls://HOST:PORT.")
                .arg(text.left(100)));
    }
    return Destination{protocol, *address};
}

} // namespace ringmaster
