// SPDX-License-Identifier: GPL-3.0-or-later
// The address that a node tells others, which it must know before its listener exists.
#pragma once

#include "nodecore/io/stream/address.h"
#include "nodecore/io/stream/reserved_port.h"

namespace ringmaster {

// Parses the address. If its port is 0, chooses a free one, which `reserved` keeps until the listener starts.
[[nodiscard]] Result<HostPort> takePort(const QString& wanted, std::optional<ReservedPort>& reserved);

bool isLoopbackHost(const QString& host);

// advertisedHost: empty means the listening host, or the machine's name for a wildcard.
QString announcedAddress(const HostPort& listening, const QString& advertisedHost);

struct AnnouncedHttp {
    QString listeningHost;
    QString announcedHost;
};
// The same for a further port for clients. Prefers the host that is announced for HTTP if that host leads to
// this port too, because clients know it, and the node's certificate names it.
QString announcedBesideHttp(const HostPort& listening, const AnnouncedHttp& http,
                            const QString& advertisedHost);

} // namespace ringmaster
