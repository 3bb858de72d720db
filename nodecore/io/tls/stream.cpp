// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/tls/stream.h"

#include "nodecore/io/tls/openssl.h"

#include <QTimerEvent>

#include <algorithm>
#include <cstring>
#include <openssl/err.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype recordBytes = SSL3_RT_MAX_PLAIN_LENGTH;
constexpr qsizetype batchBytes = 4 * recordBytes; // encrypted for one write of the carrier

// Returns the bytes of one record, beginning `skipped` bytes into the parts; empty at their end. Small parts
// are copied together into `buffer`, because each record costs a header, a tag and a start of the cipher.
QByteArrayView nextRecord(std::span<const QByteArrayView> parts, qsizetype skipped, char* buffer)
{
    qsizetype filled = 0;
    for (QByteArrayView part : parts) {
        const qsizetype before = std::min(skipped, part.size());
        skipped -= before;
        part = part.sliced(before);
        if (filled == 0 && part.size() >= recordBytes)
            return part.first(recordBytes);
        const qsizetype taken = std::min(part.size(), recordBytes - filled);
        std::copy_n(part.data(), taken, buffer + filled);
        filled += taken;
    }
    return {buffer, filled};
}

// SSL_get_error() needs an empty queue of errors. Looking at it is much cheaper than clearing it.
void forgetErrors()
{
    if (ERR_peek_error() != 0)
        ERR_clear_error();
}

// Fails the handshake itself if the certificate is not a node's, so that the other side gets an alert.
int verifyNode(int isValid, X509_STORE_CTX* check)
{
    if (!isValid || X509_STORE_CTX_get_error_depth(check) > 0 ||
        openssl::isOfNode(*X509_STORE_CTX_get_current_cert(check)))
        return isValid;
    X509_STORE_CTX_set_error(check, X509_V_ERR_INVALID_PURPOSE);
    return 0;
}

QString verdictText(long verdict)
{
    switch (verdict) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
        return u"its certificate has expired"_s;
    case X509_V_ERR_CERT_REVOKED:
        return u"its key is revoked"_s;
    case X509_V_ERR_INVALID_PURPOSE:
        return u"its certificate is not that of a node"_s;
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
        return u"its certificate is from an authority that this node does not trust"_s;
    default:
        return u"its certificate is invalid: %1"_s.arg(
            QLatin1StringView(X509_verify_cert_error_string(verdict)));
    }
}

QString reasonText(int reason)
{
    switch (reason) {
    case SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE:
        return u"it showed no certificate"_s;
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
        return u"it does not trust the authority of this node's certificate"_s;
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
        return u"it says that this node's certificate has expired"_s;
    case SSL_R_SSLV3_ALERT_CERTIFICATE_REVOKED:
        return u"it says that this node's key is revoked"_s;
    default:
        return u"TLS failed: %1"_s.arg(openssl::takeError());
    }
}

} // namespace

TlsStream::TlsStream(std::shared_ptr<TlsDoor> door, std::unique_ptr<ByteStream> carrier, StreamSide side)
    : m_door(std::move(door))
    , m_context(m_door->m_context)
    , m_pipe(std::move(carrier))
    , m_session(m_context->newSession())
{
    m_pipe.carrier().setUser(*this);
    beginHandshake(side);
}

TlsStream::~TlsStream()
{
    close();
    SSL_free(m_session);
    if (m_keepsBuffers)
        --m_door->m_streamsKeepingBuffers;
}

// Returns true if the stream is open, and the certificate of the other side still counts.
bool TlsStream::isUsable()
{
    if (m_stage == Stage::Open && m_context != m_door->m_context) {
        m_context = m_door->m_context;
        if (!m_context->trusts(*m_session)) {
            m_remote.reset();
            fail(QStringLiteral("its key is revoked, or its authority is no longer trusted"));
        }
    }
    if (m_clientExpires && QDateTime::currentSecsSinceEpoch() > *m_clientExpires)
        fail(QStringLiteral("its certificate has expired"));
    return m_stage == Stage::Open;
}

ByteStream::Moved TlsStream::read(std::span<char> into)
{
    size_t total = 0;
    m_pipe.allowReads();
    while (isUsable() && !m_hasEnded && total < into.size()) {
        size_t count = 0;
        forgetErrors();
        const int result = SSL_read_ex(m_session, into.data() + total, into.size() - total, &count);
        const int error = result == 1 ? SSL_ERROR_NONE : SSL_get_error(m_session, result);
        total += count;
        m_hasEnded = error == SSL_ERROR_ZERO_RETURN;
        m_hasBuffered = error == SSL_ERROR_NONE && SSL_has_pending(m_session) == 1;
        if (error != SSL_ERROR_NONE && error != SSL_ERROR_WANT_READ && !m_hasEnded)
            fail(failureText());
        if (!m_hasBuffered)
            break; // if the carrier has more, it says so in the next turn
    }
    if (m_stage == Stage::Open && !m_pipe.carrier().isBlocked())
        flush(); // OpenSSL may have answered a record
    scheduleCallbacks();
    if (total > 0)
        return {static_cast<qsizetype>(total), State::Open};
    return {0, m_stage >= Stage::Broken ? State::Broken : m_hasEnded ? State::Ended : State::Open};
}

