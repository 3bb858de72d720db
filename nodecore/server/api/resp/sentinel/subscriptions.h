// SPDX-License-Identifier: GPL-3.0-or-later
// The channels of the sentinel to which one connection listens. No other channel exists, so their number is
// bounded. A plain value.
#pragma once

#include "nodecore/server/api/resp/reply_writer.h"

#include <QByteArrayList>

namespace ringmaster {

struct RespSubscriptions {
    QByteArrayList channels;
    QByteArrayList patterns;
    // The last +switch-master that the connection has not listened to. StackExchange.Redis listens on one
    // sentinel, and moves to an open connection of another one only after that message has passed.
    QByteArray missedSwitch;

    qsizetype count() const { return channels.size() + patterns.size(); }
    // Writes the message once for each subscription that matches the channel.
    void writeMessage(RespWriter& to, const QByteArray& channel, const QByteArray& message) const;
};

// Returns true for the channels, or the patterns, that the clients of a Redis Sentinel subscribe to.
bool isSentinelChannel(const QByteArray& name);
bool isSentinelPattern(const QByteArray& pattern);

} // namespace ringmaster
