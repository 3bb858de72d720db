// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/announced_address.h"

#include <QHostAddress>
#include <QSysInfo>

namespace ringmaster {

Result<HostPort> takePort(const QString& wanted, std::optional<ReservedPort>& reserved)
{
    auto address = HostPort::parse(wanted);
    if (!address || address->port != 0)
        return address;
    const auto resolved = address->resolved();
    if (!resolved)
        return std::unexpected(resolved.error());
    auto port = ReservedPort::on(*resolved);
    if (!port)
        return std::unexpected(port.error());
    address->port = port->port();
    reserved.emplace(std::move(*port));
    return address;
}

namespace {

bool isWildcardHost(const QString& host)
{
    const QHostAddress numeric(host);
    return numeric == QHostAddress::AnyIPv4 || numeric == QHostAddress::AnyIPv6;
}

} // namespace

bool isLoopbackHost(const QString& host)
{
    return host == u"localhost" || QHostAddress(host).isLoopback();
}

QString announcedAddress(const HostPort& listening, const QString& advertisedHost)
{
    QString announcedHost = isWildcardHost(listening.host) ? QSysInfo::machineHostName() : listening.host;
    if (!advertisedHost.isEmpty())
        announcedHost = advertisedHost;
    return HostPort{announcedHost, listening.port}.toString();
}

QString announcedBesideHttp(const HostPort& listening, const AnnouncedHttp& http,
                            const QString& advertisedHost)
{
    if (listening.host == http.listeningHost ||
        (isWildcardHost(listening.host) && !isLoopbackHost(http.announcedHost)))
        return announcedAddress(listening, http.announcedHost);
    return announcedAddress(listening, isLoopbackHost(listening.host) ? QString() : advertisedHost);
}

} // namespace ringmaster
