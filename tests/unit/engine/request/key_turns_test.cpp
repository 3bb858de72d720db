// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <algorithm>

using namespace ringmaster;
using namespace std::chrono_literals;

class KeyTurnsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aWriteWaitsUntilTheTurnEnds_data()
    {
        QTest::addColumn<QByteArray>("ending");
        for (const char* ending : {"given back", "forgotten", "crashed", "impatient"})
            QTest::newRow(ending) << QByteArray(ending);
    }

    // Every node is once the holder and once the writer, so each is once the key's leader.
    void aWriteWaitsUntilTheTurnEnds()
    {
        QFETCH(QByteArray, ending);
        for (int holder = 0; holder < 3; ++holder) {
            VirtualCluster cluster({});
            QVERIFY(cluster.startAll());
            bool hasTurn = false;
            cluster.node(holder).requests().askForTurn(keyOf("k"), [&hasTurn] { hasTurn = true; });
            cluster.touched(holder);
            cluster.runFor(50ms);
            QVERIFY(hasTurn);
            const int writer = (holder + 1) % 3;
            std::optional<bool> isWritten;
            PutRequest write{
                .key = keyOf("k"), .content = "v", .context = {}, .options = {}, .replacesAll = true};
            write.options.timeout = ending == "impatient" ? 600ms : 5000ms;
            cluster.node(writer).requests().put(
                write,
                [&isWritten](const RequestResult<PutResponse>& result) { isWritten = result.has_value(); });
            cluster.touched(writer);
            cluster.runFor(200ms);
            QVERIFY(!isWritten.has_value());
            if (ending == "given back") {
                cluster.node(holder).requests().endTurn(keyOf("k"));
                cluster.touched(holder);
            } else if (ending == "crashed") {
                cluster.crash(holder);
            }
            cluster.runFor(ending == "forgotten" ? 1500ms : 200ms);
            QVERIFY(ending == "crashed" ? isWritten.has_value() : isWritten == true);
        }
    }

    void endingATurnDoesNotForgetAnotherCaller()
    {
        VirtualCluster cluster({});
        QVERIFY(cluster.startAll());
        int begun = 0;
        for (int caller = 0; caller < 2; ++caller)
            cluster.node(0).requests().askForTurn(keyOf("k"), [&begun] { ++begun; });
        cluster.node(0).requests().endTurn(keyOf("k"));
        cluster.touched(0);
        cluster.runFor(50ms);
        QCOMPARE(begun, 2);
    }
};

QTEST_GUILESS_MAIN(KeyTurnsTest)
#include "key_turns_test.moc"
