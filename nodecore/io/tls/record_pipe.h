// SPDX-License-Identifier: GPL-3.0-or-later
// Carries TLS records between OpenSSL and an unencrypted ByteStream. OpenSSL never touches the socket, so it
// raises no SIGPIPE, and its writes never block: they wait here until flush().
#pragma once

#include "nodecore/io/stream/byte_stream.h"

#include <QByteArray>

#include <optional>

struct bio_st;

namespace ringmaster {

class RecordPipe {
public:
    explicit RecordPipe(std::unique_ptr<ByteStream> carrier)
        : m_carrier(std::move(carrier))
    {}

    ByteStream& carrier() const { return *m_carrier; }
    // Returns a BIO that reads and writes this pipe, which must outlive it. Null if there is no memory.
    bio_st* newBio();

    // Lets OpenSSL read the carrier a few more times. Without this limit, a sender of records that have no
    // content could keep the thread inside one call of OpenSSL.
    void allowReads();
    // True if the first byte that arrived does not begin a TLS record. OpenSSL gets no byte then.
    bool isPlain() const { return m_isPlain.value_or(false); }
    bool hasEnded() const { return m_state == ByteStream::State::Ended; }
    bool isBroken() const { return m_state == ByteStream::State::Broken; }

    // Writes as much as the carrier accepts. Returns true if nothing is left.
    bool flush();
    qsizetype unsentBytes() const { return m_unsent.size() - m_sent; }
    // Discards what has not been sent, and sends these bytes instead at the next flush().
    void replaceUnsent(const QByteArray& bytes);

private:
    static int readFor(bio_st* bio, char* into, int most);
    static int writeFor(bio_st* bio, const char* bytes, int count);
    static long controlFor(bio_st* bio, int command, long, void*);

    std::unique_ptr<ByteStream> m_carrier;
    ByteStream::State m_state = ByteStream::State::Open;
    std::optional<bool> m_isPlain; // nothing until the first byte
    int m_readsLeft = 0;
    QByteArray m_unsent;
    qsizetype m_sent = 0; // of m_unsent
};

} // namespace ringmaster
