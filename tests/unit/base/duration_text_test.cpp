// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/duration_text.h"

#include <QTest>

#include <chrono>

using namespace ringmaster;
using namespace std::chrono_literals;

class DurationTextTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aDurationIsRoundedToTheNearest_data()
    {
        QTest::addColumn<qint64>("ms");
        const auto add = [](std::chrono::milliseconds time, const char* words) {
            QTest::newRow(words) << qint64{time.count()};
        };
        add(999ms, "now");
        add(59s, "59 s");
        add(1min, "1 min");
        add(90s, "90 s");
        add(10min - 2s, "10 min");
        add(1h - 2s, "1 h");
        add(90min, "90 min");
        add(2h - 2s, "2 h");
        add(24h - 2s, "1 day");
        add(36h, "36 h");
        add(48h - 2s, "2 days");
        add(72h + 2s, "3 days");
    }
    void aDurationIsRoundedToTheNearest()
    {
        QFETCH(qint64, ms);
        QCOMPARE(durationWords(ms), QString::fromLatin1(QTest::currentDataTag()));
    }
};

QTEST_GUILESS_MAIN(DurationTextTest)
#include "duration_text_test.moc"
