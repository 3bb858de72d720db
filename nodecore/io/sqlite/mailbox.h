// SPDX-License-Identifier: GPL-3.0-or-later
// Connects the owner's thread with the writer thread: batches go one way, results the other.
//
// Batches wait in groups, so that the writer takes everything that has accumulated at once. If a group fails,
// the writer reports this and is *stalled*: later batches may be based on the failed ones, so none of them
// may be committed. The owner takes them back, refuses them all, and lets the writer continue.
//
// Every function may be called from any thread.
#pragma once

#include "nodecore/io/sqlite/pending_batch.h"

#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>

namespace ringmaster {

struct WriterEvent {
    enum class Kind {
        Committed, // the batches are durable in journal row seq
        Failed,    // the batches were not committed because of `error`; the writer is stalled
        Folded,    // the journal is folded up to row seq
        Full,      // the disk has little space left, see `error`; nothing was refused
        Damaged,   // a part of the database cannot be read, see `error`; nothing was refused
        Recovered, // the disk has space again
    };
    Kind kind;
    std::vector<PendingBatch> batches;
    quint64 seq = 0;
    Error error;
};

class Mailbox {
public:
    // wake: called on the thread that posts, when there are events, at most once until the next takeEvents().
    explicit Mailbox(std::function<void()> wake)
        : m_wake(std::move(wake))
    {}

    // For the owner.
    // Does not wake the writer. Returns true if the writer may be asleep: call wakeWriter() soon.
    [[nodiscard]] bool enqueue(PendingBatch batch);
    void wakeWriter() { m_changed.notify_one(); }
    std::vector<WriterEvent> takeEvents();
    std::vector<PendingBatch> takeQueueAndResume();
    // The writer ends when it has committed all queued batches, or at once if it is stalled.
    void stop();

    // For the writer, or for the committer while it takes the writer's place (sheets/committer.h).
    struct Taken {
        std::vector<PendingBatch> batches; // empty if the time ran out or the writer must stop
        int objects = 0;                   // that the batches change
        qsizetype bytes = 0;
        bool stopping = false; // true if nothing is left to take
    };
    struct Goal {
        int objects = 0;
        std::chrono::steady_clock::time_point until = {};
    };
    // Waits until the next group has that many objects or many bytes, at most until that time.
    void await(Goal goal);
    // Waits for batches; without atMost, as long as necessary.
    Taken take(std::optional<std::chrono::milliseconds> atMost);
    // Makes the group the next one again.
    void putBack(Taken taken);
    // Ends the wait of the present or the next take().
    void interrupt();
    void post(WriterEvent event);

private:
    struct Group {
        std::vector<PendingBatch> batches;
        qsizetype bytes = 0;
        int objects = 0;
    };

    bool hasAwaitedGroup() const;
    bool isStalled() const { return m_openFailures > 0; }

    const std::function<void()> m_wake;
    std::mutex m_mutex;
    std::condition_variable m_changed;
    // Guarded by m_mutex:
    std::deque<Group> m_queue;
    std::vector<WriterEvent> m_events;
    bool m_awake = false;     // m_wake was called for m_events
    int m_awaitedObjects = 0; // while await() runs
    int m_openFailures = 0;   // the writer is stalled until the owner has resumed it once for each
    bool m_isInterrupted = false;
    bool m_stopping = false;
};

} // namespace ringmaster
