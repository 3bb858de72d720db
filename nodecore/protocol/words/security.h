// SPDX-License-Identifier: GPL-3.0-or-later
// How a node protects its doors: the object `security` of /api/v1/stats.
#pragma once

#include <QLatin1StringView>

#include <chrono>

namespace ringmaster {

struct NodeSecurity {
    bool tls = false;
    bool insecure = false;         // the node was started with --insecure
    qint64 certificateExpires = 0; // in seconds since 1970; 0 without TLS

    // A node and its clients warn from this long before the expiry.
    static constexpr std::chrono::seconds warningTime = std::chrono::days(14);
    // Also true after the expiry. now: in seconds since 1970.
    bool expiresSoon(qint64 now) const { return tls && certificateExpires - now <= warningTime.count(); }

    static constexpr QLatin1StringView objectName{"security"};

    static void fields(auto& json, auto& security)
    {
        json("tls", security.tls);
        json("insecure", security.insecure);
        json("certificate_expires", security.certificateExpires);
    }

    friend bool operator==(const NodeSecurity&, const NodeSecurity&) = default;
};

} // namespace ringmaster
