// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/registries/address_lists.h"

#include "nodecore/io/stream/address.h"
#include "nodecore/io/stream/name_lookup.h"

#include <QTimer>

namespace ringmaster {

namespace {

Result<Listing> listingOfName(const HostPort& name, const HostAddresses& addresses)
{
    if (!addresses)
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("%1: %2 (in Kubernetes, the service needs publishNotReadyAddresses)")
                           .arg(name.host, addresses.error().message));
    QStringList version4;
    QStringList version6;
    for (const QHostAddress& address : *addresses)
        (address.protocol() == QAbstractSocket::IPv4Protocol ? version4 : version6)
            .append(HostPort{address.toString(), name.port}.toString());

    Listing listing;
    listing.addresses = version4.isEmpty() ? version6 : version4;
    listing.addresses->sort(); // name servers rotate their answers
    if (listing.size() > Listing::maxEntries)
        return tooManyEntries();
    return listing;
}

} // namespace

void StaticRegistry::renew(const Registration&, Listed done)
{
    QTimer::singleShot(0, &m_context, [this, done = std::move(done)] { done(m_listing); });
}

void DnsRegistry::renew(const Registration&, Listed done)
{
    const HostPort name = *HostPort::parse(m_nameAndPort);
    lookUpName(name.host, &m_context, [name, done = std::move(done)](const HostAddresses& addresses) {
        done(listingOfName(name, addresses));
    });
}

} // namespace ringmaster
