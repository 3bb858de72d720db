// SPDX-License-Identifier: GPL-3.0-or-later
// Datagrams that somebody forges, who knows the cluster and its members: no living member stays down for
// them.
#include "tests/support/virtual_swim.h"

#include <QTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr quint64 clusterTag = 0x7465737473; // VirtualSwim's

// "Member 1 says that member 2 is down, in that incarnation", told to member 0; or to member 2 itself.
void accuse(VirtualSwim& swim, int told, quint64 incarnation)
{
    SwimMessage forged;
    forged.kind = SwimMessage::Kind::Ping;
    forged.from = swim.id(1);
    forged.about = swim.id(told);
    forged.updates = {{SwimUpdate::Kind::Down, swim.id(2), incarnation, swim.id(1), 0}};
    swim.detector(told).receive(QStringLiteral("stranger:1"), forged.encoded(clusterTag));
}

} // namespace

class SwimForgeryTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aLivingMemberDoesNotStayDown_data()
    {
        QTest::addColumn<quint64>("step"); // by which each forgery is ahead of the one before
        QTest::addColumn<int>("forgeries");
        QTest::addColumn<bool>("isToldItself");
        const quint64 highest = SwimUpdate::maxIncarnation;
        QTest::newRow("the highest incarnation") << highest << 1 << false;
        QTest::newRow("one below it") << highest - 1 << 1 << false;
        QTest::newRow("the highest, to itself") << highest << 1 << true;
        QTest::newRow("the next one") << quint64{1} << 1 << false;
        QTest::newRow("as far as is believed") << SwimUpdate::mostAhead << 1 << false;
        QTest::newRow("as far, again and again") << SwimUpdate::mostAhead << 1000 << false;
        QTest::newRow("as far, again and again, to itself") << SwimUpdate::mostAhead << 1000 << true;
    }
    void aLivingMemberDoesNotStayDown()
    {
        QFETCH(quint64, step);
        QFETCH(int, forgeries);
        QFETCH(bool, isToldItself);
        VirtualSwim swim(4, 11);
        swim.runFor(5s);
        for (int i = 1; i <= forgeries; ++i)
            accuse(swim, isToldItself ? 2 : 0, step * static_cast<quint64>(i));
        swim.runFor(1s); // they spread
        QVERIFY(swim.runUntil([&] { return swim.allHold(2, SwimState::Alive); }, 2min));
        // And when it dies, that is noticed as ever.
        swim.kill(2);
        QVERIFY(swim.runUntil([&] { return swim.allHold(2, SwimState::Down); }, 2min));
    }

    // One that pretends to be the member: its own words would be too old from then on.
    void aForgedIncarnationOfTheSenderDoesNotSilenceIt()
    {
        VirtualSwim swim(4, 12);
        swim.runFor(5s);
        SwimMessage forged;
        forged.from = swim.id(2);
        forged.incarnation = SwimUpdate::maxIncarnation;
        forged.about = swim.id(0);
        swim.detector(0).receive(swim.address(2), forged.encoded(clusterTag));
        accuse(swim, 0, 1);
        QVERIFY(swim.runUntil([&] { return swim.allHold(2, SwimState::Alive); }, 2min));
        QVERIFY(swim.detector(2).incarnation() < SwimUpdate::mostAhead);
    }

    // Others remember a higher incarnation than a datagram could bring the new process to.
    void aMemberThatWasRefutedOftenMayRestart()
    {
        VirtualSwim swim(4, 13);
        swim.runFor(5s);
        for (quint64 i = 1; i <= 3; ++i) {
            accuse(swim, 2, i * SwimUpdate::mostAhead);
            swim.runFor(30s);
        }
        QVERIFY(swim.detector(2).incarnation() > 2 * SwimUpdate::mostAhead);
        QVERIFY(swim.allHold(2, SwimState::Alive));
        swim.kill(2);
        QVERIFY(swim.runUntil([&] { return swim.allHold(2, SwimState::Down); }, 2min));
        swim.restart(2);
        QVERIFY(swim.runUntil([&] { return swim.allHold(2, SwimState::Alive); }, 2min));
    }
};

QTEST_GUILESS_MAIN(SwimForgeryTest)
#include "forgery_test.moc"
