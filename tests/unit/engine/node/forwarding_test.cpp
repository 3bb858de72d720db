// SPDX-License-Identifier: GPL-3.0-or-later
// Forwarded writes whose coordinator leaves the ring or is damaged. In virtual time.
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
        QVERIFY(cluster.node(0).ringChanges().leave());
        cluster.touched(0);
        int answers = 0;
        int writes = 0;
        for (; cluster.node(1).status().ring().nodes().size() == 4; cluster.runFor(1ms)) {
            QVERIFY(++writes < 60'000);
            cluster.node(1).requests().put(
                {.key = keyOf(QByteArray::number(writes)),
                 .content = "v",
                 .context = {},
                 .options = {},
                 .idempotencyId = "a"},
                [&answers](const RequestResult<PutResponse>& written) {
                    QVERIFY2(written, written ? "" : qPrintable(written.error().error.message));
                    QCOMPARE(written->siblings.siblingCount(), size_t{1});
                    ++answers;
                });
            cluster.touched(1);
        }
        cluster.runFor(1s);
        QVERIFY(refusals > 0);
        QCOMPARE(answers, writes);
    }

    void aDamagedFirstPrimaryStopsNoWrite_data()
    {
        QTest::addColumn<bool>("isOverwrite");
        QTest::newRow("an overwrite, which can read the others") << true;
        QTest::newRow("a write with an id, which goes to the next primary") << false;
    }

    void aDamagedFirstPrimaryStopsNoWrite()
    {
        QFETCH(bool, isOverwrite);
        const Key key = keyOf("k");
        const Slot slot = slotOf(Partitioner::Md5, key);
        for (int through = 0; through < 4; ++through) {
            VirtualCluster cluster({.nodes = 4});
            QVERIFY(cluster.startAll() && cluster.put(0, "k", "old", {}, {.quorum = 3}));
            cluster.runFor(10s);
            PutRequest write{
                .key = key, .content = "new", .context = {}, .options = {}, .replacesAll = isOverwrite};
            if (!isOverwrite) {
                write.context = cluster.get(0, "k")->siblings.context();
                write.idempotencyId = "a";
            }
            int first = 0;
            while (cluster.node(first).id() != cluster.node(0).status().ring().preferenceList(slot).front())
                ++first;
            QVERIFY(cluster.store(first).flipBit(slot, key, 40)); // in the set's head
            std::optional<RequestResult<PutResponse>> written;
            cluster.node(through).requests().put(
                write, [&written](RequestResult<PutResponse> result) { written = std::move(result); });
            cluster.touched(through);
            QVERIFY(cluster.runUntil([&written] { return written.has_value(); }) && *written);
            QVERIFY(isOverwrite || (*written)->quorum.coordinator != cluster.node(first).id());
            QCOMPARE(valuesOf(cluster.get(through, "k")->siblings), QByteArrayList{"new"});
        }
    }
};

QTEST_GUILESS_MAIN(ForwardingTest)
#include "forwarding_test.moc"
