// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/standard_streams.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <unistd.h>

namespace ringmaster::cli {

void occupyStandardStreams()
{
    for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
        const bool closed = ::fcntl(descriptor, F_GETFD) < 0 && errno == EBADF;
        // open() returns the lowest free descriptor, which is this one.
        if (closed && ::open("/dev/null", descriptor == STDIN_FILENO ? O_WRONLY : O_RDONLY) < 0)
            return; // no /dev/null: leave the streams closed
    }
}

bool printAnswer(const QString& answer)
{
    if (std::fputs(answer.toUtf8().constData(), stdout) >= 0 && std::fflush(stdout) == 0)
        return true;
    if (errno != EPIPE) // as in "ringnode --help | head"
        std::fprintf(stderr, "Cannot write to the standard output: %s.\n", std::strerror(errno));
    return false;
}

} // namespace ringmaster::cli
