// SPDX-License-Identifier: GPL-3.0-or-later
// How long a finding must hold before its alert begins, and be gone before the alert ends.
#pragma once

#include <chrono>

namespace ringmaster {

struct AlertDelays {
    // A restart takes less. Gaps that are shorter than endsAfter do not reset this time. An open alert
    // becomes critical after a third of it.
    std::chrono::seconds beginsAfter{45};
    std::chrono::seconds endsAfter{30};
};

} // namespace ringmaster
