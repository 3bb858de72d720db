// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/tls/record_pipe.h"

#include <openssl/bio.h>
#include <openssl/ssl3.h>

namespace ringmaster {

namespace {

constexpr int readsAtOnce = 16;
constexpr qsizetype keptBufferBytes = 4096;
// A stream queues much less. Only a sender that provokes alerts and never reads them gets this far.
constexpr qsizetype maxUnsentBytes = 256 * 1024;

RecordPipe& pipeOf(BIO* bio)
{
    return *static_cast<RecordPipe*>(BIO_get_data(bio));
}

} // namespace

BIO* RecordPipe::newBio()
{
    static const BIO_METHOD* const method = [] {
        BIO_METHOD* made = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "ByteStream");
        BIO_meth_set_read(made, readFor);
        BIO_meth_set_write(made, writeFor);
        BIO_meth_set_ctrl(made, controlFor);
        return made;
    }();
    BIO* bio = BIO_new(method);
    if (bio) {
        BIO_set_data(bio, this);
        BIO_set_init(bio, 1);
    }
    return bio;
}

void RecordPipe::allowReads()
{
    m_readsLeft = readsAtOnce;
}

int RecordPipe::readFor(BIO* bio, char* into, int most)
{
    RecordPipe& pipe = pipeOf(bio);
    BIO_clear_retry_flags(bio);
    ByteStream::Moved got{0, pipe.m_state};
    if (pipe.m_state == ByteStream::State::Open && pipe.m_readsLeft-- > 0)
        got = pipe.m_carrier->read({into, static_cast<size_t>(most)});
    pipe.m_state = got.state;
    if (got.bytes > 0) {
        if (!pipe.m_isPlain)
            pipe.m_isPlain = into[0] != SSL3_RT_HANDSHAKE && into[0] != SSL3_RT_ALERT;
        return pipe.isPlain() ? -1 : static_cast<int>(got.bytes);
    }
    if (got.state == ByteStream::State::Open)
        BIO_set_retry_read(bio);
    return pipe.hasEnded() ? 0 : -1;
}

int RecordPipe::writeFor(BIO* bio, const char* bytes, int count)
{
    RecordPipe& pipe = pipeOf(bio);
    if (pipe.m_unsent.size() + count > maxUnsentBytes) {
        pipe.m_state = ByteStream::State::Broken;
        return -1;
    }
    pipe.m_unsent.append(bytes, count);
    return count;
}

long RecordPipe::controlFor(BIO* bio, int command, long, void*)
{
    return command == BIO_CTRL_FLUSH || (command == BIO_CTRL_EOF && pipeOf(bio).hasEnded()) ? 1 : 0;
}

bool RecordPipe::flush()
{
    if (m_unsent.isEmpty())
        return true;
    const QByteArrayView left = QByteArrayView(m_unsent).sliced(m_sent);
    const ByteStream::Moved written = m_carrier->write({&left, 1});
    if (written.state == ByteStream::State::Broken)
        m_state = written.state;
    m_sent += written.bytes;
    if (unsentBytes() > 0)
        return false;
    m_sent = 0;
    if (m_unsent.capacity() > keptBufferBytes)
        m_unsent = {};
    else
        m_unsent.resize(0);
    return true;
}

void RecordPipe::replaceUnsent(const QByteArray& bytes)
{
    m_unsent = bytes;
    m_sent = 0;
}

} // namespace ringmaster
