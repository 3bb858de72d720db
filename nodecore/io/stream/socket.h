// SPDX-License-Identifier: GPL-3.0-or-later
// Socket calls for the links between nodes. The caller owns all descriptors.
#pragma once

#include <QHostAddress>

#include <sys/socket.h>

namespace ringmaster {

// An address in the form of the system calls.
struct SocketAddress {
    sockaddr_storage storage{};
    socklen_t length = 0;
};
SocketAddress socketAddress(const QHostAddress& address, quint16 port);
quint16 portOf(const SocketAddress& address);

// Makes the socket non-blocking, disables delays of small writes, closes it on exec, and lets it fail if
// written data is not acknowledged for half a minute.
void prepareSocket(int descriptor);
// Lets an idle socket fail if the other machine is gone. The system's keepalive settings say when.
void probeWhenIdle(int descriptor);

// Starts to connect. The descriptor becomes writable when the result is known. Returns -1 and sets errno if
// the attempt cannot even start.
int beginConnect(const QHostAddress& address, quint16 port);
// Returns the result of the attempt: 0, or an errno.
int connectError(int descriptor);

// Return the text of errno, or of this error.
QString socketError();
QString socketError(int error);

} // namespace ringmaster
