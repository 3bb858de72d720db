// SPDX-License-Identifier: GPL-3.0-or-later
// TlsStream: the handshake, and the refusal of those who fail it.
#include "nodecore/io/tls/openssl.h"
#include "nodecore/io/tls/stream.h"

#include <openssl/err.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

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
