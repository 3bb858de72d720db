// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/words.h"

#include <QTest>

#include <chrono>

using namespace ringmaster;
using namespace std::chrono_literals;

class DurationWordsTest : public QObject {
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
        add(24h - 2s, "1 d");
        add(36h, "36 h");
        add(48h - 2s, "2 d");
        add(72h + 2s, "3 d");
    }
    void aDurationIsRoundedToTheNearest()
    {
        QFETCH(qint64, ms);
        QCOMPARE(durationWords(ms), QString::fromLatin1(QTest::currentDataTag()));
    }
};

QTEST_MAIN(DurationWordsTest)
#include "duration_words_test.moc"
