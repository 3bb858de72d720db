// SPDX-License-Identifier: GPL-3.0-or-later
// The tunables of the sheet file; see README.md.
#pragma once

#include <QtGlobal>

#include <chrono>

namespace ringmaster::sheets {

struct SheetOptions {
    // Sheets of 4 KiB in the file. They must hold the journal of two folds, or commits go to the main
    // database.
    size_t count = 10240;
    // At most this many sheets are committed but not yet known to the writer. More lets commits outlast a
    // longer checkpoint, and costs memory and reserved space. A longer row goes to the main database.
    size_t mostBacklog = 1280;
    // The file is created when this much is written within loadWindow, and removed when that has not happened
    // for keepAtFirst. If the load then returns within keepFor, the next file is kept that long instead,
    // because creating a file writes all of it.
    qsizetype createAtBytes = qsizetype{1} << 20;
    static constexpr std::chrono::seconds loadWindow{10};
    static constexpr std::chrono::seconds keepAtFirst = 2 * loadWindow;
    std::chrono::seconds keepFor{600};
    // If false, or if the store has no thread, the writer also commits to sheets. All disk calls then come in
    // a fixed order, for tests.
    bool hasThread = true;

    // A fold begins at this many sheets. The rest is for the commits during the fold.
    size_t sheetsPerFold() const { return 1 + count * 9 / 20; }
};

} // namespace ringmaster::sheets
