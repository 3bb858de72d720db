// SPDX-License-Identifier: GPL-3.0-or-later
// What Linux adds to sockets. Any thread may call these functions.
#pragma once

#include <QByteArray>

#include <chrono>
#include <optional>
#include <sys/types.h>

namespace ringmaster {

// Makes the kernel end a TCP connection whose sent data stays unacknowledged for this long.
void limitUnacknowledgedTime(int socket, std::chrono::milliseconds limit);

// The bytes of a TCP connection that the kernel has not sent, or the peer has not acknowledged. 0 if unknown.
qint64 unacknowledgedBytes(int socket);

// How long ago a TCP connection has last received data. 0 if unknown.
std::chrono::milliseconds ageOfReceivedData(int socket);

// The user whose process holds the other end of a TCP connection. Nothing if that end is on another machine,
// or closed.
std::optional<uid_t> userAtOtherEnd(int socket);

// Drops a TCP connection with all that it has received. The descriptor stays open, and reports an error.
void resetConnection(int socket);

// Holds a name of the abstract namespace until this process ends. Returns false if a process holds it
// already.
bool claimName(const QByteArray& name);

// Sends one datagram to a Unix socket, and waits while its queue is full. address: an absolute path, or '@'
// and a name in the abstract namespace (unix(7)). Returns false if the address is neither, or nobody listens.
bool sendLocalDatagram(const QByteArray& address, const QByteArray& message);

} // namespace ringmaster
