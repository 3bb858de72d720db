// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/feed/reader_checker.h"

#include <QtTest>

using ringmaster::sim::ReaderChecker;
using Gap = ReaderChecker::Gap;

namespace {

const ReaderChecker::Change first{"a", "1"};
const ReaderChecker::Change second{"b", "2"};

ReaderChecker afterTwoCommits(bool mayTrim = false)
{
    ReaderChecker checker(mayTrim);
    for (const ReaderChecker::Change& change : {first, second}) {
        checker.written(change);
        checker.committed(change);
    }
    return checker;
}

} // namespace

class ReaderCheckerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void allChangesInOrderPass()
    {
        ReaderChecker checker = afterTwoCommits();
        QVERIFY(!checker.received(first) && !checker.received(second));
        QVERIFY(!checker.reachedEnd());
    }

    void aSkippedChangeIsFound()
    {
        ReaderChecker checker = afterTwoCommits();
        QVERIFY(!checker.received(second));
        QVERIFY(checker.reachedEnd());
    }

    void changesOutOfOrderAreFound()
    {
        ReaderChecker checker = afterTwoCommits();
        QVERIFY(!checker.received(second) && !checker.received(first));
        QVERIFY(checker.reachedEnd());
    }

    void aChangeThatWasNeverWrittenIsFound() { QVERIFY(afterTwoCommits().received({"a", "2"})); }

    void aGapExcusesOnlyEarlierChanges()
    {
        ReaderChecker checker = afterTwoCommits(true);
        QVERIFY(!checker.toldOfGap(Gap::Trimmed));
        QVERIFY(!checker.reachedEnd());
        checker.committed(first);
        QVERIFY(checker.reachedEnd());
    }

    void aGapNeedsACause()
    {
        ReaderChecker checker = afterTwoCommits();
        QVERIFY(!checker.received(first));
        QVERIFY(checker.toldOfGap(Gap::Trimmed));
        QVERIFY(checker.toldOfGap(Gap::OtherHistory));
        checker.storeLost();
        QVERIFY(!checker.toldOfGap(Gap::OtherHistory));
    }
};

QTEST_GUILESS_MAIN(ReaderCheckerTest)
#include "reader_checker_test.moc"
