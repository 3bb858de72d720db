// SPDX-License-Identifier: GPL-3.0-or-later
// The scrub on a slow disk. bit_rot_test has the rest, in a cluster where reading takes no time.
#include "nodecore/engine/repair/scrubber.h"
#include "tests/support/memory_store.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

// Each record that the scrub reads takes 300 µs.
class ReadingClock final : public Clock {
public:
    MonoTime now() const override { return MonoTime{} + 300us * static_cast<int>(read()); }
    WallTime wallNow() const override { return {}; }

    std::function<quint64()> read = [] { return 0; };
};

} // namespace

class ScrubberTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aStepEndsAfterAMillisecond()
    {
        ReadingClock clock;
        Timers timers;
        MemoryStore store(MemoryStore::Commit::AtOnce);
        HintStore hints(store);
        Replica replica(store, hints, clock, Partitioner::Md5);
        for (int i = 0; i < 20; ++i) {
            const Key key = *Key::fromBytes(QByteArray::number(i));
            SiblingSet set;
            set.write(key, {}, QByteArray("milk"), ActorId{7}, WallTime{1000});
            replica.merger().merge(key, set.encoded(), [](const Result<void>& merged) { QVERIFY(merged); });
        }
        Scrubber scrubber({clock, timers, store, replica, hints}, 0s);
        clock.read = [&scrubber] { return scrubber.progress().objects; };
        scrubber.runNow();
        timers.runDue(clock.now());
        QCOMPARE(scrubber.progress().objects, 4U);
    }
};

QTEST_GUILESS_MAIN(ScrubberTest)
#include "scrubber_test.moc"
