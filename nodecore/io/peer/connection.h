// SPDX-License-Identifier: GPL-3.0-or-later
// A stream that carries frames. Splits received bytes into frames, and collects and writes frames to send.
// Its owner interprets them.
#pragma once

#include "nodecore/io/peer/frame_reader.h"
#include "nodecore/io/peer/send_queue.h"
#include "nodecore/io/stream/byte_stream.h"
#include "nodecore/io/stream/memory_budget.h"

#include <QObject>

namespace ringmaster {

class PeerConnection : public QObject, private MemoryBudget::Holder, private ByteStream::User {
    Q_OBJECT
public:
    // Called from the event loop. Each callback may close() the connection and delete it with deleteLater.
    class Owner {
    public:
        // The frame is valid only during the call.
        virtual void frameArrived(PeerConnection& from, QByteArrayView frame) = 0;
        // The connection broke, or received invalid frames; it is already closed. why: for the log, empty if
        // the other side has closed it normally.
        virtual void connectionLost(PeerConnection& from, const QString& why) = 0;

    protected:
        ~Owner() = default;
    };

    // Starts to read frames in the next turn of the event loop.
    PeerConnection(Owner& owner, MemoryBudget& budget, std::unique_ptr<ByteStream> stream,
                   qsizetype maxFrameBytes, QObject* parent);
    ~PeerConnection() override;

    // Applies to the following frames. bufferBytes: how much one read may return.
    void setBounds(qsizetype maxFrameBytes, qsizetype bufferBytes);

    void push(const QByteArray& message)
    {
        m_queue.push(message);
        account();
    }
    qint64 queuedBytes() const { return m_queue.bytes(); }
    // Writes as much as the stream accepts now; the rest follows later. Returns false if the connection was
    // found broken; it is then closed, and the owner was told.
    bool flush();
    // The stream did not accept everything; the rest will be written automatically.
    bool isBlocked() const { return m_stream->isBlocked(); }

    // Announces the end of this side, and discards received bytes until the other side closes the connection
    // (connectionLost follows). Closing at once could reset the connection, and the other side would lose the
    // last frames.
    void finish();
    void close();
    bool isOpen() const { return m_isOpen; }
    QHostAddress remoteAddress() const { return m_stream->remoteAddress(); }
    const RemoteCertificate* remoteCertificate() const { return m_stream->remoteCertificate(); }
    QByteArray sharedSecret(QByteArrayView label) const { return m_stream->sharedSecret(label); }
    // The received bytes were no valid frames.
    bool hasFailedFraming() const { return m_reader.failed(); }

private:
    qint64 moved() const override { return m_moved; }
    bool isWaitedFor() const override { return true; }
    void cut() override;
    // Reports the held memory: an incomplete frame, and bytes that the other side has not accepted.
    void account();

    void streamReadable() override;
    void streamWritable() override { flush(); }
    bool receive(std::span<char> space, qsizetype& count);
    void drain();
    bool lost(const QString& why);

    Owner& m_owner;
    std::unique_ptr<ByteStream> m_stream; // closed unless m_isOpen
    PeerFrameReader m_reader;
    PeerSendQueue m_queue;
    qsizetype m_bufferBytes; // size of the read buffer while no large frame arrives
    qint64 m_moved = 0;
    bool m_isOpen = true;
    bool m_finishing = false;
};

} // namespace ringmaster
