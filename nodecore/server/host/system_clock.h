// SPDX-License-Identifier: GPL-3.0-or-later
// The Clock of a real node: the operating system's monotonic and wall clocks.
#pragma once

#include "nodecore/base/env/clock.h"

namespace ringmaster {

// May be used on any thread.
class SystemClock final : public Clock {
public:
    MonoTime now() const override;
    WallTime wallNow() const override;
};

} // namespace ringmaster
