// SPDX-License-Identifier: GPL-3.0-or-later
// What jobs on servers refuse, take back and keep apart. The servers are folders of this machine.
#include "nodecore/admin/servers/borrowed_login.h"
#include "nodecore/admin/servers/supervisor.h"
#include "nodecore/io/tls/pki_folder.h"
#include "tests/cluster/servers/server_cluster.h"

#include <QTcpServer>

using namespace ringmaster;

class ServerJobsTest : public QObject {
    Q_OBJECT
    using State = ProcessState;

private Q_SLOTS:
    void init() { m_cluster = std::make_unique<ServerCluster>(); }
    void cleanup() { m_cluster.reset(); }

    void aFailedCheckNamesTheServerAndChangesNothing_data()
    {
        QTest::addColumn<QString>("prelude");
        QTest::addColumn<QString>("problem");
        const auto row = [](const char* name, const QString& function, const QString& problem) {
            QTest::newRow(name) << u"case $HOME in */db2) %1 ;; esac"_s.arg(function) << problem;
        };
        row("clock", u"date() { echo $(($(command date +%s) + 600)); }"_s,
            u"The clock of db2 is 10 minutes ahead"_s);
        row("space", u"df() { echo 'disk 900000 800000 1000 99% /'; }"_s, u"db2 has 1 MB free"_s);
        row("system", u"uname() { echo FreeBSD; }"_s, u"db2 runs FreeBSD"_s);
        row("same address", u"SSH_CONNECTION=\"${SSH_CONNECTION%2 22}1 22\""_s, u"db1 and db2 are both at"_s);
        row("foreign address", u"SSH_CONNECTION='- - 192.0.2.1 22'"_s, u"db2 cannot listen on 192.0.2.1"_s);
    }
    void aFailedCheckNamesTheServerAndChangesNothing()
    {
        QFETCH(QString, prelude);
        QFETCH(QString, problem);
        m_cluster->shell->setPrelude(prelude);
        VERIFY_SAYS(m_cluster->run(m_cluster->creation()), problem);
        verifyUntouched();
    }

    void aTakenPortOrAWrongOptionChangesNothing()
    {
        JobRequest request = m_cluster->creation();
        QTcpServer other;
        QVERIFY(other.listen(QHostAddress(m_cluster->shell->addressOf(u"db3"_s)), request.peerPort));
        VERIFY_SAYS(m_cluster->run(request), u"On db3, another program uses port %1"_s.arg(request.peerPort));
        other.close();
        request.settings = {{u"cache-mb"_s, u"plenty"_s}};
        VERIFY_SAYS(m_cluster->run(request), u"--cache-mb"_s);
        verifyUntouched();
    }

    void namesAndOptionsStayText()
    {
        JobRequest request = m_cluster->creation({u"db1"_s});
        request.serverFolder = u"it's \"$(touch hacked)\" `touch hacked` %1 * \\;ä"_s;
        request.settings = {{u"audit-log"_s, u"a'; touch hacked; '\n$(touch hacked)"_s}};
        VERIFY_DONE(m_cluster->run(request));
        QVERIFY(QFile::exists(u"%1/%2/n1/%3"_s.arg(m_cluster->shell->homeOf(u"db1"_s), request.serverFolder,
                                                   request.settings.first())));
        VERIFY_DONE(m_cluster->run({.kind = JobKind::BackUp}));
        for (const QString& file : m_cluster->filesOn(u"db1"_s))
            QVERIFY2(QFileInfo(file).fileName() != u"hacked", qPrintable(file));
    }

