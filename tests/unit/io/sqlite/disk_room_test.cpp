// SPDX-License-Identifier: GPL-3.0-or-later
// What a store does where there is little room: it refuses values, not what empties it, and gives back what
// was freed.
#include "tests/unit/io/sqlite/earlier_schemas.h"
#include "tests/unit/io/sqlite/small_volume.h"
#include "tests/unit/io/sqlite/sqlite_harness.h"

#include <QFileInfo>

#include <algorithm>
#include <array>
#include <atomic>
#include <random>

using namespace ringmaster;
using namespace ringmaster::contract;

namespace {

constexpr qint64 mebibyte = 1024 * 1024;

StoreHealth::State stateOf(SqliteHarness& harness)
{
    return harness.store().health().state;
}

QByteArray keyNamed(int number)
{
    return "k" + QByteArray::number(number);
}

// Whether the store took it.
bool write(SqliteHarness& harness, WriteBatch batch)
{
    std::optional<bool> isStored;
    harness.store().write(std::move(batch),
                          [&isStored](const Result<void>& stored) { isStored = stored.has_value(); });
    return harness.waitFor([&isStored] { return isStored.has_value(); }) && *isStored;
}

constexpr int objectsAtOnce = 10;

// Ten objects, numbered from first on.
WriteBatch objectsFrom(int first, const QByteArray& bytes, bool live)
{
    WriteBatch batch;
    for (int i = first; i < first + objectsAtOnce; ++i)
        batch.putObject(Slot{static_cast<quint16>(i)}, keyOf(keyNamed(i)), bytes, live);
    return batch;
}

WriteBatch tombstones(int first)
{
    return objectsFrom(first, "a tombstone", false);
}

// Whether the store took ten more objects.
bool writeMore(SqliteHarness& harness, int first, qsizetype bytesEach)
{
    return write(harness, objectsFrom(first, noise(bytesEach), true));
}

// Writes until the store is full; how many objects it has then, where it had so many before.
int fill(SqliteHarness& harness, int objects, qsizetype bytesEach)
{
    while (objects < 10000 && stateOf(harness) == StoreHealth::State::Ok &&
           writeMore(harness, objects, bytesEach))
        objects += objectsAtOnce;
    return objects;
}

// Writes into all of them at the same time until each has refused something; how many objects were tried.
int fillTogether(std::array<SqliteHarness, 3>& harnesses, qsizetype bytesEach)
{
    const QByteArray value = noise(bytesEach);
    std::array<int, 3> refused{};
    const auto isFull = [](int count) { return count > 0; };
    int objects = 0;
    for (; objects < 10000 && !std::all_of(refused.begin(), refused.end(), isFull);
         objects += objectsAtOnce) {
        int waiting = 0;
        for (size_t i = 0; i < harnesses.size(); ++i) {
            ++waiting;
            harnesses[i].store().write(objectsFrom(objects, value, true),
                                       [&waiting, &count = refused[i]](const Result<void>& stored) {
                                           --waiting;
                                           count += stored ? 0 : 1;
                                       });
        }
        if (!harnesses[0].waitFor([&waiting] { return waiting == 0; }))
            return 0;
    }
    return objects;
}

// Removes that many objects, as the reaper does: many in one batch.
bool removeAll(SqliteHarness& harness, int objects)
{
    WriteBatch batch;
    for (int i = 0; i < objects; ++i)
        batch.removeObject(Slot{static_cast<quint16>(i)}, keyOf(keyNamed(i)));
    return write(harness, std::move(batch));
}

} // namespace

class DiskRoomTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void deletesUseTheReserve()
    {
        std::atomic<qint64> free = 100 * mebibyte;
        SqliteHarness harness;
        harness.options().freeBytes = [&free] { return free.load(); };
        QVERIFY(write(harness, put(1, "k", "value")));
        QVERIFY(write(harness, put(2, "other", "value")));
        free = 0;
        QVERIFY(!write(harness, put(3, "more", "value")));
        QVERIFY(write(harness, put(1, "k", "a tombstone", false)));
        QVERIFY(write(harness, removal(2, "other")));
        WriteBatch note;
        note.put(SideTable::Meta, "members", "a table of them");
        QVERIFY(write(harness, std::move(note)));
        QVERIFY(!write(harness, put(3, "more", "value")));
        QCOMPARE(stateOf(harness), StoreHealth::State::ReadOnly);
        QVERIFY(summariesMatch(harness.store()));
        harness.reopen();
        QCOMPARE(durable(harness.store(), 1, "k"), Bytes("a tombstone"));
        QCOMPARE(harness.store().totals().objects, quint64(1));
    }

    // Else the deletes behind it would be refused along with it.
    void whatWasUnderWayWhenTheStoreBecameFullIsNotRefused()
    {
        std::atomic<qint64> free = 100 * mebibyte;
        SqliteHarness harness;
        harness.options().freeBytes = [&free] { return free.load(); };
        QVERIFY(write(harness, put(1, "k", "value")));
        free = harness.options().reserveBytes * 7 / 8;
        QVERIFY(write(harness, put(2, "last", "value")));
        QCOMPARE(stateOf(harness), StoreHealth::State::ReadOnly);
        QVERIFY(!write(harness, put(3, "more", "value")));
    }

    void aStoreThatFilledItsVolumeCanBeEmptiedAndFilledAgain()
    {
        const std::optional<SmallVolume> volume = SmallVolume::mount(32 * mebibyte);
        if (!volume)
            QSKIP("a small volume cannot be mounted here");
        SqliteHarness harness;
        harness.options().directory = volume->path() + QStringLiteral("/data");
        harness.options().reserveBytes = 8 * mebibyte;
        harness.options().foldBytes = 4 * mebibyte;
        harness.options().recoveryInterval = std::chrono::milliseconds(10);
        harness.open();
        for (int round = 0; round < 2; ++round) {
            const int objects =
                fill(harness, 0, 50000); // until one is refused; there may be room again by now
            QVERIFY2(objects >= 50, qPrintable(QString::number(objects)));
            QVERIFY(removeAll(harness, objects));
            QVERIFY(harness.waitFor([&] { return stateOf(harness) == StoreHealth::State::Ok; }));
            QCOMPARE(harness.store().totals().objects, quint64(0));
        }
        harness.close();
    }

    void aStoreWarnsBeforeItIsFullAndBeforeItsReserveIsSpent()
    {
        const std::optional<SmallVolume> volume = SmallVolume::mount(32 * mebibyte);
        if (!volume)
            QSKIP("a small volume cannot be mounted here");
        SqliteHarness harness;
        harness.options().directory = volume->path() + QStringLiteral("/data");
        harness.options().reserveBytes = 4 * mebibyte;
        harness.options().foldBytes = mebibyte / 4;
        harness.open();
        int next = 0;
        const auto addUntil = [&](bool StoreHealth::*warning, bool live) {
            while (!(harness.store().health().*warning)) {
                QByteArray noise(8192, Qt::Uninitialized); // cannot be compressed
                std::ranges::generate(noise, [random = std::minstd_rand(1 + next)]() mutable {
                    return static_cast<char>(random());
                });
                if (!write(harness, objectsFrom(std::exchange(next, next + objectsAtOnce), noise, live)))
                    return false;
            }
            return true;
        };
        QVERIFY(addUntil(&StoreHealth::isNearlyFull, true));
        QVERIFY(next > 1000);
        QCOMPARE(stateOf(harness), StoreHealth::State::Ok);
        QVERIFY(addUntil(&StoreHealth::isReserveLow, false));
        QVERIFY(write(harness, tombstones(0)));
        harness.close();
    }

    // Each sees the same free bytes, and what one has in its log only the others may fill.
    void storesThatFilledOneVolumeCanEachBeEmptiedAndOpenedAgain()
    {
        const std::optional<SmallVolume> volume = SmallVolume::mount(80 * mebibyte);
        if (!volume)
            QSKIP("a small volume cannot be mounted here");
        std::array<SqliteHarness, 3> harnesses;
        for (size_t i = 0; i < harnesses.size(); ++i) {
            SqliteStoreOptions& options = harnesses[i].options();
            options.directory = volume->path() + QStringLiteral("/%1").arg(i);
            options.reserveBytes = 8 * mebibyte;
            options.recoveryInterval = std::chrono::milliseconds(10);
            harnesses[i].open();
        }
        const int objects = fillTogether(harnesses, 100'000);
        QVERIFY2(objects >= 50, qPrintable(QString::number(objects)));
        for (SqliteHarness& harness : harnesses)
            harness.reopen();
        for (SqliteHarness& harness : harnesses) {
            for (int i = 0; i < objects; i += objectsAtOnce)
                QVERIFY(write(harness, tombstones(i)));
        }
        for (SqliteHarness& harness : harnesses) {
            QVERIFY(harness.waitFor([&] { return stateOf(harness) == StoreHealth::State::Ok; }));
            QVERIFY(writeMore(harness, 0, 100'000));
            QVERIFY(summariesMatch(harness.store()));
            harness.close();
        }
    }

    // What a store held is free once it is closed, and others take it.
    void aStoreOpensOnAVolumeThatOthersFilledAndTakesDeletes()
    {
        const std::optional<SmallVolume> volume = SmallVolume::mount(48 * mebibyte);
        if (!volume)
            QSKIP("a small volume cannot be mounted here");
        QFile others(volume->path() + QStringLiteral("/others"));
        QVERIFY(others.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
        const auto takeWhatIsFree = [&others] {
            while (others.write(QByteArray(4096, 'x')) > 0) {
            }
        };
        SqliteHarness harness;
        harness.options().directory = volume->path() + QStringLiteral("/data");
        harness.options().recoveryInterval = std::chrono::milliseconds(1);
        constexpr int objects = 100;
        for (int i = 0; i < objects; i += objectsAtOnce)
            QVERIFY(writeMore(harness, i, 1000));
        for (int i = 0; i < objects; i += objectsAtOnce) {
            if (i % 40 == 0) {
                harness.close();
                takeWhatIsFree();
                harness.open();
            }
            takeWhatIsFree();
            QVERIFY(durable(harness.store(), static_cast<quint16>(i), keyNamed(i).constData()));
            QVERIFY(write(harness, tombstones(i)));
            QVERIFY(!writeMore(harness, i, 1000));
        }
        harness.close();
    }

    // The writer reserves whatever it can get, which may be the last block.
    void anOpeningWritesItsMarksBeforeItReservesSpace()
    {
        const std::optional<SmallVolume> volume = SmallVolume::mount(16 * mebibyte);
        if (!volume)
            QSKIP("a small volume cannot be mounted here");
        constexpr qint64 blockBytes = 4096;
        QFile others(volume->path() + QStringLiteral("/others"));
        QVERIFY(others.open(QIODevice::Append | QIODevice::Unbuffered));
        SqliteHarness harness;
        harness.options().directory = volume->path() + QStringLiteral("/data");
        harness.options().reserveBytes = 4 * mebibyte;
        QVERIFY(write(harness, put(1, "k", "value")));
        harness.close();
        for (qint64 freeBlocks = 16; freeBlocks <= 48; ++freeBlocks) {
            QVERIFY(QFile::remove(StorePaths(harness.directory()).reserve));
            while (others.write(QByteArray(blockBytes, 'x')) > 0) {
            }
            QVERIFY(others.resize(others.size() - freeBlocks * blockBytes));
            const auto opened = SqliteStore::open(harness.options());
            QVERIFY2(opened, qPrintable(opened ? QString() : opened.error().message));
            QCOMPARE(durable(**opened, 1, "k"), Bytes("value"));
        }
    }

    void aFullVolumeOfSmallRowsIsUpgradedAndCanBeEmptied()
    {
        const std::optional<SmallVolume> volume = SmallVolume::mount(96 * mebibyte);
        if (!volume)
            QSKIP("a small volume cannot be mounted here");
        SqliteHarness harness;
        harness.options().directory = volume->path() + QStringLiteral("/data");
        harness.options().recoveryInterval = std::chrono::milliseconds(10);
        // 24 MB in one stripe, which is more than all reserves together.
        const auto writeAll = [&harness](const QByteArray& bytes, bool live) {
            for (quint16 slot = 0; slot < 100; ++slot) {
                WriteBatch batch;
                for (int i = 0; i < 300; ++i)
                    batch.putObject(Slot{static_cast<quint16>(i)}, keyOf(keyNamed(slot)), bytes, live);
                QVERIFY2(write(harness, std::move(batch)), QByteArray::number(slot));
            }
        };
        harness.options().foldBytes = mebibyte;
        writeAll(noise(800), true);
        turnIntoSchema(harness, 1);
        QFile others(volume->path() + QStringLiteral("/others"));
        QVERIFY(others.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
        while (others.write(QByteArray(4096, 'x')) > 0) {
        }
        QVERIFY(summariesMatch(harness.store()));
        while (others.write(QByteArray(4096, 'x')) > 0) {
        }
        writeAll("a tombstone", false);
        QVERIFY(harness.waitFor([&] { return QFileInfo(harness.databasePath()).size() < 6 * mebibyte; }));
        QVERIFY(summariesMatch(harness.store()));
        harness.close();
    }

    void aFullVolumeGetsTheSpaceOfItsIndexBack()
    {
        const std::optional<SmallVolume> volume = SmallVolume::mount(96 * mebibyte);
        if (!volume)
            QSKIP("a small volume cannot be mounted here");
        SqliteHarness harness;
        harness.options().directory = volume->path() + QStringLiteral("/data");
        harness.options().recoveryInterval = std::chrono::milliseconds(10);
        harness.options().foldBytes = mebibyte;
        // 30 MB, and each batch is spread over all of it.
        const auto writeAll = [&harness](const std::optional<QByteArray>& bytes) {
            for (int round = 0; round < 100; ++round) {
                WriteBatch batch;
                for (int i = 0; i < 600; ++i)
                    batch.side.push_back({SideTable::Index, keyNamed(i * 100 + round), bytes});
                QVERIFY2(write(harness, std::move(batch)), QByteArray::number(round));
            }
        };
        writeAll(QByteArray(500, 'v'));
        harness.close();
        QVERIFY(QFileInfo(harness.databasePath()).size() > 28 * mebibyte);
        QFile others(volume->path() + QStringLiteral("/others"));
        QVERIFY(others.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
        while (others.write(QByteArray(4096, 'x')) > 0) {
        }
        writeAll(std::nullopt);
        QVERIFY(harness.waitFor([&] { return QFileInfo(harness.databasePath()).size() < 6 * mebibyte; }));
        QVERIFY(harness.store().durableSide(SideTable::Index).value().empty());
        harness.close();
    }

    void theFileShrinksWhenItsObjectsAreGone()
    {
        SqliteHarness harness;
        harness.options().foldBytes = 100'000;
        harness.options().checkpointBytes = mebibyte;
        constexpr int objects = 200;
        for (int i = 0; i < objects; i += objectsAtOnce)
            QVERIFY(writeMore(harness, i, 20000));
        const QFileInfo file(harness.databasePath());
        const auto sizeNow = [&file] { return QFileInfo(file.filePath()).size(); };
        QVERIFY(harness.waitFor([&] { return sizeNow() > 3 * mebibyte; }));
        QVERIFY(removeAll(harness, objects));
        QVERIFY(harness.waitFor([&] { return sizeNow() < mebibyte; }));
        QVERIFY(write(harness, put(1, "k", "value")));
        harness.reopen();
        QCOMPARE(harness.store().totals().objects, quint64(1));
        QVERIFY(summariesMatch(harness.store()));
    }

    // As files were made before they could shrink.
    void freePagesCountAsRoomAlsoInAFileThatCannotShrink()
    {
        std::atomic<qint64> free = 100 * mebibyte;
        SqliteHarness harness;
        harness.options().freeBytes = [&free] { return free.load(); };
        harness.options().reserveBytes = 4 * mebibyte;
        harness.open();
        harness.close();
        {
            auto old = Connection::open(harness.databasePath(), Connection::Access::ReadWrite);
            QVERIFY(old && (*old)->execute(QStringLiteral("PRAGMA auto_vacuum=0")) &&
                    (*old)->execute(QStringLiteral("VACUUM")));
            QCOMPARE((*old)->value(QStringLiteral("PRAGMA auto_vacuum"))->toInt(), 0);
        }
        for (int i = 0; i < 100; i += objectsAtOnce)
            QVERIFY(writeMore(harness, i, 60000));
        free = 2 * mebibyte; // less than the reserve
        const int objects = fill(harness, 100, 60000);
        QCOMPARE(stateOf(harness), StoreHealth::State::ReadOnly);
        QVERIFY(removeAll(harness, objects));
        QVERIFY(harness.waitFor([&] { return stateOf(harness) == StoreHealth::State::Ok; }));
        QVERIFY(fill(harness, 0, 60000) > 10);
    }
};

int main(int argc, char** argv)
{
    SmallVolume::prepareProcess(); // while there is one thread
    QCoreApplication app(argc, argv);
    DiskRoomTest test;
    return QTest::qExec(&test, argc, argv);
}
#include "disk_room_test.moc"
