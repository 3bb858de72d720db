// SPDX-License-Identifier: GPL-3.0-or-later
// The backups that servers make, keep and hand over, and their way to the laptop. The servers are folders of
// this machine. The functions share one cluster, and continue each other.
#include "nodecore/admin/backup/backup_folder.h"
#include "nodecore/admin/servers/backup_fetch.h"
#include "tests/cluster/servers/server_ringctl.h"

using namespace ringmaster;

class ServerBackupsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        VERIFY_DONE(m_cluster.run(m_cluster.creation()));
        m_cluster.shell->pretendSystemd(true);
        QCOMPARE(ringctlOn(m_cluster, {u"put"_s, u"order"_s, u"paid"_s}).exitCode, 0);
    }

    void aWrongScheduleIsRefused()
    {
        VERIFY_SAYS(schedule({.servers = {u"db1"_s, u"db9"_s}}), u"\"db9\" is none of them"_s);
        VERIFY_SAYS(schedule({.when = u"25:00"_s}), u"no time for backups"_s);
        VERIFY_SAYS(schedule({.handTo = u"true\nfalse"_s}), u"one line"_s);
        QVERIFY(!m_cluster.record().backup);
    }

    void aMachineWithAnOldRecordChangesOnlyWhatItNames()
    {
        VERIFY_DONE(schedule({.keep = 1}));
        const QString second = m_cluster.path(u"second"_s);
        VERIFY_DONE(
            m_cluster.run({.kind = JobKind::Adopt, .cluster = u"shop"_s, .servers = {u"db1"_s}}, second));
        VERIFY_DONE(schedule({.servers = {u"db1"_s, u"db2"_s}, .keep = 365}));
        VERIFY_DONE(
            m_cluster.run({.kind = JobKind::Schedule, .backup = ScheduleChange{.when = u"04:00"_s}}, second));
        const BackupSchedule wanted{.servers = {u"db1"_s, u"db2"_s}, .when = u"04:00"_s, .keep = 365};
        QVERIFY(ClusterRecord::read(second).value_or(ClusterRecord()).backup == wanted);
    }

    void anyJobRestoresALostTimer()
    {
        QVERIFY(QFile::remove(QFile::symLinkTarget(timerLinkOn(u"db2"_s))));
        QVERIFY(QFileInfo(timerLinkOn(u"db2"_s)).isSymLink() && !hasTimer(u"db2"_s));
        VERIFY_DONE(m_cluster.run({.kind = JobKind::Renew}));
        QVERIFY(hasTimer(u"db1"_s) && hasTimer(u"db2"_s));
        QVERIFY(!QFileInfo(timerLinkOn(u"db3"_s)).isSymLink());
    }

    void serversThatShareAHomeKeepEachOthersTimers()
    {
        const auto ownHomes = qScopeGuard([this] { m_cluster.shell->pretendSystemd(true); });
        m_cluster.shell->setPrelude(u"systemctl() { :; }; XDG_CONFIG_HOME=$HOME/../shared"_s);
        VERIFY_DONE(schedule({.servers = {u"db2"_s, u"db3"_s}}));
        VERIFY_DONE(schedule({.servers = {u"db1"_s, u"db2"_s}}));
        QVERIFY(hasTimer(u"db1"_s) && hasTimer(u"db2"_s));
        QCOMPARE(QDir(m_cluster.shell->homeOf(u"shared"_s) + u"/systemd/user"_s, u"*.timer"_s).count(), 2);
    }

    void aFailedHandOverIsNotedAndRepeated()
    {
        VERIFY_DONE(schedule({.handTo = uR"(cp -R "$BACKUP_FOLDER" "../safe/$BACKUP_NAME")"_s}));
        VERIFY_SAYS(m_cluster.run({.kind = JobKind::BackUp}), u"its hand-over has failed: cp: "_s);
        const ServerStatus failed = statusOn(u"db2"_s);
        QVERIFY(failed.lastGoodBackup.isValid() && failed.lastCopy && !failed.lastCopy->isVerified);
        QTRY_VERIFY(ringctlOn(m_cluster, {u"health"_s}).text.contains(u"cp: "_s));
        const QDir safe(m_cluster.shell->homeOf(u"safe"_s));
        VERIFY_DONE(m_cluster.run({.kind = JobKind::BackUp}));
        QVERIFY(statusOn(u"db2"_s).lastCopy.value_or(BackupResult()).isVerified);
        QCOMPARE(safe.entryList({u"shop-db?-2*"_s}).size(), 2);
        VERIFY_DONE(schedule({.handTo = QString()}));
        QVERIFY(!statusOn(u"db2"_s).lastCopy);
    }

    void aFolderCollectsTheBackupsOfSeveralServers()
    {
        QCOMPARE(fetchFrom(u"db1"_s).value_or(FetchReport()).fetched, 2);
        const FetchReport again = fetchFrom(u"db1"_s).value_or(FetchReport());
        QVERIFY(again.fetched == 0 && again.bytes == 0 && again.newest.number == 2);
        QCOMPARE(ringctlOn(m_cluster, {u"put"_s, u"cart"_s, u"tea"_s}).exitCode, 0);
        VERIFY_DONE(m_cluster.run({.kind = JobKind::BackUp}));
        const FetchReport other = fetchFrom(u"db2"_s).value_or(FetchReport());
        QCOMPARE(other.newest.counts().keys, 2);
        QVERIFY(other.bytes > 0 && other.bytes < other.newest.bytes());
        QCOMPARE(ringctlOn(m_cluster, {u"backup"_s, u"verify"_s, m_cluster.path(u"fetched"_s)}).exitCode, 0);
        QVERIFY(QFile::exists(m_cluster.path(u"fetched/cluster-record.json"_s)));
        QVERIFY(fetchFrom(u"db3"_s).error().code == ErrorCode::Absent);
    }

    // The rows of usage_own_files_test that need servers.
    void noCopyReplacesAFileOrIsReadByOthers()
    {
        const QMap<QString, std::function<bool(const QString&)>> copies{
            {u"backups"_s, [this](const QString& to) { return fetchFrom(u"db2"_s, to).has_value(); }},
            {u"authority"_s, [this](const QString& to) {
                 return saveAuthority(m_cluster.folder(), m_cluster.path(to)).has_value();
             }}};
        for (const auto& [name, copyTo] : copies.asKeyValueRange()) {
            QVERIFY(QDir().mkpath(m_cluster.path(name + u".used"_s)));
            const QStringList ownFiles{u".file"_s, u".used/ca.key"_s, u".used/cluster-record.json"_s};
            for (const QString& own : ownFiles)
                ServerCluster::write(m_cluster.path(name + own), u"customers"_s);
            const qint64 size = QFileInfo(m_cluster.path(name + u".file"_s)).size();
            QVERIFY2(!copyTo(name + u".file"_s) && !copyTo(name + u".used"_s), qPrintable(name));
            for (const QString& own : ownFiles)
                QCOMPARE(QFileInfo(m_cluster.path(name + own)).size(), size);
            QVERIFY(copyTo(name));
        }
        for (const QString& secret : {u"backups"_s, u"authority/ca.key"_s})
            QCOMPARE(QFile::permissions(m_cluster.path(secret)) & 0x77, 0);
    }

    void aBackupFromTheFutureBarsNoLaterOne()
    {
        Result<BackupFolder> folder =
            BackupFolder::open(m_cluster.path(u"fetched"_s), BackupFolder::Access::Write);
        Manifest early = folder->manifest().value();
        early.number += 1;
        early.began = early.began.addYears(1);
        QVERIFY(folder->commit(early));
        folder = failure(ErrorCode::Absent, u"closed"_s); // releases the folder's lock
        VERIFY_DONE(m_cluster.run({.kind = JobKind::BackUp}));
        const FetchReport later = fetchFrom(u"db2"_s).value_or(FetchReport());
        QCOMPARE(later.fetched, 1);
        QVERIFY(later.newest.began < early.began);
    }

    void aDamagedBackupIsNotFetched()
    {
        const QDir data(m_cluster.pathOn(u"db1"_s, u"backups/data"_s));
        for (const QString& file : data.entryList(QDir::Files))
            ServerCluster::write(data.filePath(file), u"noise"_s);
        VERIFY_SAYS(fetchFrom(u"db1"_s, u"damaged"_s).error().message, u"has damaged ones"_s);
        QCOMPARE(QDir(m_cluster.path(u"damaged"_s), u"*.manifest"_s).count(), 0);
    }

    void aDamagedOrDeletedBackupIsAFindingUntilTheNextOne()
    {
        const auto isFound = [this] {
            return ringctlOn(m_cluster, {u"health"_s}).text.contains(u"backup_missing"_s);
        };
        QTRY_VERIFY(isFound());
        VERIFY_DONE(m_cluster.run({.kind = JobKind::BackUp}));
        QTRY_VERIFY(!isFound());
        QVERIFY(QDir(m_cluster.pathOn(u"db2"_s, u"backups"_s)).removeRecursively());
        QVERIFY(!statusOn(u"db2"_s).lastGoodBackup.isValid());
        QTRY_VERIFY(isFound());
        VERIFY_DONE(m_cluster.run({.kind = JobKind::BackUp}));
        QTRY_VERIFY(!isFound());
    }

    void anAuthorityIsSavedUntilThereIsANewOne()
    {
        QVERIFY(isAuthoritySaved(m_cluster.folder()));
        VERIFY_DONE(m_cluster.run({.kind = JobKind::NewAuthority}));
        QVERIFY(!isAuthoritySaved(m_cluster.folder()));
    }

    void anAbandonedJoinStopsNoBackup()
    {
        m_cluster.shell->setPrelude(u"systemctl() { :; }; case $HOME in */db4) tar() { false; } ;; esac"_s);
        QVERIFY(!m_cluster.run({.kind = JobKind::Add, .servers = {u"db4"_s}}).isEmpty());
        m_cluster.shell->pretendSystemd(true);
        VERIFY_DONE(m_cluster.run({.kind = JobKind::Abandon}));
        VERIFY_DONE(m_cluster.run({.kind = JobKind::BackUp}));
    }

    void anotherServerBacksUpForADeadOne()
    {
        VERIFY_DONE(schedule({.servers = {u"db1"_s}}));
        QVERIFY(m_cluster.lose(u"db1"_s));
        const int before = statusOn(u"db2"_s).keptBackups;
        VERIFY_DONE(m_cluster.run({.kind = JobKind::BackUp}));
        QCOMPARE(statusOn(u"db2"_s).keptBackups, before + 1);
    }

    void theScheduleLeavesWithItsServer()
    {
        VERIFY_DONE(m_cluster.run({.kind = JobKind::Retire, .nodes = {u"db1"_s}, .isForced = true}));
        QCOMPARE(m_cluster.record().backup.value_or(BackupSchedule()).servers, QStringList{u"db2"_s});
        QVERIFY(hasTimer(u"db2"_s));
    }

    void aStartPassesOnTheDutyOfAFormerServer()
    {
        ClusterRecord record = m_cluster.record();
        record.backup = BackupSchedule{.servers = {u"db2"_s, u"db1"_s}};
        record.sharedRevision = ++record.revision;
        QVERIFY(record.write(m_cluster.folder()));
        VERIFY_DONE(m_cluster.run({.kind = JobKind::Start}));
        QCOMPARE(m_cluster.record().backup.value_or(BackupSchedule()).servers,
                 QStringList({u"db2"_s, u"db3"_s}));
        QVERIFY(hasTimer(u"db3"_s));
    }

private:
    QString schedule(const ScheduleChange& change)
    {
        return m_cluster.run({.kind = JobKind::Schedule, .backup = change});
    }
    ServerAgent agentOn(const QString& server) const
    {
        return ServerAgent::of(*m_cluster.shell, m_cluster.record(), server);
    }
    ServerStatus statusOn(const QString& server) const { return agentOn(server).look(0).status; }
    QString timerLinkOn(const QString& server) const { return m_cluster.pathOn(server, u"backup/timer"_s); }
    bool hasTimer(const QString& server) const { return QFile::exists(timerLinkOn(server)); }
    Result<FetchReport> fetchFrom(const QString& server, const QString& folder = u"fetched"_s) const
    {
        return fetchBackups(agentOn(server), m_cluster.path(folder));
    }

    ServerCluster m_cluster;
};

QTEST_GUILESS_MAIN(ServerBackupsTest)
#include "backups_test.moc"
