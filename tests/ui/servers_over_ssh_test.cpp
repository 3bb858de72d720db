// SPDX-License-Identifier: GPL-3.0-or-later
// The life of a cluster on a server, through the start screen and the window: a real sshd of this machine,
// and real nodes. The functions continue each other.
#include "nodecore/admin/launch/local/known_clusters.h"
#include "nodecore/admin/launch/local/node_services.h"
#include "nodecore/admin/servers/cluster_record.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/support/ssh_server.h"
#include "tests/ui/clusters_window_fixture.h"
#include "ui/flows/logs/log_model.h"
#include "ui/pages/servers/server_delegate.h"
#include "ui/pages/servers/server_table.h"
#include "ui/pages/timeline/timeline_page.h"
#include "ui/session/backup_folders.h"
#include "ui/session/free_ports.h"
#include "ui/session/local_source.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/servers/server_source.h"
#include "ui/shell/main_window.h"

#include <QAction>
#include <QDialog>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRandomGenerator>

#include <csignal>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// Returns what the program has printed. It reads the snippet from its standard input.
QString outputOfSnippet(const QString& program, const QString& snippet)
{
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(program, {});
    process.write(snippet.toUtf8());
    process.closeWriteChannel();
    std::ignore = QTest::qWaitFor([&] { return process.state() == QProcess::NotRunning; }, patienceMs);
    return QString::fromUtf8(process.readAll());
}

struct SnippetCase {
    const char* button;
    QString program;
    QString expected;
};

QList<SnippetCase> snippetCases()
{
    return {{"snippetCurl", u"sh"_s, uR"("value":"hello")"_s},
            {"snippetPython", u"python3"_s, u"['hello']"_s},
            {"snippetJavaScript", u"node"_s, u"value: 'hello'"_s},
            {"snippetRedis", u"sh"_s, u"OK\nhello"_s}};
}

} // namespace

class ServersOverSshTest : public QObject, ClustersWindowFixture {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void aFailedCheckNamesTheServer();
    void theFormMakesAClusterThatOpensSignedIn();
    void aRowKillsItsNodeWhoseLogStaysReadable();
    void theNodeThatEndsTheQuorumIsNotKilledUnasked();
    void aRowStartsItsNode();
    void aSettingOpensRedisPorts();
    void theSnippetsRunAsCopied();
    void aRebuiltClusterGetsABackupFolderOfItsOwn();
    void closingTheWindowStopsNothing();
    void destroyingNeedsTheName();
    void aLocalClusterHasSnippetsAndJobsToo();

private:
    // Writes settings of a client that does not know the server yet, and returns their path.
    QString sshConfigWith(const QString& key, const QString& hostKeyChecking) const;
    void open(std::unique_ptr<ClusterSource> source);
    QWidget* front() const { return m_cluster ? static_cast<QWidget*>(m_cluster.get()) : m_window.get(); }
    QString label(const char* name) const;
    [[nodiscard]] bool clickWhenOffered(const char* name);
    [[nodiscard]] bool becomes(const QString& node, NodeState state);
    void clickQuickButton(int row);
    // Starts the job of the open dialog once it is planned. Returns its problem, or nothing.
    QString finishJob();
    QString wrongSnippets();

    std::unique_ptr<SshServer> m_sshd;
    int m_basePort = 0;
    std::shared_ptr<ServerShell> m_shell;
    std::unique_ptr<ClusterSource> m_source;
    std::unique_ptr<MainWindow> m_cluster;
};

