// SPDX-License-Identifier: GPL-3.0-or-later
// A store knows at its next opening whether the machine went down under it, and may have put its disk back.
#include "tests/unit/io/sqlite/sqlite_harness.h"

using namespace ringmaster;
using namespace ringmaster::contract;

namespace {

WriteBatch actor(const QByteArray& name)
{
    WriteBatch batch;
    batch.put(SideTable::Meta, actorEntryName.toByteArray(), name);
    return batch;
}

// The folder as a process that is killed now leaves it.
void copyAsItIs(const SqliteHarness& from, SqliteHarness& to)
{
    QVERIFY(QDir().mkpath(to.directory()));
    const QDir folder(from.directory());
    for (const QString& name : folder.entryList(QDir::Files))
        QVERIFY(QFile::copy(folder.filePath(name), to.path(name)));
}

// As a checkpoint that is cut short may leave it: any commit has a newer copy of this page in the log.
void tearJournalPage(const SqliteHarness& disk)
{
    constexpr qint64 pageBytes = 4096;
    const qint64 page =
        Connection::open(disk.databasePath(), Connection::Access::ReadWrite)
            .value()
            ->value(QStringLiteral("SELECT rootpage FROM sqlite_master WHERE name = 'journal'"))
            ->toLongLong();
    QFile file(disk.databasePath());
    QVERIFY(file.open(QIODevice::ReadWrite) && file.seek((page - 1) * pageBytes));
    QCOMPARE(file.write(QByteArray(pageBytes, 'x')), pageBytes);
}

QByteArrayList eventsAtOpeningOf(SqliteHarness& disk)
{
    QByteArrayList events;
    for (const LogEntry& entry : logEntriesOf(disk.store().openingReport()))
        events += entry.event;
    return events;
}

} // namespace

class OpenMarkTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_harness.emplace();
        m_harness->options().boot = "first boot";
        QVERIFY(m_harness->writeAndSettle(actor("first")));
        QVERIFY(m_harness->writeAndSettle(put(1, "k", "v")));
    }
    void cleanup() { m_harness.reset(); }

    void aStoreThatWasClosedHoldsAllAfterAnotherBoot()
    {
        m_harness->close();
        m_harness->options().boot = "second boot";
        QVERIFY(m_harness->store().holdsAllAcknowledged());
        QCOMPARE(eventsAtOpeningOf(*m_harness), QByteArrayList());
    }

    void aKilledProcessForgetsNothing()
    {
        SqliteHarness killed;
        copyAsItIs(*m_harness, killed);
        killed.options().boot = "first boot";
        QVERIFY(killed.store().holdsAllAcknowledged());
        QCOMPARE(eventsAtOpeningOf(killed), QByteArrayList{"store-recovered"});
    }

    void aLogThatWasRemovedAfterAKillIsMissed()
    {
        m_harness->reopen();
        QVERIFY(m_harness->writeAndSettle(put(1, "k", "in the log")));
        SqliteHarness killed;
        copyAsItIs(*m_harness, killed);
        killed.options().boot = "first boot";
        QVERIFY(QFile::remove(StorePaths(killed.directory()).log));
        QCOMPARE(durable(killed.store(), 1, "k"), Bytes("v"));
        QCOMPARE(killed.store().openingReport().doubt, OpeningReport::Doubt::MissingLog);
        QCOMPARE(eventsAtOpeningOf(killed), QByteArrayList{"store-may-lack-writes"});
        killed.reopen();
        QCOMPARE(killed.store().openingReport().doubt, OpeningReport::Doubt::LostWrites);
    }

    void aRemovedLogIsStillMissedAfterAnOpeningThatEndedEarly()
    {
        m_harness->reopen();
        SqliteHarness killed;
        copyAsItIs(*m_harness, killed);
        killed.options().boot = "first boot";
        const StorePaths paths(killed.directory());
        QVERIFY(QFile::remove(paths.log));
        QVERIFY(openDatabase(killed.options(), paths, OpenMark(paths.open, "first boot")));
        QVERIFY(QFile::exists(paths.log));
        QVERIFY(!killed.store().holdsAllAcknowledged());
    }

    void aFolderThatIsRefusedWithoutItsLogOpensWholeWithIt()
    {
        SqliteHarness killed;
        m_harness->reopen();
        QVERIFY(m_harness->writeAndSettle(put(1, "k", "in the log")));
        copyAsItIs(*m_harness, killed);
        killed.options().boot = "first boot";
        const QString log = StorePaths(killed.directory()).log;
        QVERIFY(QFile::rename(log, killed.path(QStringLiteral("kept"))));
        tearJournalPage(killed);
        for (int attempt = 0; attempt < 2; ++attempt) {
            const auto opened = SqliteStore::open(killed.options());
            QVERIFY(!opened);
            QVERIFY2(opened.error().message.contains(log), qPrintable(opened.error().message));
        }
        QVERIFY(QFile::rename(killed.path(QStringLiteral("kept")), log));
        QCOMPARE(durable(killed.store(), 1, "k"), Bytes("in the log"));
        QVERIFY(killed.store().holdsAllAcknowledged());
    }

    // On a full disk only SQLite copies the log, and does not say whether that has worked.
    void aStoreThatWasClosedOnAFullDiskHoldsAllIfItHadItsLog_data()
    {
        QTest::addColumn<bool>("hasLog");
        QTest::newRow("with its log") << true;
        QTest::newRow("without") << false;
    }
    void aStoreThatWasClosedOnAFullDiskHoldsAllIfItHadItsLog()
    {
        QFETCH(const bool, hasLog);
        m_harness->options().freeBytes = [] { return qint64{1} << 20; };
        m_harness->reopen();
        QVERIFY(m_harness->writeAndSettle(removal(1, "k")));
        QTRY_COMPARE(m_harness->store().health().state, StoreHealth::State::ReadOnly);
        QVERIFY(hasLog || QFile::remove(StorePaths(m_harness->directory()).log));
        m_harness->reopen();
        QCOMPARE(m_harness->store().holdsAllAcknowledged(), hasLog);
    }

    // Opening after opening, until there is a new actor.
    void aMachineThatWentDownMayHaveForgotten()
    {
        SqliteHarness later;
        copyAsItIs(*m_harness, later);
        later.options().boot = "second boot";
        for (int round = 0; round < 2; ++round) {
            QVERIFY(!later.store().holdsAllAcknowledged());
            QCOMPARE(later.store().openingReport().doubt, OpeningReport::Doubt::MachineFailure);
            QVERIFY(later.writeAndSettle(put(1, "k", "w")));
            later.close();
        }
        QVERIFY(later.writeAndSettle(actor("second")));
        SqliteHarness killed;
        copyAsItIs(later, killed);
        killed.options().boot = "second boot";
        QVERIFY(killed.store().holdsAllAcknowledged());
        later.reopen();
        QVERIFY(later.store().holdsAllAcknowledged());
    }

    void theMarkIsThereBeforeTheFirstWrite()
    {
        m_harness->reopen();
        SqliteHarness later;
        copyAsItIs(*m_harness, later);
        later.options().boot = "second boot";
        QVERIFY(!later.store().holdsAllAcknowledged());
    }

    void whereTheSystemTellsNoBootOnlyACloseKeepsAll()
    {
        const QString path = m_harness->path(QStringLiteral("mark"));
        const OpenMark mark(path, {});
        QCOMPARE(mark.state(), OpenMark::State::Absent);
        QVERIFY(mark.set());
        QCOMPARE(mark.state(), OpenMark::State::OfAnotherBoot);
        mark.clear();
        QCOMPARE(mark.state(), OpenMark::State::Absent);
    }

private:
    std::optional<SqliteHarness> m_harness;
};

QTEST_GUILESS_MAIN(OpenMarkTest)
#include "open_mark_test.moc"
