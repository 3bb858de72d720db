// SPDX-License-Identifier: GPL-3.0-or-later
// Waits for conditions and answers while a cluster of processes works.
#pragma once

#include "tests/support/answer_to.h" // IWYU pragma: export
#include "tests/support/patience.h"

#include <QDeadlineTimer>
#include <QEventLoop>
#include <QTimer>

#include <functional>

namespace ringmaster {

// Unlike QTest::qWaitFor(), this leaves the processor to the nodes.
inline bool comesTrue(const std::function<bool()>& condition)
{
    const QDeadlineTimer deadline(patienceMs);
    while (!condition()) {
        if (deadline.hasExpired())
            return false;
        QEventLoop loop;
        QTimer::singleShot(25, &loop, &QEventLoop::quit);
        loop.exec();
    }
    return true;
}

} // namespace ringmaster
