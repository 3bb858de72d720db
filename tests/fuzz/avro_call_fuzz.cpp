// SPDX-License-Identifier: GPL-3.0-or-later
// A client's stream of bytes at Bitacora's Avro port: cut into frames, the first with a handshake, all with a
// call. The first byte of the input says how the stream is cut up.
#include "nodecore/server/api/dialects/bitacora/avro/call.h"
#include "nodecore/server/api/dialects/bitacora/avro/datum.h"
#include "nodecore/server/api/dialects/bitacora/avro/handshake.h"
#include "nodecore/server/api/dialects/bitacora/avro/netty_frames.h"
#include "tests/fuzz/fuzz.h"

#include <vector>

using namespace ringmaster;
using fuzz::require;

namespace {

constexpr qsizetype maxMessageBytes = 1000;

class Receiver {
public:
    bool receive(QByteArrayView bytes)
    {
        m_in += bytes;
        QByteArrayView rest = m_in;
        while (const auto frame = m_reader.next(rest)) {
            require(frame->message.size() <= maxMessageBytes, "a message is bounded");
            frames.push_back(frame->message);
        }
        m_in = rest.toByteArray();
        require(m_reader.failed() || m_in.size() < 8, "bytes are used when they arrive");
        return !m_reader.failed();
    }
    std::vector<QByteArray> frames;

private:
    NettyFrameReader m_reader{maxMessageBytes};
    QByteArray m_in;
};

void check(const Result<std::optional<AvroCall>>& call, qsizetype messageBytes)
{
    if (!call) {
        require(!call.error().message.isEmpty(), "a refusal says why");
    } else if (*call) {
        const QByteArray key = (*call)->key.bytes();
        require(!key.isEmpty() && key.isValidUtf8(), "a call has a key");
        require((*call)->value.isValidUtf8(), "a value is text");
        require(key.size() + (*call)->value.size() < messageBytes, "nothing is made up");
    }
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    QByteArrayView stream = fuzz::viewOf(data, size);
    const quint8 pattern = fuzz::takeChoice(stream);
    Receiver whole;
    whole.receive(stream);
    Receiver cut;
    fuzz::inPieces(stream, pattern, [&](QByteArrayView piece) { return cut.receive(piece); });
    require(cut.frames == whole.frames, "frames do not depend on how the stream is cut up");

    std::optional<ClientProtocol> client;
    for (const QByteArray& message : whole.frames) {
        AvroReader reader(message);
        if (!client) {
            std::optional<AvroHandshake> handshake = shakeHands(reader);
            if (!handshake)
                return 0;
            client = std::move(handshake->client);
        }
        if (client)
            check(readCall(reader, *client), message.size());
    }
    return 0;
}
