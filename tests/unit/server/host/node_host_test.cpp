// SPDX-License-Identifier: GPL-3.0-or-later
// Whole nodes, with sockets, in one process.
#include "nodecore/server/host/upgrade/version_in_use.h"
#include "tests/support/hosted_node.h"
#include "tests/support/no_log.h"

#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

#include <memory>
#include <vector>

using namespace ringmaster;

namespace {

Key key(const char* text)
{
    return *Key::fromBytes(text);
}

constexpr VersionInUse onPrevious{protocolVersion - 1, true};
constexpr VersionInUse onNewest{protocolVersion, true};

auto recorded(VersionInUse inUse)
{
    return [inUse](NodeHostOptions&, MemoryStore& store) {
        WriteBatch batch;
        rememberVersionInUse(batch, inUse);
        store.write(std::move(batch), [](const Result<void>&) {});
    };
}

VersionInUse recordOf(HostedNode& node)
{
    return recallVersionInUse(node.store, ProtocolOffer()).value_or(VersionInUse());
}

} // namespace

class NodeHostTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void oneNodeServesByItself()
    {
        HostedNode n1(QStringLiteral("n1"), {});
        QTRY_VERIFY(n1.host->node().status().isServing());
        QVERIFY(!n1.host->httpAddress().endsWith(QStringLiteral(":0")));
        QCOMPARE(n1.host->node().config().httpAddress, n1.host->httpAddress());
        QCOMPARE(n1.host->node().config().peerAddress, n1.host->peerAddress());
    }

    void whatOneNodeTookAnotherGives()
    {
        HostedNode n1(QStringLiteral("n1"), {});
        HostedNode n2(QStringLiteral("n2"), {n1.host->peerAddress()});
        HostedNode n3(QStringLiteral("n3"), {n1.host->peerAddress()});
        for (const HostedNode* node : {&n1, &n2, &n3}) {
            QTRY_COMPARE(node->host->node().status().ring().nodes().size(), size_t{3});
            QTRY_COMPARE(node->host->linkCount(), 2);
            QCOMPARE(node->host->nodesOnThisMachine(), 3);
        }

        bool isWritten = false;
        n1.host->node().requests().put(
            {key("greeting"), QByteArray("hello"), {}, {}}, [&](RequestResult<PutResponse> result) {
                QVERIFY2(result, result ? "" : qPrintable(result.error().error.message));
                isWritten = true;
            });
        QTRY_VERIFY(isWritten);

        std::vector<Sibling> read;
        n3.host->node().requests().get({key("greeting"), {}}, [&](RequestResult<GetResponse> result) {
            QVERIFY2(result, result ? "" : qPrintable(result.error().error.message));
            read = result->siblings.siblings();
        });
        QTRY_COMPARE(read.size(), size_t{1});
        QCOMPARE(read.front().value, QByteArray("hello"));
    }

    // As in the middle of an upgrade. Every write reaches both versions: W is 3.
    void twoProtocolVersionsAreOneCluster()
    {
        const auto speaksTheOldest = [](NodeHostOptions& options, MemoryStore&) {
            options.peers.speaks.newest = oldestProtocolVersion;
        };
        HostedNode n1(QStringLiteral("n1"), {}, speaksTheOldest);
        HostedNode n2(QStringLiteral("n2"), {n1.host->peerAddress()});
        HostedNode n3(QStringLiteral("n3"), {n1.host->peerAddress()}, speaksTheOldest);
        const std::vector<HostedNode*> nodes{&n1, &n2, &n3};
        for (HostedNode* node : nodes) {
            QTRY_COMPARE(node->node().status().ring().nodes().size(), size_t{3});
            QTRY_COMPARE(node->host->linkCount(), 2);
        }
        for (HostedNode* writer : nodes) {
            const Key written = *Key::fromBytes("by " + writer->node().config().name.toUtf8());
            RequestOptions all;
            all.quorum = 3;
            bool isWritten = false;
            writer->node().requests().put(
                {written, QByteArray("hello"), {}, all},
                [&](const RequestResult<PutResponse>& result) { isWritten = result.has_value(); });
            QTRY_VERIFY(isWritten);
            for (HostedNode* reader : nodes) {
                size_t siblings = 0;
                reader->node().requests().get({written, all}, [&](const RequestResult<GetResponse>& result) {
                    siblings = result ? result->siblings.siblings().size() : 0;
                });
                QTRY_COMPARE(siblings, size_t{1});
            }
        }
    }

    void aNewClusterUsesTheNewestProtocol()
    {
        HostedNode n1(QStringLiteral("n1"), {});
        HostedNode n2(QStringLiteral("n2"), {n1.host->peerAddress()});
        QTRY_COMPARE(recordOf(n2), onNewest);
        QCOMPARE(recordOf(n1), onNewest);
    }

    // n1 has no --join, as a founder that has lost its disk during an upgrade.
    void anEmptyFolderAdoptsTheVersionInUse()
    {
        HostedNode n1(QStringLiteral("n1"), {});
        HostedNode n2(QStringLiteral("n2"), {n1.host->peerAddress()}, recorded(onPrevious));
        QTRY_COMPARE(recordOf(n1), onPrevious);
        QCOMPARE(recordOf(n2), onPrevious);
    }

    void twoNewcomersSettleNoVersion()
    {
        const VersionInUse fresh{protocolVersion, false};
        QCOMPARE(afterMeeting(fresh, OwnRole::Newcomer, ProtocolOffer()), fresh);
    }

    void aMemberThatMissedTheFinalizationFollows()
    {
        HostedNode n1(QStringLiteral("n1"), {}, recorded(onNewest));
        HostedNode n2(QStringLiteral("n2"), {n1.host->peerAddress()}, recorded(onPrevious));
        QTRY_COMPARE(recordOf(n2), onNewest);
        QCOMPARE(recordOf(n1), onNewest);
    }

    // An earlier release names an old version also while its node has met nobody.
    void aFolderOfAnOldProtocolSettlesOnTheOldestAndDoubtsItsIndex()
    {
        for (const bool wasSettled : {false, true}) {
            MemoryStore store(MemoryStore::Commit::AtOnce);
            WriteBatch batch;
            rememberVersionInUse(batch, {9, wasSettled});
            batch.put(SideTable::Index, "state", "complete");
            store.write(std::move(batch), [](const Result<void>&) {});
            for (int start = 0; start < 2; ++start)
                QCOMPARE(recallVersionInUse(store, {}).value(), (VersionInUse{oldestProtocolVersion, true}));
            QVERIFY(store.side(SideTable::Index, "state").value() != QByteArray("complete"));
        }
    }

    void aFolderOfALaterProtocolIsRefused()
    {
        NodeHostOptions unused;
        MemoryStore store(MemoryStore::Commit::AtOnce);
        recorded({protocolVersion + 1, true})(unused, store);
        QCOMPARE(recallVersionInUse(store, ProtocolOffer()).error().code, ErrorCode::Newer);
    }

    // The bytes are a sibling set of format 1, with the value "hi".
    void aRecordOfThePreviousFormatIsServed()
    {
        const Key old = key("old");
        HostedNode n1(QStringLiteral("n1"), {}, [&old](NodeHostOptions& options, MemoryStore& store) {
            options.node.replicas = 1;
            WriteBatch batch;
            batch.putObject(slotOf(Partitioner::Md5, old), old,
                            QByteArray::fromHex("01010203040506070802060200010400026869"), true);
            store.write(std::move(batch), [](const Result<void>&) {});
        });
        QTRY_VERIFY(n1.node().status().isServing());
        QByteArrayList values;
        n1.node().requests().get({old, {}}, [&values](const RequestResult<GetResponse>& result) {
            QVERIFY(result);
            for (const Sibling& sibling : result->siblings.siblings())
                values.append(sibling.value);
        });
        QTRY_VERIFY(values.contains("hi"));
    }

    void whenANodeGoesTheOthersNotice()
    {
        HostedNode n1(QStringLiteral("n1"), {});
        auto n2 = std::make_unique<HostedNode>(QStringLiteral("n2"), QList<QString>{n1.host->peerAddress()});
        QTRY_COMPARE(n1.host->linkCount(), 1);
        n2.reset();
        QTRY_COMPARE(n1.host->linkCount(), 0);
        QTRY_VERIFY(n1.host->node().status().isServing());
    }

    void anAddressInUseIsUnavailable_data()
    {
        QTest::addColumn<bool>("isHttp");
        QTest::newRow("for HTTP") << true;
        QTest::newRow("for peers") << false;
    }
    void anAddressInUseIsUnavailable()
    {
        QFETCH(bool, isHttp);
        QTcpServer other;
        QVERIFY(other.listen(QHostAddress::LocalHost));
        const QString taken = QStringLiteral("127.0.0.1:%1").arg(other.serverPort());
        NodeHostOptions options;
        options.node.name = QStringLiteral("n1");
        options.node.httpAddress = isHttp ? taken : QStringLiteral("127.0.0.1:0");
        options.node.peerAddress = isHttp ? QStringLiteral("127.0.0.1:0") : taken;
        MemoryStore store;
        NoLog log;
        const auto made = NodeHost::create(options, store, log);
        QVERIFY(!made);
        QCOMPARE(made.error().code, ErrorCode::Unavailable);
        QVERIFY2(made.error().message.contains(taken), qPrintable(made.error().message));
    }

    void theWildcardOfIPv6TakesIPv4AsWell()
    {
        const HostedNode n1(QStringLiteral("n1"), {}, [](NodeHostOptions& options, MemoryStore&) {
            options.node.httpAddress = options.node.peerAddress = QStringLiteral("[::]:0");
            options.insecure = true;
        });
        for (const QString& address : {n1.host->httpAddress(), n1.host->peerAddress()}) {
            QVERIFY2(address.startsWith(QStringLiteral("[::]:")), qPrintable(address));
            QTcpSocket socket;
            socket.connectToHost(QHostAddress(QHostAddress::LocalHost),
                                 address.section(QLatin1Char(':'), -1).toUShort());
            QTRY_COMPARE(socket.state(), QAbstractSocket::ConnectedState);
        }
    }

    void aFailedStoreIsAnnouncedOnce()
    {
        HostedNode n1(QStringLiteral("n1"), {});
        QTRY_VERIFY(n1.host->node().status().isServing());
        QStringList reasons;
        connect(n1.host.get(), &NodeHost::storeFailed, this, [&](const QString& why) { reasons += why; });
        n1.store.fail(QStringLiteral("the disk is gone"));
        QTRY_COMPARE(reasons, QStringList{QStringLiteral("the disk is gone")});
        QVERIFY(!n1.host->node().status().isServing());
    }
};

QTEST_GUILESS_MAIN(NodeHostTest)
#include "node_host_test.moc"
