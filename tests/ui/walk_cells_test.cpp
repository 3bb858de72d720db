// SPDX-License-Identifier: GPL-3.0-or-later
// The walk along the ring that decides where a key lives, cell by cell.
#include "tests/ui/sample_cluster.h"
#include "ui/widgets/ring/walk_cells.h"

#include <QTest>

using namespace ringmaster;

class WalkCellsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theNumberedCellsAreThePreferenceList();
    void aNodeThatHasTheKeyIsNotCountedAgain();
    void aNodeOfTheSameZoneIsPassedOver();
    void noRangeComesTwice();
};

void WalkCellsTest::theNumberedCellsAreThePreferenceList()
{
    const ClusterFacts facts = sample::facts(sample::snapshot(6, 8));
    const RingPicture picture = ringPicture(facts);
    for (const quint16 from : {quint16{0}, quint16{26875}, quint16{65535}}) {
        QList<int> primaries;
        int fallbacks = 0;
        for (const WalkCell& cell : walkCells(picture, Slot{from}, 64)) {
            if (cell.part == WalkCell::Part::Primary)
                primaries.append(picture.spans.at(cell.span).member);
            fallbacks += cell.part == WalkCell::Part::Fallback ? 1 : 0;
        }
        QCOMPARE(primaries, facts.ring.primaries(Slot{from}));
        QCOMPARE(fallbacks, 3);
    }
}

void WalkCellsTest::aNodeThatHasTheKeyIsNotCountedAgain()
{
    const RingPicture picture = ringPicture(sample::facts(sample::snapshot(3, 16)));
    const QList<WalkCell> cells = walkCells(picture, Slot{1000}, 48);
    QSet<int> seen;
    for (const WalkCell& cell : cells) {
        const int member = picture.spans.at(cell.span).member;
        QCOMPARE(cell.part == WalkCell::Part::Repeat, seen.contains(member));
        seen.insert(member);
    }
    QCOMPARE(cellWords(picture, cells.first()),
             picture.members.at(picture.spans.at(cells.first().span).member).name +
                 QStringLiteral(" is the first choice"));
}

void WalkCellsTest::aNodeOfTheSameZoneIsPassedOver()
{
    ClusterSnapshot snapshot = sample::snapshot(4, 16);
    for (int i = 0; i < 4; ++i)
        snapshot.members[i].zone = i < 2 ? QStringLiteral("a") : QString(QChar(ushort(u'a' + i)));
    const ClusterFacts facts = sample::facts(snapshot);
    const RingPicture picture = ringPicture(facts);
    bool isSeen = false;
    for (int from = 0; from < slotCount; from += 997) {
        for (const WalkCell& cell : walkCells(picture, Slot{static_cast<quint16>(from)}, 64)) {
            if (cell.part != WalkCell::Part::SameZone)
                continue;
            QVERIFY(picture.spans.at(cell.span).member < 2);
            isSeen = true;
        }
    }
    QVERIFY(isSeen);
}

void WalkCellsTest::noRangeComesTwice()
{
    const RingPicture picture = ringPicture(sample::facts(sample::snapshot(2, 3)));
    QCOMPARE(walkCells(picture, Slot{5}, 64).size(), 6);
    QVERIFY(walkCells(RingPicture(), Slot{5}, 64).isEmpty());
}

QTEST_MAIN(WalkCellsTest)
#include "walk_cells_test.moc"
