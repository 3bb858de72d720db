// SPDX-License-Identifier: GPL-3.0-or-later
// The port to time. The engine gets the time only from here.
#pragma once

#include "nodecore/base/types.h"

namespace ringmaster {

class Clock {
public:
    virtual ~Clock() = default;
    virtual MonoTime now() const = 0;
    // May jump in either direction; see WallTime for its use.
    virtual WallTime wallNow() const = 0;
};

} // namespace ringmaster
