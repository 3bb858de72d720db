// SPDX-License-Identifier: GPL-3.0-or-later
// Frames waiting to be written to one peer.
//
// Small messages are collected in blocks. In the steady state this costs one copy per message and no
// allocation. Large messages are shared with the sender. The queue has no limit of its own: its owner checks
// bytes() first.
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <deque>
#include <span>

namespace ringmaster {

class PeerSendQueue {
public:
    // Appends a frame with this message, which must be shorter than 4 GiB.
    void push(const QByteArray& message);

    bool isEmpty() const { return m_bytes == 0; }
    qint64 bytes() const { return m_bytes; }

    // Fills `out` with the oldest parts, in order, and returns their number. Valid until the next change.
    size_t parts(std::span<QByteArrayView> out) const;
    // Removes the oldest `count` bytes, which have been written; at most bytes().
    void written(qint64 count);

private:
    struct Block {
        QByteArray bytes;
        bool open = true; // more messages may be appended
    };
    QByteArray& openBlock();

    std::deque<Block> m_blocks;
    qsizetype m_writtenOfFirst = 0;
    qint64 m_bytes = 0;
};

} // namespace ringmaster
