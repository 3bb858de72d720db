// SPDX-License-Identifier: GPL-3.0-or-later
// A store without a thread whose journal stays on sheets, and ways to harm its files.
#pragma once

#include "tests/unit/io/sqlite/stepped_store.h"

#include <atomic>

namespace ringmaster::contract {

// Folds only when it rests, or after many commits.
class JournalStore : public SteppedStore {
public:
    static constexpr size_t sheetCount = 48;
    static constexpr size_t mostBacklog = 12;

    explicit JournalStore(Durability durability = Durability::Fsync)
    {
        options().durability = durability;
        options().foldBytes = 100'000;
        options().sheets = {.count = sheetCount, .mostBacklog = mostBacklog, .createAtBytes = 1000};
        options().freeBytes = [free = m_freeBytes] { return free->load(); };
    }
    void setFreeBytes(qint64 bytes) { *m_freeBytes = bytes; }

    void commit(WriteBatch batch)
    {
        store().write(std::move(batch), [](const Result<void>& done) { QVERIFY(done); });
        store().workNow();
        store().deliverNow();
        QCOMPARE(store().pending(), size_t{0});
    }
    // Leaves an empty journal. The next commit goes to sheet 1.
    void createSheets()
    {
        rest(5);
        commit(put(2, "load", QByteArray(2000, 'l')));
        rest(5);
        QVERIFY(hasSheetFile());
    }

    QString sheetPath() const { return StorePaths(directory()).sheets; }
    bool hasSheetFile() const { return QFile::exists(sheetPath()); }
    // Gives the other store, which must not have been opened, the files that a kill would leave now.
    void copyTo(JournalStore& other)
    {
        QVERIFY(QDir().mkpath(other.directory()));
        for (const QString& suffix : {QString(), QStringLiteral("-wal")})
            QVERIFY(QFile::copy(databasePath() + suffix, other.databasePath() + suffix));
        QVERIFY(!hasSheetFile() || QFile::copy(sheetPath(), other.sheetPath()));
    }

    // No committer may have the file open.
    QVariant sqlOnSheets(const QString& statement)
    {
        return Connection::open(sheetPath(), Connection::Access::ReadWrite).value()->value(statement).value();
    }
    void setSheet(sheets::RowId id, const QByteArray& bytes)
    {
        sqlOnSheets(QStringLiteral("UPDATE sheets SET bytes = x'%1' WHERE id = %2")
                        .arg(QLatin1String(bytes.toHex()))
                        .arg(id));
    }
    // As if its last write had not reached the disk.
    void blankSheet(sheets::RowId id) { setSheet(id, sheets::encodeSheet(id, {}, {})); }
    bool isRefusedAsDamaged()
    {
        const auto opened = SqliteStore::open(options());
        return !opened && opened.error().code == ErrorCode::Damaged;
    }

private:
    std::shared_ptr<std::atomic<qint64>> m_freeBytes = std::make_shared<std::atomic<qint64>>(qint64{1} << 40);
};

} // namespace ringmaster::contract
