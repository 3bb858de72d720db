// SPDX-License-Identifier: GPL-3.0-or-later
// A reset deletes the data of all nodes, or of none.
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/launch/local/fresh_start.h"
#include "nodecore/io/files/durable_file.h"
#include "nodecore/io/sqlite/opening.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>
#include <sys/resource.h>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class FreshStartTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_folder = QTemporaryDir();
        ClusterFile file;
        file.cluster = u"local"_s;
        file.nodes = {{u"n1"_s, u"127.0.0.1:1"_s, u"127.0.0.1:2"_s},
                      {u"n2"_s, u"127.0.0.1:3"_s, u"127.0.0.1:4"_s}};
        QVERIFY(file.write(m_folder.path()));
        for (const QString& data : {path("n1/data"), path("n2/data")})
            QVERIFY(QDir().mkpath(data) && writeDurably(data + u"/keys"_s, "milk"));
    }

    void onlyTheFilesOfTheNodesAreDeleted()
    {
        QVERIFY(writeDurably(path("n2/notes"), "mine"));
        QVERIFY(QFile::link(path("n2"), path("n1/data/link")));
        QVERIFY(prepareFreshStart(m_folder.path()) == QStringList());
        QVERIFY(!QFile::exists(path("n1")) && !hasServed());
        QCOMPARE(QDir(path("n2")).entryList(QDir::AllEntries | QDir::NoDotAndDotDot),
                 QStringList{u"notes"_s});
    }

    void aLinkIsRefused()
    {
        for (const QString& link : {path("n2"), path("n2/data")}) {
            QVERIFY(QDir().rename(link, path("target")) && QFile::link(path("target"), link));
            QVERIFY(!checkNodeFolders(m_folder.path()));
            verifyRefused(prepareFreshStart(m_folder.path()), u"is a link");
            QVERIFY(QFile::remove(link) && QDir().rename(path("target"), link));
        }
    }

    void anOpenStoreIsRefused()
    {
        const auto lock = StoreLock::take(StorePaths(path("n2/data")).lock);
        verifyRefused(prepareFreshStart(m_folder.path()), u"in use");
    }

    void theDataReturnsIfTheClusterFileCannotBeWritten()
    {
        rlimit before{};
        QCOMPARE(::getrlimit(RLIMIT_FSIZE, &before), 0);
        const rlimit full{.rlim_cur = 0, .rlim_max = before.rlim_max};
        std::signal(SIGXFSZ, SIG_IGN);
        QCOMPARE(::setrlimit(RLIMIT_FSIZE, &full), 0);
        const Result<QStringList> outcome = prepareFreshStart(m_folder.path());
        QCOMPARE(::setrlimit(RLIMIT_FSIZE, &before), 0);
        verifyRefused(outcome, u"cluster.json");
    }

private:
    QString path(const char* name) const { return m_folder.filePath(QLatin1String(name)); }
    bool hasServed() const { return ClusterFile::read(m_folder.path()).value().value().hasServed; }
    void verifyRefused(const Result<QStringList>& outcome, QStringView reason) const
    {
        QVERIFY(!outcome);
        QVERIFY2(outcome.error().message.contains(reason), qPrintable(outcome.error().message));
        QVERIFY(QFile::exists(path("n1/data/keys")) && QFile::exists(path("n2/data/keys")) && hasServed());
    }

    QTemporaryDir m_folder;
};

QTEST_GUILESS_MAIN(FreshStartTest)
#include "fresh_start_test.moc"
