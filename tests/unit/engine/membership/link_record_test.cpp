// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/reach/link_record.h"

#include <QTest>

using namespace ringmaster;
using namespace std::chrono_literals;

class LinkRecordTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRoundTripIsFromAQuestionToItsAnswer()
    {
        LinkRecord record;
        QVERIFY(!record.roundTrip());
        record.asked(7, MonoTime{1s});
        record.asked(8, MonoTime{2s}); // one is measured at a time
        record.answered(6, MonoTime{3s});
        QVERIFY(!record.roundTrip());
        record.answered(7, MonoTime{4s});
        QCOMPARE(record.roundTrip()->took, Duration(3s));
        QCOMPARE(record.roundTrip()->at, MonoTime{4s});
        QCOMPARE(record.roundTrip()->number, quint64(1));
        record.answered(8, MonoTime{5s}); // nobody measures it
        QCOMPARE(record.roundTrip()->number, quint64(1));
    }

    void whatWasLostIsNotMeasured()
    {
        LinkRecord record;
        record.asked(0xffffffff, MonoTime{1s});
        record.asked(0, MonoTime{2s}); // numbers go round
        record.answered(0, MonoTime{3s});
        QVERIFY(!record.roundTrip());
        record.asked(1, MonoTime{4s});
        record.answered(1, MonoTime{5s});
        QCOMPARE(record.roundTrip()->took, Duration(1s));
    }

    void whatWentWrongBeforeThePeerWasThereIsForgotten()
    {
        LinkRecord record;
        record.failed(QStringLiteral("refused"), MonoTime{1s});
        QCOMPARE(record.problem()->text, QStringLiteral("refused"));
        record.asked(1, MonoTime{2s});
        record.answered(1, MonoTime{3s});
        QVERIFY(!record.problem());
        record.failed(QStringLiteral("broken"), MonoTime{4s});
        record.asked(2, MonoTime{5s});
        record.answered(2, MonoTime{6s});
        QCOMPARE(record.problem()->at, MonoTime{4s});
    }

    void whoeverLooksOftenAsksSeldom()
    {
        LinkRecord record;
        QVERIFY(record.isWorthAsking(MonoTime{1s}));
        record.asked(1, MonoTime{1s});
        QVERIFY(!record.isWorthAsking(MonoTime{1999ms}));
        QVERIFY(record.isWorthAsking(MonoTime{2s})); // it may be lost
        record.answered(1, MonoTime{1001ms});
        QVERIFY(!record.isWorthAsking(MonoTime{1010ms}));
        QVERIFY(record.isWorthAsking(MonoTime{1020ms}));
    }
};

QTEST_APPLESS_MAIN(LinkRecordTest)
#include "link_record_test.moc"
