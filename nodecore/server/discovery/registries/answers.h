// SPDX-License-Identifier: GPL-3.0-or-later
// Parses the bodies of etcd's and Consul's answers. Pure. An answer of the wrong shape is Malformed, and one
// with too many entries is TooLarge; a single invalid entry only counts as unreadable.
#pragma once

#include "nodecore/server/discovery/listing.h"

namespace ringmaster {

namespace etcd {

// /v3/auth/authenticate: returns the token.
[[nodiscard]] Result<QByteArray> parseToken(const QByteArray& body);
// /v3/lease/grant: returns the lease's id, a decimal number.
[[nodiscard]] Result<QString> parseGrant(const QByteArray& body);
// /v3/lease/keepalive: returns false if the lease has expired.
[[nodiscard]] Result<bool> parseKeepAlive(const QByteArray& body);
// /v3/kv/range of all keys that begin with `folder`: FOLDERfounder and FOLDERnodes/NAME. Skips other keys.
[[nodiscard]] Result<Listing> parseRange(const QByteArray& body, const QByteArray& folder);

} // namespace etcd

namespace consul {

// The key of a service's Meta whose value is the RegistryEntry.
inline constexpr QLatin1StringView entryKey{"ringmaster"};

struct Keys {
    std::optional<QByteArray> founderMark;
    QByteArray ring;
};

// /v1/kv/FOLDER?recurse: FOLDERfounder and FOLDERring. Skips other keys.
[[nodiscard]] Result<Keys> parseKeys(const QByteArray& body, const QString& folder);
// /v1/health/service/NAME. Skips instances with a critical check.
[[nodiscard]] Result<Listing> parseHealth(const QByteArray& body);

} // namespace consul

} // namespace ringmaster
