// SPDX-License-Identifier: GPL-3.0-or-later
// Runs an action at the end of each turn of this thread's event loop. Cheaper than a posted event.
//
// The action runs before the loop waits, and again after it has woken up. So it runs after all posted events,
// socket notifications and timers before the loop sleeps. It does not run while the loop is idle.
#pragma once

#include <QObject>

#include <functional>

namespace ringmaster {

class TurnEnd : public QObject {
    Q_OBJECT
public:
    // action: must be cheap if there is nothing to do. The thread's event loop must already exist
    // (QCoreApplication in the main thread).
    explicit TurnEnd(std::function<void()> action, QObject* parent = nullptr);
};

} // namespace ringmaster
