// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/httpclient/node_request.h"

namespace ringmaster {

bool isNodeUrl(const QUrl& url)
{
    return url.isValid() && !url.host().isEmpty() && (usesTls(url) || url.scheme() == QLatin1String("http"));
}

QUrl originOf(const QUrl& url)
{
    QUrl origin;
    origin.setScheme(url.scheme());
    origin.setHost(url.host());
    origin.setPort(url.port(usesTls(url) ? 443 : 80));
    return origin;
}

QByteArray NodeRequest::serialised(const QByteArray& host, const QByteArray& authorization) const
{
    QByteArray wire;
    wire.reserve(160 + authorization.size() + target.size() + body.size());
    wire.append(method).append(' ').append(target).append(" HTTP/1.1\r\nHost: ").append(host).append("\r\n");
    if (!authorization.isEmpty())
        wire.append("Authorization: ").append(authorization).append("\r\n");
    for (const auto& [name, value] : headers)
        wire.append(name).append(": ").append(value).append("\r\n");
    if (method != "GET")
        wire.append("Content-Length: ").append(QByteArray::number(body.size())).append("\r\n");
    wire.append("\r\n").append(body);
    return wire;
}

} // namespace ringmaster
