// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/node_addresses.h"

#include "nodecore/io/stream/address.h"

#include <QHostAddress>
#include <QHostInfo>
#include <QRegularExpression>

namespace ringmaster {

using namespace Qt::StringLiterals;

bool mayHaveAddress(const ServerStatus& server, const QString& address)
{
    const QHostAddress wanted(address);
    // A server does not list these.
    if (server.addresses.isEmpty() || wanted.isLoopback() || wanted.isLinkLocal())
        return true;
    const auto isWanted = [&wanted](const QString& own) { return QHostAddress(own) == wanted; };
    return isWanted(server.reachedAt) || std::ranges::any_of(server.addresses, isWanted);
}

bool hasLostAddress(const NodeRecord& node, const ServerStatus& server)
{
    const bool hasPeerHost = node.peerHost.isEmpty() || mayHaveAddress(server, node.peerHost);
    return server.answers && !(mayHaveAddress(server, node.address) && hasPeerHost);
}

QString successorOfAddress(const QString& lost, const ServerStatus& server)
{
    const QHostAddress old(lost);
    const bool isV4 = old.protocol() == QAbstractSocket::IPv4Protocol;
    for (const int prefixBits : isV4 ? QList{24, 16} : QList{64, 48}) {
        for (const QString& own : QStringList{server.reachedAt} + server.addresses) {
            if (QHostAddress(own).isInSubnet(old, prefixBits))
                return QHostAddress(own).toString();
        }
    }
    return {};
}

bool isPublicAddress(const QString& address)
{
    const QHostAddress host(address);
    const QStringList privateNetworks{u"10.0.0.0/8"_s, u"100.64.0.0/10"_s, u"172.16.0.0/12"_s,
                                      u"192.168.0.0/16"_s, u"fc00::/7"_s};
    return host.isGlobal() && std::ranges::none_of(privateNetworks, [&host](const QString& network) {
               return host.isInSubnet(QHostAddress::parseSubnet(network));
           });
}

bool listensElsewhere(const NodeRecord& node, const ProcessStatus& process)
{
    const QStringList wanted{u"--http="_s +
                                 HostPort{node.address, static_cast<quint16>(node.httpPort)}.toString(),
                             u"--peer="_s + node.peerAddress()};
    return std::ranges::any_of(process.endpoints,
                               [&wanted](const QString& used) { return !wanted.contains(used); });
}

bool isHostName(const QString& text)
{
    static const QRegularExpression name(
        uR"(\A(?:[A-Za-z0-9][A-Za-z0-9-]{0,62}\.){0,20}[A-Za-z][A-Za-z0-9-]{0,62}\z)"_s);
    return name.match(text).hasMatch();
}

QString numericAddressOf(const QString& typed, const ServerStatus& server)
{
    if (!isHostName(typed))
        return typed;
    for (const QHostAddress& found : QHostInfo::fromName(typed).addresses()) {
        if (found.toString() == server.reachedAt || server.addresses.contains(found.toString()))
            return found.toString();
    }
    return {};
}

} // namespace ringmaster
