// SPDX-License-Identifier: GPL-3.0-or-later
// Suppresses repeated log lines. The first line is written at once; repeats are counted, and the latest one
// is written with the count after an interval that doubles each time. Pure: the caller passes the time.
//
// Two lines are repeats if they differ only in numbers ("12 MiB free"). A name with a digit (n3) is not a
// number. After a minute without repeats the next line is written at once again.
//
// A line about the state of a subject ("n2 is down") is written at once whenever the state differs from the
// subject's previous line ("n2 is alive"). So the last written line of a subject is always true.
#pragma once

#include "nodecore/base/env/log.h"

#include <QDateTime>
#include <QHash>
#include <QList>
#include <QString>

#include <chrono>

namespace ringmaster::cli {

struct LogLine {
    LogEntry entry;
    QDateTime at = {}; // when the event happened; the line may be written later
};

class RepeatedLines {
public:
    using Time = std::chrono::milliseconds; // of a monotonic clock

    static constexpr Time firstInterval{60'000};  // between written repeats; doubles
    static constexpr Time maxInterval{3'600'000}; // up to this
    static constexpr int maxRemembered = 64;

    struct Output {
        LogLine line;
        qint64 suppressed; // repeats that were not written since the previous output
    };
    // Records a line and returns what to write now, in order: nothing if the line is a repeat. When a state
    // changes, the suppressed repeats of the old state come first.
    QList<Output> take(Time now, const LogLine& line);
    // Returns the latest repeat of each suppressed line whose interval is over.
    QList<Output> due(Time now);

private:
    struct Seen {
        QString pattern;
        Time last; // when the latest line came, written or not
        Time written;
        Time interval = firstInterval; // until a repeat is written
        qint64 suppressed = 0;         // since `written`
        LogLine line = {};             // the latest suppressed line
    };
    static bool isDue(const Seen& seen, Time now);
    static void appendRepeat(Seen& seen, Time now, QList<Output>& to);
    void evictOldest(QList<Output>& to);

    QHash<QString, Seen> m_lines; // by subject, or by pattern for lines without a subject
};

} // namespace ringmaster::cli
