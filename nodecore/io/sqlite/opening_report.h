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
        MachineFailure,
        MissingLog,   // the store was not closed, but SQLite's log is gone
        BrokenSheets, // see sheets::Recovery::mayHaveLost
        LostWrites,   // the commit mark shows a loss, or the store was rebuilt
        Inherited,    // a sync has failed, or an earlier opening had a doubt and stored no new actor
    };

    quint64 replayedChanges = 0; // from the journal, which closing folds unless the disk is full
    Doubt doubt = Doubt::None;
    bool hasLostWrites = false; // the doubt is a certainty
};

// Returns no entry if there is nothing to tell.
std::vector<LogEntry> logEntriesOf(const OpeningReport& report);

} // namespace ringmaster
