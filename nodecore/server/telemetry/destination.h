// SPDX-License-Identifier: GPL-3.0-or-later
// Where an outbox sends its messages.
#pragma once

#include "nodecore/io/stream/address.h"

namespace ringmaster {

struct Destination {
    enum class Protocol : quint8 { Udp, Tcp, Tls };

    Protocol protocol = Protocol::Tcp;
    HostPort address;
    // For Tls: the certificates, as PEM, of the authorities that may vouch for the server. Empty: those of
    // the system.
    QByteArray authorities = {};

    // For example "tls://logs.example.org:6514".
    QString toString() const;
};

// Reads "udp://HOST:PORT", "tcp://HOST:PORT" or "tls://HOST:PORT". Without a protocol it is UDP; without a
// port it is 514, or 6514 for TLS. Returns Malformed, with an example.
[[nodiscard]] Result<Destination> parseSyslogDestination(const QString& text);

} // namespace ringmaster
