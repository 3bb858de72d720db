// SPDX-License-Identifier: GPL-3.0-or-later
// What a store on disk has done since it was opened. Plain values.
#pragma once

#include <QtGlobal>

namespace ringmaster {

struct StoreCounters {
    quint64 batches = 0;       // durable ones
    quint64 commits = 0;       // one per group
    quint64 folds = 0;         // complete ones
    quint64 diskReads = 0;     // of single records
    quint64 vainReads = 0;     // of these, found nothing
    quint64 parallelReads = 0; // of these, made by reader threads
    quint64 savedReads = 0;    // the filter knew that there is nothing
    quint64 filterBytes = 0;   // memory of the filter
    quint64 sheetsWritten = 0; // see sheets/committer.h
    quint64 rebuilds = 0;      // in this process, before this store was opened; its owner counts them
};

} // namespace ringmaster
