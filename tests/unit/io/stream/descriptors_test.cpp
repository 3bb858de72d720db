// SPDX-License-Identifier: GPL-3.0-or-later
// A process that may open few files: a node turns clients away before none is left, and says so once.
#include "nodecore/io/stream/descriptors.h"
#include "tests/support/hosted_node.h"
#include "tests/support/http_node_fixture.h"

#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

using namespace ringmaster;

class SystemDescriptorsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QCOMPARE(::getrlimit(RLIMIT_NOFILE, &m_before), 0);
        rlimit few = m_before;
        few.rlim_cur = limit;
        QCOMPARE(::setrlimit(RLIMIT_NOFILE, &few), 0);
    }
    void cleanupTestCase() { ::setrlimit(RLIMIT_NOFILE, &m_before); }

    void keepsSomeForMembersAndFiles()
    {
        QVERIFY(!isDescriptorSpare(limit / 2, DescriptorUse::Client));
        QVERIFY(isDescriptorSpare(limit - 16, DescriptorUse::Client));
        QVERIFY(!isDescriptorSpare(limit - 16, DescriptorUse::Member));
        QVERIFY(isDescriptorSpare(limit - 8, DescriptorUse::Member));
    }

    void aDescriptorMovesOutOfTheReserve()
    {
        const int spare = ::fcntl(STDERR_FILENO, F_DUPFD, limit - 2);
        const int moved = lowerDescriptor(spare);
        QVERIFY(!isDescriptorSpare(moved, DescriptorUse::Client));
        QCOMPARE(::fcntl(spare, F_GETFD), -1);
        QCOMPARE(lowerDescriptor(moved), moved);
        QCOMPARE(::close(moved), 0);
    }

    void turnsClientsAwayBeforeNoneIsLeft()
    {
        HostedNode node(QStringLiteral("n1"), {}, [](NodeHostOptions& options, MemoryStore&) {
            options.node.replicas = options.node.readQuorum = options.node.writeQuorum = 1;
        });
        QTRY_VERIFY(node.node().status().isServing());
        const auto told = [&node] { return node.logged(QStringLiteral("limit of open files")); };
        const QByteArray question = "GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n";
        std::vector<std::unique_ptr<HttpRawClient>> clients;
        while (told() == 0) {
            QVERIFY(clients.size() < limit);
            clients.push_back(std::make_unique<HttpRawClient>(node.httpPort()));
            const int status = clients.back()->ask(question).status;
            QCOMPARE(status, told() == 0 ? 200 : 503);
        }
        for (int i = 0; i < 20; ++i)
            QCOMPARE(HttpRawClient(node.httpPort()).ask(question).status, 503);
        QCOMPARE(told(), qsizetype{1});
        clients.clear();
        QTRY_COMPARE(HttpRawClient(node.httpPort()).ask(question).status, 200);
    }

private:
    static constexpr int limit = 128;
    rlimit m_before{};
};

QTEST_GUILESS_MAIN(SystemDescriptorsTest)
#include "descriptors_test.moc"
