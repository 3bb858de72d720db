// SPDX-License-Identifier: GPL-3.0-or-later
// Reads beside the owner's thread. Most tests run the readers' steps themselves, in an order of their choice.
#include "nodecore/engine/storage/preloader.h"
#include "nodecore/io/sqlite/disk_gauge.h"
#include "tests/unit/io/sqlite/stepped_store.h"

#include <QTest>

#include <deque>
#include <map>
#include <random>

using namespace ringmaster;
using namespace ringmaster::contract;

namespace {

// A load has two steps: it reads the disk, and it reaches the owner.
struct LateDisk : SteppedStore {
    void delayReads()
    {
        store().simulateReaders([this](std::function<void()> next) { steps.push_back(std::move(next)); });
        preloader.emplace(store());
    }
    void step(size_t index = 0)
    {
        const std::function<void()> next = std::move(steps.at(index));
        steps.erase(steps.begin() + static_cast<ptrdiff_t>(index));
        next();
    }
    void finishLoads()
    {
        while (!steps.empty())
            step();
    }

    std::deque<std::function<void()>> steps;
    std::optional<Preloader> preloader;
};

Rehearsal readOf(quint16 slot, const QByteArray& key)
{
    return [=](StoreReader& reader) { std::ignore = reader.durableObject(Slot{slot}, keyOf(key)); };
}

const PrefixScan everything{.from = {}, .last = lastSlot, .maxRecords = 100'000, .maxBytes = 1 << 22};

using Model = std::map<std::pair<quint16, QByteArray>, QByteArray>;

QByteArrayList valuesIn(const Model& model, const PrefixScan& scan)
{
    QByteArrayList values;
    const QByteArray after = scan.from.after ? scan.from.after->bytes() : QByteArray();
    for (auto at = model.upper_bound({scan.from.slot.value, after}); at != model.end(); ++at) {
        if (at->first.first <= scan.last.value && at->first.second.startsWith(scan.prefix))
            values << at->second;
    }
    return values.mid(0, scan.maxRecords);
}

QByteArrayList valuesIn(const ObjectPage& page)
{
    QByteArrayList values;
    for (const ObjectRecord& record : page.records)
        values << record.bytes;
    return values;
}

// Writes, folds, merges and the steps of loads, in a random order.
class RandomHistory {
public:
    explicit RandomHistory(quint32 seed)
        : m_random(seed)
    {
        m_disk.options().foldBytes = 600;
        m_disk.options().cacheBytes = qsizetype{below(3)} * 1000;
        m_disk.delayReads();
    }

    void run()
    {
        for (int turn = 0; turn < 1500; ++turn) {
            const int choice = below(10);
            if (choice < 2)
                write(QByteArray::number(turn).repeated(10));
            else if (choice == 2)
                m_disk.rest(1);
            else if (choice == 3)
                below(2) == 0 ? read() : scan();
            else if (!m_disk.steps.empty())
                m_disk.step(m_random() % m_disk.steps.size());
        }
        m_disk.finishLoads();
        QCOMPARE(m_unanswered, 0);
        QVERIFY(m_disk.store().counters().parallelReads > 0 && m_disk.store().counters().folds > 5);
    }

private:
    int below(quint32 end) { return static_cast<int>(m_random() % end); }
    quint16 slot() { return static_cast<quint16>(1022 + below(4)); } // in two stripes
    QByteArray key() { return "ab"[below(2)] + QByteArray::number(below(4)); }

    void write(const QByteArray& value)
    {
        const Model::key_type place{slot(), key()};
        const bool removes = below(3) == 0;
        m_disk.store().write(removes ? removal(place.first, place.second)
                                     : put(place.first, place.second, value),
                             [=, this](const Result<void>&) {
                                 if (removes)
                                     m_model.erase(place);
                                 else
                                     m_model[place] = value;
                             });
    }
    void read()
    {
        const Model::key_type place{slot(), key()};
        ++m_unanswered;
        m_disk.preloader->load(readOf(place.first, place.second), [=, this] {
            --m_unanswered;
            QCOMPARE(durable(m_disk.store(), place.first, place.second).value_or(""),
                     m_model.contains(place) ? m_model.at(place) : "");
        });
    }
    void scan()
    {
        const quint16 first = slot();
        const PrefixScan wanted{
            .from = {Slot{first}, below(2) == 0 ? std::optional(keyOf(key())) : std::nullopt},
            .last = Slot{std::max(first, slot())},
            .prefix = key().left(below(2)),
            .maxRecords = 1 + below(12),
            .maxBytes = 1 << 20};
        ++m_unanswered;
        m_disk.preloader->scan(wanted, [=, this](const Result<ObjectPage>& page) {
            --m_unanswered;
            QCOMPARE(valuesIn(page.value()), valuesIn(m_model, wanted));
        });
    }

    std::mt19937 m_random;
    Model m_model;
    int m_unanswered = 0;
    LateDisk m_disk;
};

} // namespace

class PreloadsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void recordsLoadSideBySideAndOneReadMayDependOnAnother()
    {
        LateDisk disk;
        disk.fold(many("k", 3, "k2"));
        disk.options().cacheBytes = 1 << 20;
        disk.reopen();
        disk.delayReads();
        const Rehearsal reads = [](StoreReader& reader) {
            readOf(0, "k0")(reader);
            if (const auto next = reader.durableObject(Slot{1}, keyOf("k1")))
                readOf(2, **next)(reader);
        };
        bool isLoaded = false;
        disk.preloader->load(reads, [&] { isLoaded = disk.store().isLoaded(reads); });
        QCOMPARE(disk.steps.size(), 2u);
        QVERIFY(!disk.preloader->mustWaitFor(readOf(0, "absent")));
        disk.finishLoads();
        QVERIFY(isLoaded);
        QCOMPARE(disk.store().counters().parallelReads, 3u);
    }

