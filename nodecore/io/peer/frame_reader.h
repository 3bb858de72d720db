// SPDX-License-Identifier: GPL-3.0-or-later
// Splits a stream of bytes into frames: a 4-byte big-endian length, then that many bytes.
//
// Bytes are received directly into the reader's buffer, and frames are views into it. The buffer grows only
// with the bytes that have arrived, not because of a claimed length: to at most twice their number, and not
// beyond the end of the frame. Each byte is moved a limited number of times, however the stream is divided.
// After a large frame the buffer shrinks again.
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <optional>
#include <span>

namespace ringmaster {

class PeerFrameReader {
public:
    static constexpr qsizetype headerBytes = 4;

    // maxFrameBytes: maximum length of a frame without its header. bufferBytes: normal size of the buffer.
    PeerFrameReader(qsizetype maxFrameBytes, qsizetype bufferBytes);
    // Applies to all frames not returned yet, including received ones.
    void setBounds(qsizetype maxFrameBytes, qsizetype bufferBytes);

    // Returns the space to receive into: never empty, valid until the next call. Call next() until it returns
    // nothing before this.
    std::span<char> space();
    // `count` bytes were received into space().
    void filled(qsizetype count) { m_end += count; }

    // Returns the next complete frame, valid until the next call of space(). Returns nothing if it is
    // incomplete, or if its length exceeds the limit; failed() is then true permanently.
    std::optional<QByteArrayView> next();
    bool failed() const { return m_failed; }
    // Size of the buffer in memory.
    qsizetype capacity() const { return m_buffer.size(); }

private:
    qsizetype wanted() const; // total size of the frame that has begun

    qsizetype m_maxFrameBytes;
    qsizetype m_bufferBytes;
    QByteArray m_buffer; // its size is its capacity
    qsizetype m_begin = 0;
    qsizetype m_end = 0;
    bool m_failed = false;
};

} // namespace ringmaster