ByteStream::Moved TlsStream::write(std::span<const QByteArrayView> parts)
{
    parts = parts.first(std::min(parts.size(), maxParts));
    qsizetype whole = 0;
    for (const QByteArrayView part : parts)
        whole += part.size();
    qsizetype accepted = 0;
    while (isUsable() && flush()) {
        const qsizetype confirmed = std::min(m_unconfirmed, whole - accepted);
        accepted += confirmed;
        m_unconfirmed -= confirmed;
        if (accepted == whole)
            break;
        m_unconfirmed = encrypt(parts, accepted);
    }
    const bool isBroken = m_stage >= Stage::Broken;
    m_isBlocked = !isBroken && accepted < whole;
    scheduleCallbacks();
    return isBroken ? Moved{0, State::Broken} : Moved{accepted, State::Open};
}

// Encrypts one batch, beginning `skipped` bytes into the parts. Returns the number of the user's bytes in it.
qsizetype TlsStream::encrypt(std::span<const QByteArrayView> parts, qsizetype skipped)
{
    char buffer[recordBytes];
    qsizetype done = 0;
    while (done < batchBytes) {
        const QByteArrayView record = nextRecord(parts, skipped + done, buffer);
        if (record.isEmpty())
            break;
        forgetErrors();
        if (SSL_write(m_session, record.data(), static_cast<int>(record.size())) <= 0) {
            fail(failureText());
            break;
        }
        done += record.size();
    }
    return done;
}

// Returns true if all records are in the carrier.
bool TlsStream::flush()
{
    const bool hadRecords = m_pipe.unsentBytes() > 0;
    const bool isFlushed = m_pipe.flush();
    if (m_pipe.isBroken()) {
        fail(failureText());
        return false;
    }
    if (isFlushed && hadRecords && m_isFinishing)
        m_pipe.carrier().finishWriting();
    return isFlushed;
}

void TlsStream::watchReading(bool isWatched)
{
    m_isWatched = isWatched;
    if (m_stage == Stage::Open)
        m_pipe.carrier().watchReading(isWatched);
    scheduleCallbacks();
}

void TlsStream::finishWriting()
{
    if (m_stage == Stage::Handshake)
        return fail(QStringLiteral("this side ended the connection during the TLS handshake"));
    if (m_stage != Stage::Open || std::exchange(m_isFinishing, true))
        return;
    SSL_shutdown(m_session); // queues close_notify
    ERR_clear_error();
    flush();
}

void TlsStream::close()
{
    if (!m_isBlocked)
        finishWriting();
    m_stage = Stage::Closed;
    endHandshake();
    m_callbacks.stop();
    m_pipe.carrier().close();
}

// Keeps the first reason. The user learns of the failure from its next call, or from a callback.
void TlsStream::fail(const QString& why)
{
    if (m_stage >= Stage::Broken)
        return;
    if (m_problem.isEmpty())
        m_problem = why;
    m_stage = Stage::Broken;
    endHandshake();
    m_pipe.carrier().close();
    scheduleCallbacks();
}

QByteArray TlsStream::sharedSecret(QByteArrayView label) const
{
    QByteArray secret(sharedSecretBytes, Qt::Uninitialized);
    const bool isExported =
        m_stage == Stage::Open &&
        SSL_export_keying_material(m_session, reinterpret_cast<unsigned char*>(secret.data()),
                                   static_cast<size_t>(secret.size()), label.data(),
                                   static_cast<size_t>(label.size()), nullptr, 0, 0) == 1;
    return isExported ? secret : QByteArray();
}

// ---- callbacks ------------------------------------------------------------------------------------------

void TlsStream::streamReadable()
{
    if (m_stage == Stage::Refusing)
        discardInput();
    else if (m_stage != Stage::Handshake && user())
        user()->streamReadable();
    // Only accepted connections wait for their turn, so strangers cannot delay this node's own dialling.
    else if (m_stage == Stage::Handshake && (!m_placeInDoor || m_door->takeHandshakeStep()))
        continueHandshake(); // otherwise the carrier calls again in the next turn
}

void TlsStream::streamWritable()
{
    if (m_stage == Stage::Open && m_isBlocked)
        return user()->streamWritable();
    flush();
}

bool TlsStream::owesReadable() const
{
    return m_isWatched &&
           (m_stage == Stage::Broken || (m_stage == Stage::Open && (m_hasBuffered || m_hasEnded)));
}

bool TlsStream::owesWritable() const
{
    return m_isBlocked &&
           (m_stage == Stage::Broken || (m_stage == Stage::Open && !m_pipe.carrier().isBlocked()));
}

void TlsStream::scheduleCallbacks()
{
    if (!m_callbacks.isActive() && (owesReadable() || owesWritable()))
        m_callbacks.start(0, this);
}

