// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/telemetry/name_lookup.h"

#include <netdb.h>
#include <system_error>
#include <thread>

namespace ringmaster {

namespace {

Result<QList<QHostAddress>> addressesOfName(const QByteArray& host)
{
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM; // one entry for each address
    addrinfo* found = nullptr;
    if (const int error = ::getaddrinfo(host.constData(), nullptr, &hints, &found); error != 0) {
        return failure(
            ErrorCode::Unavailable,
            QStringLiteral("the name cannot be resolved (%1)").arg(QString::fromUtf8(::gai_strerror(error))));
    }
    QList<QHostAddress> addresses;
    for (const addrinfo* each = found; each; each = each->ai_next)
        addresses.append(QHostAddress(each->ai_addr));
    ::freeaddrinfo(found);
    return addresses;
}

} // namespace

NameLookup lookUpName(const QString& host)
{
    const auto promise = std::make_shared<std::promise<Result<QList<QHostAddress>>>>();
    NameLookup lookup = promise->get_future();
    if (const QHostAddress numeric(host); !numeric.isNull()) {
        promise->set_value(QList<QHostAddress>{numeric});
        return lookup;
    }
    try {
        std::thread([promise, name = host.toUtf8()] { promise->set_value(addressesOfName(name)); }).detach();
    } catch (const std::system_error&) {
        promise->set_value(failure(ErrorCode::Unavailable, QStringLiteral("no thread can be started")));
    }
    return lookup;
}

} // namespace ringmaster
