// SPDX-License-Identifier: GPL-3.0-or-later
// Reserves a free TCP port until a server listens on it.
//
// For addresses that must be known before their server is created. The socket is bound but does not listen. A
// server on this machine that sets SO_REUSEADDR, as QTcpServer does, can then take the port over, and no
// other program can get it in between.
#pragma once

#include "nodecore/base/result.h"

#include <QHostAddress>

namespace ringmaster {

class ReservedPort {
public:
    // Returns Unavailable if the address does not belong to this machine.
    [[nodiscard]] static Result<ReservedPort> on(const QHostAddress& address);
    ReservedPort(ReservedPort&& other) noexcept;
    ReservedPort& operator=(ReservedPort&&) = delete;
    ~ReservedPort(); // releases the port

    quint16 port() const { return m_port; }

private:
    ReservedPort(int descriptor, quint16 port)
        : m_descriptor(descriptor)
        , m_port(port)
    {}
    int m_descriptor;
    quint16 m_port;
};

} // namespace ringmaster
