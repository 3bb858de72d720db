// SPDX-License-Identifier: GPL-3.0-or-later
// Links between nodes that offer different versions of the protocol.
#include "tests/unit/io/peer/recorder.h"

#include <QTest>

using namespace ringmaster;

namespace {

// A node that offers only these versions.
PeerTransportOptions speaking(quint16 newest, quint16 oldest)
{
    PeerTransportOptions options;
    options.speaks = {newest, oldest};
    return options;
}

} // namespace

class PeerVersionsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void bothEndsChooseTheNewestCommonVersion_data()
    {
        QTest::addColumn<bool>("newerDials");
        QTest::newRow("the newer one dials") << true;
        QTest::newRow("the older one dials") << false;
    }
    void bothEndsChooseTheNewestCommonVersion()
    {
        QFETCH(bool, newerDials);
        PeerRecorder older(1, 1, speaking(28, 27));
        PeerRecorder newer(2, 1, speaking(29, 28));
        older.start();
        newer.start();
        PeerRecorder& dialler = newerDials ? newer : older;
        dialler.transport.setPeers({(newerDials ? older : newer).address()});
        QTRY_VERIFY(older.isLinkedWith(newer) && newer.isLinkedWith(older));
        QCOMPARE(older.transport.termsWith(newer.self.node), LinkTerms{28});
        QCOMPARE(newer.transport.termsWith(older.self.node), LinkTerms{28});
        QCOMPARE(older.transport.termsWith(NodeId{3}), LinkTerms());
    }

    void withoutACommonVersionBothSayWhatToUpgrade()
    {
        PeerRecorder older(1, 1, speaking(28, 27));
        PeerRecorder newer(2, 1, speaking(30, 29));
        older.start();
        newer.start();
        older.transport.setPeers({newer.address()});
        const QString why = QStringLiteral("n2 speaks peer protocol 29 to 30, n1 speaks 27 to 28. "
                                           "Upgrade ringnode on n1.");
        QTRY_COMPARE(older.refusals, QStringList{why});
        QCOMPARE(newer.count(why), 1);
        QCOMPARE(older.ups + newer.ups, 0);
    }
};

QTEST_GUILESS_MAIN(PeerVersionsTest)
#include "versions_test.moc"
