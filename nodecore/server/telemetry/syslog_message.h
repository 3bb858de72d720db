// SPDX-License-Identifier: GPL-3.0-or-later
// A log entry as a syslog message (RFC 5424), framed for its protocol. Pure.
//
//     <28>1 2026-01-01T12:00:00.123Z db1 ringnode 412 link-down [meta sequenceId="7"][ringmaster@32473
//     cluster="shop" node="n1" peer="n2"] the link with n2 is down
#pragma once

#include "nodecore/base/env/log.h"
#include "nodecore/server/telemetry/destination.h"

#include <QDateTime>

namespace ringmaster {

struct SyslogOrigin {
    QString hostName;
    qint64 processId = 0;
    QString cluster;
    QString node;
};

class SyslogFormat {
public:
    // Longer messages are cut. Every receiver should accept 2048 bytes (RFC 5426); rsyslog accepts 8096.
    static constexpr qsizetype maxDatagramBytes = 2048;
    static constexpr qsizetype maxStreamBytes = 8000;

    SyslogFormat(SyslogOrigin origin, Destination::Protocol protocol)
        : m_origin(std::move(origin))
        , m_protocol(protocol)
    {}

    // For TCP and TLS the message starts with its length (octet counting: RFC 6587, RFC 5425).
    // earlierMessages: how many messages this process has made before, for the sequenceId.
    QByteArray messageOf(const LogEntry& entry, const QDateTime& at, quint64 earlierMessages) const;

private:
    SyslogOrigin m_origin;
    Destination::Protocol m_protocol;
};

} // namespace ringmaster
