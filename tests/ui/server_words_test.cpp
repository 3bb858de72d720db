// SPDX-License-Identifier: GPL-3.0-or-later
// What the page Servers says about nodes, servers, backups and jobs, without a widget.
#include "nodecore/admin/servers/supervisor.h"
#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/ring/partitioner.h"
#include "tests/ui/sample_cluster.h"
#include "tests/ui/sample_servers.h"
#include "ui/flows/logs/log_feed.h"
#include "ui/pages/backups/backup_texts.h"
#include "ui/pages/backups/server_backups_card.h"
#include "ui/pages/servers/job_banner.h"
#include "ui/pages/servers/schedule_card.h"
#include "ui/pages/servers/server_delegate.h"
#include "ui/session/cluster_source.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class ServerWordsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_snapshot = sample::snapshot();
        m_servers = sample::servers();
        m_pending.clear();
    }

    void aHealthyRowSaysWhereTheNodeRuns()
    {
        QCOMPARE(cell(ServerColumn::Server).detail, u"Debian 13 · through bastion"_s);
        QCOMPARE(cell(ServerColumn::State).text, u"Up 3 min"_s);
        QCOMPARE(cell(ServerColumn::Reboot).text, u"starts by itself"_s);
        QVERIFY(quickCommandOf(row().node) == NodeAct::Kill);
        QVERIFY(!row().needsAttention);
    }

    void aNodeThatHasEndedSaysWhy()
    {
        m_snapshot.members[1].reachable = false;
        process().state = ProcessState::Died;
        process().problem = u"n2 has ended: Its port 8102 is in use."_s;
        QCOMPARE(cell(ServerColumn::State).text, u"Has ended"_s);
        QCOMPARE(cell(ServerColumn::State).detail, u"Its port 8102 is in use."_s);
        QVERIFY(quickCommandOf(row().node) == NodeAct::Start);
    }

    void aSilentServerIsNotCalledAnEndedNode()
    {
        m_snapshot.members[1].reachable = false;
        silenceServer();
        QCOMPARE(cell(ServerColumn::State).detail, u"its server does not answer"_s);
        QVERIFY(cell(ServerColumn::Server).tip.contains(u"timed out"_s));
        QVERIFY(!quickCommandOf(row().node));
        QVERIFY(canBeReplaced(row().node));
    }

    void aWipedNodeIsReplacedAndNotStarted()
    {
        m_snapshot.members[1].reachable = false;
        process().state = ProcessState::Missing;
        QCOMPARE(cell(ServerColumn::State).text, u"Missing"_s);
        QVERIFY(!quickCommandOf(row().node));
        QVERIFY(canBeReplaced(row().node));
    }

    void aNodeOnItsWayToANewServerIsNotCalledMissing()
    {
        m_snapshot.members[1].reachable = false;
        process().state = ProcessState::Missing;
        m_servers.record.nodes[1].isRefilled = true;
        QCOMPARE(cell(ServerColumn::State).text, u"Not installed yet"_s);
    }

    void buildsOfOneVersionAreToldApart()
    {
        process().build = u"0.1.0-1a2b3c4d5e6f"_s;
        QCOMPARE(cell(ServerColumn::Version).detail, QString());
        m_servers.record.nodes[1].build = process().build;
        QCOMPARE(cell(ServerColumn::Version).detail, u"1a2b3c"_s);
    }

    void aNodeStaysUpWhileOnlySshFails()
    {
        silenceServer();
        QCOMPARE(row().node.state, NodeState::Up);
        QCOMPARE(cell(ServerColumn::Server).detail, u"does not answer over ssh"_s);
        QVERIFY(row().needsAttention);
    }

    void aKilledNodeStaysDownAndStartsAtOnce()
    {
        process().state = ProcessState::Killed;
        QCOMPARE(cell(ServerColumn::State).text, u"Killed"_s);
        QCOMPARE(cell(ServerColumn::Reboot).text, u"stays down"_s);
        m_pending.insert(u"n2"_s, NodeAct::Start);
        QCOMPARE(row().node.state, NodeState::Starting);
    }

    void aNodeThatWouldStayDownOffersItsRemedy()
    {
        process().returnsAfterReboot = false;
        process().rebootRemedy = u"Run loginctl enable-linger."_s;
        QVERIFY(row().hasRebootRemedy);
        QCOMPARE(cell(ServerColumn::Reboot).tip, process().rebootRemedy);
    }

    void aCrowdedDiskWarns()
    {
        QVERIFY(!cell(ServerColumn::Disk).health);
        m_servers.servers[1].freeBytes = 10'000'000'000;
        QVERIFY(cell(ServerColumn::Disk).health == Health::Warning);
    }

    void theLastBackupIsToldWithItsAge()
    {
        const QDateTime now = QDateTime::fromSecsSinceEpoch(1'800'000'000);
        m_servers.record.backup = BackupSchedule{.servers = {u"db1"_s}};
        QCOMPARE(scheduleWordsOf(m_servers, now).schedule, u"Every day at 03:00 on db1, 14 kept."_s);
        m_servers.servers[0].lastBackup = BackupResult{now.addSecs(-7200), false, u"The disk is full."_s};
        QCOMPARE(scheduleWordsOf(m_servers, now).result, u"The last one failed 2 h ago: The disk is full."_s);
    }

    void aFailedHandOverShowsOnBothPages()
    {
        const QDateTime now = QDateTime::fromSecsSinceEpoch(1'800'000'000);
        m_servers.record.backup = BackupSchedule{.servers = {u"db1"_s, u"db2"_s}, .handTo = u"rclone"_s};
        m_servers.servers[0].lastBackup = m_servers.servers[1].lastBackup =
            BackupResult{now.addSecs(-60), true, {}};
        m_servers.servers[1].lastCopy = BackupResult{now.addSecs(-30), false, u"No bucket."_s};
        QCOMPARE(scheduleWordsOf(m_servers, now).result,
                 u"db2: The last one was not handed over: No bucket."_s);
        const QList<TextRow> rows = ServerBackupsCard::rowsOf(m_servers, now);
        QCOMPARE(rows.size(), 2);
        QCOMPARE(rows.last().cells.last().text, u"Failed 30 s ago: No bucket."_s);
    }

    void aBackupTellsItsUsersFromItsAlerts()
    {
        for (const Partitioner partitioner : {Partitioner::Md5, Partitioner::Md5Mod10000}) {
            for (const QByteArrayView bytes : allReservedKeys) {
                const Slot slot = slotOf(partitioner, Key::fromBytes(bytes.toByteArray()).value());
                Manifest manifest;
                manifest.segments.at(static_cast<size_t>(segmentOf(slot))).counts.reserved = 1;
                QCOMPARE(manifest.hasUsers(), bytes == usersKeyBytes);
                QCOMPARE(manifest.hasAlerts(), bytes == alertsKeyBytes);
            }
        }
        const ListedBackup backup{
            .number = 2, .cluster = u"shop"_s, .counts = {.keys = 5, .reserved = 1}, .hasAlerts = true};
        QCOMPARE(BackupTexts::details(backup).words,
                 u"Backup 2 has 5 keys and the alerts' settings of the cluster shop."_s);
        QCOMPARE(BackupTexts::reservedChoice(backup), u"Also the alerts' settings"_s);
    }

    void aJobHasOneStageForEachSubject()
    {
        using State = JobStep::State;
        const JobPlan plan{.title = {},
                           .steps = {{u"n1"_s, {}, State::Done},
                                     {u"n2"_s, {}, State::Done},
                                     {u"n2"_s, u"Restart"_s, State::Running},
                                     {{}, {}, State::Waiting}}};
        const QList<JobStage> stages{
            {u"n1"_s, 1, 1, State::Done}, {u"n2"_s, 2, 1, State::Running}, {{}, 1, 0, State::Waiting}};
        QVERIFY(stagesOf(plan) == stages);
        QCOMPARE(runningWords(plan), u"n2: Restart"_s);
    }

    void theStripOffersWhatTheJobAllows()
    {
        using enum BannerAct;
        const JobRequest upgrade{.kind = JobKind::Upgrade};
        const auto own = [&](JobRun::State state) { return JobProgress{upgrade, state}; };
        QVERIFY(bannerOf({}).title.isEmpty());
        QVERIFY(bannerOf({.own = own(JobRun::State::Running)}).acts == QList({Pause, GoBack}));
        QVERIFY(bannerOf({.unfinished = upgrade}).acts == QList({Continue, GoBack, GiveUp}));
        QVERIFY(bannerOf({.own = own(JobRun::State::Failed), .unfinished = upgrade}).acts ==
                QList({Continue, GoBack, GiveUp}));
        QVERIFY(bannerOf({.own = own(JobRun::State::Failed)}).acts == QList({Retry, Dismiss}));
        QVERIFY(bannerOf({.isOnServers = true, .awaitsFinalize = true}).acts == QList({Finalize, GoBack}));
        QVERIFY(bannerOf({.own = own(JobRun::State::Done), .areAllDown = true}).acts == QList({StartAll}));
    }

    void aLogThatIsReadAgainGivesOnlyItsNewLines()
    {
        const auto lines = [](const QString& text) { return text.split(u' ', Qt::SkipEmptyParts); };
        QCOMPARE(linesAfter(lines(u"a b c"_s), lines(u"a b c"_s)), QStringList());
        QCOMPARE(linesAfter(lines(u"a b c"_s), lines(u"c d e"_s)), lines(u"d e"_s));
        QCOMPARE(linesAfter(lines(u"a b"_s), lines(u"x y"_s)), lines(u"x y"_s));
    }

private:
    ProcessStatus& process() { return m_servers.servers[1].nodes[0]; }
    void silenceServer()
    {
        m_servers.servers[1] = {.server = u"db2"_s, .problem = u"Connection timed out."_s};
    }
    ServerCell cell(ServerColumn column) const { return row().cells.value(column); }

    // Of n2.
    ServerRow row() const
    {
        const QList<ProcessStatus> processes =
            withServing(processesOn(m_servers.record, m_servers.servers, m_pending), m_snapshot);
        const ClusterFacts facts = clusterFacts(withProcesses(m_snapshot, processes), processes, NodeHues());
        return serverRows({.cluster = facts, .servers = &m_servers}).value(1);
    }

    ClusterSnapshot m_snapshot;
    ServerFacts m_servers;
    QHash<QString, NodeAct> m_pending;
};

QTEST_MAIN(ServerWordsTest)
#include "server_words_test.moc"
