// SPDX-License-Identifier: GPL-3.0-or-later
// The Space-Saving sketch against exact counts, and the periods of HotSpotCounter.
#include "nodecore/engine/node/inspection/hot_spots.h"
#include "nodecore/engine/ring/partitioner.h"
#include "tests/support/test_seed.h"

#include <QRandomGenerator>
#include <QTest>

#include <cmath>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr size_t counters = 16;

// skew 1: all of the 500 items are equally frequent; larger: the small ones are more frequent.
int drawItem(QRandomGenerator& random, double skew)
{
    return static_cast<int>(500 * std::pow(random.generateDouble(), skew));
}

void verifyBounds(const FrequentItems<int>& summary, std::map<int, quint64> exact, quint64 bound)
{
    QVERIFY(summary.entries.size() <= counters);
    for (const auto& entry : summary.entries) {
        QVERIFY(entry.count - entry.error <= exact[entry.item]);
        QVERIFY(exact[entry.item] <= entry.count);
        QVERIFY(entry.error <= bound);
        exact.erase(entry.item);
    }
    QVERIFY(summary.othersAtMost <= bound);
    for (const auto& [item, count] : exact)
        QVERIFY(count <= summary.othersAtMost);
}

Key keyNamed(const QByteArray& name)
{
    return *Key::fromBytes(name);
}

} // namespace

class HotSpotsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noCountIsOffByMoreThanTheBound_data();
    void noCountIsOffByMoreThanTheBound();
    void fewItemsAreCountedExactly();
    void requestsAreForgottenAfterTwoPeriods();
    void costOfCountingARequest();
};

void HotSpotsTest::noCountIsOffByMoreThanTheBound_data()
{
    QTest::addColumn<double>("skew");
    QTest::addColumn<int>("streams");
    for (const double skew : {1.0, 4.0, 20.0}) {
        for (const int streams : {1, 3})
            QTest::addRow("skew %g, %d merged", skew, streams) << skew << streams;
    }
}

// The bound is n / k, also after a merge.
void HotSpotsTest::noCountIsOffByMoreThanTheBound()
{
    QFETCH(double, skew);
    QFETCH(int, streams);
    const quint32 seed = testSeed();
    QRandomGenerator random(seed);
    for (int round = 0; round < 10; ++round) {
        std::map<int, quint64> exact;
        std::vector<FrequentItems<int>> parts;
        quint64 total = 0;
        for (int stream = 0; stream < streams; ++stream) {
            SpaceSaving<int, counters> sketch;
            for (int left = random.bounded(5000); left > 0; --left, ++total) {
                const int item = drawItem(random, skew) + stream;
                sketch.add(item);
                ++exact[item];
            }
            parts.push_back(sketch.summary());
        }
        const FrequentItems<int> summary =
            streams == 1 ? parts.front() : mergedFrequentItems(parts, counters);
        QCOMPARE(summary.total, total);
        verifyBounds(summary, exact, total / counters);
    }
}

void HotSpotsTest::fewItemsAreCountedExactly()
{
    SpaceSaving<int, counters> sketch;
    for (const int item : {7, 3, 7, 7, 3, 9})
        sketch.add(item);
    const FrequentItems<int> summary = mergedFrequentItems<int>({sketch.summary()}, 2);
    QCOMPARE(summary.entries.size(), size_t{2});
    QCOMPARE(summary.entries[0].item, 7);
    QCOMPARE(summary.entries[0].count, quint64{3});
    QCOMPARE(summary.entries[0].error, quint64{0});
    QCOMPARE(summary.othersAtMost, quint64{1});
}

void HotSpotsTest::requestsAreForgottenAfterTwoPeriods()
{
    const MonoTime start{100s};
    HotSpotCounter counter(start);
    counter.count(keyNamed("a"), Slot{1}, start + 1s);
    counter.count(keyNamed("b"), Slot{1}, start + 16s);
    QCOMPARE(counter.hotSpots(start + 20s).slots.entries.at(0).count, quint64{2});
    QCOMPARE(counter.hotSpots(start + 20s).covered, Duration(20s));
    const HotSpots later = counter.hotSpots(start + 31s);
    QCOMPARE(later.keys.total, quint64{1});
    QCOMPARE(later.keys.entries.at(0).item, keyNamed("b"));
    QCOMPARE(later.covered, Duration(16s));
    counter.count(keyNamed("c"), Slot{2}, start + 61s);
    QCOMPARE(counter.hotSpots(start + 61s).keys.total, quint64{1});
}

// The worst case: every request replaces a counter. The result is the time for 1000 requests.
void HotSpotsTest::costOfCountingARequest()
{
    std::vector<Key> keys;
    for (int i = 0; i < 1000; ++i)
        keys.push_back(keyNamed("user:profile:" + QByteArray::number(i)));
    HotSpotCounter counter({});
    QBENCHMARK
    {
        for (const Key& key : keys)
            counter.count(key, slotOf(Partitioner::Md5, key), {});
    }
    QCOMPARE(counter.hotSpots({}).keys.entries.size(), HotSpotCounter::counters);
}

QTEST_GUILESS_MAIN(HotSpotsTest)
#include "hot_spots_test.moc"
