// SPDX-License-Identifier: GPL-3.0-or-later
// What a store found when it was opened, and how the log tells an operator of it.
#pragma once

#include "nodecore/base/env/log.h"

#include <vector>

namespace ringmaster {

struct OpeningReport {
    // Why acknowledged writes may be missing; see Store::holdsAllAcknowledged().
    enum class Doubt {
        None,
        MachineFailure, // also a failed sync, or a doubt of an earlier opening that stored no new actor
        MissingLog,     // SQLite's log was removed after a crash
        BrokenSheets,   // see sheets::Recovery::mayHaveLost
    };

    quint64 replayedChanges = 0; // from the journal, which a clean stop leaves empty
    Doubt doubt = Doubt::None;
};

// Returns no entry after a clean stop.
std::vector<LogEntry> logEntriesOf(const OpeningReport& report);

} // namespace ringmaster
