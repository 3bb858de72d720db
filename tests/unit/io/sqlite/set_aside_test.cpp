// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/sqlite/opening.h"
#include "nodecore/io/sqlite/set_aside.h"
#include "nodecore/io/sqlite/sqlite_store.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

#include <cerrno>
#include <fcntl.h>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

QByteArray unmovable; // rename() fails for this path

// Returns the names of the files, sorted.
QStringList createStoreFiles(const QString& folder, const QByteArray& content)
{
    const StorePaths paths(folder);
    QStringList names;
    for (const QString& path :
         {paths.identity, paths.database, QString(paths.database + u"-wal"_s), paths.open}) {
        QFile file(path);
        if (file.open(QIODevice::WriteOnly) && file.write(content) == content.size())
            names << QFileInfo(path).fileName();
    }
    names.sort();
    return names;
}

QStringList filesIn(const QString& folder)
{
    return QDir(folder).entryList(QDir::Files, QDir::Name);
}

QByteArray databaseIn(const QString& folder)
{
    QFile file(StorePaths(folder).database);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

Result<QString> setAsideUntil(const QString& folder, const QString& name)
{
    unmovable = QFile::encodeName(QDir(folder).filePath(name));
    Result<QString> result = setStoreAside(folder);
    unmovable.clear();
    return result;
}

Result<std::unique_ptr<SqliteStore>> openStoreIn(const QString& folder)
{
    SqliteStoreOptions options;
    options.directory = folder;
    return SqliteStore::open(options);
}

} // namespace

// Takes the place of the C library's function, whose parameters have reserved names.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name)
extern "C" int rename(const char* from, const char* to) noexcept
{
    if (unmovable != from)
        return ::renameat(AT_FDCWD, from, AT_FDCWD, to);
    errno = EIO;
    return -1;
}

class SetAsideTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void interruptedMoveEndsInOneFolder()
    {
        for (int failing = 0; failing < 4; ++failing) {
            const QTemporaryDir data;
            const QStringList names = createStoreFiles(data.path(), "old");
            QCOMPARE(names.size(), 4);
            QVERIFY(!setAsideUntil(data.path(), names[failing]));
            QCOMPARE(setStoreAside(data.path()).value(), data.filePath(u"set-aside-1"_s));
            QCOMPARE(filesIn(data.filePath(u"set-aside-1"_s)), names);
        }
    }

    void aKilledStoreOpensWholeWhereverItsMoveWasInterrupted()
    {
        const QTemporaryDir running;
        const auto store = openStoreIn(running.path()).value();
        WriteBatch batch;
        batch.put(SideTable::Meta, "key", "value");
        store->write(std::move(batch), [](const Result<void>&) {});
        QTRY_COMPARE(store->pending(), size_t{0});
        const QStringList names = QDir(running.path()).entryList({u"*.db"_s, u"*-wal"_s, u"*.open"_s});
        QCOMPARE(names.size(), 3);
        for (const QString& failing : names) {
            const QTemporaryDir data;
            for (const QString& name : names)
                QVERIFY(QFile::copy(running.filePath(name), data.filePath(name)));
            QVERIFY(!setAsideUntil(data.path(), failing));
            QCOMPARE(openStoreIn(data.path()).value()->side(SideTable::Meta, "key").value(),
                     QByteArray("value"));
            QVERIFY(unmergedStoresIn(data.path()).empty());
        }
    }

    void anInterruptedUndoGoesOnAtTheNextAttempt()
    {
        const QTemporaryDir data;
        const QStringList names = createStoreFiles(data.path(), "old");
        QVERIFY(!setAsideUntil(data.path(), u"store.open"_s));
        unmovable = QFile::encodeName(data.filePath(u"set-aside-1/ringmaster.db"_s));
        QVERIFY(!undoInterruptedSetAside(data.path()));
        unmovable.clear();
        QVERIFY(undoInterruptedSetAside(data.path()));
        QVERIFY(!QFile::exists(data.filePath(u"set-aside-1"_s)));
        QCOMPARE(filesIn(setStoreAside(data.path()).value()), names);
    }

    void aMarkThatReappearedDoesNotJoinTwoStores()
    {
        const QTemporaryDir data;
        const StorePaths paths(data.path());
        QVERIFY(writeDurably(paths.identity, "old") && writeDurably(paths.database, "old"));
        const QString first = setStoreAside(data.path()).value();
        QVERIFY(writeDurably(first + u"/unfinished"_s, {}));
        QVERIFY(writeDurably(paths.identity + u'2', "new") && writeDurably(paths.log, "new"));
        QVERIFY(undoInterruptedSetAside(data.path()));
        QVERIFY(!QFile::exists(paths.database));
        QCOMPARE(setStoreAside(data.path()).value(), data.filePath(u"set-aside-2"_s));
    }

    void aStrayLogIsStillRefusedBesideAFinishedMove()
    {
        const QTemporaryDir data;
        const QString log = StorePaths(data.path()).log;
        createStoreFiles(data.path(), "old");
        QVERIFY(QFile::rename(log, data.filePath(u"kept"_s)));
        QVERIFY(setStoreAside(data.path()));
        QVERIFY(QFile::rename(data.filePath(u"kept"_s), log));
        const auto store = openStoreIn(data.path());
        QVERIFY(!store);
        QCOMPARE(store.error().code, ErrorCode::Damaged);
        QVERIFY(QFile::exists(log));
    }

    void laterStoreReplacesNothingOfAnInterruptedMove()
    {
        const QTemporaryDir data;
        createStoreFiles(data.path(), "old");
        QVERIFY(!setAsideUntil(data.path(), QFileInfo(StorePaths(data.path()).open).fileName()));
        createStoreFiles(data.path(), "new");
        QCOMPARE(setStoreAside(data.path()).value(), data.filePath(u"set-aside-2"_s));
        QCOMPARE(databaseIn(data.filePath(u"set-aside-1"_s)), QByteArray("old"));
        QCOMPARE(databaseIn(data.filePath(u"set-aside-2"_s)), QByteArray("new"));
    }

    void logFollowsItsDatabaseAfterOtherFoldersCameAndWent()
    {
        const QTemporaryDir data;
        createStoreFiles(data.path(), "old");
        QDir first(setStoreAside(data.path()).value());
        const QStringList names = createStoreFiles(data.path(), "new");
        QVERIFY(!setAsideUntil(data.path(), StorePaths(data.path()).database + u"-wal"_s));
        QVERIFY(first.removeRecursively());
        QVERIFY(QDir(data.path()).mkdir(u"set-aside-7"_s));
        QCOMPARE(filesIn(setStoreAside(data.path()).value()), names);
    }

    void strayLogDoesNotJoinAnEarlierStore()
    {
        const QTemporaryDir data;
        const QString log = StorePaths(data.path()).database + u"-wal"_s;
        createStoreFiles(data.path(), "old");
        QVERIFY(QFile::rename(log, data.filePath(u"kept"_s)));
        QVERIFY(setStoreAside(data.path()));
        QVERIFY(QFile::rename(data.filePath(u"kept"_s), log));
        QCOMPARE(setStoreAside(data.path()).value(), data.filePath(u"set-aside-2"_s));
    }
};

QTEST_GUILESS_MAIN(SetAsideTest)
#include "set_aside_test.moc"
