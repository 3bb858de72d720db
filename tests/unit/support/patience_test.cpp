// SPDX-License-Identifier: GPL-3.0-or-later
// The QTRY_ macros of all suites. They rely on a detail of Qt Test, which another version of Qt may change.
#include "tests/support/patience.h"

#include <QObject>
#include <QTest>

class PatienceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theFirstSuccessEndsAWait()
    {
        int calls = 0;
        QTRY_VERIFY(++calls == 3);
        QTRY_COMPARE(++calls, 5);
        QCOMPARE(calls, 5);
    }

    void aConditionThatStaysFalseIsChecked()
    {
        QEXPECT_FAIL("", "the wait must fail", Continue);
        QTRY_VERIFY_WITH_TIMEOUT(false, 10);
        QEXPECT_FAIL("", "the wait must fail", Continue);
        QTRY_COMPARE_WITH_TIMEOUT(1, 2, 10);
    }
};

QTEST_GUILESS_MAIN(PatienceTest)
#include "patience_test.moc"
