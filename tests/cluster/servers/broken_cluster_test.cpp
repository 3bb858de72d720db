// SPDX-License-Identifier: GPL-3.0-or-later
// Jobs on a cluster where several things are wrong at once. The servers are folders of this machine.
#include "nodecore/admin/health/remedies.h"
#include "nodecore/admin/health/server_survey.h"
#include "nodecore/admin/servers/borrowed_login.h"
#include "nodecore/admin/servers/certificate_rules.h"
#include "nodecore/io/tls/pki_folder.h"
#include "tests/cluster/servers/server_cluster.h"

using namespace ringmaster;

class BrokenClusterTest : public QObject {
    Q_OBJECT
    static constexpr int keyCount = 20;

private Q_SLOTS:
    void init()
    {
        m_cluster = std::make_unique<ServerCluster>();
        // This machine's own disk may be nearly full.
        m_cluster->shell->setPrelude(u"df() { case $HOME in */db[12]) [ ! -e \"$HOME/full\" ] || { echo "
                                     u"'disk 90000000 89990000 10000 99% /'; return; } ;; esac; "
                                     "echo 'disk 90000000 0 90000000 0% /'; }"_s);
    }
    void cleanup() { m_cluster.reset(); }

    void aDeadServerIsReplacedWhileAnotherIsDead()
    {
        create(u"db1,db2,db3,db4,db5"_s);
        lose(u"db4,db5"_s);
        VERIFY_DONE(replace(u"db4"_s, u"db6"_s));
        VERIFY_SAYS(notes(), u"may be lost unless the data of n5 returns"_s);
        VERIFY_DONE(replace(u"db5"_s, u"db7"_s));
        QCOMPARE(m_cluster->record().servers(), u"db1,db2,db3,db6,db7"_s.split(u','));
        verifyServing(5);

        m_cluster->shell->regain(u"db4"_s);
        QCOMPARE(stateOn(u"db4"_s, u"n4"_s), CertificateState::Foreign);
        ServerCluster::write(m_cluster->pathOn(u"db4"_s, u"n4/run"_s),
                             QString::fromUtf8(contentOf(m_cluster->pathOn(u"db1"_s, u"n1/run"_s))));
        QVERIFY(
            ServerAgent::of(*m_cluster->shell, m_cluster->record(), u"db4"_s).act(u"n4"_s, NodeAct::Start));
        const ManagerView view = surveyServers(*m_cluster->shell, m_cluster->folder(), m_cluster->record());
        const auto health = m_cluster->ask<ClusterHealth>(
            loginFilesIn(m_cluster->folder()), [&](NodeClient& client, QObject* context, auto done) {
                checkHealth(client, view, {}, context, done);
            });
        const auto found = std::ranges::find(health->findings, u"server_returned:db4"_s, &Finding::identity);
        QVERIFY(found != health->findings.end());
        VERIFY_DONE(m_cluster->run(jobFor(found->remedy).value_or(JobRequest())));
        QVERIFY(QFile::exists(m_cluster->pathOn(u"db4"_s, u"n4/data"_s)));
        QVERIFY(!QFile::exists(m_cluster->pathOn(u"db4"_s, u"n4/tls"_s)));
        QCOMPARE(m_cluster->ready().size(), 5);
    }

    void aDeadAndAWipedServerWithTwoNodesEachAreReplacedWithoutAMajority()
    {
        create(u"db1,db1,db2,db2,db3,db3"_s);
        QVERIFY(m_cluster->wipe(u"db3"_s));
        lose(u"db2"_s);
        VERIFY_SAYS(replace(u"db2,db3"_s, u"db4"_s), u"Name one new server for each"_s);
        VERIFY_DONE(replace(u"db2,db3"_s, u"db4,db3"_s));
        VERIFY_SAYS(notes(), u"Acknowledged writes may be lost: a write needs W=2"_s);
        QCOMPARE(m_cluster->record().nodesOn(u"db4"_s).size(), 2);
        verifyServing(6);
        VERIFY_DONE(replace(u"db2,db3"_s, u"db4,db3"_s));
        QVERIFY(m_cluster->lastPlan.steps.isEmpty());
    }

