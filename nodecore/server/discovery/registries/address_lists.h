// SPDX-License-Identifier: GPL-3.0-or-later
// The registries that only list peer addresses: a fixed list, and the addresses of a DNS name.
#pragma once

#include "nodecore/server/discovery/registry.h"

#include <QObject>

namespace ringmaster {

class StaticRegistry final : public Registry {
public:
    explicit StaticRegistry(QStringList addresses) { m_listing.addresses = std::move(addresses); }

    void renew(const Registration& registration, Listed done) override;

private:
    Listing m_listing;
    QObject m_context;
};

// Lists the name's IPv4 addresses, or its IPv6 addresses if it has no others, so that no node is listed
// twice.
class DnsRegistry final : public Registry {
public:
    // REQUIRES: isDialable(nameAndPort)
    explicit DnsRegistry(QString nameAndPort)
        : m_nameAndPort(std::move(nameAndPort))
    {}

    void renew(const Registration& registration, Listed done) override;

private:
    QString m_nameAndPort;
    QObject m_context;
};

} // namespace ringmaster
