// SPDX-License-Identifier: GPL-3.0-or-later
// The last lines of a node's log, in memory, for GET /api/v1/log. Bounded in the number and the length of
// lines. Thread-safe, because Qt's own messages come from any thread.
#pragma once

#include "nodecore/base/env/log.h"

#include <deque>
#include <mutex>
#include <vector>

namespace ringmaster {

class RecentLog {
public:
    static constexpr size_t maxLines = 1000;
    static constexpr qsizetype maxLineLength = 2000;

    struct Line {
        qint64 atMs = 0; // since 1970
        Severity severity = Severity::Info;
        QString text; // made by lineOf()
    };
    // How far a reader has read.
    struct Cursor {
        quint64 run = 0;
        quint64 linesRead = 0; // since the start of the run
    };
    struct Page {
        std::vector<Line> lines; // the oldest first
        quint64 dropped = 0;     // lines after the cursor that are no longer kept
        Cursor next;
    };

    // run: a random number that tells this start of the node from earlier ones.
    explicit RecentLog(quint64 run)
        : m_run(run)
    {}

    void append(Line line);
    // Returns the kept lines after the cursor. A cursor of another run stands for the start of this run.
    Page linesAfter(Cursor cursor) const;

private:
    const quint64 m_run;
    mutable std::mutex m_mutex; // guards the members below
    std::deque<Line> m_lines;
    quint64 m_written = 0;
};

} // namespace ringmaster
