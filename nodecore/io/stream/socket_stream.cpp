// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/stream/socket_stream.h"

#include "nodecore/io/stream/socket.h"

#include <algorithm>
#include <cerrno>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

namespace ringmaster {

SocketStream::SocketStream(int descriptor)
    : m_descriptor(descriptor)
    , m_poller(Poller::ofThisThread())
{
    watch({.reading = true});
}

std::unique_ptr<ByteStream> SocketStream::over(int descriptor, StreamSide /*side*/)
{
    return std::make_unique<SocketStream>(descriptor);
}

void SocketStream::readable()
{
    if (user())
        user()->streamReadable();
}

void SocketStream::writable()
{
    if (user())
        user()->streamWritable();
}

// A stream that cannot be watched is shut down. The other side notices that at once, the user with its next
// read, write or time-out.
void SocketStream::watch(Poller::Interest interest)
{
    if (m_descriptor < 0 || std::exchange(m_interest, interest) == interest)
        return;
    if (m_poller && m_poller->watch(m_descriptor, interest, *this))
        return;
    m_error = errno;
    ::shutdown(m_descriptor, SHUT_RDWR);
}

ByteStream::Moved SocketStream::read(std::span<char> into)
{
    const ssize_t got = ::recv(m_descriptor, into.data(), into.size(), 0);
    if (got > 0)
        return {got, State::Open};
    return got == 0 ? Moved{0, State::Ended} : failed();
}

ByteStream::Moved SocketStream::write(std::span<const QByteArrayView> parts)
{
    iovec vectors[maxParts];
    const size_t count = std::min(parts.size(), maxParts);
    qsizetype whole = 0;
    for (size_t i = 0; i < count; ++i) {
        vectors[i] = {const_cast<char*>(parts[i].data()), static_cast<size_t>(parts[i].size())};
        whole += parts[i].size();
    }
    msghdr message{};
    message.msg_iov = vectors;
    message.msg_iovlen = count;
    // send() saves the kernel two copies of the arguments.
    const ssize_t written = count == 1
                                ? ::send(m_descriptor, vectors[0].iov_base, vectors[0].iov_len, MSG_NOSIGNAL)
                                : ::sendmsg(m_descriptor, &message, MSG_NOSIGNAL);
    const Moved moved = written < 0 ? failed() : Moved{written, State::Open};
    watch({.reading = m_interest.reading, .writing = moved.state == State::Open && moved.bytes < whole});
    return moved;
}

ByteStream::Moved SocketStream::failed()
{
    if (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR)
        return {0, State::Open};
    m_error = errno;
    return {0, State::Broken};
}

void SocketStream::watchReading(bool isWatched)
{
    watch({.reading = isWatched, .writing = m_interest.writing});
}

void SocketStream::finishWriting()
{
    ::shutdown(m_descriptor, SHUT_WR);
}

void SocketStream::close()
{
    if (m_descriptor < 0)
        return;
    watch({});
    ::close(std::exchange(m_descriptor, -1));
}

QHostAddress SocketStream::remoteAddress() const
{
    SocketAddress remote;
    remote.length = sizeof(remote.storage);
    if (::getpeername(m_descriptor, reinterpret_cast<sockaddr*>(&remote.storage), &remote.length) != 0)
        return {};
    return QHostAddress(reinterpret_cast<const sockaddr*>(&remote.storage));
}

QString SocketStream::problem() const
{
    return m_error == 0 ? QString() : socketError(m_error);
}

} // namespace ringmaster
