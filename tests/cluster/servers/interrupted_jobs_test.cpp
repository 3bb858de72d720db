// SPDX-License-Identifier: GPL-3.0-or-later
// Each job is cut off once in each of its steps, as if the laptop had died, and is then continued. A client
// writes all the time. The functions depend on each other: they follow the life of one cluster.
//
// RINGMASTER_SEED: changes the points of the interruptions.
#include "nodecore/admin/servers/jobs/server_job.h"
#include "nodecore/io/tls/certificate.h"
#include "tests/cluster/servers/server_cluster.h"
#include "tests/support/test_seed.h"

#include <QThread>
#include <QTimer>

using namespace ringmaster;

namespace {

// Once it has died, nothing reaches a server, not even the release of the job's lock.
class DyingShell : public ServerShell {
public:
    explicit DyingShell(ServerShell& shell)
        : m_shell(shell)
    {}

    // The call after that many is the last. If it arrives, only its answer is lost.
    void dieAfter(int calls, bool lastArrives)
    {
        m_lastArrives = lastArrives;
        m_callsLeft = calls + 1;
    }
    bool isDoomed() const { return m_callsLeft != 0; }

    Result<QString> run(const ShellCall& call) override
    {
        const bool isLast = isDoomed() && --m_callsLeft == 0;
        Result<QString> output = failure(ErrorCode::Unavailable, u"The laptop is dead."_s);
        if (!life.stop_requested() && !isLast)
            return m_shell.run(call);
        if (!life.stop_requested() && m_lastArrives)
            std::ignore = m_shell.run(call);
        life.request_stop();
        return output;
    }
    Result<void> openTunnel(const QString&, const QUrl&, std::stop_token) override { return {}; }
    void closeTunnel(const QUrl&) override {}
    QString jumpHostOf(const QString&, std::stop_token) override { return {}; }

    std::stop_source life;

private:
    ServerShell& m_shell;
    std::atomic<int> m_callsLeft = 0;
    std::atomic<bool> m_lastArrives = false;
};

} // namespace

class InterruptedJobsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        const quint32 seed = testSeed();
        m_random.seed(seed);
        m_writer.callOnTimeout([this] { write(); });
    }

    void init() { QVERIFY2(!m_hasFailed, "An earlier job has failed."); }
    void cleanup() { m_hasFailed = m_hasFailed || QTest::currentTestFailed(); }

    void creation()
    {
        VERIFY_DONE(finish(m_cluster.creation()));
        QCOMPARE(m_cluster.ready(), (QStringList{u"n1"_s, u"n2"_s, u"n3"_s}));
        QCOMPARE(certificatesIn(m_cluster.record().authority.toUtf8()).size(), 1);
        m_writer.start(50);
    }

    void configuration()
    {
        VERIFY_DONE(finish({.kind = JobKind::Configure, .settings = {{u"cache-mb"_s, u"32"_s}}}));
        for (const QString& node : {u"n1"_s, u"n2"_s, u"n3"_s})
            QVERIFY(m_cluster.commandLineOf(node).contains("--cache-mb=32"));
        QCOMPARE(m_cluster.record().settings.value(u"cache-mb"_s), u"32"_s);
    }

    void upgrade()
    {
        VERIFY_DONE(finish(
            {.kind = JobKind::Upgrade, .bundles = {m_cluster.bundle(u"2.0.0"_s, u"export BUILD=second"_s)}}));
        for (const QString& node : {u"n1"_s, u"n2"_s, u"n3"_s})
            QVERIFY(runsSecondBuild(node));
    }

    // The laptop has no such bundle in this request, so the new server gets the build from another one.
    void maintenance()
    {
        VERIFY_DONE(finish({.kind = JobKind::Maintain, .command = u"echo ran >>../runs"_s}));
        QCOMPARE(contentOf(m_cluster.shell->homeOf(u"db1"_s) + u"/../runs"_s), "ran\nran\nran\n");
        QCOMPARE(m_cluster.ready().size(), 3);
    }

    void addition()
    {
        VERIFY_DONE(finish({.kind = JobKind::Add, .servers = {u"db4"_s}}));
        QCOMPARE(m_cluster.ready(), (QStringList{u"n1"_s, u"n2"_s, u"n3"_s, u"n4"_s}));
        QVERIFY(runsSecondBuild(u"n4"_s));
        QVERIFY(m_cluster.commandLineOf(u"n4"_s).contains("--cache-mb=32"));
    }

    void goingBack()
    {
        VERIFY_DONE(finish({.kind = JobKind::GoBack}));
        for (const QString& node : {u"n1"_s, u"n2"_s, u"n3"_s, u"n4"_s}) {
            QVERIFY(m_cluster.processOf(node).isAlive() && !runsSecondBuild(node));
            QCOMPARE(m_cluster.processOf(node).version, u"1.0.0"_s);
        }
    }

    void renewal()
    {
        const QString before = m_cluster.record().node(u"n2"_s)->certificate;
        const QByteArray key = contentOf(m_cluster.pathOn(u"db2"_s, u"n2/tls/node.key"_s));
        VERIFY_DONE(finish({.kind = JobKind::Renew}));
        QVERIFY(m_cluster.record().node(u"n2"_s)->certificate != before);
        QCOMPARE(contentOf(m_cluster.pathOn(u"db2"_s, u"n2/tls/node.crt"_s)),
                 m_cluster.record().node(u"n2"_s)->certificate.toUtf8());
        QCOMPARE(contentOf(m_cluster.pathOn(u"db2"_s, u"n2/tls/node.key"_s)), key);
    }

    void schedule()
    {
        const auto timerOn = [this](const QString& server) {
            return m_cluster.pathOn(server, u"backup/timer"_s);
        };
        m_cluster.shell->pretendSystemd(true);
        const auto noSystemd = qScopeGuard([this] { m_cluster.shell->pretendSystemd(false); });
        VERIFY_DONE(finish({.kind = JobKind::Schedule, .backup = ScheduleChange{.servers = {u"db1"_s}}}));
        VERIFY_DONE(finish({.kind = JobKind::Schedule,
                            .backup = ScheduleChange{.servers = {u"db2"_s}, .when = u"every 6h"_s}}));
        QVERIFY(m_cluster.filesOn(u"db1"_s).filter(u"timer"_s).filter(u"backup"_s).isEmpty());
        QVERIFY(contentOf(timerOn(u"db2"_s)).contains("OnCalendar=*-*-* 0/6:00\n"));
        VERIFY_DONE(finish({.kind = JobKind::BackUp}));
        QVERIFY(m_cluster.agentOf(u"n2"_s).look(0).status.lastBackup.value_or(BackupResult()).isVerified);
        VERIFY_DONE(finish({.kind = JobKind::Schedule}));
        QVERIFY(m_cluster.filesOn(u"db2"_s).filter(u"timer"_s).filter(u"backup"_s).isEmpty());
    }

    void retirement()
    {
        const QByteArray key =
            certificatesIn(m_cluster.record().node(u"n3"_s)->certificate.toUtf8()).value(0).keyDigest;
        VERIFY_DONE(finish({.kind = JobKind::Retire, .nodes = {u"db3"_s}}));
        QCOMPARE(m_cluster.ready(), (QStringList{u"n1"_s, u"n2"_s, u"n4"_s}));
        QCOMPARE(m_cluster.filesOn(u"db3"_s), QStringList());
        for (const NodeRecord& node : m_cluster.record().activeNodes())
            QVERIFY(revokedKeysInFile(m_cluster.pathOn(node.server, node.name + u"/tls/ca.crt"_s))
                        ->contains(key));
    }

    void replacement()
    {
        QVERIFY(m_cluster.lose(u"db1"_s));
        QTRY_COMPARE(m_cluster.ready(), (QStringList{u"n2"_s, u"n4"_s}));
        VERIFY_DONE(finish({.kind = JobKind::Replace, .servers = {u"db5"_s}, .nodes = {u"n1"_s}}));
        QCOMPARE(m_cluster.ready(), (QStringList{u"n2"_s, u"n4"_s, u"n5"_s}));
        QCOMPARE(m_cluster.record().servers(), (QStringList{u"db2"_s, u"db4"_s, u"db5"_s}));
    }

    void replacementOnTheWipedServerUnderAnotherName()
    {
        QVERIFY(m_cluster.wipe(u"db5"_s));
        QTRY_COMPARE(m_cluster.ready(), (QStringList{u"n2"_s, u"n4"_s}));
        VERIFY_DONE(finish({.kind = JobKind::Replace, .servers = {u"op@db5"_s}, .nodes = {u"n5"_s}}));
        QCOMPARE(m_cluster.ready(), (QStringList{u"n2"_s, u"n4"_s, u"n6"_s}));
        QCOMPARE(m_cluster.processOf(u"n6"_s).version, u"1.0.0"_s);
    }

    // The node runs, so it keeps its name.
    void replacementOfAFullServer()
    {
        m_cluster.shell->setPrelude(
            u"case $HOME in */db5) df() { echo 'disk 900000 890000 10000 99% /'; } ;; esac"_s);
        const auto roomy = qScopeGuard([this] { m_cluster.shell->setPrelude({}); });
        VERIFY_DONE(finish({.kind = JobKind::Replace, .servers = {u"db6"_s}, .nodes = {u"op@db5"_s}}));
        QTRY_COMPARE(m_cluster.ready(), (QStringList{u"n2"_s, u"n4"_s, u"n6"_s}));
        QCOMPARE(m_cluster.record().servers(), (QStringList{u"db2"_s, u"db4"_s, u"db6"_s}));
        QVERIFY(QFile::exists(m_cluster.pathOn(u"db5"_s, u"n6/data"_s)));
        QVERIFY(!QFile::exists(m_cluster.pathOn(u"db5"_s, u"n6/tls"_s)));
    }

    void adoptionAndNewAuthority()
    {
        QVERIFY(QFile::rename(m_cluster.folder(), m_cluster.path(u"lost"_s)));
        VERIFY_DONE(finish({.kind = JobKind::Adopt, .servers = {u"db4"_s}}));
        QCOMPARE(m_cluster.ready().size(), 3);
        VERIFY_DONE(finish({.kind = JobKind::NewAuthority}));
        QVERIFY(holdsAuthority(m_cluster.folder()));
        CredentialFiles lost = loginFilesIn(m_cluster.path(u"lost"_s));
        lost.authority = loginFilesIn(m_cluster.folder()).authority;
        QTRY_COMPARE(m_cluster.ready(lost), QStringList());
        QTRY_COMPARE(m_cluster.ready().size(), 3);
    }

    void stopAndStart()
    {
        VERIFY_DONE(finish({.kind = JobKind::Stop}));
        for (const NodeRecord& node : m_cluster.record().activeNodes())
            QCOMPARE(m_cluster.processOf(node.name).state, ProcessState::Stopped);
        VERIFY_DONE(finish({.kind = JobKind::Start}));
        QTRY_COMPARE(m_cluster.ready().size(), 3);
    }

    void noAcknowledgedWriteIsLost()
    {
        m_writer.stop();
        qInfo("%d interruptions, %d writes", m_interruptions, static_cast<int>(m_acknowledged.size()));
        QVERIFY(m_acknowledged.size() > 100);
        for (qsizetype first = 0; first < m_acknowledged.size(); first += 100) {
            QList<ClientBatchEntry> reads;
            for (const QByteArray& key : m_acknowledged.mid(first, 100))
                reads.append({.key = *Key::fromBytes(key)});
            const auto values = m_cluster.ask<QList<ClientResult<ClientValue>>>(
                loginFilesIn(m_cluster.folder()), [&](NodeClient& client, QObject* context, auto done) {
                    client.batch(reads, {}, context, done);
                });
            QVERIFY2(values, values ? "" : qPrintable(values.error().message));
            for (qsizetype i = 0; i < reads.size(); ++i)
                QCOMPARE(values->at(i).value_or(ClientValue()).siblings.value(0).value,
                         m_acknowledged.at(first + i));
        }
    }

    void destruction()
    {
        VERIFY_DONE(finish({.kind = JobKind::Destroy, .cluster = u"shop"_s}));
        QCOMPARE(m_cluster.filesOn(u"db4"_s) + m_cluster.filesOn(u"db6"_s), QStringList());
        QCOMPARE(QDir(m_cluster.pathOn(u"db2"_s))
                     .entryList(QDir::AllEntries | QDir::System | QDir::NoDotAndDotDot),
                 QStringList{u"backups"_s});
        QVERIFY(!QFile::exists(m_cluster.folder()));
    }

