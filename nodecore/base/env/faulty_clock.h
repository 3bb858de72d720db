// SPDX-License-Identifier: GPL-3.0-or-later
// A Clock that shifts the wall time, as after a wrong manual setting or with a bad time server. The monotonic
// time is unchanged.
#pragma once

#include "nodecore/base/env/clock.h"

namespace ringmaster {

class FaultyClock final : public Clock {
public:
    // `under` must outlive this object.
    explicit FaultyClock(const Clock& under)
        : m_under(under)
    {}

    MonoTime now() const override { return m_under.now(); }
    WallTime wallNow() const override { return {m_under.wallNow().msSinceEpoch + m_offset.count()}; }

    // Difference from the underlying clock; 0: no fault.
    void setOffset(std::chrono::milliseconds offset) { m_offset = offset; }
    std::chrono::milliseconds offset() const { return m_offset; }

private:
    const Clock& m_under;
    std::chrono::milliseconds m_offset{0};
};

} // namespace ringmaster
