// SPDX-License-Identifier: GPL-3.0-or-later
// Pieces of sh that look at a Linux server through its /proc, for scripts that are sent over ssh.
#pragma once

#include <QString>

namespace ringmaster {

// Prints the arguments of the process $pid, one on each line. Prints nothing if $pid is empty or has ended.
inline constexpr QLatin1StringView shellArgumentsOfPid{
    R"sh(tr '\0' '\n' 2>/dev/null <"/proc/${pid:-none}/cmdline")sh"};

// Succeeds if a socket listens on the TCP port $1, which is four hexadecimal digits in capitals.
inline constexpr QLatin1StringView shellListensOnPort{
    R"sh(cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | grep -q ":$1 [0-9A-F]*:[0-9A-F]* 0A ")sh"};

} // namespace ringmaster
