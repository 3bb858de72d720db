// SPDX-License-Identifier: GPL-3.0-or-later
// Takes groups from the mailbox, and lets each grow for a moment.
//
// A commit costs as much processor time as dozens of its records. Clients that have shared a commit get their
// answers together, and tend to write again together. So a group waits until it is as large as the last one,
// but only for a short time, which counts from the start of the last commit. Neither a client that writes one
// key at a time nor a slow disk ever waits.
#pragma once

#include "nodecore/io/sqlite/mailbox.h"

#include <algorithm>

namespace ringmaster {

class CommitPacer {
public:
    static constexpr int enoughObjects = 24; // to wait for more would leave other nodes idle
    // About the time in which an answered client writes again. More raises the latency of independent
    // clients.
    static constexpr std::chrono::microseconds longestWait{1500};

    // Returns the goal for the group that follows a commit of this many objects.
    static Mailbox::Goal goalAfter(int objects, std::chrono::steady_clock::time_point began)
    {
        return {.objects = objects > 1 ? std::min(objects, enoughObjects) : 0, .until = began + longestWait};
    }

    // Lets the next group grow, and then calls Mailbox::take().
    Mailbox::Taken take(Mailbox& mailbox, std::optional<std::chrono::milliseconds> atMost)
    {
        mailbox.await(m_goal);
        Mailbox::Taken taken = mailbox.take(atMost);
        m_goal = goalAfter(taken.objects, std::chrono::steady_clock::now());
        return taken;
    }

private:
    Mailbox::Goal m_goal;
};

} // namespace ringmaster
