// SPDX-License-Identifier: GPL-3.0-or-later
// What Linux adds to sockets. Any thread may call these functions.
#pragma once

#include <QByteArray>

namespace ringmaster {

// Sends one datagram to a Unix socket, and waits while its queue is full. address: an absolute path, or '@'
// and a name in the abstract namespace (unix(7)). Returns false if the address is neither, or nobody listens.
bool sendLocalDatagram(const QByteArray& address, const QByteArray& message);

} // namespace ringmaster
