// SPDX-License-Identifier: GPL-3.0-or-later
// A log that nobody reads.
#pragma once

#include "nodecore/base/env/log.h"

namespace ringmaster {

class NoLog final : public Log {
public:
    void write(const LogEntry&) override {}
};

} // namespace ringmaster
