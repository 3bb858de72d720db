// SPDX-License-Identifier: GPL-3.0-or-later
// A stranger's bytes at a port with TLS: in place of a handshake, or put into a connection after one.
// The first byte of the input chooses between these and between the ports; the second cuts the stream up.
#include "nodecore/io/tls/stream.h"
#include "tests/fuzz/fuzz.h"
#include "tests/support/test_pki.h"

#include <QCoreApplication>

using namespace ringmaster;
using fuzz::require;

namespace {

constexpr QByteArrayView secret = "for those who have completed a handshake";

class MemoryCarrier final : public ByteStream {
public:
    void deliver(QByteArrayView bytes)
    {
        m_arrived += bytes;
        for (qsizetype before = -1; m_isOpen && !m_arrived.isEmpty() && m_arrived.size() != before;) {
            before = m_arrived.size();
            user()->streamReadable();
        }
    }
    QByteArray takeWritten() { return std::exchange(m_written, {}); }

    Moved read(std::span<char> into) override
    {
        const qsizetype count = std::min<qsizetype>(m_arrived.size(), std::ssize(into));
        std::copy_n(m_arrived.constData(), count, into.data());
        m_arrived.remove(0, count);
        return {count, State::Open};
    }
    Moved write(std::span<const QByteArrayView> parts) override
    {
        const qsizetype before = m_written.size();
        for (const QByteArrayView part : parts)
            m_written += part;
        return {m_written.size() - before, State::Open};
    }
    bool isBlocked() const override { return false; }
    void watchReading(bool) override {}
    void finishWriting() override {}
    void close() override { m_isOpen = false; }
    QHostAddress remoteAddress() const override { return {}; }
    QString problem() const override { return {}; }

private:
    QByteArray m_arrived;
    QByteArray m_written;
    bool m_isOpen = true;
};

struct Side final : ByteStream::User {
    Side(const std::shared_ptr<TlsDoor>& door, StreamSide side)
        : stream(door, std::unique_ptr<ByteStream>(carrier), side)
    {
        stream.setUser(*this);
    }
    void streamReadable() override
    {
        char buffer[256];
        require(stream.read(buffer).bytes == 0, "no byte of a stranger reaches the user");
    }
    void streamWritable() override {}

    MemoryCarrier* carrier = new MemoryCarrier; // owned by the stream
    TlsStream stream;
};

std::shared_ptr<const TlsContext> nodeContext()
{
    static char name[] = "tls_door";
    static char* arguments[] = {name, nullptr};
    static int count = 1;
    static const QCoreApplication application(count, arguments); // for the streams' timers
    static const auto context =
        TlsContext::load(TestPki().node(QStringLiteral("n1")), QStringLiteral("n1")).value();
    return context;
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    QByteArrayView bytes = fuzz::viewOf(data, size);
    const quint8 choice = fuzz::takeChoice(bytes);
    const quint8 pattern = fuzz::takeChoice(bytes);
    const bool followsHandshake = (choice & 2) != 0;
    TlsDoorRules rules = (choice & 1) != 0 ? TlsDoorRules{.admits = TlsDoorRules::Admits::NodesOnly}
                                           : TlsDoorRules{.protocol = "http/1.1", .plainAnswer = "use TLS"};
    rules.handshakeStepsPerTurn = std::numeric_limits<int>::max(); // the event loop never turns here
    const auto door = std::make_shared<TlsDoor>(nodeContext(), rules);
    Side server(door, StreamSide::Accepted);
    if (followsHandshake) {
        Side client(door, StreamSide::Dialled);
        server.carrier->deliver(client.carrier->takeWritten());
        client.carrier->deliver(server.carrier->takeWritten());
        server.carrier->deliver(client.carrier->takeWritten());
        require(server.stream.remoteCertificate() != nullptr, "a node completes its handshake");
    }
    fuzz::inPieces(bytes, pattern, [&](QByteArrayView piece) {
        server.carrier->deliver(piece);
        server.streamReadable();
        return true;
    });
    const ByteStream::Moved written = server.stream.write({&secret, 1});
    require(followsHandshake || (written.bytes == 0 && !server.stream.remoteCertificate()),
            "a stranger completes no handshake");
    require(written.state != ByteStream::State::Broken || !server.stream.problem().isEmpty(),
            "a failure says why");
    require(!server.carrier->takeWritten().contains(secret), "nothing is sent unencrypted");
    return 0;
}
