// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the reads that the window needs for itself, and remembers them. A node cannot tell them from the
// reads of a client, and the window must not show them as such. GUI thread.
#pragma once

#include "ui/session/key_value_port.h"

#include <QDeadlineTimer>
#include <QObject>

#include <deque>
#include <memory>

namespace ringmaster {

class BackgroundReads {
public:
    // Like port.read(). The read goes on after its call is deleted, because only its answer names its trace.
    [[nodiscard]] PendingCall read(KeyValuePort& port, const ReadOrder& order,
                                   ClientCallback<ClientValue> done);

    // Returns true if one of the latest reads is known to have this trace.
    bool hasTrace(const QString& id) const;
    // Also returns true for any read of a key while the trace of a background read of that key is unknown.
    bool mayHaveMade(const ClientTrace& request) const;

private:
    struct Read {
        QByteArray key;
        QString trace;
        QDeadlineTimer unnamedUntil;
    };

    std::deque<std::shared_ptr<Read>> m_latest;
    QObject m_running; // the parent of the running calls
};

} // namespace ringmaster
