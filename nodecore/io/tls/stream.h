// SPDX-License-Identifier: GPL-3.0-or-later
// A ByteStream that is encrypted with TLS.
//
// The user gets no byte and no callback until the handshake has succeeded or failed, and writes are blocked
// until then. A failed handshake shows as State::Broken. A write reports bytes as accepted only once their
// records are in the carrier, so closing after a complete write loses nothing.
#pragma once

#include "nodecore/io/tls/door.h"
#include "nodecore/io/tls/record_pipe.h"

#include <QBasicTimer>
#include <QObject>

namespace ringmaster {

class TlsStream final : public ByteStream, private ByteStream::User, private QObject {
public:
    TlsStream(std::shared_ptr<TlsDoor> door, std::unique_ptr<ByteStream> carrier, StreamSide side);
    ~TlsStream() override;

    [[nodiscard]] Moved read(std::span<char> into) override;
    [[nodiscard]] Moved write(std::span<const QByteArrayView> parts) override;
    bool isBlocked() const override { return m_isBlocked; }
    void watchReading(bool isWatched) override;
    void finishWriting() override;
    void close() override;
    QHostAddress remoteAddress() const override { return m_pipe.carrier().remoteAddress(); }
    const RemoteCertificate* remoteCertificate() const override { return m_remote ? &*m_remote : nullptr; }
    QByteArray sharedSecret(QByteArrayView label) const override;
    std::chrono::milliseconds ageOfReceived() const override { return m_pipe.carrier().ageOfReceived(); }
    bool hasUnread() const override { return m_hasBuffered || m_pipe.carrier().hasUnread(); }
    QString problem() const override { return m_problem; }

private:
    enum class Stage {
        Handshake,
        // The handshake has failed. Closing with unread bytes would reset the connection, and the other side
        // might lose the alert; so the stream discards bytes until the other side closes, or the time is
        // over.
        Refusing,
        Open,
        Broken,
        Closed,
    };

    // The handshake
    void beginHandshake(StreamSide side);
    void continueHandshake();
    void finishHandshake();
    void refuse(const QString& why);
    void discardInput();
    void endHandshake();
    QString failureText() const;

    void streamReadable() override;
    void streamWritable() override;
    void timerEvent(QTimerEvent* event) override;

    bool isUsable();
    qsizetype encrypt(std::span<const QByteArrayView> parts, qsizetype skipped);
    bool flush();
    void fail(const QString& why);
    bool owesReadable() const;
    bool owesWritable() const;
    void scheduleCallbacks();

    const std::shared_ptr<TlsDoor> m_door;
    std::shared_ptr<const TlsContext> m_context; // the last one that trusted the other side
    RecordPipe m_pipe;
    ssl_st* const m_session;
    Stage m_stage = Stage::Handshake;
    std::optional<std::list<TlsStream*>::iterator> m_placeInDoor;
    std::optional<RemoteCertificate> m_remote;
    std::optional<qint64> m_clientExpires; // of a client's certificate, in seconds since 1970
    QString m_problem;
    qsizetype m_unconfirmed = 0; // the user's bytes that are encrypted, but not reported as accepted yet
    bool m_isBlocked = false;
    bool m_isWatched = true;
    bool m_hasBuffered = false; // OpenSSL may hold complete records, for which the carrier reports nothing
    bool m_hasEnded = false;
    bool m_isFinishing = false;
    bool m_keepsBuffers = false; // see TlsDoorRules::streamsKeepingBuffers
    QBasicTimer m_deadline;      // of the handshake
    QBasicTimer
        m_callbacks; // runs in every turn while the user is owed a callback that the carrier won't cause
};

} // namespace ringmaster
