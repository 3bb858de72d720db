// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/wakeups.h"

#include <cerrno>
#include <fcntl.h>
#include <sys/eventfd.h>
#include <unistd.h>

namespace ringmaster {

bool openWakeupPipe(std::array<int, 2>& ends)
{
    return ::pipe2(ends.data(), O_CLOEXEC | O_NONBLOCK) == 0;
}

int openWakeupFlag()
{
    return ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
}

void raiseWakeupFlag(int flag)
{
    const int error = errno;
    ::eventfd_write(flag, 1);
    errno = error;
}

bool takeWakeupFlag(int flag)
{
    eventfd_t count = 0;
    return ::eventfd_read(flag, &count) == 0;
}

} // namespace ringmaster
