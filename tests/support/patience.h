// SPDX-License-Identifier: GPL-3.0-or-later
// The one deadline of all waits in tests. Every suite gets this header through its precompiled headers.
#pragma once

#include <QDeadlineTimer>
#include <QTest>

#include <utility>

namespace ringmaster {

// Only a test that fails waits this long, so the time can suit the busiest machine.
inline constexpr int patienceMs = 120'000;

// The state of one QTRY_ macro.
struct TryPauses {
    QDeadlineTimer deadline;
    int nextMs = 0;
    bool hasGivenUp = false;

    // Returns false if the wait is over.
    bool pause()
    {
        hasGivenUp = deadline.hasExpired() || (QTest::runningTest() && QTest::currentTestFailed());
        if (!hasGivenUp)
            QTest::qWait(std::exchange(nextMs, 50));
        return !hasGivenUp;
    }
};

} // namespace ringmaster

// Qt's own macros give up after five seconds.
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, ::ringmaster::patienceMs)
#define QTRY_VERIFY2(condition, text) QTRY_VERIFY2_WITH_TIMEOUT(condition, text, ::ringmaster::patienceMs)
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, ::ringmaster::patienceMs)

// Qt evaluates a condition three more times after it has come true. That repeats its requests, and fails if a
// member is suspect for a moment. Here the first success counts: "break" skips the check in Qt's macro.
#undef QTRY_IMPL
#define QTRY_IMPL(condition, timeoutMs)                                                                      \
    ::ringmaster::TryPauses tryPauses{.deadline = QDeadlineTimer(timeoutMs)};                                \
    while (!(condition) && tryPauses.pause()) {                                                              \
    }                                                                                                        \
    if (!tryPauses.hasGivenUp)                                                                               \
        break;
