// SPDX-License-Identifier: GPL-3.0-or-later
// A store on a volume where another program takes every block that becomes free.
#include "nodecore/io/os/blocks.h"
#include "tests/unit/io/sqlite/small_volume.h"
#include "tests/unit/io/sqlite/sqlite_harness.h"

#include <array>
#include <atomic>
#include <fcntl.h>
#include <unistd.h>

using namespace ringmaster;
using namespace ringmaster::contract;

class SharedVolumeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        if (std::optional<SmallVolume> volume = SmallVolume::mount(qint64{48} << 20))
            m_volume.emplace(std::move(*volume));
        else
            QSKIP("a small volume cannot be mounted here");
        m_others.setFileName(m_volume->path() + QStringLiteral("/others"));
        QVERIFY(m_others.open(QIODevice::WriteOnly));
        m_harness.emplace();
        m_harness->options().directory = m_volume->path() + QStringLiteral("/data");
    }

    void cleanup()
    {
        m_harness.reset();
        m_takesDuringWork = false;
        m_others.close();
        m_volume.reset();
    }

    void theReserveLastsForManyOpenings()
    {
        QVERIFY(storeValues());
        for (int i = 0; i < valueCount; ++i) {
            m_harness->close();
            takeWhatIsFree();
            m_harness->open();
            takeWhatIsFree();
            QVERIFY2(deleteValue(i), QByteArray::number(i));
        }
    }

    void deletesGoOnWhileOthersTakeWhatACheckpointFrees()
    {
        m_harness->options().recoveryInterval = std::chrono::milliseconds(1);
        // The writer reads the clock between a checkpoint and its next reservation.
        m_harness->options().now = [this] {
            if (m_takesDuringWork)
                takeWhatIsFree();
            return std::chrono::steady_clock::now();
        };
        QVERIFY(storeValues());
        m_harness->close();
        takeWhatIsFree();
        m_harness->open();
        m_takesDuringWork = true;
        for (int i = 0; i < valueCount; ++i) {
            const auto folds = m_harness->store().counters().folds;
            QVERIFY2(deleteValue(i), QByteArray::number(i));
            QVERIFY(m_harness->waitFor([&] { return m_harness->store().counters().folds > folds; }));
        }
    }

    void deletesGoOnWhenTheLogHasUsedAllItsBlocks()
    {
        m_harness->options().reserveBytes = qint64{1} << 20; // the log gets 64 pages of it
        m_harness->options().recoveryInterval = std::chrono::hours(1);
        // A store that notices a pause folds, and would free blocks while the volume is being filled.
        m_harness->options().now = [now = std::chrono::steady_clock::now()] { return now; };
        QVERIFY(storeValues());
        takeWhatIsFree();
        constexpr quint16 deletes = 200;
        for (quint16 i = 0; i < deletes; ++i)
            QVERIFY2(deleteValue(i), QByteArray::number(i));
        m_harness->close();
        QVERIFY(m_others.resize(0));
        m_harness->open();
        for (quint16 i = 0; i < deletes; ++i)
            QCOMPARE(durable(m_harness->store(), i, "k"), Bytes("a tombstone"));
    }

    void anOpeningLeavesTheBlocksThatAnotherOpeningHasFreed()
    {
        QVERIFY(storeValues());
        m_harness->close();
        const qint64 reserved = m_harness->options().reserveBytes / 2;
        const QString otherPath = m_volume->path() + QStringLiteral("/store.reserve");
        std::optional<ReserveFile> other(std::in_place, otherPath, reserved);
        other.reset();
        takeWhatIsFree();
        other.emplace(otherPath, reserved);
        const qint64 freed = freeBytesAt(m_volume->path());
        QVERIFY(freed > reserved / 2);
        m_harness->open();
        constexpr qint64 smallFiles = 128 * 1024; // the marks, and the index of the log
        QVERIFY(freeBytesAt(m_volume->path()) >= freed - smallFiles);
    }

private:
    static constexpr int valueCount = 30;

    // Nearly all in one call: the store's own checks would otherwise meet a volume that is half taken.
    void takeWhatIsFree()
    {
        ::posix_fallocate(m_others.handle(), ::lseek(m_others.handle(), 0, SEEK_END),
                          freeBytesAt(m_volume->path()));
        ::lseek(m_others.handle(), 0, SEEK_END);
        const std::array<char, 4096> block{};
        while (::write(m_others.handle(), block.data(), block.size()) > 0) {
        }
    }

    bool write(int number, const QByteArray& bytes, bool isLive)
    {
        WriteBatch batch;
        batch.putObject(Slot{static_cast<quint16>(number)}, keyOf("k"), bytes, isLive);
        std::optional<bool> isStored;
        m_harness->store().write(std::move(batch),
                                 [&isStored](const Result<void>& stored) { isStored = stored.has_value(); });
        return m_harness->waitFor([&isStored] { return isStored.has_value(); }) && *isStored;
    }

    bool storeValues()
    {
        bool areStored = true;
        for (int i = 0; i < valueCount; ++i)
            areStored = areStored && write(i, noise(1000), true);
        return areStored;
    }

    bool deleteValue(int number) { return write(number, "a tombstone", false); }

    std::optional<SmallVolume> m_volume;
    QFile m_others;
    std::atomic<bool> m_takesDuringWork = false;
    std::optional<SqliteHarness> m_harness;
};

int main(int argc, char** argv)
{
    SmallVolume::prepareProcess(); // while there is one thread
    QCoreApplication app(argc, argv);
    SharedVolumeTest test;
    return QTest::qExec(&test, argc, argv);
}
#include "shared_volume_test.moc"
