// SPDX-License-Identifier: GPL-3.0-or-later
// One connection of an outbox to one address. No function waits: the owner polls state(). Use a channel only
// on the thread that opened it, which needs an event loop.
#pragma once

#include "nodecore/server/telemetry/destination.h"

#include <QByteArrayList>

#include <memory>

namespace ringmaster {

class OutboxChannel {
public:
    struct State {
        bool isOpen = false; // false while connecting
        // Of the last batch. 0 once the receiver's machine has acknowledged all bytes; for UDP, once that
        // machine has had time to refuse the datagrams.
        qint64 unconfirmedBytes = 0;
    };

    // Starts to connect. address: one of the addresses of the destination's host.
    static std::unique_ptr<OutboxChannel> open(const Destination& destination, const QHostAddress& address);
    virtual ~OutboxChannel() = default;

    // Returns Unavailable with the reason if the channel has failed, which is final.
    [[nodiscard]] virtual Result<State> state() = 0;
    // Sends the messages as they are: one after the other in a stream, or one in each datagram. REQUIRES: the
    // channel is open and the last batch is confirmed.
    virtual void send(const QByteArrayList& batch) = 0;
    virtual qint64 maxBatchBytes() const = 0;
};

} // namespace ringmaster
