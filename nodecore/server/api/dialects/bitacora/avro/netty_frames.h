// SPDX-License-Identifier: GPL-3.0-or-later
// The frames in which Avro's clients send messages over a socket (NettyTransceiver in Java, avsc in Node):
//
//     serial               4 bytes, chosen by the client; the answer repeats it
//     number of buffers    4 bytes
//     each buffer          a length of 4 bytes, and that many bytes
//
// Numbers are big-endian. The message is all buffers joined; where it is cut means nothing.
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace ringmaster {

struct NettyFrame {
    quint32 serial = 0;
    QByteArray message;
    bool isWhole = true; // false: the message was longer than the reader keeps; its end is missing
};

class NettyFrameReader {
public:
    static constexpr quint32 maxBuffers = 64 * 1024; // Java cuts a message into buffers of 8 KiB

    explicit NettyFrameReader(qsizetype maxMessageBytes)
        : m_maxMessageBytes(maxMessageBytes)
    {}

    // Removes what it uses from the front of bytes: a whole frame, or the part of one that is there. A rest
    // of at most seven bytes may stay; pass it again with the bytes that follow.
    std::optional<NettyFrame> next(QByteArrayView& bytes);

    // The bytes were no frames. No more are read.
    bool failed() const { return m_failed; }
    // A frame has begun and has not ended.
    bool isInFrame() const { return m_isInFrame; }
    // Of the message that has not come whole. Memory grows as bytes arrive, never because a length says so.
    qsizetype heldBytes() const { return m_frame.message.size(); }

private:
    bool beginFrame(QByteArrayView& bytes);
    bool beginBuffer(QByteArrayView& bytes);
    void takeBuffer(QByteArrayView& bytes);

    qsizetype m_maxMessageBytes;
    NettyFrame m_frame;
    quint32 m_buffersLeft = 0; // whose length has not been read yet
    qsizetype m_bytesLeft = 0; // of the buffer that has begun
    bool m_isInFrame = false;
    bool m_failed = false;
};

// A frame of one buffer.
QByteArray nettyFrame(quint32 serial, QByteArrayView message);

} // namespace ringmaster