    void theServerOfARetiredNodeReturnsWithAnotherFolder()
    {
        create(u"db1,db2,db3,db4,db5"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Retire, .nodes = {u"db5"_s}}));
        lose(u"db1,db2"_s);
        JobRequest request{
            .kind = JobKind::Replace, .servers = {u"db5"_s, u"db6"_s}, .nodes = {u"db1"_s, u"db2"_s}};
        request.serverFolder = u"larger/shop"_s;
        VERIFY_DONE(m_cluster->run(request));
        QVERIFY(m_cluster->record().node(u"n1"_s)->folder.endsWith(u"/db5/larger/shop"_s));
        verifyServing(4);
    }

    void deadServersAreRetiredTogetherWithOneThatRuns()
    {
        create(u"db1,db2,db3,db4,db5,db6"_s);
        lose(u"db5,db6"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Retire, .nodes = {u"db5"_s}}),
                    u"ringctl cluster retire n5,n6"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Retire, .nodes = {u"db4"_s, u"db5"_s, u"n6"_s}}));
        VERIFY_SAYS(notes(), u"Acknowledged writes may be lost"_s);
        verifyServing(3);
    }

    void fullServersAreReplacedInTurnAndASoundOneIsNot()
    {
        create(u"db1,db2,db3"_s);
        VERIFY_SAYS(replace(u"db1"_s, u"db4"_s), u"n1 is running"_s);
        for (const QString& server : {u"db1"_s, u"db2"_s})
            ServerCluster::write(m_cluster->shell->homeOf(server) + u"/full"_s, {});
        const ClusterRecord before = m_cluster->record();
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Replace,
                                    .servers = {u"db4"_s},
                                    .nodes = {u"db1"_s},
                                    .addresses = {{u"db4"_s, u"203.0.113.1"_s}}}),
                    u"The servers are as they were"_s);
        QCOMPARE(m_cluster->record().nodes, before.nodes);
        QCOMPARE(m_cluster->ready().size(), 3);

        VERIFY_DONE(replace(u"db1,db2"_s, u"db4,db5"_s));
        QVERIFY2(!notes().contains(u"may be lost"_s), qPrintable(notes()));
        QCOMPARE(m_cluster->record().servers(), u"db4,db5,db3"_s.split(u','));
        verifyServing(3);
    }

    void aRunningNodeStaysUntilTheOneBeforeItIsRefilled()
    {
        create(u"db1,db2,db3,db4,db5"_s);
        ServerCluster::write(m_cluster->shell->homeOf(u"db2"_s) + u"/full"_s, {});
        lose(u"db1,db5"_s);
        m_cluster->waits.missingMember = std::chrono::seconds(2);
        VERIFY_SAYS(replace(u"db1,db2"_s, u"db6,db7"_s), u"n2 may have the last copy"_s);
        m_cluster->waits = {};
        QCOMPARE(m_cluster->record().node(u"n2"_s)->server, u"db2"_s);
        QVERIFY(m_cluster->processOf(u"n2"_s).isAlive());
        m_cluster->shell->regain(u"db5"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Start}));
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Continue}));
        QCOMPARE(m_cluster->record().node(u"n2"_s)->server, u"db7"_s);
        verifyServing(5);
    }

    void aRunningNodeIsNotReplacedWhileNoMemberAnswers()
    {
        create(u"db1,db2,db3"_s);
        backdate(pkiFolderIn(m_cluster->folder()) + u"/root"_s, 366, -1);
        VERIFY_SAYS(replace(u"db1"_s, u"db4"_s), u"n1 is running"_s);
        QVERIFY(m_cluster->processOf(u"n1"_s).isAlive());
    }

    void aNewAuthorityCutsNoServingNodeOffUnasked()
    {
        create(u"db1,db2,db3"_s);
        m_cluster->shell->setPrelude(u"case $HOME in */db3) exit 255 ;; esac"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::NewAuthority}), u"would cut it off"_s);
        verifyServing(3);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::NewAuthority, .isForced = true}));
    }

    void aServerThatMissesANewAuthorityGetsItsKeyWhenItReturns()
    {
        create(u"db1,db2,db3"_s);
        const QByteArray key = contentOf(m_cluster->pathOn(u"db3"_s, u"n3/tls/node.key"_s));
        lose(u"db3"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::NewAuthority}));
        VERIFY_SAYS(notes(), u"db3 does not answer"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Start}), u"db3 does not answer"_s);
        m_cluster->shell->regain(u"db3"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Start}));
        QVERIFY(contentOf(m_cluster->pathOn(u"db3"_s, u"n3/tls/node.key"_s)) != key);
        verifyServing(3);
    }

    void anyJobRenewsCertificatesThatAreDue()
    {
        create(u"db1,db2,db3"_s);
        const QString young = m_cluster->record().node(u"n3"_s)->certificate;
        QCOMPARE(QDateTime::currentDateTimeUtc().secsTo(
                     m_cluster->record().node(u"n3"_s)->certificateExpires().addSecs(3600)) /
                     86400,
                 730);
        backdate(m_cluster->pathOn(u"db1"_s, u"n1/tls/node"_s), 200, 165);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Stop}));
        QCOMPARE(stateOn(u"db1"_s, u"n1"_s), CertificateState::Good);
        QCOMPARE(m_cluster->record().node(u"n3"_s)->certificate, young);

        backdate(m_cluster->pathOn(u"db1"_s, u"n1/tls/node"_s), 366, -1);
        backdate(m_cluster->pathOn(u"db2"_s, u"n2/tls/node"_s), 366, -1);
        backdate(pkiFolderIn(m_cluster->folder()) + u"/root"_s, 366, -1);
        QVERIFY(m_cluster->lose(u"db3"_s));
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Add, .servers = {u"db4"_s}}),
                    u"ringctl cluster renew"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Start}), u"db3 does not answer"_s);
        verifyServing(2);
    }

    void nodesMoveToOtherAddressesAndANetworkOfTheirOwn()
    {
        create(u"db1,db2,db3"_s);
        const QString clients = m_cluster->shell->addressOf(u"db11"_s);
        const QString peers = m_cluster->shell->addressOf(u"db22"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Start, .addresses = {{u"db9"_s, clients}}}),
                    u"not one of the servers"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Start,
                                    .addresses = {{u"db1"_s, clients}},
                                    .peerAddresses = {{u"db2"_s, peers}}}));
        const ClusterRecord record = m_cluster->record();
        QCOMPARE(record.node(u"n1"_s)->url().host(), clients);
        QVERIFY(m_cluster->commandLineOf(u"n2"_s).contains("--peer=" + peers.toUtf8()));
        QVERIFY(m_cluster->commandLineOf(u"n2"_s).contains(
            "--http=" + m_cluster->shell->addressOf(u"db2"_s).toUtf8() + ':'));
        QVERIFY(certificatesIn(record.node(u"n2"_s)->certificate.toUtf8()).value(0).hosts.contains(peers));
        verifyServing(3);
    }

    void aDamagedStoreIsSetAsideAndASoundOneIsKept()
    {
        create(u"db1,db2,db3"_s);
        QVERIFY(m_cluster->agentOf(u"n2"_s).act(u"n2"_s, NodeAct::Stop));
        ServerCluster::write(m_cluster->pathOn(u"db2"_s, u"n2/data/ringmaster.db"_s), QString(16384, u'U'));
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Start}), u"\"ringctl cluster start n2 --rejoin\""_s);
        QVERIFY(m_cluster->processOf(u"n2"_s).needsRejoin);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Rejoin, .nodes = {u"n2"_s}}));
        QVERIFY(QFile::exists(m_cluster->pathOn(u"db2"_s, u"n2/data/set-aside-1"_s)));
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Rejoin, .nodes = {u"db2"_s}}));
        VERIFY_SAYS(notes(), u"nothing was set aside"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Rejoin, .nodes = {u"n1"_s, u"n2"_s, u"n3"_s}}),
                    u"none could refill"_s);
        verifyServing(3);
    }

    void lostFilesCostNoStoreAndNoRestart()
    {
        create(u"db1,db2,db3"_s);
        const qint64 pid = m_cluster->processOf(u"n1"_s).pid;
        QVERIFY(m_cluster->agentOf(u"n2"_s).act(u"n2"_s, NodeAct::Stop));
        const QString lostCertificate = m_cluster->record().node(u"n2"_s)->certificate;
        for (const char* file : {"n2/down", "n2/tls/node.key", "n2/cluster.name", "cluster.id"})
            QVERIFY(QFile::remove(m_cluster->pathOn(u"db2"_s, QString::fromLatin1(file))));
        QVERIFY(QDir(m_cluster->pathOn(u"db2"_s, u"builds"_s)).removeRecursively());
        QVERIFY(QFile::remove(m_cluster->pathOn(u"db1"_s, u"n1/tls/node.key"_s)));
        ServerCluster::write(m_cluster->pathOn(u"db1"_s, u"n1/options"_s), u"set --"_s);
        lose(u"db3"_s);
        const QString copy = m_cluster->pathOn(u"db2"_s, u"cluster.json"_s);
        const QString own = QString::fromUtf8(contentOf(copy));
        ServerCluster::write(copy, QString(own).replace(m_cluster->record().id, u"0123abcd"_s));
        QVERIFY(!m_cluster->run({.kind = JobKind::Mend, .nodes = {u"db2"_s}}).isEmpty());
        QVERIFY(contentOf(copy).contains("0123abcd"));
        ServerCluster::write(copy, own);
        VERIFY_SAYS(replace(u"db2"_s, u"db2"_s), u"n2 still has its store"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Rejoin, .nodes = {u"n2"_s}}), u"cluster mend db2"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Mend, .nodes = {u"db3"_s}}), u"db3 does not answer"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Mend}));
        VERIFY_SAYS(notes(), u"On db1, n1/options is altered, and n1/tls/node.key is missing."_s);
        QCOMPARE(m_cluster->processOf(u"n1"_s).pid, pid);
        QCOMPARE(stateOfCertificate(lostCertificate, m_cluster->record(), QDateTime::currentDateTimeUtc()),
                 CertificateState::Foreign);
        verifyServing(2);
    }

    void aClusterIsMendedBesideAJobThatCannotEnd()
    {
        create(u"db1,db2,db3"_s);
        const QString broken =
            m_cluster->bundle(u"2.0.0"_s, u"case $* in *--check) ;; *name=n2*) exit 3 ;; esac"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Upgrade, .bundles = {broken}}),
                    u"n2 runs its previous build again"_s);
        lose(u"db2"_s);
        VERIFY_SAYS(m_cluster->run({.kind = JobKind::Continue}), u"db2 does not answer"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Renew}));
        QVERIFY(QFile::remove(m_cluster->pathOn(u"db1"_s, u"n1/run"_s)));
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Mend, .nodes = {u"db1"_s}}));
        VERIFY_DONE(replace(u"db2"_s, u"db4"_s));
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Continue}));
        QCOMPARE(m_cluster->processOf(u"n3"_s).version, u"2.0.0"_s);
        verifyServing(3);
    }

    void aReplacementWhoseNewServerDiesIsReplacedAgain()
    {
        create(u"db1,db2,db3"_s);
        lose(u"db3"_s);
        const QString broken =
            m_cluster->bundle(u"1.0.1"_s, u"case $* in *--check | --version) ;; *) exit 3 ;; esac"_s);
        QVERIFY(!m_cluster
                     ->run({.kind = JobKind::Replace,
                            .servers = {u"db4"_s},
                            .nodes = {u"db3"_s},
                            .bundles = {broken}})
                     .isEmpty());
        QVERIFY(m_cluster->record().unfinished);
        QVERIFY(m_cluster->lose(u"db4"_s));
        VERIFY_DONE(replace(u"db3"_s, u"db5"_s));
        QCOMPARE(m_cluster->record().servers(), u"db1,db2,db5"_s.split(u','));
        QVERIFY(!m_cluster->record().unfinished);
        verifyServing(3);
    }

    void aSecondLaptopOutlivesTheNodeWhoseLoginItHasBorrowed()
    {
        create(u"db1,db2,db3,db4"_s);
        const QString second = m_cluster->path(u"second"_s);
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Adopt, .servers = {u"db1"_s}}, second));
        VERIFY_DONE(m_cluster->run({.kind = JobKind::Retire, .nodes = {u"db1"_s}}));
        QTRY_COMPARE(m_cluster->ready(loginFilesIn(second)), QStringList());
        QTRY_VERIFY(openRoutesWithLogin(*m_cluster->shell, second, *ClusterRecord::read(second)) &&
                    m_cluster->ready(loginFilesIn(second)).size() == 3);
    }

