// SPDX-License-Identifier: GPL-3.0-or-later
// The upgrade of the stores of earlier releases, with kills, a full disk and damage.
#include "nodecore/io/sqlite/damage/rebuild.h"
#include "nodecore/io/sqlite/tables/schema.h"
#include "nodecore/io/sqlite/upgrade/store_upgrade.h"
#include "tests/support/paths/paths.h"
#include "tests/unit/io/sqlite/earlier_schemas.h"
#include "tests/unit/io/sqlite/stepped_store.h"

#include <QDirIterator>
#include <QProcess>

#include <algorithm>
#include <deque>
#include <map>
#include <random>

using namespace ringmaster;
using namespace ringmaster::contract;
using namespace Qt::StringLiterals;

namespace {

using Content = std::map<std::pair<Area, QByteArray>, Value>;

Content contentOf(SqliteStore& store)
{
    Content content;
    for (const Row& row : largeRowsOf(store))
        content[{row.area, row.name}] = row.value;
    for (const SideTable table : {SideTable::Meta, SideTable::Hints, SideTable::Votes}) {
        for (const SideEntry& each : store.durableSide(table).value())
            content[{areaOf(table), each.name}].bytes = each.bytes;
    }
    return content;
}

void fillEveryTable(SteppedStore& disk)
{
    std::mt19937 random(7);
    WriteBatch batch;
    for (int i = 0; i < 400; ++i) {
        const QByteArray name = "name " + QByteArray::number(1000 + i);
        const QByteArray value = name.repeated(static_cast<qsizetype>(random() % (i % 50 == 0 ? 900 : 40)));
        batch.putObject(Slot{static_cast<quint16>(i * 160)}, keyOf(name), value, i % 3 > 0);
        batch.put(static_cast<SideTable>(i % 7), name, value);
    }
    disk.fold(std::move(batch));
}

// The files of an open store are what a kill leaves.
void copyFiles(const QString& from, const QString& to)
{
    QVERIFY(QDir().mkpath(to));
    for (const QFileInfo& file : QDir(from).entryInfoList(QDir::Files))
        QVERIFY(QFile::copy(file.filePath(), QDir(to).filePath(file.fileName())));
}

// Upgrades the store, and then each state that a kill would have left. Returns the number of these.
size_t upgradeWithKills(SteppedStore& disk)
{
    std::deque<SteppedStore> killed;
    disk.options().upgrading = [&](int) {
        copyFiles(disk.directory(), killed.emplace_back().directory());
        return true;
    };
    const Content whole = contentOf(disk.store());
    disk.options().upgrading = [](int) { return false; };
    for (SteppedStore& each : killed) {
        each.options().stepBytes = qint64{256} << 10;
        if (contentOf(each.store()) != whole || !summariesMatch(each.store()))
            return 0;
        each.close();
    }
    return killed.size();
}

} // namespace

class UpgradeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyEarlierLayoutOpensWholeAfterAKillAtAnyStep_data()
    {
        QTest::addColumn<quint32>("schema");
        QTest::addColumn<Boundaries>("reached");
        QTest::newRow("1") << 1U << Boundaries{};
        QTest::newRow("1, and the upgrade has begun") << schemaInUpgrade << Boundaries{};
        QTest::newRow("half of 2") << 2U << Boundaries{slotCount / 2};
        QTest::newRow("2") << 2U << Boundaries{firstSideArea};
        QTest::newRow("3") << 3U << Boundaries{indexArea + 1};
        QTest::newRow("4, with nothing moved") << 4U << Boundaries{};
        QTest::newRow("4, with half of the objects") << 4U << Boundaries{slotCount / 2};
        QTest::newRow("4, with the history") << 4U << Boundaries{indexArea + 1, areaOf(SideTable::Changes)};
    }
    void everyEarlierLayoutOpensWholeAfterAKillAtAnyStep()
    {
        QFETCH(const quint32, schema);
        QFETCH(const Boundaries, reached);
        SteppedStore disk;
        fillEveryTable(disk);
        const Content before = contentOf(disk.store());
        turnIntoSchema(disk, schema, reached);
        QVERIFY(needsUpgrade(disk.databasePath()));
        QCOMPARE_GT(upgradeWithKills(disk), 2U);
        QVERIFY(contentOf(disk.store()) == before);
        QCOMPARE(disk.sql(u"PRAGMA user_version"_s).toUInt(), schemaBeforePatches);
        QCOMPARE(disk.sql(u"SELECT count(*) FROM records WHERE area NOT IN (65536, 65537, 65538, 65542)"_s),
                 0);
        QVERIFY(!needsUpgrade(disk.databasePath()));
    }

    // compat_stored_data_test compares the content with what the releases have said about it.
    void theStoresOfTheReleasesOpenWholeAfterAKillAtAnyStep_data()
    {
        QTest::addColumn<QString>("archive");
        const QDir releases(sourcePath("tests/compat/releases"));
        const QStringList names =
            u"stopped.tar.xz killed.tar.xz sheets.tar.xz votes.tar.xz merging.tar.xz"_s.split(u' ');
        for (QDirIterator each(releases.path(), names, QDir::Files, QDirIterator::Subdirectories);
             each.hasNext();) {
            if (const QString path = each.next(); !path.contains(u"08f7ef87/"))
                QTest::newRow(qPrintable(releases.relativeFilePath(path))) << path;
        }
    }
    void theStoresOfTheReleasesOpenWholeAfterAKillAtAnyStep()
    {
        QFETCH(const QString, archive);
        SteppedStore disk;
        QVERIFY(QDir().mkpath(disk.directory()));
        QCOMPARE(QProcess::execute(u"tar"_s, {u"-xf"_s, archive, u"-C"_s, disk.directory(),
                                              u"--strip-components=1"_s, u"n1"_s}),
                 0);
        disk.options().stepBytes = QFileInfo(disk.databasePath()).size() / 40;
        QCOMPARE_GT(upgradeWithKills(disk), 0U);
        QVERIFY(disk.store().totals().objects > 0 && summariesMatch(disk.store()));
    }

    void anInterruptedUpgradeKeepsEarlierReleasesOut()
    {
        SteppedStore disk;
        fillEveryTable(disk);
        turnIntoSchema(disk, 4, {slotCount / 2});
        disk.options().upgrading = [](int percent) { return percent < 70; };
        QCOMPARE(SqliteStore::open(disk.options()).error().code, ErrorCode::Unavailable);
        QCOMPARE_GT(checkHeader(disk.databasePath()).value(), schemaBeforePatches);
    }

    void aFullDiskIsRefusedBeforeAnythingChanges()
    {
        SteppedStore disk;
        fillEveryTable(disk);
        turnIntoSchema(disk, 1);
        disk.options().freeBytes = [] { return qint64{1} << 20; };
        const Error refusal = SqliteStore::open(disk.options()).error();
        QCOMPARE(refusal.code, ErrorCode::ReadOnly);
        QVERIFY2(refusal.message.contains(u"too full to upgrade"), qPrintable(refusal.message));
        QCOMPARE(disk.sql(u"PRAGMA user_version"_s).toInt(), 1);
    }

    void aDamagedNameLeadsToARebuildThatKeepsTheOtherRecords()
    {
        SteppedStore disk;
        WriteBatch batch;
        for (int i = 1; i <= 1500; ++i)
            batch.putObject(Slot{1}, keyOf("name" + QByteArray::number(10'000 + i)), "the value", true);
        disk.fold(std::move(batch));
        turnIntoSchema(disk, 1);
        disk.replaceInFile("name11000", "oame11000");
        disk.options().checkUpToBytes = 0;
        QCOMPARE(SqliteStore::open(disk.options()).error().code, ErrorCode::Damaged);
        QCOMPARE(checkHeader(disk.databasePath()).value(), 1U); // so its release can still open it
        QVERIFY(rebuildStore(disk.options(),
                             {.isForced = false, .hasOtherReplicas = [](Store&) { return true; }}));
        QVERIFY(disk.store().hasLostWrites());
        for (const char* const name : {"name10001", "name10999", "name11001", "name11500"})
            QCOMPARE(durable(disk.store(), 1, name), Bytes("the value"));
    }
};

QTEST_GUILESS_MAIN(UpgradeTest)
#include "upgrade_test.moc"
