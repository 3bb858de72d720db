// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/files/durable_file.h"
#include "tests/unit/io/sqlite/small_volume.h"

#include <QDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

QByteArray contentOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray("(cannot be read)");
}

} // namespace

class DurableFileTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_path = m_folder->filePath(u"file"_s);
        QVERIFY(writeDurably(m_path, "old"));
    }

    void theOldFileStaysUntilTheNewOneIsWhole()
    {
        {
            FileReplacement file(m_path, Readers::AsUmaskAllows);
            QVERIFY(file.open() && file.write("new"));
            QCOMPARE(contentOf(m_path), QByteArray("old"));
        }
        QCOMPARE(contentOf(m_path), QByteArray("old"));
        QVERIFY(writeDurably(m_path, "new"));
        QCOMPARE(contentOf(m_path), QByteArray("new"));
        QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files), QStringList{u"file"_s});
    }

    void theOldFileStaysOnAFullVolume_data()
    {
        QTest::addColumn<int>("bytes");
        QTest::newRow("less than a buffer") << 12'000;
        QTest::newRow("much") << 1'000'000;
    }

    void theOldFileStaysOnAFullVolume()
    {
        const std::optional<SmallVolume> volume = SmallVolume::mount(8192);
        if (!volume)
            QSKIP("a small volume cannot be mounted here");
        const QString path = volume->path() + u"/cluster.json"_s;
        QVERIFY(writeDurably(path, "old"));
        QFETCH(int, bytes);
        const Result<void> written = writeDurably(path, QByteArray(bytes, 'x'));
        QVERIFY(!written);
        QCOMPARE(written.error().code, ErrorCode::ReadOnly);
        QVERIFY2(written.error().message.contains(path) &&
                     written.error().message.contains(u"No space left on device"_s),
                 qPrintable(written.error().message));
        QCOMPARE(contentOf(path), QByteArray("old"));
        QCOMPARE(QDir(volume->path()).entryList(QDir::Files), QStringList{u"cluster.json"_s});
    }

    void aPathMayLookLikeAPlaceholder()
    {
        QVERIFY(QDir(m_folder->path()).mkdir(u"%1 %2"_s));
        const QString path = m_folder->filePath(u"%1 %2/file"_s);
        QVERIFY(writeDurably(path, "new"));
        QCOMPARE(contentOf(path), QByteArray("new"));
    }

    void aLinkStaysALink()
    {
        const QString link = m_folder->filePath(u"link"_s);
        QVERIFY(QFile::link(u"file"_s, link));
        QVERIFY(writeDurably(link, "new"));
        QVERIFY(QFileInfo(link).isSymLink());
        QCOMPARE(contentOf(m_path), QByteArray("new"));
    }

    void theRightsStay()
    {
        QVERIFY(QFile::setPermissions(m_path, QFile::ReadOwner | QFile::WriteOwner));
        const QFile::Permissions before = QFile::permissions(m_path);
        QVERIFY(writeDurably(m_path, "new"));
        QCOMPARE(QFile::permissions(m_path), before);
    }

    void theUnfinishedFileHasTheRightsOfTheOldOne()
    {
        for (const QFile::Permissions others : {QFile::Permissions(), QFile::ReadOther | QFile::WriteOther}) {
            QVERIFY(QFile::setPermissions(m_path, QFile::ReadOwner | QFile::WriteOwner | others));
            FileReplacement file(m_path, Readers::AsUmaskAllows);
            QVERIFY(file.open());
            QCOMPARE(QFile::permissions(m_path + u".new1"_s), QFile::permissions(m_path));
        }
    }

private:
    std::unique_ptr<QTemporaryDir> m_folder;
    QString m_path;
};

int main(int argc, char** argv)
{
    SmallVolume::prepareProcess(); // while there is one thread
    QCoreApplication app(argc, argv);
    DurableFileTest test;
    return QTest::qExec(&test, argc, argv);
}
#include "durable_file_test.moc"
