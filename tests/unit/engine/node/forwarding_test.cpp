// SPDX-License-Identifier: GPL-3.0-or-later
// Forwarded writes while their coordinator leaves the ring. In virtual time.
#include "tests/support/virtual_cluster.h"

#include <QTest>

using namespace ringmaster;
using namespace std::chrono_literals;

class ForwardingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noWriteFailsBecauseItsCoordinatorHasJustLeft()
    {
        VirtualCluster cluster({.nodes = 4});
        QVERIFY(cluster.startAll());
        cluster.runFor(3s);
        cluster.network().faults() = {.leastDelay = 10ms, .mostDelay = 11ms};
        int refusals = 0;
        cluster.network().watch([&refusals](int, int, VirtualNetwork::Fate, QByteArrayView bytes, MonoTime) {
            const wire::Message message = *wire::decode(bytes);
            const auto* reply = std::get_if<wire::ForwardReply>(&message);
            refusals += reply && reply->error && reply->error->code == ErrorCode::Unavailable ? 1 : 0;
        });
        QVERIFY(cluster.node(0).leave());
        cluster.touched(0);
        int answers = 0;
        int writes = 0;
        for (; cluster.node(1).ring().nodes().size() == 4; cluster.runFor(1ms)) {
            QVERIFY(++writes < 60'000);
            cluster.node(1).put({.key = keyOf(QByteArray::number(writes)),
                                 .content = "v",
                                 .context = {},
                                 .options = {},
                                 .idempotencyId = "a"},
                                [&answers](const RequestResult<PutResponse>& written) {
                                    QVERIFY2(written,
                                             written ? "" : qPrintable(written.error().error.message));
                                    QCOMPARE(written->siblings.siblingCount(), size_t{1});
                                    ++answers;
                                });
            cluster.touched(1);
        }
        cluster.runFor(1s);
        QVERIFY(refusals > 0);
        QCOMPARE(answers, writes);
    }
};

QTEST_GUILESS_MAIN(ForwardingTest)
#include "forwarding_test.moc"
