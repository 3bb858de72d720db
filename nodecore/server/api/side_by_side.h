// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the parts of a request for several keys, a limited number at a time.
#pragma once

#include <functional>
#include <memory>

namespace ringmaster {

// Calls one(i, finished) for i from 0 to count - 1 in this order, with at most `most` calls unfinished, and
// then done(). `finished` may be called before the call returns.
void runSideBySide(size_t count, size_t most,
                   std::function<void(size_t i, std::function<void()> finished)> one,
                   std::function<void()> done);

} // namespace ringmaster
