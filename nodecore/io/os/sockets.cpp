// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/sockets.h"

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

namespace ringmaster {

void limitUnacknowledgedTime(int socket, std::chrono::milliseconds limit)
{
    const auto timeoutMs = static_cast<int>(limit.count());
    ::setsockopt(socket, IPPROTO_TCP, TCP_USER_TIMEOUT, &timeoutMs, sizeof(timeoutMs));
}

qint64 unacknowledgedBytes(int socket)
{
    int bytes = 0;
    ::ioctl(socket, SIOCOUTQ, &bytes);
    return bytes;
}

std::chrono::milliseconds ageOfReceivedData(int socket)
{
    tcp_info info{};
    socklen_t size = sizeof info;
    return std::chrono::milliseconds(
        getsockopt(socket, IPPROTO_TCP, TCP_INFO, &info, &size) == 0 ? info.tcpi_last_data_recv : 0);
}

bool sendLocalDatagram(const QByteArray& address, const QByteArray& message)
{
    sockaddr_un to{.sun_family = AF_UNIX, .sun_path = {}};
    const bool isAbstract = address.startsWith('@');
    if ((!isAbstract && !address.startsWith('/')) || address.size() > std::ssize(to.sun_path))
        return false;
    std::ranges::copy(address, to.sun_path);
    if (isAbstract)
        to.sun_path[0] = '\0';
    const auto length = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + address.size());
    const int descriptor = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (descriptor < 0)
        return false;
    ssize_t sent = 0;
    do {
        sent = ::sendto(descriptor, message.constData(), static_cast<size_t>(message.size()), MSG_NOSIGNAL,
                        reinterpret_cast<const sockaddr*>(&to), length);
    } while (sent < 0 && errno == EINTR);
    ::close(descriptor);
    return sent >= 0;
}

} // namespace ringmaster
