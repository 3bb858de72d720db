// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/stream/socket.h"

#include "nodecore/io/os/sockets.h"

#include <QString>
#include <QtEndian>

#include <cerrno>
#include <cstddef>
#include <cstring>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <system_error>
#include <unistd.h>

namespace ringmaster {

namespace {

// Only frees the socket: failure detection notices an unresponsive member much earlier.
constexpr std::chrono::seconds unacknowledgedLimit{30};

} // namespace

SocketAddress socketAddress(const QHostAddress& address, quint16 port)
{
    SocketAddress result;
    if (address.protocol() == QAbstractSocket::IPv6Protocol) {
        sockaddr_in6 v6{};
        v6.sin6_family = AF_INET6;
        v6.sin6_port = qToBigEndian(port);
        const Q_IPV6ADDR raw = address.toIPv6Address();
        std::memcpy(&v6.sin6_addr, &raw, sizeof(v6.sin6_addr));
        result.length = sizeof(v6);
        std::memcpy(&result.storage, &v6, sizeof(v6));
    } else {
        sockaddr_in v4{};
        v4.sin_family = AF_INET;
        v4.sin_port = qToBigEndian(port);
        v4.sin_addr.s_addr = qToBigEndian(address.toIPv4Address());
        result.length = sizeof(v4);
        std::memcpy(&result.storage, &v4, sizeof(v4));
    }
    return result;
}

quint16 portOf(const SocketAddress& address)
{
    sockaddr_in v4{}; // the port has the same offset in both families
    static_assert(offsetof(sockaddr_in, sin_port) == offsetof(sockaddr_in6, sin6_port));
    std::memcpy(&v4, &address.storage, sizeof(v4));
    return qFromBigEndian(v4.sin_port);
}

void prepareSocket(int descriptor)
{
    const int on = 1;
    ::fcntl(descriptor, F_SETFL, ::fcntl(descriptor, F_GETFL) | O_NONBLOCK);
    ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    ::setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
    limitUnacknowledgedTime(descriptor, unacknowledgedLimit);
}

void probeWhenIdle(int descriptor)
{
    const int on = 1;
    ::setsockopt(descriptor, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof(on));
}

int beginConnect(const QHostAddress& address, quint16 port)
{
    const SocketAddress to = socketAddress(address, port);
    const int descriptor = ::socket(to.storage.ss_family, SOCK_STREAM, IPPROTO_TCP);
    if (descriptor < 0)
        return -1;
    prepareSocket(descriptor);
    const int result = ::connect(descriptor, reinterpret_cast<const sockaddr*>(&to.storage), to.length);
    if (result == 0 || errno == EINPROGRESS)
        return descriptor;
    const int error = errno;
    ::close(descriptor);
    errno = error;
    return -1;
}

int connectError(int descriptor)
{
    int error = 0;
    socklen_t length = sizeof(error);
    return ::getsockopt(descriptor, SOL_SOCKET, SO_ERROR, &error, &length) == 0 ? error : errno;
}

QString socketError()
{
    return socketError(errno);
}

QString socketError(int error)
{
    return QString::fromStdString(std::generic_category().message(error)).toLower();
}

} // namespace ringmaster
