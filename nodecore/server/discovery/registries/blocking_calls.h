// SPDX-License-Identifier: GPL-3.0-or-later
// A thread for calls that may block for a long time, such as those of ZooKeeper's library.
//
// Nobody ever waits for the thread, not even the destructor. So a job must own everything that it uses, and
// reaches the owner's thread only through a Mailbox.
#pragma once

#include <QObject>

#include <functional>
#include <memory>

namespace ringmaster {

class BlockingCalls {
    struct Shared;

public:
    using Job = std::function<void()>;

    // May be copied, and used on any thread at any time.
    class Mailbox {
    public:
        // Runs the function on the owner's thread, unless the BlockingCalls is destroyed before.
        void post(std::function<void()> function) const;

    private:
        friend class BlockingCalls;
        std::shared_ptr<Shared> m_shared;
    };

    BlockingCalls();
    // The thread ends after the jobs that it has been given.
    ~BlockingCalls();

    // Jobs run one after another, and are destroyed on the thread.
    void run(Job job);
    const Mailbox& mailbox() const { return m_mailbox; }

private:
    QObject m_receiver;
    Mailbox m_mailbox;
};

} // namespace ringmaster
