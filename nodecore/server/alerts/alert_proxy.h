// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses the proxy for a URL of the alerts, from http_proxy, https_proxy and no_proxy in either case. Pure.
#pragma once

#include <QByteArray>
#include <QNetworkProxy>
#include <QProcessEnvironment>
#include <QUrl>

namespace ringmaster {

// serversFile: the text of /etc/environment, which systemd does not give to a service. A variable of the
// process comes first, even if it is empty. Returns NoProxy for a direct connection, and DefaultProxy if the
// variable names no proxy that Qt can use.
QNetworkProxy alertProxyFor(const QUrl& url, const QProcessEnvironment& process,
                            const QByteArray& serversFile);

} // namespace ringmaster
