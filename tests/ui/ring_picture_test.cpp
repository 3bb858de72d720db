// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/sample_cluster.h"
#include "ui/widgets/ring/ring_words.h"
#include "ui/widgets/ring/transfer_watch.h"

#include <QTest>

using namespace ringmaster;

class RingPictureTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void spansLieBetweenTokensAndGoAroundTheTop();
    void oneTokenOwnsTheWholeRing();
    void tokensOfUnknownMembersAreLeftOut();
    void aRangeIsSaidInWords();
    void theMiddleSaysWhoIsDown_data();
    void theMiddleSaysWhoIsDown();
    void aTransferToldByBothEndsIsOneFlow();
};

namespace {

ClusterSnapshot threeTokens()
{
    ClusterSnapshot s = sample::snapshot(3, 0);
    s.tokens = {{Slot{1000}, 0}, {Slot{30000}, 1}, {Slot{50000}, 2}};
    return s;
}

} // namespace

void RingPictureTest::spansLieBetweenTokensAndGoAroundTheTop()
{
    const RingPicture picture = ringPicture(sample::facts(threeTokens()));
    QStringList printed;
    for (const RingSpan& span : picture.spans)
        printed.append(QStringLiteral("%1-%2 %3")
                           .arg(span.range.first.value)
                           .arg(span.range.last.value)
                           .arg(picture.members.at(span.member).name));
    QCOMPARE(printed, QStringList({QStringLiteral("50001-1000 n1"), QStringLiteral("1001-30000 n2"),
                                   QStringLiteral("30001-50000 n3")}));
    QCOMPARE(picture.spanAt(Slot{0}), 0);
    QCOMPARE(picture.spanAt(Slot{1000}), 0);
    QCOMPARE(picture.spanAt(Slot{1001}), 1);
    QCOMPARE(picture.spanAt(Slot{50000}), 2);
    QCOMPARE(picture.spanAt(Slot{65535}), 0);
}

void RingPictureTest::oneTokenOwnsTheWholeRing()
{
    ClusterSnapshot s = sample::snapshot(1, 0);
    s.tokens = {{Slot{7}, 0}};
    const RingPicture picture = ringPicture(sample::facts(s));
    QCOMPARE(picture.spans.size(), 1);
    QCOMPARE(picture.spans.first().range.slots(), slotCount);
}

void RingPictureTest::tokensOfUnknownMembersAreLeftOut()
{
    ClusterSnapshot s = threeTokens();
    s.tokens.append({Slot{60000}, 9});
    s.tokens.append({Slot{61000}, -1});
    QCOMPARE(ringPicture(sample::facts(s)).spans.size(), 3);
    QVERIFY(ringPicture(sample::facts(ClusterSnapshot())).isEmpty());
}

void RingPictureTest::aRangeIsSaidInWords()
{
    ClusterSnapshot s = threeTokens();
    s.members[2].reachable = false;
    QString words = spanWords(ringPicture(sample::facts(s)), 1);
    words.replace(QChar(0x202f), QLatin1Char(' '));
    QCOMPARE(words, QStringLiteral("Slots 1 001 to 30 000 (29 000 slots)\nOwner: n2\n"
                                   "Keys here live on n2, n3 (down), n1"));
}

void RingPictureTest::theMiddleSaysWhoIsDown_data()
{
    QTest::addColumn<QList<int>>("down");
    QTest::addColumn<QString>("headline");
    QTest::addColumn<QStringList>("lines");
    QTest::newRow("none") << QList<int>{} << QStringLiteral("Every key can be read and written")
                          << QStringList{QStringLiteral("All 3 nodes are up")};
    QTest::newRow("one") << QList<int>{2} << QStringLiteral("Every key can be read and written")
                         << QStringList{QStringLiteral("n3 is down; n1 and n2 answer for it"),
                                        QStringLiteral("Losing n1 or n2 as well would end that")};
    QTest::newRow("two") << QList<int>{1, 2} << QStringLiteral("No key can be read or written")
                         << QStringList{QStringLiteral("n2 and n3 are down")};
}

void RingPictureTest::theMiddleSaysWhoIsDown()
{
    QFETCH(QList<int>, down);
    QFETCH(QString, headline);
    QFETCH(QStringList, lines);
    ClusterSnapshot s = sample::snapshot();
    for (const int member : down)
        s.members[member].reachable = false;
    const RingPicture picture = ringPicture(sample::facts(s));
    QCOMPARE(picture.headline, headline);
    QStringList said;
    for (const RingLine& line : picture.lines)
        said.append(line.text);
    QCOMPARE(said, lines);
}

void RingPictureTest::aTransferToldByBothEndsIsOneFlow()
{
    const auto transfer = [](const char* peer, qint64 taken, qint64 given, qint64 left) {
        ClientTransfer made;
        made.peer = QString::fromLatin1(peer);
        made.taken.keys = taken;
        made.given.keys = given;
        made.keysLeft = left;
        made.timeLeftMs = 900;
        return made;
    };
    ClientProgress receiver;
    receiver.node = QStringLiteral("n4");
    receiver.transfers = {transfer("n1", 200, 0, 50)};
    ClientProgress sender;
    sender.node = QStringLiteral("n1");
    sender.transfers = {transfer("n4", 0, 210, 40), transfer("n5", 0, 7, 0)}; // n5 did not answer
    const RingFlows moving = flowsFrom({sender, receiver});
    QCOMPARE(moving.flows, QList<RingFlow>({{QStringLiteral("n1"), QStringLiteral("n4"), 200, 50},
                                            {QStringLiteral("n1"), QStringLiteral("n5"), 7, 0}}));
    QCOMPARE(moving.keys, 207);
    QCOMPARE(moving.keysLeft, 50);
    QCOMPARE(moving.leftMs, std::optional<double>(900));
}

QTEST_GUILESS_MAIN(RingPictureTest)
#include "ring_picture_test.moc"