    void aLateReadHidesNeitherAWriteNorARemoval()
    {
        for (const Bytes& newer : {Bytes("new"), Bytes()}) {
            LateDisk disk;
            disk.delayReads();
            disk.fold(put(1, "k", "old"));
            QByteArrayList seen;
            disk.preloader->load(readOf(1, "k"), [&] { seen << durable(disk.store(), 1, "k").value_or(""); });
            disk.preloader->scan(everything,
                                 [&](const Result<ObjectPage>& page) { seen << valuesIn(*page).join(); });
            disk.step();
            disk.step();
            disk.fold(newer ? put(1, "k", *newer) : removal(1, "k"));
            disk.finishLoads();
            QCOMPARE(seen, QByteArrayList(2, newer.value_or("")));
        }
    }

    void foldsSetAScanBackOnlyOnce()
    {
        LateDisk disk;
        disk.delayReads();
        disk.fold(put(1, "k", "0"));
        QByteArrayList seen;
        disk.preloader->scan(everything, [&](const Result<ObjectPage>& page) { seen = valuesIn(*page); });
        for (const char* value : {"1", "2"}) {
            disk.step();
            disk.fold(put(1, "k", value));
            disk.step();
        }
        QCOMPARE(seen, QByteArrayList{"2"});
        QVERIFY(disk.preloader->mustWaitFor(readOf(1, "k"))); // its entry has left the memtable after all
    }

    void readsEqualAMapInRandomHistories()
    {
        for (quint32 seed = 1; seed <= 8; ++seed) {
            RandomHistory(seed).run();
            QVERIFY2(!QTest::currentTestFailed(), QByteArray("seed " + QByteArray::number(seed)).constData());
        }
    }

    void damageReachesTheWorkAndShowsNoOlderVersion()
    {
        LateDisk disk;
        damageNewerVersion(disk);
        disk.delayReads();
        int refused = 0;
        disk.preloader->load(readOf(100, "k"),
                             [&] { refused += disk.store().durableObject(Slot{100}, keyOf("k")) ? 0 : 1; });
        disk.preloader->scan(everything, [&](const Result<ObjectPage>& page) { refused += page ? 0 : 1; });
        disk.finishLoads();
        QCOMPARE(refused, 2);
    }

    void aCheckOfTheDiskUsesNoEarlierCopy()
    {
        LateDisk disk;
        disk.delayReads();
        disk.fold(put(1, "k", "v"));
        const Rehearsal check = [](StoreReader& reader) {
            std::ignore = reader.scanDisk({}, lastSlot, 10, 1000);
        };
        disk.preloader->scan(everything, [](const Result<ObjectPage>&) {});
        disk.preloader->load(check, [&] { QVERIFY(disk.store().isLoaded(check)); });
        disk.finishLoads();
        QVERIFY(
            disk.store().isLoaded([](StoreReader& reader) { std::ignore = reader.scanPrefix(everything); }));
        QVERIFY(!disk.store().isLoaded(check));
    }

    void neighbouringSlotsShareALoad()
    {
        LateDisk disk;
        disk.delayReads();
        disk.fold(many("k", 500, "v"));
        const std::set<quint16> wanted{1, 2, 4, 30};
        const SlotScans scans{.from = {},
                              .isScanned = [&](Slot slot) { return wanted.contains(slot.value); },
                              .maxRecords = 100,
                              .maxBytes = 1000};
        disk.preloader->load([&](StoreReader& reader) { rehearseScans(reader, scans); }, [] {});
        QCOMPARE(disk.steps.size(), 2u);
        disk.finishLoads();
        QVERIFY(disk.store().isLoaded([&](StoreReader& reader) {
            for (const quint16 slot : wanted)
                std::ignore = reader.scan({Slot{slot}, {}}, Slot{slot}, 100, 1000);
        }));
    }

    void aLongScanOfRowsGoesOnAfterEachOfItsTransactions()
    {
        LateDisk disk;
        disk.delayReads();
        WriteBatch hints;
        for (int i = 0; i < 300; ++i)
            hints.put(SideTable::Hints, QByteArray::number(i), QByteArray(1000, 'v'));
        disk.fold(std::move(hints));
        const Rehearsal reads = [](StoreReader& reader) {
            std::ignore = reader.sideScan(SideTable::Hints, {}, 1000);
        };
        QVERIFY(!disk.store().isLoaded(reads));
        disk.preloader->load(reads, [] {});
        disk.finishLoads();
        QVERIFY(disk.store().isLoaded(reads));
        QCOMPARE(disk.store().sideScan(SideTable::Hints, {}, 1000).value().size(), 300U);
    }

