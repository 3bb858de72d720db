// SPDX-License-Identifier: GPL-3.0-or-later
// Limits how often each of many parties may do something: a burst, then one attempt for each interval. This
// is the generic cell rate algorithm (ITU-T I.371), which keeps one time for each party. A plain value.
#pragma once

#include "nodecore/base/types.h"

#include <QHash>

namespace ringmaster {

class AttemptLimiter {
public:
    // While this many parties have not recovered, all others are limited too.
    static constexpr qsizetype maxParties = 20'000;

    AttemptLimiter(int burst, Duration interval)
        : m_burst(burst)
        , m_interval(interval)
    {}

    bool allows(const QString& party, MonoTime now);
    // REQUIRES: allows() has returned true.
    void charge(const QString& party, MonoTime now);
    // Takes back one charge.
    void refund(const QString& party);
    // Charges the party and returns true if it is allowed.
    bool take(const QString& party, MonoTime now);

private:
    int m_burst;
    Duration m_interval;
    QHash<QString, MonoTime> m_recoveredAt;
    MonoTime m_nextSweep;
};

// Returns the party for a client's address: the address, or for IPv6 its /64, which one host can fill.
QString partyOfAddress(const QString& address);

} // namespace ringmaster