    void noWayOfNamingTheServersMakesASecondAuthority()
    {
        VERIFY_DONE(m_cluster->run(m_cluster->creation()));
        const QByteArray authority = contentOf(m_cluster->pathOn(u"db2"_s, u"n2/tls/ca.crt"_s));
        const JobRequest respelled = m_cluster->creation({u"op@db1"_s, u"db2"_s, u"db3"_s});
        VERIFY_SAYS(m_cluster->run(respelled), u"already holds the cluster shop"_s);
        VERIFY_SAYS(m_cluster->run(respelled, m_cluster->path(u"other"_s)), u"db2 already holds a cluster"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Add, .servers = {u"op@db1"_s}}));
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Stop}));
        VERIFY_DONE(m_cluster->run(m_cluster->creation({u"db3"_s, u"db2"_s, u"db1"_s})));
        QCOMPARE(m_cluster->record().nodes.size(), 3);
        QCOMPARE(contentOf(m_cluster->pathOn(u"db2"_s, u"n2/tls/ca.crt"_s)), authority);
        QTRY_COMPARE(m_cluster->ready().size(), 3);
    }

    void aWipedServerGetsNothingUntilItIsNamedAsAReplacement()
    {
        VERIFY_DONE(m_cluster->run(m_cluster->creation()));
        const QString old = m_cluster->path(u"old.pem"_s);
        ServerCluster::write(
            old, QString::fromLatin1(contentOf(m_cluster->pathOn(u"db1"_s, u"n1/tls/node.crt"_s)) +
                                     contentOf(m_cluster->pathOn(u"db1"_s, u"n1/tls/node.key"_s))));
        const CredentialFiles asOld{loginFilesIn(m_cluster->folder()).authority, old, old};
        QCOMPARE(m_cluster->ready(asOld).size(), 3);
        QVERIFY(m_cluster->wipe(u"db1"_s));
        for (const JobKind kind : {JobKind::Start, JobKind::Configure})
            VERIFY_SAYS(m_cluster->run({.kind = kind}), u"db1 does not hold n1"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Renew}));
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Add, .servers = {u"db1"_s}}), u"db1 does not hold n1"_s);
        QCOMPARE(m_cluster->filesOn(u"db1"_s), QStringList());

        QTRY_COMPARE(m_cluster->ready().size(), 2);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Replace, .servers = {u"db1"_s}, .nodes = {u"n1"_s}}));
        QCOMPARE(m_cluster->ready(), (QStringList{u"n2"_s, u"n3"_s, u"n4"_s}));
        QCOMPARE(m_cluster->record().node(u"n4"_s)->url(), m_cluster->record().node(u"n1"_s)->url());
        QTRY_COMPARE(m_cluster->ready(asOld), QStringList());
    }

    void aChangeThatANodeDoesNotSurviveIsTakenBack()
    {
        JobRequest request = m_cluster->creation();
        request.bundles = {
            m_cluster->bundle(u"1.0.1"_s, u"case $* in *--check) ;; *history=7*name=n2*) exit 3 ;; esac"_s)};
        VERIFY_DONE(m_cluster->run(request));
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Configure, .settings = {{u"history"_s, u"7"_s}}}),
                    u"The change was taken back"_s);
        for (const QString& node : {u"n1"_s, u"n2"_s, u"n3"_s})
            QVERIFY(m_cluster->processOf(node).isAlive() &&
                    !m_cluster->commandLineOf(node).contains("--history"));
        QVERIFY(!m_cluster->record().unfinished);

        const QString broken =
            m_cluster->bundle(u"2.0.0"_s, u"case $* in *--check) ;; *name=n2*) exit 3 ;; esac"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Upgrade, .bundles = {broken}}),
                    u"n2 runs its previous build again"_s);
        QCOMPARE(m_cluster->processOf(u"n1"_s).version, u"2.0.0"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Configure}), u"A job is unfinished"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::GoBack}));
        for (const QString& node : {u"n1"_s, u"n2"_s, u"n3"_s})
            QCOMPARE(m_cluster->processOf(node).version, u"1.0.1"_s);

        // The way back from an upgrade that has changed no node does not undo the upgrade before it.
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Upgrade, .bundles = {m_cluster->bundle(u"3.0.0"_s)}}));
        const QString dead =
            m_cluster->bundle(u"4.0.0"_s, u"case $* in *--check | --version) ;; *) exit 3 ;; esac"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Upgrade, .bundles = {dead}}),
                    u"n1 runs its previous build again"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::GoBack}));
        for (const QString& node : {u"n1"_s, u"n2"_s, u"n3"_s})
            QCOMPARE(m_cluster->processOf(node).version, u"3.0.0"_s);

        const QString older = m_cluster->bundle(
            u"0.0.1"_s, u"case $* in *--check) echo 'peer protocols 6 to 9'; exit ;; esac"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Upgrade, .bundles = {older}}),
                    u"speaks peer protocols up to 9"_s);
        QVERIFY(!m_cluster->record().unfinished);
        QCOMPARE(m_cluster->ready().size(), 3);
    }

    void aSecondLaptopTakesOverAndTheTwoNeverRunAtOnce()
    {
        VERIFY_DONE(m_cluster->run(m_cluster->creation()));
        const QString second = m_cluster->path(u"second"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Adopt, .servers = {u"op@db2"_s}}, second));
        QCOMPARE(m_cluster->ready(loginFilesIn(second)).size(), 3);
        const JobRequest addition{.kind = JobKind::Add, .servers = {u"db4"_s}};
        VERIFY_SAYS(m_cluster->run(addition, second), u"needs the key of the cluster's authority"_s);
        QVERIFY(saveAuthority(m_cluster->folder(), m_cluster->path(u"saved"_s)));
        VERIFY_DONE(m_cluster->run(
            {.kind = JobKind::Adopt, .servers = {u"db2"_s}, .authority = m_cluster->path(u"saved"_s)},
            second));

        // The new node waits for a file, so the job cannot end before the others were refused.
        JobRequest slow = addition;
        slow.bundles = {m_cluster->bundle(
            u"1.0.2"_s,
            u"case $* in *--check|--version) ;; *) until [ -e %1 ]; do sleep 0.1; done ;; esac"_s.arg(
                shellQuoted(m_cluster->path(u"go"_s))))};
        JobRun job(second, slow, m_cluster->shell);
        job.start();
        QTRY_VERIFY(QFile::exists(m_cluster->pathOn(u"db4"_s, u"n4/node.pid"_s)));
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Renew}), u"Another job runs on this cluster, from"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Stop}, second), u"Another job runs on the cluster in"_s);
        job.interrupt();
        QTRY_COMPARE(job.state(), JobRun::State::Interrupted);
        ServerCluster::write(m_cluster->path(u"go"_s), {});
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Continue}));
        QCOMPARE(m_cluster->ready().size(), 4);

        VERIFY_DONE(m_cluster->run({.kind = JobKind::Retire, .nodes = {u"db4"_s}}));
        QTRY_COMPARE(openRoutesWithLogin(*m_cluster->shell, second, *ClusterRecord::read(second))
                         .value_or(OpenRoutes())
                         .urls,
                     m_cluster->record().urls());
        QCOMPARE(ClusterRecord::read(second)->nodes, m_cluster->record().nodes);
    }

    void aLaptopThatHasSleptOrWasOfflineOverwritesNothing()
    {
        VERIFY_DONE(m_cluster->run(m_cluster->creation()));
        ClusterRecord stale = m_cluster->record();
        ServerAgent asleep = m_cluster->agentOf(u"n1"_s);
        asleep.lockOwner = u"0 laptop"_s;
        const QString second = m_cluster->path(u"second"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Adopt, .servers = {u"db2"_s}}, second));
        VERIFY_DONE(m_cluster->run({.kind = JobKind::NewAuthority}, second));
        const QByteArray authority = contentOf(m_cluster->pathOn(u"db1"_s, u"n1/tls/ca.crt"_s));
        ++stale.revision;
        const Result<void> put = asleep.put(stale, stale.nodesOn(u"db1"_s));
        VERIFY_SAYS(put ? QString() : put.error().message, u"Another job has changed the cluster"_s);

        stale.revision += 100;
        QVERIFY(stale.write(m_cluster->folder()));
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Stop}));
        QCOMPARE(contentOf(m_cluster->pathOn(u"db1"_s, u"n1/tls/ca.crt"_s)), authority);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Renew}), u"needs the key of the cluster's authority"_s);
        for (const QString& server : stale.servers())
            QVERIFY(m_cluster->lose(server));
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Schedule}), u"db1 does not answer"_s);
    }

    void aRollingJobIsRefusedWhileAStoppedNodeIsNeeded()
    {
        VERIFY_DONE(m_cluster->run(m_cluster->creation()));
        QVERIFY(m_cluster->agentOf(u"n1"_s).act(u"n1"_s, NodeAct::Stop));
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Configure, .settings = {{u"history"_s, u"1"_s}}}),
                    u"Start n1 first"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Maintain, .servers = {u"db2"_s}, .command = u"true"_s}),
                    u"Start n1 first"_s);
        QVERIFY(!m_cluster->record().unfinished);
    }

    // These servers are folders of this machine, so no test here may ask for a reboot.
    void aFailedMaintenanceStartsTheNodesAndGoesNoFurther()
    {
        VERIFY_DONE(m_cluster->run(m_cluster->creation({u"db1"_s, u"db2"_s, u"db2"_s, u"db3"_s})));
        const QString command =
            u"cd ringmaster/shop; for pid in $(cat n?/node.pid); do ! [ -e /proc/$pid/fd/2 ] || exit 9; "
            u"done; "
            "basename $HOME >>~/../runs; [ ! -e n3 ] || [ -e ~/mended ] || { echo \"it's broken\"; exit 7; }"_s;
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Maintain, .command = command}),
                    u"The command on db2 has ended with code 7.\n  it's broken"_s);
        QCOMPARE(m_cluster->ready().size(), 4);
        ServerCluster::write(m_cluster->shell->homeOf(u"db2"_s) + u"/mended"_s, {});
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Maintain, .command = command}));
        QCOMPARE(contentOf(m_cluster->shell->homeOf(u"db1"_s) + u"/../runs"_s), "db1\ndb2\ndb2\ndb3\n");
    }

    void aServerThatWasRetiredWhileAwayIsClearedLater()
    {
        VERIFY_DONE(m_cluster->run(m_cluster->creation({u"db1"_s, u"db1"_s, u"db2"_s, u"db3"_s})));
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Retire, .nodes = {u"db3"_s}}),
                    u"the loss of one server can stop requests"_s);
        QVERIFY(m_cluster->lose(u"db3"_s));
        QTRY_COMPARE(m_cluster->ready().size(), 3);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Retire, .nodes = {u"db3"_s}, .isForced = true}));
        m_cluster->shell->regain(u"db3"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Retire, .nodes = {u"db3"_s}}));
        QCOMPARE(QDir(m_cluster->pathOn(u"db3"_s))
                     .entryList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot),
                 QStringList{u"n4"_s});
        QVERIFY(QFile::exists(m_cluster->pathOn(u"db3"_s, u"n4/data"_s)) &&
                !QFile::exists(m_cluster->pathOn(u"db3"_s, u"n4/tls"_s)));
    }

    void aServerWithAFullDiskCanBeStartedAndRetired()
    {
        VERIFY_DONE(m_cluster->run(m_cluster->creation({u"db1"_s, u"db2"_s, u"db3"_s, u"db4"_s})));
        QVERIFY(QDir().mkdir(m_cluster->pathOn(u"db2"_s, u"cluster.json.new"_s))); // so that writes fail
        m_cluster->shell->setPrelude(
            u"case $HOME in */db2) df() { echo 'disk 900000 900000 0 100% /'; } ;; esac"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Start}));
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Renew}));
        VERIFY_SAYS(m_cluster->lastPlan.notes.join(u' '), u"The disk of db2 is full"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Retire, .nodes = {u"db2"_s}}));
        QCOMPARE(m_cluster->ready(), (QStringList{u"n1"_s, u"n3"_s, u"n4"_s}));
    }

    void aSingleServerGrowsToThreeCopies()
    {
        VERIFY_DONE(m_cluster->run(m_cluster->creation({u"db1"_s})));
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Add, .servers = {u"db2"_s, u"db3"_s}}));
        const auto settings = [this] {
            const ClusterSnapshot now =
                m_cluster->ask<ClusterSnapshot>(loginFilesIn(m_cluster->folder()), askForMembers)
                    .value_or(ClusterSnapshot());
            return QList{now.replicas, now.readQuorum, now.writeQuorum};
        };
        QTRY_COMPARE_WITH_TIMEOUT(settings(), (QList{3, 2, 2}), patienceMs);
    }

    void aNewClusterBacksUpBesideTheBackupsOfADestroyedOne()
    {
        for (int life = 0; life < 2; ++life) {
            VERIFY_DONE(m_cluster->run(m_cluster->creation({u"db1"_s})));
            VERIFY_DONE(m_cluster->run({.kind = JobKind::BackUp}));
            VERIFY_DONE(m_cluster->run({.kind = JobKind::Destroy, .cluster = u"shop"_s}));
        }
        QCOMPARE(m_cluster->filesOn(u"db1"_s).filter(u"000001.manifest"_s).size(), 2);
    }

    void aNodeReturnsAfterACrashButNotAfterAKill()
    {
        VERIFY_DONE(m_cluster->run(m_cluster->creation()));
        Supervisor supervisor(m_cluster->folder(), m_cluster->record(), m_cluster->shell);
        QTRY_COMPARE(supervisor.processOf(u"n2"_s).state, State::Running);
        supervisor.act(u"n1"_s, NodeAct::Kill);
        QTRY_COMPARE(supervisor.processOf(u"n1"_s).state, State::Killed);
        const qint64 pid = supervisor.processOf(u"n2"_s).pid;
        QCOMPARE(::kill(static_cast<pid_t>(pid), SIGKILL), 0);
        QTRY_VERIFY(supervisor.processOf(u"n2"_s).isAlive() && supervisor.processOf(u"n2"_s).pid != pid);
        QCOMPARE(m_cluster->processOf(u"n1"_s).state, State::Killed);
        QVERIFY(m_cluster->agentOf(u"n1"_s).readLog(u"n1"_s, 100)->join(u'\n').contains(u" n1 serving "_s));

        QVERIFY(QFile::remove(m_cluster->pathOn(u"db1"_s, u"n1/tls/node.crt"_s)));
        supervisor.act(u"n1"_s, NodeAct::Start);
        QVERIFY(m_cluster->lose(u"db3"_s));
        QTRY_VERIFY(supervisor.processOf(u"n1"_s).problem.contains(u"node.crt"_s));
        QCOMPARE(supervisor.processOf(u"n1"_s).state, State::Died);
        QTRY_COMPARE(supervisor.processOf(u"n3"_s).problem, u"db3 does not answer."_s);
        QCOMPARE(supervisor.processOf(u"n3"_s).state, State::Unknown);
    }

    void retiringADeadNodeKeepsItsDataAndDestroyingKeepsForeignFiles()
    {
        VERIFY_DONE(m_cluster->run(m_cluster->creation()));
        QVERIFY(m_cluster->agentOf(u"n3"_s).act(u"n3"_s, NodeAct::Kill));
        QTRY_COMPARE(m_cluster->ready().size(), 2);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Retire, .nodes = {u"n3"_s}}), u"Add a node first"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Retire, .nodes = {u"n3"_s}, .isForced = true}));
        QVERIFY(QFile::exists(m_cluster->pathOn(u"db3"_s, u"n3/data/ringmaster.db"_s)));
        QVERIFY(!QFile::exists(m_cluster->pathOn(u"db3"_s, u"n3/tls"_s)));

        ServerCluster::write(m_cluster->pathOn(u"db1"_s, u"n1/notes"_s), u"mine"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Destroy, .cluster = u"shops"_s}), u"is called shop"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Destroy, .cluster = u"shop"_s}));
        QCOMPARE(m_cluster->filesOn(u"db1"_s),
                 u"ringmaster ringmaster/shop ringmaster/shop/n1 ringmaster/shop/n1/notes"_s.split(u' '));
        QCOMPARE(m_cluster->filesOn(u"db2"_s), QStringList());
    }

    void nodesThatAnEarlierReleaseHasStartedAreAdoptedWhileTheyRun()
    {
        const PkiFolder pki(m_cluster->path(u"data/ringmaster/authorities/shop-1a2b3c4d"_s));
        QVERIFY(pki.createAuthority(30) && pki.issue(CertificateKind::User, u"root"_s, {}, 30));
        for (const int number : {1, 2, 3})
            VERIFY_DONE(launchAsBefore(pki, number));
        const JobRequest adoption{.kind = JobKind::Adopt,
                                  .servers = {u"db3"_s, u"db1"_s, u"db2"_s},
                                  .installed = programPath("ringnode")};
        const QString foreign = m_cluster->shell->homeOf(u"db2"_s) + u"/ringmaster/backup"_s;
        QVERIFY(QDir().mkdir(foreign));
        VERIFY_SAYS(m_cluster->run(adoption), u"Rename what is there"_s);
        QVERIFY(QDir().rmdir(foreign));
        VERIFY_DONE(m_cluster->run(adoption));
        QVERIFY(holdsAuthority(m_cluster->folder()));
        QCOMPARE(m_cluster->record().servers(), (QStringList{u"db1"_s, u"db2"_s, u"db3"_s}));
        const CredentialFiles earlier{pki.certificateFile(u"ca"_s), pki.certificateFile(u"root"_s), {}};
        QCOMPARE(m_cluster->ready(earlier).size(), 3);
        QVERIFY(m_cluster->commandLineOf(u"n2"_s).contains(QByteArrayView("ringmaster/n2/data")) &&
                !m_cluster->commandLineOf(u"n2"_s).contains("--data="));

        QCOMPARE(::kill(static_cast<pid_t>(m_cluster->processOf(u"n2"_s).pid), SIGKILL), 0);
        QTRY_VERIFY(m_cluster->commandLineOf(u"n2"_s).contains("--data="));
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Upgrade, .bundles = {m_cluster->bundle(u"2.0.0"_s)}}));
        QCOMPARE(m_cluster->ready(earlier).size(), 3);
    }