    void aPreloadOfLargeValuesIsBounded()
    {
        LateDisk disk;
        disk.delayReads();
        disk.fold(many("k", 24, QByteArray(1 << 20, 'v')));
        bool hasRun = false;
        const Rehearsal reads = [](StoreReader& reader) {
            for (quint16 i = 0; i < 24; ++i)
                readOf(i, "k" + QByteArray::number(i))(reader);
        };
        disk.preloader->load(reads, [&] { hasRun = true; });
        disk.finishLoads();
        QVERIFY(hasRun);
        QCOMPARE(disk.store().counters().parallelReads, quint64{Preloads::maxBytesOfOne >> 20});
    }

    void nothingRunsAfterItsOwnersEnd()
    {
        LateDisk disk;
        disk.delayReads();
        disk.fold(put(1, "k", "v"));
        disk.preloader->load(readOf(1, "k"), [] { QFAIL("it ran"); });
        disk.preloader.reset();
        disk.finishLoads();
        QCOMPARE(disk.store().counters().parallelReads, 0u);
    }

    void readersNeverOpenAnotherStoreAtTheSamePath()
    {
        LateDisk disk;
        disk.delayReads();
        disk.fold(put(1, "k", "own"));
        SteppedStore other;
        other.fold(put(1, "k", "foreign"));
        other.close();
        QVERIFY(QDir().rename(disk.directory(), disk.directory() + QStringLiteral(".moved")));
        QVERIFY(QDir().rename(other.directory(), disk.directory()));
        Bytes seen;
        disk.preloader->load(readOf(1, "k"), [&] { seen = durable(disk.store(), 1, "k"); });
        disk.finishLoads();
        QCOMPARE(seen, Bytes("own"));
    }

    void threadsScanBesideFoldsAndMerges()
    {
        SqliteHarness disk;
        disk.options().foldBytes = 1000;
        disk.options().cacheBytes = 0;
        const Preloader preloader(disk.store());
        QByteArray stored;
        int unanswered = 0;
        for (int round = 0; round < 40; ++round) {
            const QByteArray value = QByteArray::number(round);
            disk.store().write(many("k", 500, value),
                               [&stored, value](const Result<void>&) { stored = value; });
            for (quint16 slot = 0; slot < 50; ++slot) {
                ++unanswered;
                preloader.scan(
                    {.from = {Slot{slot}, {}}, .last = Slot{slot}, .maxRecords = 20, .maxBytes = 1000},
                    [&](const Result<ObjectPage>& page) {
                        --unanswered;
                        QCOMPARE(valuesIn(page.value()), QByteArrayList(stored.isEmpty() ? 0 : 10, stored));
                    });
            }
            QVERIFY(disk.waitFor([&] { return stored == value && unanswered == 0; }));
        }
        preloader.scan(everything, [](const Result<ObjectPage>&) { QFAIL("it ran after close()"); });
        disk.close();
        QCoreApplication::processEvents();
    }

    void threadsTryTheDiskBeforeLongBatches()
    {
        SqliteHarness disk;
        QVERIFY(disk.writeAndSettle(many("k", 1000, "v")));
        disk.reopen();
        const Preloader preloader(disk.store());
        int answered = 0;
        for (int first = 0; first < 1000; first += 50) {
            const Rehearsal reads = [first](StoreReader& reader) {
                for (quint16 slot = 0; slot < 50; ++slot)
                    readOf(slot, "k" + QByteArray::number(first + slot))(reader);
            };
            preloader.load(reads, [&, first] {
                ++answered;
                QCOMPARE(durable(disk.store(), 0, "k" + QByteArray::number(first)), Bytes("v"));
            });
        }
        QVERIFY(disk.waitFor([&answered] { return answered == 20; }));
        QVERIFY(disk.store().counters().parallelReads >= 20);
    }

    void theDiskIsSlowWhileItsWaitsOutweighTheHandOvers()
    {
        DiskGauge gauge;
        const auto isSlowAfter = [&gauge](int reads, int waitsEvery, int waitUs) {
            for (int i = 1; i <= reads; ++i)
                gauge.add(DiskGauge::Wait(i % waitsEvery == 0 ? waitUs : 0));
            return gauge.isSlow();
        };
        QVERIFY(!isSlowAfter(4, 1, 0) && !gauge.mayBeSlow());
        QVERIFY(!isSlowAfter(1, 1, 50'000) && gauge.mayBeSlow());
        QVERIFY(isSlowAfter(3, 1, 1000));
        QVERIFY(isSlowAfter(1000, 20, 1000));
        QVERIFY(!isSlowAfter(1000, 20, 100));
        QVERIFY(isSlowAfter(100, 1, 100));
    }
};

QTEST_GUILESS_MAIN(PreloadsTest)
#include "preloads_test.moc"
