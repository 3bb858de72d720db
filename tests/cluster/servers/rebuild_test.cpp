// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster loses all its servers, and returns from a backup. The servers are folders of this machine. The
// functions continue each other.
#include "nodecore/admin/servers/backup_fetch.h"
#include "tests/cluster/servers/server_ringctl.h"

using namespace ringmaster;

class RebuildTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        JobRequest creation = m_cluster.creation({u"db1"_s, u"db2"_s});
        creation.settings = {{u"cache-mb"_s, u"32"_s},
                             {u"replicas"_s, u"2"_s},
                             {u"read-quorum"_s, u"1"_s},
                             {u"index"_s, u"gone:"_s}};
        VERIFY_DONE(m_cluster.run(creation));
        for (const QString& command : {u"strict add lock:"_s, u"index add order:"_s, u"index remove gone:"_s,
                                       u"redis databases on --yes"_s, u"put order:1 paid"_s,
                                       u"put lock:1 mine"_s, u"user add app --role writer --no-password"_s}) {
            const RingctlAnswer answer = ringctlOn(m_cluster, command.split(u' '));
            QVERIFY2(answer.exitCode == 0, qPrintable(command + u": "_s + answer.text));
        }
        m_cluster.shell->pretendSystemd(true);
        VERIFY_DONE(m_cluster.run({.kind = JobKind::Schedule, .backup = ScheduleChange::to(m_schedule)}));
        VERIFY_DONE(m_cluster.run({.kind = JobKind::BackUp}));
        QVERIFY(fetchBackups(m_cluster.agentOf(u"n1"_s), m_cluster.path(u"backups"_s)));
        QVERIFY(saveAuthority(m_cluster.folder(), m_cluster.path(u"safe"_s)));
        m_lost = m_cluster.record();
        m_before = members();
        QVERIFY(
            QFile::copy(m_cluster.pathOn(u"db1"_s, u"n1/tls/node.key"_s), m_cluster.path(u"stolen.key"_s)));
        ServerCluster::write(m_cluster.path(u"stolen.crt"_s), m_lost.nodes.first().certificate);
    }

    void noBackupHasAPrivateKey()
    {
        QCOMPARE(QProcess::execute(u"grep"_s, {u"-rq"_s, u"PRIVATE KEY"_s, m_cluster.path(u"backups"_s)}), 1);
    }

    void aClusterThatLivesIsNotReplaced()
    {
        QVERIFY(m_cluster.lose(u"db1"_s));
        VERIFY_SAYS(m_cluster.run(rebuildOn({u"db3"_s})), u"shop is not lost: it is still on db2"_s);
        QVERIFY(m_cluster.lose(u"db2"_s));
    }

    void aWrongFolderChangesNothing()
    {
        JobRequest request = rebuildOn({u"db3"_s});
        request.authority = m_cluster.path(u"backups"_s);
        VERIFY_SAYS(m_cluster.run(request), u"does not hold a valid authority"_s);
        request.backupFolder = m_cluster.path(u"safe"_s);
        VERIFY_SAYS(m_cluster.run(request), u"holds no backup"_s);
        request.backupFolder = m_cluster.path(u"damaged"_s);
        request.authority.clear();
        QDir().mkdir(request.backupFolder);
        QFile::copy(m_cluster.path(u"backups/000001.manifest"_s),
                    request.backupFolder + u"/000001.manifest"_s);
        VERIFY_SAYS(m_cluster.run(request), u"The backup cannot be used"_s);
        QVERIFY(m_cluster.record() == m_lost);
        QCOMPARE(m_cluster.filesOn(u"db3"_s), QStringList());
    }

    // A failed check removes the record's folder, which had the only key of the authority.
    void aFailedCheckKeepsTheAuthorityForTheNextAttempt()
    {
        m_cluster.shell->pretendSystemd(false);
        JobRequest request = rebuildOn({u"db3"_s});
        request.settings = {{u"cache-mb"_s, u"plenty"_s}};
        VERIFY_SAYS(m_cluster.run(request), u"--cache-mb"_s);
        QVERIFY(!ClusterRecord::isIn(m_cluster.folder()));
    }

    void theSameRequestContinuesAnInterruptedRebuild()
    {
        JobRun job(m_cluster.folder(), rebuildOn({u"db3"_s, u"db4"_s}), m_cluster.shell);
        connect(&job, &JobRun::changed, &job, [&job] {
            for (const JobStep& step : job.plan().steps) {
                if (step.text.startsWith(u"Restore"_s) && step.state == JobStep::State::Running)
                    job.interrupt();
            }
        });
        job.start();
        QTRY_VERIFY(!job.isBusy());
        QVERIFY2(job.state() == JobRun::State::Interrupted, qPrintable(job.problem().message));
        m_cluster.shell->pretendSystemd(true);
        VERIFY_DONE(m_cluster.run(rebuildOn({u"db3"_s, u"db4"_s})));
        QVERIFY(!m_cluster.record().unfinished);
    }

    void keysUsersAndSettingsAreBack()
    {
        VERIFY_SAYS(ringctlOn(m_cluster, {u"get"_s, u"order:1"_s}).text, u"paid"_s);
        VERIFY_SAYS(ringctlOn(m_cluster, {u"get"_s, u"lock:1"_s}).text, u"mine"_s);
        VERIFY_SAYS(ringctlOn(m_cluster, {u"user"_s, u"list"_s}).text, u"app"_s);
        const ClusterSnapshot now = members();
        QCOMPARE((QList{now.replicas, now.readQuorum, now.writeQuorum}), (QList{2, 1, 2}));
        QVERIFY(now.strict == m_before.strict && now.hasRedisDatabases);
        QCOMPARE(now.indexed, QByteArrayList{"order:"});
        QVERIFY(m_cluster.commandLineOf(u"n2"_s).contains("--cache-mb=32"));
        QCOMPARE(m_cluster.record().nodes.first().httpPort, m_lost.nodes.first().httpPort);
        m_schedule.servers = {u"db3"_s};
        QVERIFY(m_cluster.record().backup == m_schedule);
    }

    void clientsKeepTheirAuthorityAndLostNodesStayOut()
    {
        CredentialFiles client = loginFilesIn(m_cluster.folder());
        client.authority = m_cluster.path(u"safe/ca.crt"_s);
        QCOMPARE(m_cluster.ready(client), (QStringList{u"n1"_s, u"n2"_s}));
        client.certificate = m_cluster.path(u"stolen.crt"_s);
        client.key = m_cluster.path(u"stolen.key"_s);
        QCOMPARE(m_cluster.ready(client), QStringList());
    }

    void anotherMachineRebuildsOnFewerServers()
    {
        m_cluster.shell->pretendSystemd(false);
        JobRequest request = rebuildOn({u"db5"_s});
        request.authority = m_cluster.path(u"safe"_s);
        const QString folder = m_cluster.path(u"other"_s);
        VERIFY_DONE(m_cluster.run(request, folder));
        VERIFY_SAYS(m_cluster.lastPlan.notes.join(u' '), u"N is 1, and was 2"_s);
        VERIFY_SAYS(m_cluster.lastPlan.notes.join(u' '), u"no server has systemd"_s);
        QCOMPARE(contentOf(folder + u"/pki/ca.key"_s), contentOf(request.authority + u"/ca.key"_s));
    }

private:
    JobRequest rebuildOn(const QStringList& servers) const
    {
        return {.kind = JobKind::Create,
                .servers = servers,
                .bundles = m_cluster.creation().bundles,
                .rebuilds = true,
                .backupFolder = m_cluster.path(u"backups"_s)};
    }
    ClusterSnapshot members() const
    {
        return m_cluster.ask<ClusterSnapshot>(loginFilesIn(m_cluster.folder()), askForMembers)
            .value_or(ClusterSnapshot());
    }

    ServerCluster m_cluster;
    BackupSchedule m_schedule{.servers = {u"db1"_s}, .when = u"hourly"_s, .keep = 5, .handTo = u"true"_s};
    ClusterRecord m_lost;
    ClusterSnapshot m_before;
};

QTEST_GUILESS_MAIN(RebuildTest)
#include "rebuild_test.moc"