// The server's account has a home of its own and no systemd, so nothing stays on this machine.
void ServersOverSshTest::initTestCase()
{
    if (!SshServer::isInstalled())
        QSKIP("openssh-server is not installed");
    showWindow();
    QVERIFY(QDir(m_home.path()).mkpath(u"server/bin"_s));
    for (const QString& tool : {u"systemctl"_s, u"loginctl"_s})
        QVERIFY(QFile::link(u"/bin/false"_s, m_home.filePath(u"server/bin/"_s + tool)));
    m_sshd = std::make_unique<SshServer>(
        u"SetEnv HOME=%1 PATH=%1/bin:/usr/bin:/bin"_s.arg(m_home.filePath(u"server"_s)));
    QVERIFY2(m_sshd->waitUntilListening(), qPrintable(m_sshd->log()));
    qputenv("XDG_CACHE_HOME", QFile::encodeName(m_home.filePath(u"cache"_s)));
    qputenv("PATH", QFile::encodeName(programFolder()) + ':' + qgetenv("PATH"));
    do
        m_basePort = QRandomGenerator::global()->bounded(20'000, 30'000);
    while (!portsAreFree({m_basePort, m_basePort - 1000, m_basePort + 10}, 3));
    connect(m_window.get(), &ClustersWindow::serversAsked, this,
            [this](const QString& folder, const std::shared_ptr<ServerShell>& shell) {
                m_folder = folder;
                m_shell = shell;
            });
}

void ServersOverSshTest::cleanupTestCase()
{
    m_cluster.reset();
    m_source.reset();
    m_window.reset();
    m_shell.reset();
    for (const RunningNode& node : runningNodes()) {
        if (node.dataFolder.startsWith(m_home.path()))
            ::kill(static_cast<pid_t>(node.pid), SIGTERM);
    }
}

QString ServersOverSshTest::sshConfigWith(const QString& key, const QString& hostKeyChecking) const
{
    QFile config(m_home.filePath(key + u".config"_s));
    if (config.open(QIODevice::WriteOnly))
        config.write(u"HostName 127.0.0.1\nPort %1\nIdentityFile %2\nIdentitiesOnly yes\nIdentityAgent none\n"
                     "UserKnownHostsFile %2.known\nGlobalKnownHostsFile none\nStrictHostKeyChecking %3\n"_s
                         .arg(QString::number(m_sshd->port()), m_sshd->path(key), hostKeyChecking)
                         .toUtf8());
    return config.fileName();
}

void ServersOverSshTest::open(std::unique_ptr<ClusterSource> source)
{
    m_cluster.reset();
    m_source = std::move(source);
    m_cluster = std::make_unique<MainWindow>(*m_source, *m_theme);
    m_cluster->resize(1366, 768);
    m_cluster->show();
    m_cluster->openPage(u"servers"_s);
}

QString ServersOverSshTest::label(const char* name) const
{
    const auto* found = part<QLabel>(name, front());
    return found != nullptr && found->isVisible() ? found->text() : QString();
}

bool ServersOverSshTest::clickWhenOffered(const char* name)
{
    const auto offered = [&]() -> QPushButton* {
        for (QPushButton* button : front()->findChildren<QPushButton*>(QLatin1String(name))) {
            if (button->isVisible() && button->isEnabled())
                return button;
        }
        return nullptr;
    };
    if (!QTest::qWaitFor([&] { return offered() != nullptr; }, patienceMs))
        return false;
    offered()->click();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    return true;
}

bool ServersOverSshTest::becomes(const QString& node, NodeState state)
{
    return QTest::qWaitFor(
        [&] {
            const NodeRow* row = m_cluster->session().facts().node(node);
            return row != nullptr && row->hasProcess && row->state == state;
        },
        patienceMs);
}

void ServersOverSshTest::clickQuickButton(int row)
{
    const auto* table = m_cluster->findChild<ServerTable*>();
    const QRect cell = table->visualRect(table->model()->index(row, static_cast<int>(ServerColumn::Acts)));
    QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, ServerDelegate::quickButtonIn(cell).center());
}

QString ServersOverSshTest::finishJob()
{
    const auto isPlanned = [this] { return label("jobState").startsWith(u"The plan has"_s); };
    if (!QTest::qWaitFor(isPlanned, patienceMs) || !clickWhenOffered("proceedJob"))
        return label("jobState") + label("jobProblem") + u" (not planned)"_s;
    const JobKeeper& jobs = m_cluster->session().jobs();
    if (!QTest::qWaitFor([&] { return !jobs.isBusy(); }, 3 * patienceMs))
        return u"It does not end."_s;
    return jobs.run()->state() == JobRun::State::Done ? QString() : jobs.run()->problem().message + u'.';
}

