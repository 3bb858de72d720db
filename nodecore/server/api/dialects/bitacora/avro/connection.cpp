// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/bitacora/avro/connection.h"

#include "nodecore/server/api/dialects/bitacora/avro/datum.h"
#include "nodecore/server/api/dialects/bitacora/avro/key_calls.h"
#include "nodecore/server/api/dialects/bitacora/avro/server.h"

#include <QPointer>

namespace ringmaster {

namespace {

// What a call may hold beside its value: a handshake with the client's protocol, metadata, and a key.
constexpr qsizetype besideValue = 128 * 1024;

QString tooLarge(qsizetype maxValueBytes)
{
    return QStringLiteral("The value is larger than the %1 bytes that this node takes. Nothing was written.")
        .arg(maxValueBytes);
}

QString tooMuchHeld()
{
    return QStringLiteral(
        "This node holds as much for its clients as it may. Nothing was written. Try again, "
        "or ask another node.");
}

} // namespace

AvroConnection::AvroConnection(AvroServer& server, std::unique_ptr<ByteStream> stream)
    : ClientConnection(server, std::move(stream))
    , m_server(server)
    , m_frames(server.options().maxValueBytes + besideValue)
    , m_login(server.options().access, "avro", clientStream().remoteAddress(), [this] { close(); })
{}

bool AvroConnection::isBusy() const
{
    return m_awaitsLogin || calls() >= m_server.options().maxCalls;
}

// The protocol has no credentials of its own, so the certificate counts. A stranger's bytes are not parsed.
bool AvroConnection::admit()
{
    if (!std::exchange(m_hasPresented, true)) {
        m_awaitsLogin =
            !m_login.present(PresentedCredentials::ofCertificate(clientStream().remoteCertificate()), [this] {
                m_awaitsLogin = false;
                resume();
            });
        if (m_awaitsLogin)
            return false;
    }
    const ClientIdentity& client = m_login.identity();
    const auto refusal = client ? (*client)->refusalOf(Permission::ReadKeys) : client.error();
    if (refusal)
        refuse(refusal->message);
    else
        m_principal = *client;
    return !refusal;
}

bool AvroConnection::takeRequest(QByteArrayView& from)
{
    if (from.isEmpty() || !admit())
        return false;
    const std::optional<NettyFrame> frame = m_frames.next(from);
    if (m_frames.failed())
        refuse(QStringLiteral("it sent something else than Avro's frames"));
    else if (frame)
        handle(*frame);
    return frame.has_value();
}

void AvroConnection::handle(const NettyFrame& frame)
{
    AvroReader message(frame.message);
    QByteArray response;
    if (!m_client) {
        std::optional<AvroHandshake> handshake = shakeHands(message);
        if (!handshake)
            return refuse(QStringLiteral("its first message has no handshake"));
        response = std::move(handshake->response);
        m_client = std::move(handshake->client);
        if (!m_client)
            return answer(frame.serial, response);
    }
    if (!frame.isWhole)
        return answer(frame.serial, response + errorAnswer(tooLarge(m_server.options().maxValueBytes)));
    const Result<std::optional<AvroCall>> call = readCall(message, *m_client);
    if (!call)
        return answer(frame.serial, response + errorAnswer(call.error().message));
    if (!*call)
        return answer(frame.serial, response + emptyAnswer());
    begin(frame.serial, response, **call);
}

void AvroConnection::begin(quint32 serial, const QByteArray& handshake, const AvroCall& call)
{
    const qsizetype bytes = call.key.bytes().size() + call.value.size();
    if (!beginCall(bytes))
        return answer(serial, handshake + errorAnswer(tooMuchHeld()));
    carryOut(m_server.keys().forClient(Caller{m_principal, receivedAt()}), call,
             [self = QPointer(this), serial, handshake, bytes](const QByteArray& result) {
                 if (!self)
                     return;
                 self->endCall(bytes);
                 self->answer(serial, handshake + result);
             });
}

} // namespace ringmaster
