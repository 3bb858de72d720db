// SPDX-License-Identifier: GPL-3.0-or-later
// Finds free TCP ports on this machine.
#pragma once

#include <QList>
#include <QString>

namespace ringmaster {

inline constexpr int lastPort = 65535;

// Nodes use ports below the range of outgoing connections (32768 to 60999 on Linux). A port in that range
// could be taken by any program while its node is stopped.
inline constexpr int firstChosenPort = 10000;
inline constexpr int lastChosenPort = 32767;

// `count` different ports of 127.0.0.1 that are free now, within the range above. Fewer if there are not
// enough. While this process runs, no other call on the machine returns them, also before a node listens.
QList<int> freePorts(int count);
// The first free port from `port` on that is not in `except`; 0 if there is none.
int freePortFrom(int port, const QList<int>& except);

// True if a server could listen on host:port now. Host names are not resolved, and count as free.
bool canListen(const QString& address);

} // namespace ringmaster
