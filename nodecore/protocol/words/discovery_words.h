// SPDX-License-Identifier: GPL-3.0-or-later
// The state of service discovery: the object `discovery` of /api/v1/stats.
#pragma once

#include <QString>

namespace ringmaster {

struct DiscoveryStats {
    QString registry;  // its kind, such as "etcd"
    bool isUp = false; // the last exchange with the registry succeeded
    QString problem;   // why the last exchange failed
    quint64 failures = 0;
    int listed = 0;    // entries in the registry's last valid answer
    int ignored = 0;   // of these, the entries that this node does not use
    QString complaint; // why it does not use them
    QString waitsFor;  // why a new node has neither joined nor founded a cluster yet

    static constexpr QLatin1StringView objectName{"discovery"};
    static constexpr QLatin1StringView registryField{"registry"};
    static constexpr QLatin1StringView upField{"up"};
    static constexpr QLatin1StringView problemField{"problem"};
    static constexpr QLatin1StringView failuresField{"failures"};
    static constexpr QLatin1StringView listedField{"listed"};
    static constexpr QLatin1StringView ignoredField{"ignored"};
    static constexpr QLatin1StringView complaintField{"ignored_because"};
    static constexpr QLatin1StringView waitsField{"waits_for"};
};

} // namespace ringmaster
