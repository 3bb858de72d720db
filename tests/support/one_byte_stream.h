// SPDX-License-Identifier: GPL-3.0-or-later
// The meanest stream that is still one: it gives one byte at a time, and takes one byte at a time.
#pragma once

#include "nodecore/io/stream/socket_stream.h"

#include <QSocketNotifier>

namespace ringmaster {

class OneByteStream final : public ByteStream, private ByteStream::User {
public:
    explicit OneByteStream(int descriptor)
        : m_under(descriptor)
        , m_more(descriptor, QSocketNotifier::Write)
    {
        m_under.setUser(*this);
        m_more.setEnabled(false);
        QObject::connect(&m_more, &QSocketNotifier::activated, &m_more, [this] { user()->streamWritable(); });
    }
    // A StreamMaker.
    static std::unique_ptr<ByteStream> over(int descriptor, StreamSide /*side*/)
    {
        return std::make_unique<OneByteStream>(descriptor);
    }

    Moved read(std::span<char> into) override { return m_under.read(into.first(1)); }
    Moved write(std::span<const QByteArrayView> parts) override
    {
        qsizetype whole = 0;
        QByteArrayView next;
        for (const QByteArrayView part : parts) {
            whole += part.size();
            if (next.isEmpty())
                next = part.first(std::min<qsizetype>(1, part.size()));
        }
        const Moved moved = m_under.write({&next, 1});
        m_more.setEnabled(moved.state == State::Open && moved.bytes < whole);
        return moved;
    }
    bool isBlocked() const override { return m_more.isEnabled(); }
    void watchReading(bool isWatched) override { m_under.watchReading(isWatched); }
    void finishWriting() override { m_under.finishWriting(); }
    void close() override
    {
        m_more.setEnabled(false);
        m_under.close();
    }
    QHostAddress remoteAddress() const override { return m_under.remoteAddress(); }
    QString problem() const override { return m_under.problem(); }

private:
    void streamReadable() override { user()->streamReadable(); }
    void streamWritable() override {} // m_more asks anyway

    SocketStream m_under;
    QSocketNotifier m_more; // while a write took less than all
};

} // namespace ringmaster
