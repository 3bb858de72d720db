// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/stream/turn_end.h"

#include <QAbstractEventDispatcher>

namespace ringmaster {

TurnEnd::TurnEnd(std::function<void()> action, QObject* parent)
    : QObject(parent)
{
    const auto* dispatcher = QAbstractEventDispatcher::instance();
    Q_ASSERT(dispatcher);
    // Both signals are needed: after posted events only aboutToBlock is emitted, and a loop that never waits
    // (because it polls, or always has posted events) emits only awake.
    connect(dispatcher, &QAbstractEventDispatcher::aboutToBlock, this, action);
    connect(dispatcher, &QAbstractEventDispatcher::awake, this, action);
}

} // namespace ringmaster
