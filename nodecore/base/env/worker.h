// SPDX-License-Identifier: GPL-3.0-or-later
// The port to another thread, for computations that would block the node's thread for too long. Simulators
// and tests run them at once.
#pragma once

#include <functional>

namespace ringmaster {

class Worker {
public:
    virtual ~Worker() = default;

    // Runs `work` on the other thread, one call after another, and then `done` on the caller's thread, from
    // its event loop or before run() returns. `work` may use only values that it owns. Once the worker is
    // destroyed, neither runs any more.
    virtual void run(std::function<void()> work, std::function<void()> done) = 0;
};

class ImmediateWorker final : public Worker {
public:
    void run(std::function<void()> work, std::function<void()> done) override
    {
        work();
        done();
    }
};

} // namespace ringmaster
