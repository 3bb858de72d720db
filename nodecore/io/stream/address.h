// SPDX-License-Identifier: GPL-3.0-or-later
// Addresses as text: "host:port", "127.0.0.1:8101", "[::1]:8101".
#pragma once

#include "nodecore/base/result.h"

#include <QHostAddress>

namespace ringmaster {

struct HostPort {
    QString host; // a name or a numeric address, IPv6 without brackets
    quint16 port = 0;

    // Returns Malformed, with an example of a correct address.
    [[nodiscard]] static Result<HostPort> parse(const QString& text);
    // Puts an IPv6 address in brackets.
    QString toString() const;

    // Returns the address to listen on; [::] includes IPv4. May wait for the resolver, so call this only at
    // startup. Returns Unavailable if the name cannot be resolved.
    [[nodiscard]] Result<QHostAddress> resolved() const;

    friend bool operator==(const HostPort&, const HostPort&) = default;
};

} // namespace ringmaster
