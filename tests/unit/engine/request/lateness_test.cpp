// SPDX-License-Identifier: GPL-3.0-or-later
// Detects overdue requests although the clocks of sender and receiver are not synchronised.
#include "nodecore/engine/request/lateness.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

class LatenessTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void punctualRequestIsInTimeDespiteClockOffset();
    void requestDelayedBeyondItsBudgetIsOverdue();
    void firstRequestOfALinkIsNeverOverdue();
    void adaptsToSuspendedClockWithinTwoWindows();
    void clockDriftDuringSilenceIsNotLateness();
    void newLinkDiscardsOldDifferences();
};

namespace {

constexpr NodeId peer{1};

// The sender's clock started long after the receiver's; a message takes one millisecond.
MonoTime arrival(Duration sentAt, Duration waited = 0ms)
{
    return MonoTime{sentAt + 77h + 1ms + waited};
}

wire::Budget budget(quint32 ms, Duration sentAt)
{
    return {ms, static_cast<quint64>(std::chrono::duration_cast<std::chrono::milliseconds>(sentAt).count())};
}

bool isOverdue(Lateness& lateness, quint32 ms, Duration sentAt, Duration waited = 0ms)
{
    return lateness.overdue(peer, budget(ms, sentAt), arrival(sentAt, waited)) > Duration{0};
}

} // namespace

void LatenessTest::punctualRequestIsInTimeDespiteClockOffset()
{
    Lateness lateness;
    for (Duration at = 1s; at < 200s; at += 700ms)
        QVERIFY(!isOverdue(lateness, 5, at));
}

void LatenessTest::requestDelayedBeyondItsBudgetIsOverdue()
{
    Lateness lateness;
    QVERIFY(!isOverdue(lateness, 500, 1s));
    QVERIFY(!isOverdue(lateness, 500, 2s, 400ms));
    QVERIFY(isOverdue(lateness, 500, 2s, 530ms));
    QVERIFY(isOverdue(lateness, 500, 3s, 50s)); // this process was suspended
    QVERIFY(!isOverdue(lateness, 500, 54s));
}

void LatenessTest::firstRequestOfALinkIsNeverOverdue()
{
    Lateness lateness;
    QVERIFY(!isOverdue(lateness, 10, 1s, 5s));
    QVERIFY(!isOverdue(lateness, 10, 7s));
    QVERIFY(isOverdue(lateness, 10, 8s, 5s)); // compared with the punctual second request
}

void LatenessTest::adaptsToSuspendedClockWithinTwoWindows()
{
    Lateness lateness;
    QVERIFY(!isOverdue(lateness, 500, 1s));
    // The sender was suspended, so its requests seem to arrive late.
    constexpr Duration stoodStill = 30s;
    QVERIFY(isOverdue(lateness, 500, 2s, stoodStill));
    for (Duration at = 2s; at < 2s + 2 * Lateness::window; at += 500ms)
        (void)isOverdue(lateness, 500, at, stoodStill);
    QVERIFY(!isOverdue(lateness, 500, 2s + 2 * Lateness::window, stoodStill));
}

void LatenessTest::clockDriftDuringSilenceIsNotLateness()
{
    Lateness lateness;
    QVERIFY(!isOverdue(lateness, 500, 1s));
    constexpr Duration drift = 9s; // in a day
    QVERIFY(!isOverdue(lateness, 500, 24h, drift));
    QVERIFY(!isOverdue(lateness, 500, 24h + 1s, drift));
    QVERIFY(isOverdue(lateness, 500, 24h + 2s, drift + 530ms));
}

void LatenessTest::newLinkDiscardsOldDifferences()
{
    Lateness lateness;
    QVERIFY(!isOverdue(lateness, 500, 1s));
    lateness.forget(peer);
    QVERIFY(!isOverdue(lateness, 500, 2s, 30s));
}

QTEST_GUILESS_MAIN(LatenessTest)
#include "lateness_test.moc"
