// SPDX-License-Identifier: GPL-3.0-or-later
// The deadline of a request between nodes.
#pragma once

#include <QtGlobal>

namespace ringmaster::wire {

// The time that the sender still waits, in milliseconds, rounded up, counted from sentAtMs. That is a value
// of the sender's monotonic clock and can only be compared with those of its other requests
// (request/lateness.h). A receiver refuses overdue requests.
struct Budget {
    quint32 ms = 0;
    quint64 sentAtMs = 0;
    friend bool operator==(Budget, Budget) = default;
};

} // namespace ringmaster::wire
