// SPDX-License-Identifier: GPL-3.0-or-later
// A connection as protocols use it: ordered bytes in both directions. http/ and peer/ read and write a
// ByteStream, so they do not know whether the bytes are encrypted. SocketStream is the unencrypted one.
//
// Calls do not block. A stream belongs to one thread, and calls its user from that thread's event loop.
#pragma once

#include <QByteArrayView>
#include <QHostAddress>
#include <QString>

#include <chrono>
#include <functional>
#include <memory>
#include <span>

namespace ringmaster {

// The certificate of the other side of a stream. A trusted authority has signed it, and it was valid during
// the handshake.
struct RemoteCertificate {
    QString name;        // the common name: of a node, or of a user
    bool isNode = false; // it may also identify a server, which a user's certificate may not
};

class ByteStream {
public:
    // Reads and writes the stream. Each callback may close or destroy the stream.
    class User {
    public:
        // There are bytes to read, or the end of the stream, or an error. Called again as long as anything is
        // left.
        virtual void streamReadable() = 0;
        // The stream was blocked and accepts bytes again. Called again until a write is complete, so write or
        // close.
        virtual void streamWritable() = 0;

    protected:
        ~User() = default;
    };

    enum class State {
        Open,
        Ended,  // the other side sends nothing more, but may still read
        Broken, // see problem()
    };
    struct Moved {
        qsizetype bytes = 0; // 0 while Open: try again later
        State state = State::Open;
    };
    static constexpr size_t maxParts = 32;
    static constexpr qsizetype sharedSecretBytes = 32;

    ByteStream() = default;
    virtual ~ByteStream() = default; // closes the stream
    ByteStream(const ByteStream&) = delete;
    ByteStream& operator=(const ByteStream&) = delete;

    // Replaces the user. The new user must outlive the stream, or close it.
    void setUser(User& user) { m_user = &user; }

    [[nodiscard]] virtual Moved read(std::span<char> into) = 0;
    // Writes the parts in order, as much as the stream accepts now. At most maxParts parts. After an
    // incomplete write, the next one must begin with the bytes that were not accepted.
    [[nodiscard]] virtual Moved write(std::span<const QByteArrayView> parts) = 0;
    // True if the last write was incomplete; streamWritable() will follow.
    virtual bool isBlocked() const = 0;

    // Turns calls of streamReadable() on or off. Initially they are on.
    virtual void watchReading(bool isWatched) = 0;
    // Tells the other side that no more bytes will follow. Reading continues.
    virtual void finishWriting() = 0;
    // Closes the stream at once. The user gets no more callbacks.
    virtual void close() = 0;

    // The other side's address; null if unknown.
    virtual QHostAddress remoteAddress() const = 0;
    // Null if the other side has shown no certificate. Known once the first byte was read; null again once
    // the certificate is revoked. Valid until the next read or write.
    virtual const RemoteCertificate* remoteCertificate() const { return nullptr; }
    // Returns sharedSecretBytes that only the two sides of this stream know, and that differ for each label
    // (RFC 5705). Available once the first byte was read; empty if the stream is not encrypted.
    virtual QByteArray sharedSecret(QByteArrayView /*label*/) const { return {}; }
    // How long ago the newest bytes have reached this machine, whether they were read or not. 0 if unknown.
    virtual std::chrono::milliseconds ageOfReceived() const { return {}; }
    // True if bytes have reached this machine that read() has not returned. False if unknown.
    virtual bool hasUnread() const { return false; }
    // Returns the cause of State::Broken, for the log.
    virtual QString problem() const = 0;

protected:
    User* user() const { return m_user; }

private:
    User* m_user = nullptr;
};

// Creates the stream for a connected, non-blocking descriptor, and takes ownership of the descriptor.
// Encrypted streams need to know which side has dialled.
enum class StreamSide { Accepted, Dialled };
using StreamMaker = std::function<std::unique_ptr<ByteStream>(int descriptor, StreamSide side)>;

} // namespace ringmaster
