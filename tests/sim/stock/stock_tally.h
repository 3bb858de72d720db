// SPDX-License-Identifier: GPL-3.0-or-later
// The verdicts on the clients that behave like stock ones.
#pragma once

#include <QtGlobal>

namespace ringmaster::sim {

struct StockTally {
    quint64 exact = 0;    // logins that end as the last acknowledged command said
    quint64 doubtful = 0; // logins that end as a later command without an answer said, or near their expiry
    quint64 excused = 0;  // logins that end otherwise, for a reason that login_judge.h names
    quint64 won = 0;      // conditions that were met
    quint64 lost = 0;     // conditions that were not met
    quint64 givenUp = 0;  // commands for which a client has stopped waiting

    void add(const StockTally& other)
    {
        exact += other.exact;
        doubtful += other.doubtful;
        excused += other.excused;
        won += other.won;
        lost += other.lost;
        givenUp += other.givenUp;
    }
};

} // namespace ringmaster::sim
