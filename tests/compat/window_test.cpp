// SPDX-License-Identifier: GPL-3.0-or-later
// The window understands the settings of each release, and takes over a cluster that the release 622b8899 has
// launched over ssh. The expected values are those that stored_window.py has entered.
#include "nodecore/admin/servers/cluster_login.h"
#include "nodecore/admin/servers/cluster_record.h"
#include "nodecore/admin/servers/job_run.h"
#include "tests/support/local_shell.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/fake_source.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/flows/servers/job_fields.h"
#include "ui/session/access/login_store.h"
#include "ui/shell/main_window.h"
#include "ui/theme/theme_memory.h"

#include <QDirIterator>
#include <QFile>
#include <QProcess>
#include <QSettings>
#include <QTest>

#include <memory>
#include <optional>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class StoredWindowTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theClusterIsRememberedWithItsMark_data() { addAllReleases(); }
    void theThemeAndThePageAreRestored_data() { addAllReleases(); }
    // Later releases have a record of the cluster instead: see stored_servers_test.py.
    void theLaunchedClusterIsAdoptedWithItsAuthorityAndItsData_data()
    {
        QTest::addColumn<QString>("archive");
        QTest::newRow("622b8899") << sourcePath("tests/compat/releases/622b8899/window.tar.xz");
    }

    void init()
    {
        QFETCH(QString, archive);
        m_server = std::make_shared<LocalShell>();
        const QString home = m_server->homeOf(u"server"_s); // the release ran its window there too
        m_home = QDir(home);
        QCOMPARE(QProcess::execute(u"tar"_s, {u"-xJf"_s, archive, u"-C"_s, home, u"--no-same-owner"_s}), 0);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_home.filePath(u".config"_s));
        qputenv("XDG_DATA_HOME", QFile::encodeName(m_home.filePath(u".local/share"_s)));
    }

    void cleanup() { m_server.reset(); }

    void theClusterIsRememberedWithItsMark()
    {
        const QList<AttachedCluster> clusters = cluster_memory::attachedClusters();
        QCOMPARE(clusters.size(), 1);
        QCOMPARE(clusters.first().name, u"shop"_s);
        QCOMPARE(clusters.first().url.port(), 27101);
        QCOMPARE(clusters.first().others.value(0).port(), 27102);
        const ClusterMark mark{.name = u"Till"_s, .hue = 1, .production = true};
        QVERIFY(cluster_memory::markOf(place()) == mark);
    }

    // The size is not checked: Qt ignores a geometry from a screen of another width.
    void theThemeAndThePageAreRestored()
    {
        const QString file = m_home.filePath(u".config/ringmaster/window.ini"_s);
        Theme theme;
        rememberTheme(theme, file, std::nullopt);
        QVERIFY(theme.mode() == ThemeMode::Dark);
        QVERIFY(theme.isMotionReduced());

        struct : FakeSource { // later releases remember a page for each cluster
            QString place() const override { return StoredWindowTest::place(); }
        } source;
        MainWindow window(source, theme);
        window.restoreLayout(QSettings(file, QSettings::IniFormat));
        QSettings saved(m_home.filePath(u"saved.ini"_s), QSettings::IniFormat);
        window.saveLayout(saved);
        QCOMPARE(saved.value(u"page"_s).toString(), u"requests"_s);
    }

    void theLaunchedClusterIsAdoptedWithItsAuthorityAndItsData()
    {
        QCOMPARE(QProcess::execute(u"sed"_s, {u"-i"_s, u"s|HOME_FOLDER|%1|"_s.arg(m_home.path()),
                                              m_home.filePath(u".config/ringmaster/logins.ini"_s)}),
                 0);
        const SshLaunch launch{.cluster = u"shop"_s,
                               .servers = {u"server"_s, u"server"_s},
                               .folder = u"nodes"_s,
                               .program = u"bin/ringnode"_s,
                               .httpPort = 27101,
                               .peerPort = 27201};
        QVERIFY(cluster_memory::launchOf(place()) == launch);
        QVERIFY(QFile::link(programFolder(), m_home.filePath(u"bin"_s)));
        const JobRequest offered = adoptionOf(cluster_memory::launchOf(place()).value());
        QCOMPARE(problemOf(requestFrom(offered, textsOf(offered), {}).value()), QString());
        QVERIFY(holdsAuthority(folder()));
        QCOMPARE(problemOf({.kind = JobKind::Start}), QString());
        QCOMPARE(ClusterRecord::read(folder())->urls().size(), 2);
        QTRY_COMPARE(greeting(), QByteArray("hello"));
    }

private:
    static void addAllReleases()
    {
        QTest::addColumn<QString>("archive");
        QDirIterator archives(sourcePath("tests/compat/releases"), {u"window.tar.xz"_s}, QDir::Files,
                              QDirIterator::Subdirectories);
        QVERIFY(archives.hasNext());
        while (archives.hasNext()) {
            const QFileInfo file = archives.nextFileInfo();
            QTest::newRow(qPrintable(file.dir().dirName())) << file.filePath();
        }
    }

    static QString place() { return cluster_memory::attachedClusters().value(0).url.toString(); }

    static QString folder() { return defaultRecordFolder(u"shop"_s); }

    // Runs the job, and returns why it has failed.
    QString problemOf(const JobRequest& request) const
    {
        JobRun run(folder(), request, m_server);
        run.start();
        if (!QTest::qWaitFor([&] { return !run.isBusy(); }, patienceMs))
            return u"The job does not end."_s;
        return run.problem().message;
    }

    // Trusts only the authority that the release has stored.
    static QByteArray greeting()
    {
        CredentialFiles files = loginFilesIn(folder());
        files.authority = login_store::find(place()).files.authority;
        const QUrl node = ClusterRecord::read(folder())->urls().value(0);
        QProcess ringctl;
        ringctl.start(programPath("ringctl"),
                      {u"get"_s, u"greeting"_s, u"--raw"_s, u"--url"_s, node.toString(), u"--ca"_s,
                       files.authority, u"--cert"_s, files.certificate, u"--key"_s, files.key});
        ringctl.waitForFinished(patienceMs);
        return ringctl.exitCode() == 0 ? ringctl.readAllStandardOutput() : ringctl.readAllStandardError();
    }

    QDir m_home;
    std::shared_ptr<LocalShell> m_server;
};

QTEST_MAIN(StoredWindowTest)
#include "window_test.moc"
