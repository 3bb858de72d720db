// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/side_by_side.h"

namespace ringmaster {

namespace {

struct Run : std::enable_shared_from_this<Run> {
    size_t count = 0;
    size_t most = 1;
    std::function<void(size_t, std::function<void()>)> one;
    std::function<void()> done;
    size_t next = 0;
    size_t running = 0;
    bool isStarting = false; // a call that finishes at once must not recurse

    void go()
    {
        if (isStarting)
            return;
        isStarting = true;
        while (next < count && running < most) {
            ++running;
            one(next++, [self = shared_from_this()] {
                --self->running;
                self->go();
            });
        }
        isStarting = false;
        if (next == count && running == 0)
            std::exchange(done, [] {})();
    }
};

} // namespace

void runSideBySide(size_t count, size_t most,
                   std::function<void(size_t i, std::function<void()> finished)> one,
                   std::function<void()> done)
{
    const auto run = std::make_shared<Run>();
    run->count = count;
    run->most = most;
    run->one = std::move(one);
    run->done = std::move(done);
    run->go();
}

} // namespace ringmaster