private:
    // Starts a node as the release 622b8899 did, and waits until it serves. Returns the problem.
    QString launchAsBefore(const PkiFolder& pki, int number) const
    {
        const QString name = u"n%1"_s.arg(number);
        const QString server = u"db%1"_s.arg(number);
        const QString address = m_cluster->shell->addressOf(server);
        const JobRequest ports = m_cluster->creation();
        if (!pki.issue(CertificateKind::Node, name, {address}, 30))
            return u"no certificate"_s;
        const QString script =
            uR"sh(set -e; node=ringmaster/%1; mkdir -p $node/tls; echo shop >$node/cluster.name
cp %2 $node/tls/ca.crt; cp %3 $node/tls/node.crt; cp %4 $node/tls/node.key
setsid %5 --name %1 --cluster shop --data $node/data --tls-cert $node/tls/node.crt --tls-key $node/tls/node.key \
    --tls-ca $node/tls/ca.crt --http %6 --peer %7 %8 --keep-settings --replicas 3 </dev/null >$node/node.log 2>&1 &
echo $! >$node/node.pid
until grep -q ' info %1 serving' $node/node.log; do kill -0 $!; sleep 0.1; done)sh"_s.arg(
                name, pki.certificateFile(u"ca"_s), pki.certificateFile(name), pki.keyFile(name),
                shellQuoted(programPath("ringnode")), u"%1:%2"_s.arg(address).arg(ports.httpPort),
                u"%1:%2"_s.arg(address).arg(ports.peerPort),
                number == 1
                    ? u"--first-start"_s
                    : u"--join %1:%2"_s.arg(m_cluster->shell->addressOf(u"db1"_s)).arg(ports.peerPort));
        const Result<QString> started = m_cluster->shell->run({.server = server, .script = script});
        return started ? QString() : u"%1 has ended. %2"_s.arg(name, started.error().message);
    }

    void verifyUntouched() const
    {
        for (const QString& server : {u"db1"_s, u"db2"_s, u"db3"_s})
            QCOMPARE(m_cluster->filesOn(server), QStringList());
        QVERIFY(!QFile::exists(m_cluster->folder()));
    }

    std::unique_ptr<ServerCluster> m_cluster;
};

QTEST_GUILESS_MAIN(ServerJobsTest)
#include "jobs_test.moc"
