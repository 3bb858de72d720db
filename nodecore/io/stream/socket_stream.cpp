// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/stream/socket_stream.h"

#include "nodecore/io/os/sockets.h"
#include "nodecore/io/stream/socket.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

namespace ringmaster {

namespace {

// sendmsg() costs the kernel more than copying this much costs here.
constexpr qsizetype mostJoinedBytes = 2048;

ssize_t sendOne(int descriptor, QByteArrayView bytes)
{
    return ::send(descriptor, bytes.data(), static_cast<size_t>(bytes.size()), MSG_NOSIGNAL);
}

ssize_t sendJoined(int descriptor, std::span<const QByteArrayView> parts)
{
    std::array<char, mostJoinedBytes> joined;
    char* end = joined.data();
    for (const QByteArrayView part : parts)
        end = std::copy(part.begin(), part.end(), end);
    return sendOne(descriptor, {joined.data(), end});
}

ssize_t sendScattered(int descriptor, std::span<const QByteArrayView> parts)
{
    std::array<iovec, ByteStream::maxParts> vectors;
    for (size_t i = 0; i < parts.size(); ++i)
        vectors[i] = {const_cast<char*>(parts[i].data()), static_cast<size_t>(parts[i].size())};
    msghdr message{};
    message.msg_iov = vectors.data();
    message.msg_iovlen = parts.size();
    return ::sendmsg(descriptor, &message, MSG_NOSIGNAL);
}

} // namespace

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
    parts = parts.first(std::min(parts.size(), maxParts));
    qsizetype whole = 0;
    for (const QByteArrayView part : parts)
        whole += part.size();
    const ssize_t written = parts.size() == 1          ? sendOne(m_descriptor, parts.front())
                            : whole <= mostJoinedBytes ? sendJoined(m_descriptor, parts)
                                                       : sendScattered(m_descriptor, parts);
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

std::chrono::milliseconds SocketStream::ageOfReceived() const
{
    return ageOfReceivedData(m_descriptor);
}

bool SocketStream::hasUnread() const
{
    char next = 0;
    return recv(m_descriptor, &next, 1, MSG_PEEK) > 0;
}

QString SocketStream::problem() const
{
    return m_error == 0 ? QString() : socketError(m_error);
}

} // namespace ringmaster