QString ServersOverSshTest::wrongSnippets()
{
    QString wrong;
    for (const SnippetCase& each : snippetCases()) {
        if (!clickWhenOffered(each.button))
            return u"The snippets are not offered."_s;
        const QString snippet = part<QPlainTextEdit>("snippet", front())->toPlainText();
        if (const QString output = outputOfSnippet(each.program, snippet); !output.contains(each.expected))
            wrong += snippet + output + u'\n';
    }
    return wrong;
}

void ServersOverSshTest::aFailedCheckNamesTheServer()
{
    press("jobOptions");
    type("jobCluster", u"shop"_s);
    type("jobServers", SshServer::name());
    type("jobPerServer", u"3"_s);
    type("jobBasePort", QString::number(m_basePort));
    type("jobServerFolder", m_home.filePath(u"server/shop"_s));
    type("jobSshConfig", sshConfigWith(u"stranger"_s, u"no"_s));
    press("checkServers");
    QTRY_VERIFY_WITH_TIMEOUT(label("jobProblem").contains(SshServer::name()), patienceMs);
    QVERIFY(!ClusterRecord::isIn(defaultRecordFolder(u"shop"_s)));
    QVERIFY(clickWhenOffered("closeJob"));
}

void ServersOverSshTest::theFormMakesAClusterThatOpensSignedIn()
{
    type("jobSshConfig", sshConfigWith(u"user"_s, u"ask"_s));
    press("checkServers");
    QTRY_VERIFY_WITH_TIMEOUT(label("sshQuestion").contains(u"SHA256:"_s), patienceMs);
    QVERIFY(clickWhenOffered("sshAgree"));
    QTRY_VERIFY2_WITH_TIMEOUT(label("jobState").startsWith(u"The plan has"_s),
                              qPrintable(label("jobProblem")), 2 * patienceMs);
    QVERIFY(clickWhenOffered("proceedJob"));
    QTRY_VERIFY2_WITH_TIMEOUT(m_shell != nullptr, qPrintable(label("jobProblem")), 2 * patienceMs);
    open(std::make_unique<ServerSource>(m_folder, ClusterRecord::read(m_folder).value(), m_shell));
    QVERIFY(becomes(u"n3"_s, NodeState::Up));
    QCOMPARE(m_sshd->logins(), 1);
    QTRY_VERIFY_WITH_TIMEOUT(cardWords().startsWith(u"Running, 3 of 3"_s), patienceMs);
    keepScreenshot(*m_cluster, u"servers-light"_s);
}

void ServersOverSshTest::aRowKillsItsNodeWhoseLogStaysReadable()
{
    QVERIFY(m_cluster);
    clickQuickButton(1);
    QVERIFY(becomes(u"n2"_s, NodeState::Stopped));
    m_cluster->openPage(u"logs"_s, u"n2"_s);
    const QAbstractItemModel* lines = m_cluster->findChild<TimelinePage*>()->findChild<LogModel*>();
    QTRY_VERIFY_WITH_TIMEOUT(lines->rowCount() > 0, patienceMs);
}

void ServersOverSshTest::theNodeThatEndsTheQuorumIsNotKilledUnasked()
{
    QVERIFY(m_cluster);
    m_cluster->openPage(u"servers"_s);
    clickQuickButton(2);
    auto* prompt = m_cluster->findChild<QDialog*>(u"dangerPrompt"_s);
    QVERIFY(prompt != nullptr);
    QVERIFY(std::ranges::any_of(prompt->findChildren<QLabel*>(), [](const QLabel* words) {
        return words->text().contains(u"Writes fail for all keys"_s);
    }));
    keepScreenshot(*prompt, u"servers-quorum"_s);
    prompt->reject();
    QVERIFY(becomes(u"n3"_s, NodeState::Up));
}

void ServersOverSshTest::aRowStartsItsNode()
{
    QVERIFY(m_cluster);
    m_cluster->openPage(u"servers"_s);
    clickQuickButton(1);
    QVERIFY(becomes(u"n2"_s, NodeState::Up));
    QTRY_VERIFY_WITH_TIMEOUT(part<QAbstractItemView>("serverLog", front())->model()->rowCount() > 0,
                             patienceMs);
}

