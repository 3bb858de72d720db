// SPDX-License-Identifier: GPL-3.0-or-later
// Repeats the requests of one job that fail because no node or no quorum answers. On one thread.
//
// Each request is repeated with growing pauses, until the patience is over. After that, a job that goes on
// would wait as long for each further key. So failures are then final at once, until none has occurred for as
// long as the patience.
#pragma once

#include "nodecore/admin/bulk/backoff.h"
#include "nodecore/client/node_client.h"

#include <QDeadlineTimer>
#include <QObject>

#include <functional>
#include <map>

namespace ringmaster {

// True if the same request may succeed a moment later.
bool isTransient(const ClientError& error);
// Returns the error that a node would answer with.
ClientError refusalOf(const Error& why);

class Retries : public QObject {
    Q_OBJECT
public:
    // Neither function runs after its owner's destruction, so destroy this object with that owner.
    struct Choice {
        std::function<void()> repeat;
        std::function<void()> giveUp;
    };

    explicit Retries(std::chrono::milliseconds patience = usualPatience)
        : m_patience(patience)
    {}

    // Calls one of the two functions: `repeat` after a pause, or `giveUp`, perhaps at once.
    void after(const ClientError& error, Backoff& backoff, Choice choice);
    // Gives up the requests that wait, and all that fail later.
    void cancel();
    bool isCancelled() const { return m_isCancelled; }
    std::chrono::milliseconds patience() const { return m_patience; }

Q_SIGNALS:
    // Before each pause.
    void waiting(const ringmaster::ClientError& error);

private:
    bool mayRepeat(const Backoff& backoff);

    const std::chrono::milliseconds m_patience;
    std::map<quint64, Choice> m_waiting; // by their numbers
    quint64 m_nextNumber = 0;
    QDeadlineTimer m_exhausted{0};
    bool m_isCancelled = false;
};

} // namespace ringmaster
