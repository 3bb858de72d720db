// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/stream/descriptors.h"

#include <algorithm>
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

namespace ringmaster {

bool isDescriptorSpare(int descriptor, DescriptorUse use)
{
    constexpr quint64 leastSpare = 8;
    constexpr quint64 partSpare = 8;
    rlimit files{};
    const quint64 limit = ::getrlimit(RLIMIT_NOFILE, &files) == 0 ? files.rlim_cur : RLIM_INFINITY;
    const quint64 forClients = std::max(leastSpare, limit / partSpare);
    const quint64 spare = use == DescriptorUse::Client ? forClients : forClients / 2;
    return static_cast<quint64>(descriptor) + spare >= limit;
}

int lowerDescriptor(int descriptor)
{
    const int copy = ::fcntl(descriptor, F_DUPFD_CLOEXEC, 0);
    if (copy < 0)
        return descriptor;
    ::close(std::max(copy, descriptor));
    return std::min(copy, descriptor);
}

QString outOfDescriptors(DescriptorUse use)
{
    return QStringLiteral("this process has reached its limit of open files and sockets: refusing new %1. "
                          "Raise the limit (ulimit -n, or LimitNOFILE= of its service)")
        .arg(use == DescriptorUse::Client ? QStringLiteral("clients") : QStringLiteral("peers"));
}

} // namespace ringmaster
