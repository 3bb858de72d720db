// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/standard_output.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <poll.h>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// The state of the process's only standard output.
int firstError = 0; // an errno
bool errorIsSaid = false;

void remember(bool done)
{
    if (!done && firstError == 0)
        firstError = errno != 0 ? errno : EIO;
}

} // namespace

void writeOutput(const QByteArray& bytes)
{
    errno = 0;
    const auto size = static_cast<size_t>(bytes.size());
    remember(std::fwrite(bytes.constData(), 1, size, stdout) == size);
}

bool flushOutput()
{
    errno = 0;
    remember(std::fflush(stdout) == 0);
    return !outputFailed();
}

bool outputFailed()
{
    return firstError != 0;
}

bool hasReaderGone()
{
    pollfd output{.fd = fileno(stdout), .events = 0, .revents = 0};
    return ::poll(&output, 1, 0) > 0 && (output.revents & (POLLERR | POLLHUP)) != 0;
}

QString outputProblem()
{
    errorIsSaid = true;
    return outputFailed() ? QString::fromLocal8Bit(std::strerror(firstError)) : QString();
}

ExitCode finishOutput(ExitCode code)
{
    if (flushOutput())
        return code;
    if (firstError != EPIPE && !errorIsSaid)
        std::fputs(u"ringctl: Cannot write to the standard output: %1. The output is incomplete.\n"_s
                       .arg(outputProblem())
                       .toUtf8(),
                   stderr);
    return code == ExitCode::Ok ? ExitCode::Failed : code;
}

} // namespace ringmaster::ctl