private:
    static Key keyNumber(int number) { return *Key::fromBytes("key" + QByteArray::number(number)); }

    // Each key is on all its replicas afterwards.
    void create(const QString& servers)
    {
        VERIFY_DONE(m_cluster->run(m_cluster->creation(servers.split(u','))));
        for (int number = 0; number < keyCount; ++number) {
            const auto put = [number](NodeClient& client, QObject* context, auto done) {
                client.put(keyNumber(number), {.bytes = "value"}, {},
                           {.quorum = 3, .sloppy = false, .overwrites = true}, context, done);
            };
            QTRY_VERIFY(m_cluster->ask<ClientValue>(loginFilesIn(m_cluster->folder()), put));
        }
    }

    void lose(const QString& servers)
    {
        for (const QString& server : servers.split(u','))
            QVERIFY(m_cluster->lose(server));
    }

    QString replace(const QString& old, const QString& spares)
    {
        return m_cluster->run(
            {.kind = JobKind::Replace, .servers = spares.split(u','), .nodes = old.split(u',')});
    }

    QString notes() const { return m_cluster->lastPlan.notes.join(u' '); }

    CertificateState stateOn(const QString& server, const QString& node) const
    {
        const QByteArray certificate = contentOf(m_cluster->pathOn(server, node + u"/tls/node.crt"_s));
        return stateOfCertificate(QString::fromLatin1(certificate), m_cluster->record(),
                                  QDateTime::currentDateTimeUtc());
    }

    // Gives the certificate in FILES.crt another life.
    void backdate(const QString& files, int daysOld, int daysLeft) const
    {
        const CertificateInfo was = certificatesIn(contentOf(files + u".crt"_s)).value(0);
        const QDateTime now = QDateTime::currentDateTimeUtc();
        const QString pki = pkiFolderIn(m_cluster->folder());
        const auto issued = issueCertificate({contentOf(pki + u"/ca.crt"_s), contentOf(pki + u"/ca.key"_s)},
                                             {.kind = was.kind,
                                              .name = was.name,
                                              .hosts = was.hosts,
                                              .validFrom = now.addDays(-daysOld),
                                              .expires = now.addDays(daysLeft),
                                              .key = contentOf(files + u".key"_s)});
        QVERIFY(issued);
        QVERIFY(writeSecret(files + u".crt"_s, issued->certificate));
    }

    void verifyServing(int nodes) const
    {
        QTRY_COMPARE(m_cluster->ready().size(), nodes);
        for (int number = 0; number < keyCount; ++number) {
            const auto get = [number](NodeClient& client, QObject* context, auto done) {
                client.get(keyNumber(number), {}, context, done);
            };
            const auto read = [&] {
                return m_cluster->ask<ClientValue>(loginFilesIn(m_cluster->folder()), get)
                    .value_or(ClientValue())
                    .siblings.value(0)
                    .value;
            };
            QTRY_COMPARE(read(), QByteArray("value"));
        }
    }

    std::unique_ptr<ServerCluster> m_cluster;
};

QTEST_GUILESS_MAIN(BrokenClusterTest)
#include "broken_cluster_test.moc"
