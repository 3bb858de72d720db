// SPDX-License-Identifier: GPL-3.0-or-later
// Takes groups from the mailbox at the pace that a CommitPacer sets. Belongs to the thread that creates it.
#pragma once

#include "nodecore/io/os/crowding.h"
#include "nodecore/io/sqlite/mailbox.h"

namespace ringmaster {

class PacedQueue {
public:
    // The mailbox must outlive this object.
    explicit PacedQueue(Mailbox& mailbox)
        : m_mailbox(mailbox)
    {}

    // Lets the next group grow, and then calls Mailbox::take().
    Mailbox::Taken take(std::optional<std::chrono::milliseconds> atMost)
    {
        m_mailbox.await(m_pacer.goal());
        Mailbox::Taken taken = m_mailbox.take(atMost);
        const auto now = CommitPacer::Time::clock::now();
        m_pacer.commitBegins(taken.objects, now, m_crowding.at(now));
        return taken;
    }

private:
    Mailbox& m_mailbox;
    CommitPacer m_pacer;
    Crowding m_crowding;
};

} // namespace ringmaster
