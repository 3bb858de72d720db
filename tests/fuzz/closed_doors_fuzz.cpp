// SPDX-License-Identifier: GPL-3.0-or-later
// A stranger's stream of bytes at a whole closed node, behind TLS. The first byte of the input chooses the
// door: HTTP, Redis or Avro. Nothing may reach the keys or the ring, and no answer may tell anything about
// them.
//
// Unlike the other fuzzers this one keeps its node, and with it the limits for wrong passwords.
#include "nodecore/server/host/node_host.h"
#include "tests/fuzz/fuzz.h"
#include "tests/support/memory_store.h"
#include "tests/support/no_log.h"

#include <QCoreApplication>
#include <QTcpSocket>

#include <sys/socket.h>

using namespace ringmaster;
using fuzz::require;

namespace {

// In the names of the cluster and of the key, and in the value.
constexpr char canary[] = "canary7q";

template <class Condition>
void runUntil(Condition holds)
{
    while (!holds())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
}

class ClosedNode {
public:
    ClosedNode()
    {
        NodeHostOptions options;
        options.node.name = QStringLiteral("n1");
        options.node.cluster = QLatin1StringView(canary);
        options.node.replicas = 1;
        options.node.httpAddress = options.node.peerAddress = QStringLiteral("127.0.0.1:0");
        options.redisAddress = options.avroAddress = options.node.httpAddress;
        options.faultInjection = options.http.mayBeCleared = options.access.isClosed = true;
        options.access.passwordCost = {.memoryKib = 8, .passes = 1};
        host = NodeHost::create(options, m_store, m_log).value();
        host->start();
        runUntil([this] { return host->node().status().isServing(); });
        host->node().requests().put({*Key::fromBytes(canary), canary, {}, {}}, [](const auto&) {});
        runUntil([this] { return host->node().status().stats().puts == 1; });
    }

    // Changes with every read or write of a key, and with every change of the users or the ring.
    QString fingerprint() const
    {
        const StatsView stats = host->node().status().stats();
        return QString::number(stats.gets + stats.puts + stats.deletes + stats.failed +
                               stats.totals.objects) +
               host->node().status().change().nextDigest + nameOf(host->node().status().state());
    }

private:
    int m_arguments = 0;
    QCoreApplication m_application{m_arguments, nullptr};
    MemoryStore m_store{MemoryStore::Commit::AtOnce};
    NoLog m_log;

public:
    std::unique_ptr<NodeHost> host;
};

QByteArray answersTo(QByteArrayView bytes, const QString& address)
{
    QTcpSocket socket;
    socket.connectToHost(QHostAddress(QHostAddress::LocalHost), address.section(u':', -1).toUShort());
    require(socket.waitForConnected(), "the node accepts connections");
    socket.write(bytes.data(), bytes.size());
    const auto isClosed = [&socket] { return socket.state() == QAbstractSocket::UnconnectedState; };
    runUntil([&] { return socket.bytesToWrite() == 0 || isClosed(); });
    ::shutdown(static_cast<int>(socket.socketDescriptor()), SHUT_WR);
    runUntil(isClosed);
    return socket.readAll();
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    static ClosedNode* const node = new ClosedNode; // its threads must not be ended by exit()
    QByteArrayView stream = fuzz::viewOf(data, size);
    const QString doors[] = {node->host->httpAddress(), node->host->redisAddress(),
                             node->host->avroAddress()};
    const QString& door = doors[fuzz::takeChoice(stream) % std::size(doors)];
    const QString before = node->fingerprint();
    const QByteArray answers = answersTo(stream, door);
    require(node->fingerprint() == before, "a stranger reaches neither keys nor ring");
    require(!answers.contains(canary) || stream.contains(canary), "a stranger learns no name and no value");
    require(!answers.contains("HTTP/1.1 101") || stream.contains("HTTP/1.1 101"),
            "a stranger gets no events");
    return 0;
}
