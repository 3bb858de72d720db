// SPDX-License-Identifier: GPL-3.0-or-later
// The process's limit of open files and sockets (RLIMIT_NOFILE), and a reserve below it.
//
// Servers must refuse new connections before the limit is reached, because the store's files and the links
// between members need descriptors too. Also, QTcpServer (Qt 6.4.2) treats the resulting error as temporary
// and retries forever.
#pragma once

#include <QString>

namespace ringmaster {

// How many connections may wait for a listener. Qt's default is 50, and a client whose connection the kernel
// drops tries again only after a second.
inline constexpr int listenBacklog = 1024;

// Who wants the descriptor. Clients leave an eighth of the limit free, at least eight descriptors; members
// leave half of that.
enum class DescriptorUse { Client, Member };

// Returns true if this descriptor of a new connection belongs to the reserve. (The system always assigns the
// smallest free number.)
bool isDescriptorSpare(int descriptor, DescriptorUse use);
// Moves an open descriptor to the smallest free number, if that is smaller, and returns its number.
[[nodiscard]] int lowerDescriptor(int descriptor);
// Returns a line for the log: which connections are refused for this reason, and what to do.
QString outOfDescriptors(DescriptorUse use);

} // namespace ringmaster
