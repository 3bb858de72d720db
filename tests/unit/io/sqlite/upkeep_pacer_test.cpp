// SPDX-License-Identifier: GPL-3.0-or-later
// How many steps of a merge a commit waits for.
#include "nodecore/io/sqlite/upkeep/upkeep_pacer.h"

#include <QTest>

using ringmaster::segments::UpkeepPacer;

namespace {

constexpr qint64 step = 1000;
constexpr qint64 credit = UpkeepPacer::stepsOnCredit * step;

// Returns the steps that the writer takes before it turns to the next commit.
int takeDueSteps(UpkeepPacer& pacer)
{
    int steps = 0;
    for (; pacer.isDue(steps); ++steps)
        pacer.pay(step);
    return steps;
}

} // namespace

class UpkeepPacerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theWorkKeepsUpHoweverRowsAreGrouped_data()
    {
        QTest::addColumn<int>("rowsAtOnce");
        QTest::newRow("the writer commits each row") << 1;
        QTest::newRow("a committer reports some") << 20;
        QTest::newRow("a committer reports its backlog") << 500;
    }
    void theWorkKeepsUpHoweverRowsAreGrouped()
    {
        QFETCH(const int, rowsAtOnce);
        constexpr int rows = 10'000;
        constexpr qint64 owedByARow = step / 4;
        UpkeepPacer pacer(step);
        qint64 read = 0;
        for (int row = 1; row <= rows; ++row) {
            pacer.owe(owedByARow);
            if (row % rowsAtOnce == 0)
                read += step * takeDueSteps(pacer);
        }
        QCOMPARE_GE(read, rows * owedByARow - credit);
        QCOMPARE_LE(read, rows * owedByARow + step);
    }

    void aLargeDeleteHoldsUpNoCommit()
    {
        UpkeepPacer pacer(step);
        pacer.owe(1000 * credit);
        QCOMPARE(takeDueSteps(pacer), UpkeepPacer::usualSteps);
    }

    void aFloodOfRowsHoldsUpACommitForABoundedTime()
    {
        UpkeepPacer pacer(step);
        for (int row = 0; row < 1000; ++row)
            pacer.owe(credit);
        QCOMPARE_LE(takeDueSteps(pacer), UpkeepPacer::mostCredits * UpkeepPacer::stepsOnCredit);
    }

    void workAtRestExcusesOneStepAtMost()
    {
        UpkeepPacer pacer(step);
        pacer.pay(1000 * step);
        pacer.owe(step / 2);
        QCOMPARE(takeDueSteps(pacer), 0);
        pacer.owe(step / 2);
        QCOMPARE(takeDueSteps(pacer), 1);
    }

    void noDebtRemainsWhenAllWorkIsDone()
    {
        UpkeepPacer pacer(step);
        for (int row = 0; row < 3; ++row)
            pacer.owe(credit);
        pacer.clear();
        QCOMPARE(takeDueSteps(pacer), 1);
    }
};

QTEST_GUILESS_MAIN(UpkeepPacerTest)
#include "upkeep_pacer_test.moc"
