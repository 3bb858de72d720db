// SPDX-License-Identifier: GPL-3.0-or-later
// An unencrypted ByteStream: a connected socket without a buffer of its own.
#pragma once

#include "nodecore/io/os/poller.h"
#include "nodecore/io/stream/byte_stream.h"

namespace ringmaster {

class SocketStream final : public ByteStream, private Poller::Watcher {
public:
    // Takes ownership of a connected, non-blocking descriptor.
    explicit SocketStream(int descriptor);
    ~SocketStream() override { SocketStream::close(); }

    // A StreamMaker for unencrypted streams.
    static std::unique_ptr<ByteStream> over(int descriptor, StreamSide side);

    [[nodiscard]] Moved read(std::span<char> into) override;
    [[nodiscard]] Moved write(std::span<const QByteArrayView> parts) override;
    bool isBlocked() const override { return m_interest.writing; }
    void watchReading(bool isWatched) override;
    void finishWriting() override;
    void close() override;
    QHostAddress remoteAddress() const override;
    std::chrono::milliseconds ageOfReceived() const override;
    bool hasUnread() const override;
    QString problem() const override;

private:
    void readable() override;
    void writable() override;
    void watch(Poller::Interest interest);
    Moved failed();

    int m_descriptor;
    int m_error = 0; // errno of the call that failed
    std::shared_ptr<Poller> m_poller;
    Poller::Interest m_interest; // writing: the stream is blocked
};

} // namespace ringmaster
