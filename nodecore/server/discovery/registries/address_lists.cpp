// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/registries/address_lists.h"

#include "nodecore/io/stream/address.h"

#include <QTimer>

#include <netdb.h>

namespace ringmaster {

namespace {

// Blocks. QHostInfo would answer from its cache for a minute, whatever the records' TTL is.
Result<Listing> resolveAll(const HostPort& name)
{
    addrinfo hints{};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* first = nullptr;
    if (const int code = ::getaddrinfo(name.host.toLatin1().constData(), nullptr, &hints, &first); code != 0)
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("%1: %2 (in Kubernetes, the service needs publishNotReadyAddresses)")
                           .arg(name.host, QString::fromLocal8Bit(::gai_strerror(code))));
    QStringList version4;
    QStringList version6;
    for (const addrinfo* each = first; each != nullptr; each = each->ai_next)
        (each->ai_family == AF_INET ? version4 : version6)
            .append(HostPort{QHostAddress(each->ai_addr).toString(), name.port}.toString());
    ::freeaddrinfo(first);

    Listing listing;
    listing.addresses = version4.isEmpty() ? version6 : version4;
    listing.addresses->removeDuplicates();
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
    m_calls.run(
        [name = *HostPort::parse(m_nameAndPort), mailbox = m_calls.mailbox(), done = std::move(done)] {
            mailbox.post([done, listing = resolveAll(name)] { done(listing); });
        });
}

} // namespace ringmaster