private:
    bool runsSecondBuild(const QString& node) const
    {
        return contentOf(u"/proc/%1/environ"_s.arg(m_cluster.processOf(node).pid)).contains("BUILD=second");
    }

    void write()
    {
        if (std::exchange(m_isWriting, true))
            return;
        const QByteArray key = "key" + QByteArray::number(++m_attempts);
        m_client.setNodes(m_cluster.record().urls());
        m_client.put(*Key::fromBytes(key), {.bytes = key}, {}, {}, this,
                     [this, key](const ClientResult<ClientValue>& put) {
                         m_isWriting = false;
                         if (put)
                             m_acknowledged.append(key);
                     });
    }

    // Runs the job until a step begins that is not in `cut`, and dies there. Nothing if the laptop has died.
    std::optional<Result<void>> attempt(const JobRequest& request, QStringList& cut)
    {
        DyingShell shell(*m_cluster.shell);
        const int calls = m_random.bounded(5);
        const bool lastArrives = m_random.bounded(2) == 1;
        const bool diesInWait = m_random.bounded(2) == 1;
        qsizetype doomed = -1;
        Job job(request, shell.life.get_token(), [&](const JobPlan& plan) {
            for (qsizetype i = 0; i < plan.steps.size(); ++i) {
                const JobStep& step = plan.steps.at(i);
                const QString name = step.subject + u": "_s + step.text.section(u':', 0, 0);
                if (doomed < 0 && step.state == JobStep::State::Running && !cut.contains(name)) {
                    cut.append(name);
                    doomed = i;
                    shell.dieAfter(calls, lastArrives);
                }
                if (i == doomed &&
                    (step.state == JobStep::State::Done || (diesInWait && !step.detail.isEmpty())))
                    shell.life.request_stop();
            }
        });
        Result<void> result;
        QDir().mkpath(m_cluster.folder());
        const std::unique_ptr<QThread> thread(QThread::create(
            [&] { result = runServerJob(job, m_cluster.folder(), shell, [] { return true; }); }));
        QEventLoop loop;
        connect(thread.get(), &QThread::finished, &loop, &QEventLoop::quit);
        thread->start();
        loop.exec();
        thread->wait();
        if (result || !shell.life.stop_requested())
            return result;
        return std::nullopt;
    }

    // Returns the problem; empty if the job has ended well.
    QString finish(const JobRequest& request)
    {
        QStringList cut;
        for (JobRequest next = request;; ++m_interruptions) {
            if (const std::optional<Result<void>> result = attempt(next, cut)) {
                if (cut.isEmpty() || m_cluster.record().unfinished)
                    return result->has_value() ? u"The job had no step, or is still unfinished."_s
                                               : result->error().message;
                return *result ? QString()
                               : u"After a cut in \"%1\": %2"_s.arg(cut.last(), result->error().message);
            }
            const bool continues = m_cluster.record().unfinished && m_random.bounded(2) == 1;
            next = continues ? JobRequest{.kind = JobKind::Continue} : request;
        }
    }

    ServerCluster m_cluster;
    QRandomGenerator m_random;
    bool m_hasFailed = false;
    int m_interruptions = 0;
    QTimer m_writer;
    NodeClient m_client{{}};
    bool m_isWriting = false;
    int m_attempts = 0;
    QByteArrayList m_acknowledged;
};

QTEST_GUILESS_MAIN(InterruptedJobsTest)
#include "interrupted_jobs_test.moc"
