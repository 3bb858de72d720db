// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/alert_proxy.h"

#include <QHostAddress>
#include <QRegularExpression>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString proxyVariable(const QString& name, const QProcessEnvironment& process, const QByteArray& serversFile)
{
    static const QRegularExpression assignment(uR"(^[ \t]*(?:export[ \t]+)?(\w+)=["']?([^"'#\r\n]*))"_s,
                                               QRegularExpression::MultilineOption);
    QProcessEnvironment server;
    for (const QRegularExpressionMatch& line : assignment.globalMatch(QString::fromUtf8(serversFile)))
        server.insert(line.captured(1), line.captured(2));
    for (const QProcessEnvironment& variables : {process, server}) {
        if (variables.contains(name) || variables.contains(name.toUpper()))
            return variables.value(name, variables.value(name.toUpper())).trimmed();
    }
    return {};
}

// entry: "*", an address, a subnet, or a domain with all names below it. An address or a domain may have a
// port.
bool exemptsFromProxy(QString entry, const QUrl& url)
{
    const QString port = u":%1"_s.arg(url.port(url.scheme() == "https"_L1 ? 443 : 80));
    if (entry.endsWith(port) && QHostAddress(entry).isNull())
        entry.chop(port.size());
    entry.remove(u'[').remove(u']');
    if (entry == "*"_L1)
        return true;
    if (const QHostAddress address(url.host()); !address.isNull())
        return address.isInSubnet(QHostAddress::parseSubnet(entry));
    static const QRegularExpression wildcard(uR"(^\*?\.)"_s);
    return QString(u'.' + url.host()).endsWith(u'.' + entry.remove(wildcard), Qt::CaseInsensitive);
}

} // namespace

QNetworkProxy alertProxyFor(const QUrl& url, const QProcessEnvironment& process,
                            const QByteArray& serversFile)
{
    const QString named = proxyVariable(url.scheme() + u"_proxy"_s, process, serversFile);
    const QStringList exempt = proxyVariable(u"no_proxy"_s, process, serversFile)
                                   .replace(u',', u' ')
                                   .split(u' ', Qt::SkipEmptyParts);
    if (named.isEmpty() || url.host() == "localhost"_L1 || QHostAddress(url.host()).isLoopback() ||
        std::ranges::any_of(exempt, [&url](const QString& entry) { return exemptsFromProxy(entry, url); }))
        return QNetworkProxy::NoProxy;
    const QUrl proxy(named.contains("://"_L1) ? named : QString(u"http://"_s + named));
    const bool isSocks = proxy.scheme().startsWith("socks5"_L1);
    if (proxy.host().isEmpty() || (!isSocks && proxy.scheme() != "http"_L1))
        return QNetworkProxy::DefaultProxy;
    return {isSocks ? QNetworkProxy::Socks5Proxy : QNetworkProxy::HttpProxy, proxy.host(),
            static_cast<quint16>(proxy.port(isSocks ? 1080 : 80)), proxy.userName(), proxy.password()};
}

} // namespace ringmaster
