// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/sentinel/subscriptions.h"

#include "nodecore/protocol/glob.h"

#include <algorithm>

namespace ringmaster {

namespace {

bool isSentinelEvent(QByteArrayView name)
{
    static constexpr QByteArrayView events[] = {"convert-to-slave",
                                                "elected-leader",
                                                "failover-end",
                                                "failover-end-for-timeout",
                                                "fix-slave-config",
                                                "odown",
                                                "reboot",
                                                "replica-reconf-done",
                                                "reset-master",
                                                "role-change",
                                                "sdown",
                                                "sentinel",
                                                "slave",
                                                "slave-reconf-done",
                                                "switch-master"};
    return std::ranges::count(events, name) > 0;
}

} // namespace

void RespSubscriptions::writeMessage(RespWriter& to, const QByteArray& channel,
                                     const QByteArray& message) const
{
    if (channels.contains(channel)) {
        to.push(3);
        to.string("message");
        to.string(channel);
        to.string(message);
    }
    for (const QByteArray& pattern : patterns) {
        if (!Glob(pattern).matches(channel))
            continue;
        to.push(4);
        to.string("pmessage");
        to.string(pattern);
        to.string(channel);
        to.string(message);
    }
}

// Lettuce and node-redis omit some signs.
bool isSentinelChannel(const QByteArray& name)
{
    return isSentinelEvent(name.startsWith('+') || name.startsWith('-') ? name.sliced(1) : name);
}

// Other patterns are refused: their client may wait for the messages of an application.
bool isSentinelPattern(const QByteArray& pattern)
{
    constexpr QByteArrayView eitherSign("[-+]");
    if (pattern.startsWith(eitherSign))
        return isSentinelEvent(pattern.sliced(eitherSign.size()));
    return isSentinelChannel(pattern) || pattern == "*";
}

} // namespace ringmaster
