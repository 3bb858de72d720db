// SPDX-License-Identifier: GPL-3.0-or-later
// QProcess starts its child with clone() in the parent's memory, which ends the thread sanitizer with a
// failed check. This definition starts the child with fork(). It serves only that caller, which asks for a
// pidfd.
#include <cstdarg>
#include <sched.h>
#include <sys/syscall.h>
#include <unistd.h>

extern "C" int clone(int (*function)(void*), void* /*stack*/, int /*flags*/, void* argument, ...) noexcept
{
    const pid_t child = fork();
    if (child == 0)
        _exit(function(argument));
    va_list rest;
    va_start(rest, argument);
    if (child > 0)
        *va_arg(rest, int*) = static_cast<int>(syscall(SYS_pidfd_open, child, 0));
    va_end(rest);
    return child;
}