// Makes at most one call of the user, who may destroy this stream in it.
void TlsStream::timerEvent(QTimerEvent* event)
{
    if (event->timerId() == m_deadline.timerId())
        fail(QStringLiteral("it did not complete the TLS handshake in time"));
    else if (user() && owesWritable())
        user()->streamWritable();
    else if (user() && owesReadable())
        user()->streamReadable();
    else
        m_callbacks.stop();
}

// ---- the handshake, and the refusal of those who fail it --------------------------------------------------

void TlsStream::beginHandshake(StreamSide side)
{
    const TlsDoorRules& rules = m_door->rules();
    BIO* bio = m_session ? m_pipe.newBio() : nullptr;
    if (!bio)
        return fail(u"there is no memory for a TLS session"_s);
    SSL_set_bio(m_session, bio, bio);
    SSL_set_app_data(m_session, const_cast<QByteArray*>(&rules.protocol));
    if (rules.admits == TlsDoorRules::Admits::NodesOnly)
        SSL_set_verify(m_session, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, verifyNode);
    else
        SSL_set_verify(m_session, SSL_VERIFY_PEER, nullptr);
    const auto timeout = std::chrono::ceil<std::chrono::milliseconds>(rules.handshakeTimeout);
    m_deadline.start(static_cast<int>(timeout.count()), this);
    if (side == StreamSide::Dialled) {
        SSL_set_connect_state(m_session);
        return continueHandshake();
    }
    SSL_set_accept_state(m_session);
    std::list<TlsStream*>& waiting = m_door->m_handshakes;
    m_placeInDoor = waiting.insert(waiting.end(), this);
    if (waiting.size() > rules.maxHandshakes)
        waiting.front()->fail(u"too many TLS handshakes were unfinished, and this one was the oldest"_s);
}

void TlsStream::continueHandshake()
{
    m_pipe.allowReads();
    ERR_clear_error();
    const int result = SSL_do_handshake(m_session);
    if (result == 1)
        finishHandshake();
    else if (SSL_get_error(m_session, result) == SSL_ERROR_WANT_READ)
        flush();
    else
        refuse(failureText());
}

void TlsStream::finishHandshake()
{
    if (X509* certificate = SSL_get0_peer_certificate(m_session)) {
        m_remote = {openssl::commonNameOf(*X509_get_subject_name(certificate)),
                    openssl::isOfNode(*certificate)};
        if (m_door->rules().admits == TlsDoorRules::Admits::Anybody)
            m_clientExpires = openssl::expiryOf(*certificate).toSecsSinceEpoch();
    }
    m_keepsBuffers = m_door->m_streamsKeepingBuffers < m_door->rules().streamsKeepingBuffers;
    if (m_keepsBuffers) {
        ++m_door->m_streamsKeepingBuffers;
        SSL_clear_mode(m_session, SSL_MODE_RELEASE_BUFFERS);
    }
    m_stage = Stage::Open;
    m_hasBuffered = SSL_has_pending(m_session) == 1;
    endHandshake();
    flush();
    watchReading(m_isWatched);
}

void TlsStream::refuse(const QString& why)
{
    const bool isAccepted = SSL_is_server(m_session) == 1;
    const bool isGone = m_pipe.hasEnded() || m_pipe.isBroken();
    if (isAccepted && !isGone && m_door->rules().refused &&
        SSL_get_verify_result(m_session) != X509_V_ERR_CERT_REVOKED)
        m_door->rules().refused(remoteAddress(), why);
    m_problem = why;
    m_stage = Stage::Refusing;
    if (m_pipe.isPlain())
        m_pipe.replaceUnsent(isAccepted ? m_door->rules().plainAnswer : QByteArray());
    m_isFinishing = true;
    const bool hasAnswer = m_pipe.unsentBytes() > 0;
    flush();
    if (!hasAnswer || !isAccepted)
        fail(why);
}

void TlsStream::discardInput()
{
    char waste[16 * 1024];
    if (m_pipe.carrier().read(waste).state != State::Open)
        fail(m_problem);
}

void TlsStream::endHandshake()
{
    m_deadline.stop();
    if (m_placeInDoor)
        m_door->m_handshakes.erase(*std::exchange(m_placeInDoor, std::nullopt));
}

// Returns why the last call of OpenSSL has failed, and empties the thread's queue of errors.
QString TlsStream::failureText() const
{
    const long verdict = SSL_get_verify_result(m_session);
    const bool isGone = m_pipe.hasEnded() || m_pipe.isBroken();
    QString text;
    if (m_pipe.isPlain())
        text = u"it does not use TLS"_s;
    else if (verdict != X509_V_OK)
        text = verdictText(verdict);
    else if (isGone && m_stage == Stage::Handshake)
        text = u"it closed the connection during the TLS handshake; perhaps it does not use TLS"_s;
    else if (m_pipe.isBroken() && !m_pipe.carrier().problem().isEmpty())
        text = m_pipe.carrier().problem();
    else
        text = reasonText(ERR_GET_REASON(ERR_peek_error()));
    ERR_clear_error();
    return text;
}

} // namespace ringmaster
