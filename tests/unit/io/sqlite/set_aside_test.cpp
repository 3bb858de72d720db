// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/opening.h"
#include "nodecore/io/sqlite/set_aside.h"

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
