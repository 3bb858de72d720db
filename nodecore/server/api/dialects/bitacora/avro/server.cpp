// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/bitacora/avro/server.h"

#include "nodecore/io/stream/client_connection.h"
#include "nodecore/server/access/client_login.h"
#include "nodecore/server/api/dialects/bitacora/avro/call.h"
#include "nodecore/server/api/dialects/bitacora/avro/datum.h"
#include "nodecore/server/api/dialects/bitacora/avro/handshake.h"
#include "nodecore/server/api/dialects/bitacora/avro/netty_frames.h"
#include "nodecore/server/api/dialects/single_value.h"

#include <QPointer>

#include <functional>

namespace ringmaster {

namespace {

QByteArray answerOf(const Key& key, const RequestResult<GetResponse>& result)
{
    if (!result)
        return errorAnswer(result.error().error.message);
    const std::optional<Sibling> latest = latestValue(result->siblings);
    if (!latest)
        return valueAnswer(std::nullopt);
    return latest->value.isValidUtf8() ? valueAnswer(latest->value) : errorAnswer(notText(key).message);
}

// Carries out a call with the services that the HTTP dialect of Bitacora uses. Calls done once, now or later,
// with the bytes of the answer.
void carryOut(const ClientKeys& keys, const AvroCall& call,
              std::function<void(const QByteArray& answer)> done)
{
    if (call.message == AvroMessage::GetValue) {
        keys.get({call.key, {}},
                 [key = call.key, done = std::move(done)](const RequestResult<GetResponse>& result) {
                     done(answerOf(key, result));
                 });
        return;
    }
    const SiblingSet::Content content =
        call.message == AvroMessage::SetValue ? SiblingSet::Content(call.value) : std::nullopt;
    replaceValue(keys, call.key, content, {},
                 [done = std::move(done)](const RequestResult<PutResponse>& result) {
                     done(result ? emptyAnswer() : errorAnswer(result.error().error.message));
                 });
}

// One Avro client's connection: reads frames, carries out their calls, and sends the answers, each with the
// serial of its call and in the order in which they are ready.
class AvroConnection final : public ClientConnection {
public:
    AvroConnection(AvroServer& server, std::unique_ptr<ByteStream> stream);

private:
    bool takeRequest(QByteArrayView& from) override;
    bool isInRequest() const override { return m_frames.isInFrame(); }
    bool isBusy() const override;
    qint64 heldBytes() const override { return m_frames.heldBytes(); }

    bool admit();
    void handle(const NettyFrame& frame);
    void begin(quint32 serial, const QByteArray& handshake, const AvroCall& call);
    void answer(quint32 serial, const QByteArray& message) { send(nettyFrame(serial, message)); }

    AvroServer& m_server;
    NettyFrameReader m_frames;
    std::optional<ClientProtocol> m_client; // since the handshake
    ClientLogin m_login;
    bool m_hasPresented = false;
    bool m_awaitsLogin = false;
    PrincipalPtr m_principal; // of the present call
};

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

} // namespace

Result<void> checkAvroLibrary()
{
    return {};
}

Result<std::unique_ptr<ClientPort>> makeAvroServer(KeyService& keys, MemoryBudget& memory,
                                                   const AvroServerOptions& options)
{
    return std::make_unique<AvroServer>(keys, memory, options);
}

AvroServer::AvroServer(KeyService& keys, MemoryBudget& memory, AvroServerOptions options)
    : ClientPort(QStringLiteral("Avro"), memory, options)
    , m_keys(keys)
    , m_options(std::move(options))
{}

ClientConnection* AvroServer::accepted(std::unique_ptr<ByteStream> stream)
{
    return new AvroConnection(*this, std::move(stream));
}

} // namespace ringmaster