void ServersOverSshTest::aSettingOpensRedisPorts()
{
    QVERIFY(m_cluster && clickWhenOffered("configureButton"));
    type("option-redis", QString::number(m_basePort + 11), front());
    QVERIFY(clickWhenOffered("proceedJob"));
    QCOMPARE(finishJob(), QString());
    QTRY_VERIFY_WITH_TIMEOUT(m_source->serverFacts()->record.settings.contains(u"redis"_s), patienceMs);
    for (const QString& node : {u"n1"_s, u"n2"_s, u"n3"_s})
        QVERIFY(becomes(node, NodeState::Up));
}

void ServersOverSshTest::theSnippetsRunAsCopied()
{
    QVERIFY(m_cluster && clickWhenOffered("supplySnippet") && clickWhenOffered("addAppUser"));
    QTRY_VERIFY_WITH_TIMEOUT(
        !part<QPlainTextEdit>("snippet", front())->toPlainText().contains(u"RINGCTL_TOKEN"_s), patienceMs);
    const QString wrong = wrongSnippets();
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong));
}

void ServersOverSshTest::aRebuiltClusterGetsABackupFolderOfItsOwn()
{
    QVERIFY(m_cluster);
    m_cluster->openPage(u"backups"_s);
    QVERIFY(clickWhenOffered("backUp"));
    QTRY_VERIFY2_WITH_TIMEOUT(part<QPushButton>("backUp", front())->isEnabled(),
                              qPrintable(label("backupStatus")), patienceMs);
    ClusterRecord record = m_source->serverFacts()->record;
    const QString folder = backupFolderOf(m_source->place(), record.name);
    QCOMPARE(folderForNextBackup(folder, m_source->place(), record), folder);
    record.id = u"0123456789abcdef"_s;
    QCOMPARE(folderForNextBackup(folder, m_source->place(), record), folder + u"-01234567"_s);
    QCOMPARE(folderForNextBackup(folder, u"/a place whose user has chosen it"_s, record), folder);
}

void ServersOverSshTest::closingTheWindowStopsNothing()
{
    QVERIFY(m_cluster && m_cluster->close());
    open(std::make_unique<ServerSource>(m_folder, ClusterRecord::read(m_folder).value(), m_shell));
    for (const QString& node : {u"n1"_s, u"n2"_s, u"n3"_s})
        QVERIFY(becomes(node, NodeState::Up));
}

void ServersOverSshTest::destroyingNeedsTheName()
{
    QVERIFY(m_cluster);
    part<QAction>("destroyCluster", front())->trigger();
    QTRY_VERIFY_WITH_TIMEOUT(label("jobState").startsWith(u"The plan has"_s), patienceMs);
    QVERIFY(!part<QPushButton>("proceedJob", front())->isEnabled());
    type("clusterName", u"shop"_s, front());
    QCOMPARE(finishJob(), QString());
    QTRY_VERIFY(!m_cluster->isVisible());
    QVERIFY(!QFileInfo::exists(m_home.filePath(u"server/shop"_s)));
}

void ServersOverSshTest::aLocalClusterHasSnippetsAndJobsToo()
{
    LocalClusterSpec spec;
    spec.folder = m_home.filePath(u"local"_s);
    spec.nodes = 3;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    open(std::make_unique<LocalSource>(spec));
    QVERIFY(becomes(u"n3"_s, NodeState::Up) && clickWhenOffered("configureButton"));
    type("option-redis", u"6379"_s, front());
    type("option-change-log", u"1M"_s, front());
    QVERIFY(clickWhenOffered("proceedJob"));
    QCOMPARE(finishJob(), QString());
    for (const QString& node : {u"n1"_s, u"n2"_s, u"n3"_s})
        QVERIFY(becomes(node, NodeState::Up));
    const QString wrong = wrongSnippets();
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong));
    part<QAction>("destroyCluster", front())->trigger();
    type("clusterName", u"local"_s, front());
    QCOMPARE(finishJob(), QString());
    QVERIFY(!QFileInfo::exists(spec.folder + u"/cluster.json"_s));
}

QTEST_MAIN(ServersOverSshTest)
#include "servers_over_ssh_test.moc"
