// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/os/sockets.h"

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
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

// Describes one end of a connection as sock_diag(7) wants it, and returns its family.
sa_family_t describeEnd(int socket, decltype(::getsockname) nameOf, __be16& port, void* host)
{
    sockaddr_storage end{};
    socklen_t length = sizeof(end);
    nameOf(socket, reinterpret_cast<sockaddr*>(&end), &length);
    const auto& four = reinterpret_cast<const sockaddr_in&>(end);
    const auto& six = reinterpret_cast<const sockaddr_in6&>(end);
    const bool isSix = end.ss_family == AF_INET6;
    port = isSix ? six.sin6_port : four.sin_port;
    isSix ? std::memcpy(host, &six.sin6_addr, sizeof(in6_addr))
          : std::memcpy(host, &four.sin_addr, sizeof(in_addr));
    return end.ss_family;
}

} // namespace

std::optional<uid_t> userAtOtherEnd(int socket)
{
    struct {
        nlmsghdr header;
        inet_diag_req_v2 wanted;
    } question{};
    question.header.nlmsg_len = sizeof(question);
    question.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
    question.header.nlmsg_flags = NLM_F_REQUEST;
    question.wanted.sdiag_protocol = IPPROTO_TCP;
    inet_diag_sockid& id = question.wanted.id;
    std::ranges::fill(id.idiag_cookie, INET_DIAG_NOCOOKIE);
    question.wanted.sdiag_family =
        static_cast<__u8>(describeEnd(socket, ::getpeername, id.idiag_sport, id.idiag_src));
    describeEnd(socket, ::getsockname, id.idiag_dport, id.idiag_dst);
    struct {
        nlmsghdr header;
        inet_diag_msg found;
    } answer{};
    const int kernel = ::socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    const bool isFound = ::send(kernel, &question, sizeof(question), 0) > 0 &&
                         ::recv(kernel, &answer, sizeof(answer), MSG_DONTWAIT) == sizeof(answer) &&
                         answer.header.nlmsg_type == SOCK_DIAG_BY_FAMILY;
    ::close(kernel);
    // A closed socket has no inode, and shows the user 0. Without a connection, the kernel names a listener.
    const bool isHeld = isFound && answer.found.idiag_inode != 0 && answer.found.idiag_state != TCP_LISTEN;
    return isHeld ? std::optional(answer.found.idiag_uid) : std::nullopt;
}

void resetConnection(int socket)
{
    const sockaddr none{.sa_family = AF_UNSPEC, .sa_data = {}};
    std::ignore = ::connect(socket, &none, sizeof(none));
}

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
