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

namespace {

// Returns the length of `to`, or 0 if the address is not valid.
socklen_t setLocalAddress(sockaddr_un& to, const QByteArray& address)
{
    const bool isAbstract = address.startsWith('@');
    if ((!isAbstract && !address.startsWith('/')) || address.size() > std::ssize(to.sun_path))
        return 0;
    to.sun_family = AF_UNIX;
    std::ranges::copy(address, to.sun_path);
    if (isAbstract)
        to.sun_path[0] = '\0';
    return static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + address.size());
}

} // namespace

bool claimName(const QByteArray& name)
{
    sockaddr_un address{};
    const socklen_t length = setLocalAddress(address, '@' + name);
    const int descriptor = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (::bind(descriptor, reinterpret_cast<const sockaddr*>(&address), length) == 0)
        return true;
    ::close(descriptor);
    return false;
}

bool sendLocalDatagram(const QByteArray& address, const QByteArray& message)
{
    sockaddr_un to{};
    const socklen_t length = setLocalAddress(to, address);
    if (length == 0)
        return false;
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
