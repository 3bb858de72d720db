// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/missed_writes.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr NodeId self{1};
constexpr NodeId second{2};
constexpr NodeId third{3};

bool mayHaveMissed(const MissedWrites& missed)
{
    return missed.mayHaveMissedHere(self, {self, second, third});
}

MissedWrites comparedAt(Duration time)
{
    MissedWrites missed;
    missed.compared(second, MonoTime{time});
    missed.compared(third, MonoTime{time});
    return missed;
}

} // namespace

class MissedWritesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyAFirstPrimaryThatWasComparedWithAllTrustsItsCopy()
    {
        MissedWrites missed;
        missed.compared(second, MonoTime{1s});
        QVERIFY(mayHaveMissed(missed));
        missed.compared(third, MonoTime{1s});
        QVERIFY(!mayHaveMissed(missed));
        QVERIFY(missed.mayHaveMissedHere(self, {second, self, third}));
    }

    void aComparisonCountsOnlyIfItBeganAfterTheSuspicion()
    {
        MissedWrites missed = comparedAt(1s);
        missed.suspectOwnCopies(MonoTime{3s});
        missed.compared(second, MonoTime{4s});
        missed.compared(third, MonoTime{2s});
        QVERIFY(mayHaveMissed(missed));
        missed.compared(third, MonoTime{4s});
        QVERIFY(!mayHaveMissed(missed));
    }

    void aPrimaryThatWasUnreachableHasToBeComparedAgain()
    {
        MissedWrites missed = comparedAt(1s);
        missed.becameUnreachable(third);
        missed.becameReachable(third, MonoTime{2s});
        QVERIFY(mayHaveMissed(missed));
    }

    void aPeerIsDistrustedForAWhileAfterItsReturnButNotAfterTheFirstContact()
    {
        MissedWrites missed;
        missed.becameReachable(second, MonoTime{1s});
        QVERIFY(!missed.mayHaveMissedAt(second, MonoTime{1s}));
        missed.becameUnreachable(second);
        missed.becameReachable(second, MonoTime{1h});
        QVERIFY(missed.mayHaveMissedAt(second, MonoTime{1h + 1s}));
        QVERIFY(!missed.mayHaveMissedAt(second, MonoTime{1h + MissedWrites::distrustFor}));
    }
};

QTEST_GUILESS_MAIN(MissedWritesTest)
#include "missed_writes_test.moc"
