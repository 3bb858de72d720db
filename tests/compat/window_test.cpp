// SPDX-License-Identifier: GPL-3.0-or-later
// The window understands the settings of each release, and starts the cluster that the release has launched
// over ssh. The expected values are those that stored_window.py has entered.
#include "nodecore/admin/launch/ssh/remote_cluster.h"
#include "nodecore/admin/servers/ssh/shell_words.h"
#include "tests/support/paths/paths.h"
#include "tests/ui/fake_source.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/session/access/login_store.h"
#include "ui/shell/main_window.h"
#include "ui/theme/theme_memory.h"

#include <QDirIterator>
#include <QFile>
#include <QProcess>
#include <QRandomGenerator>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

#include <memory>
#include <optional>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class StoredWindowTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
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

    void init()
    {
        QFETCH_GLOBAL(QString, archive);
        m_home = std::make_unique<QTemporaryDir>();
        const QString home = m_home->path();
        QCOMPARE(QProcess::execute(u"tar"_s, {u"-xJf"_s, archive, u"-C"_s, home, u"--no-same-owner"_s}), 0);
        QCOMPARE(QProcess::execute(u"sed"_s, {u"-i"_s, u"s|HOME_FOLDER|%1|"_s.arg(home),
                                              m_home->filePath(u".config/ringmaster/logins.ini"_s)}),
                 0);
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, m_home->filePath(u".config"_s));
        qputenv("XDG_DATA_HOME", QFile::encodeName(m_home->filePath(u".local/share"_s)));
    }

    void cleanup()
    {
        if (const std::unique_ptr<RemoteCluster> cluster = std::move(m_cluster)) {
            cluster->stop();
            QTRY_VERIFY_WITH_TIMEOUT(!cluster->isBusy(), waitMs);
        }
    }

    void theClusterIsRememberedWithItsMarkAndItsLaunch()
    {
        const QList<AttachedCluster> clusters = cluster_memory::attachedClusters();
        QCOMPARE(clusters.size(), 1);
        QCOMPARE(clusters.first().name, u"shop"_s);
        QCOMPARE(clusters.first().url.port(), 27101);
        QCOMPARE(clusters.first().others.value(0).port(), 27102);
        const ClusterMark mark{.name = u"Till"_s, .hue = 1, .production = true};
        QVERIFY(cluster_memory::markOf(place()) == mark);
        const RemoteClusterSpec launch{.cluster = u"shop"_s,
                                       .servers = {u"server"_s, u"server"_s},
                                       .folder = u"nodes"_s,
                                       .program = u"bin/ringnode"_s,
                                       .httpPort = 27101,
                                       .peerPort = 27201};
        QVERIFY(cluster_memory::launchOf(place()) == launch);
        QVERIFY(cluster_memory::lastLaunch() == launch);
    }

    // The size is not checked: Qt ignores a geometry from a screen of another width.
    void theThemeAndThePageAreRestored()
    {
        const QString file = m_home->filePath(u".config/ringmaster/window.ini"_s);
        Theme theme;
        rememberTheme(theme, file, std::nullopt);
        QVERIFY(theme.mode() == ThemeMode::Dark);
        QVERIFY(theme.isMotionReduced());

        FakeSource source;
        MainWindow window(source, theme);
        window.restoreLayout(QSettings(file, QSettings::IniFormat));
        QSettings saved(m_home->filePath(u"saved.ini"_s), QSettings::IniFormat);
        window.saveLayout(saved);
        QCOMPARE(saved.value(u"page"_s).toString(), u"requests"_s);
    }

    void theLaunchedClusterStartsAndTheStoredLoginReadsItsData()
    {
        QVERIFY(QFile::link(programFolder(), m_home->filePath(u"bin"_s)));
        auto opened = RemoteCluster::open(cluster_memory::lastLaunch(), localShell());
        QVERIFY(opened.has_value());
        m_cluster = std::move(*opened);
        m_cluster->check();
        QTRY_VERIFY_WITH_TIMEOUT(!m_cluster->isBusy(), waitMs);
        for (const RemoteNodeState& node : m_cluster->nodes())
            QVERIFY2(node.stage == RemoteNodeState::Stage::Ready && node.found.holdsData,
                     qPrintable(node.problem));
        m_cluster->start();
        QTRY_COMPARE_WITH_TIMEOUT(m_cluster->urls().size(), 2, waitMs);
        QVERIFY(m_cluster->rootFiles().has_value()); // renews the certificate of the login
        QTRY_COMPARE_WITH_TIMEOUT(greeting(), QByteArray("hello"), waitMs);
    }

private:
    static constexpr int waitMs = 30'000;

    static QString place() { return cluster_memory::attachedClusters().value(0).url.toString(); }

    // Stands in for ssh. The stored ports are free at a random loopback address.
    Ssh localShell() const
    {
        const auto part = [] { return QString::number(QRandomGenerator::global()->bounded(1, 255)); };
        const QString script = u"cd %1 && SSH_CONNECTION='- - 127.%2.%3.%4 -' /bin/sh"_s.arg(
            shellQuoted(m_home->path()), part(), part(), part());
        return {u"/bin/sh"_s, {u"-c"_s, script, u"ssh"_s}};
    }

    QByteArray greeting() const
    {
        const CredentialFiles files = login_store::find(place()).files;
        QProcess ringctl;
        ringctl.start(programPath("ringctl"),
                      {u"get"_s, u"greeting"_s, u"--raw"_s, u"--url"_s, m_cluster->urls().value(0).toString(),
                       u"--ca"_s, files.authority, u"--cert"_s, files.certificate, u"--key"_s, files.key});
        ringctl.waitForFinished(waitMs);
        return ringctl.exitCode() == 0 ? ringctl.readAllStandardOutput() : ringctl.readAllStandardError();
    }

    std::unique_ptr<QTemporaryDir> m_home;
    std::unique_ptr<RemoteCluster> m_cluster;
};

QTEST_MAIN(StoredWindowTest)
#include "window_test.moc"
