// SPDX-License-Identifier: GPL-3.0-or-later
// A store without a thread, and situations that the tests of segments and of their mutants share.
#pragma once

#include "tests/unit/io/sqlite/sqlite_harness.h"

#include <QFile>

namespace ringmaster::contract {

// Folds after each commit and caches nothing, so that reads come from the disk.
class SteppedStore : public SqliteHarness {
public:
    SteppedStore()
    {
        options().hasThread = false;
        options().durability = Durability::Relaxed;
        options().foldBytes = 0;
        options().cacheBytes = 0;
        options().stepBytes = 20'000;
        options().now = [now = m_now] { return *now; };
    }

    // Commits the batch and folds it.
    void fold(WriteBatch batch)
    {
        const quint64 folds = store().counters().folds;
        store().write(std::move(batch), [](const Result<void>& done) { QVERIFY(done); });
        for (int steps = 0; store().counters().folds == folds || store().pending() > 0; ++steps) {
            QVERIFY(steps < 1000);
            store().workNow();
            store().deliverNow();
        }
    }
    void rest(int steps = 200)
    {
        for (; steps > 0; --steps) {
            *m_now += std::chrono::seconds(1);
            store().workNow();
            store().deliverNow();
        }
    }
    void pass(std::chrono::milliseconds time) { *m_now += time; }
    segments::Stripe stripe() { return *store().manifest()->stripes.front(); }

    // Closes the store, and returns the statement's first value.
    QVariant sql(const QString& statement)
    {
        close();
        return Connection::open(databasePath(), Connection::Access::ReadWrite)
            .value()
            ->value(statement)
            .value();
    }
    void replaceInFile(const QByteArray& from, const QByteArray& to)
    {
        close();
        QFile file(databasePath());
        QVERIFY(file.open(QIODevice::ReadWrite));
        QByteArray whole = file.readAll();
        QVERIFY(whole.contains(from) && file.seek(0));
        QCOMPARE(file.write(whole.replace(from, to)), file.size());
    }

private:
    using Time = std::chrono::steady_clock::time_point;
    // Shared, because the base class destroys the store, which asks for the time when it closes.
    std::shared_ptr<Time> m_now = std::make_shared<Time>();
};

// Keys in slots 0 to 49, which are of one stripe.
inline WriteBatch many(const QByteArray& prefix, int count, const QByteArray& value)
{
    WriteBatch batch;
    for (int i = 0; i < count; ++i)
        batch.putObject(Slot{static_cast<quint16>(i % 50)}, keyOf(prefix + QByteArray::number(i)), value,
                        true);
    return batch;
}

inline WriteBatch indexRowsNamed(const QByteArrayList& names, const std::optional<QByteArray>& bytes = "v")
{
    WriteBatch batch;
    for (const QByteArray& name : names)
        batch.side.push_back({.table = SideTable::Index, .name = name, .bytes = bytes});
    return batch;
}

inline std::vector<SideEntry> entriesOfAllPages(Store& store, SideRange range)
{
    for (std::vector<SideEntry> entries;;) {
        const SidePage page = store.sideRange(range).value();
        entries.insert(entries.end(), page.entries.begin(), page.entries.end());
        if (!page.next)
            return entries;
        range.names = range.names.after(*page.next, range.order);
    }
}

inline QByteArrayList namesOfAllPages(Store& store, const SideRange& range)
{
    QByteArrayList names;
    for (const SideEntry& entry : entriesOfAllPages(store, range))
        names << entry.name;
    return names;
}

// Writes slot 100's key "k" twice, and damages the block of the newer version beyond correction.
inline void damageNewerVersion(SteppedStore& disk)
{
    disk.fold(put(100, "k", "old"));
    WriteBatch batch = put(100, "k", "new");
    batch.putObject(Slot{100}, keyOf("a long name in the directory"), "v", true);
    disk.fold(std::move(batch));
    disk.replaceInFile("a long name in the directory", "A LONG NAME IN THE DIRECTORY");
}

inline bool aDamagedBlockFailsItsReads()
{
    SteppedStore disk;
    damageNewerVersion(disk);
    const auto read = disk.store().durableObject(Slot{100}, keyOf("k"));
    return !read && read.error().code == ErrorCode::Damaged && !scanAll(disk.store());
}

// The merge leaves out the large run that has the removed value.
inline bool aRemovalOutlivesAMerge()
{
    SteppedStore disk;
    disk.fold(many("old", 2000, QByteArray(100, 'v')));
    disk.fold(removal(7, "old7"));
    for (int i = 0; i < 10; ++i)
        disk.fold(many(QByteArray::number(i) + '-', 50, "v"));
    disk.rest();
    disk.reopen();
    return disk.stripe().runs.size() < 8 && !durable(disk.store(), 7, "old7");
}

} // namespace ringmaster::contract
