// SPDX-License-Identifier: GPL-3.0-or-later
// Remembers which logins a node has just refused, and when each access token was last used, for the node's
// report. Bounded, and only in memory. On the node's thread.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/protocol/health/node_report.h"
#include "nodecore/server/access/user_directory.h"

namespace ringmaster {

class LoginWatch {
public:
    // clock: must outlive the watch.
    explicit LoginWatch(const Clock& clock)
        : m_clock(clock)
    {}

    // Takes the user, the reason, the proof and the address, and does the counting.
    void noteRefusal(const RefusedLogins& refusal);
    // For a request for keys that the client may not make.
    void noteMissingRights(const Principal& client);
    // Returns where a connection writes the time of each use of a valid token.
    std::shared_ptr<WallTime> lastUseOf(AccessTokenId token);

    // These two also forget what has ended.
    QList<RefusedLogins> refusals();
    QList<ExpiringToken> expiringTokens(const UserDirectory& directory);

private:
    struct Run {
        RefusedLogins refusals;
        MonoTime first;
        MonoTime latest;
    };

    void forgetEndedRuns();

    const Clock& m_clock;
    std::vector<Run> m_runs;
    std::map<AccessTokenId, std::shared_ptr<WallTime>> m_lastUses;
};

} // namespace ringmaster
