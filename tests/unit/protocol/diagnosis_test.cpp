// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/types.h"
#include "nodecore/protocol/health/diagnosis.h"
#include "tests/support/paths/paths.h"

#include <QFile>
#include <QJsonDocument>
#include <QRandomGenerator>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// Five servers with a node each, a schedule, and a backup of an hour ago.
class Shop {
public:
    Shop()
    {
        ServerReport server{.backupIntervalSeconds = 86'400, .backupServers = {u"db1"_s}};
        for (int number = 1; number <= 5; ++number)
            server.servers.insert(u"n%1"_s.arg(number), u"db%1"_s.arg(number));
        for (const QString& name : server.servers.keys()) {
            snapshot.reports.append({.name = name,
                                     .cluster = u"shop"_s,
                                     .time = snapshot.now,
                                     .members = server.servers.keys(),
                                     .replicas = 3,
                                     .writeQuorum = 2,
                                     .diskBytes = 100'000'000'000,
                                     .freeBytes = 50'000'000'000,
                                     .certificateExpires = snapshot.now.addYears(1),
                                     .server = server});
            manager.nodes.append({.name = name,
                                  .server = server.servers.value(name),
                                  .state = ManagedNode::State::Running,
                                  .uptimeSeconds = 1000,
                                  .certificateExpires = snapshot.now.addYears(1)});
        }
        for (int number = 1; number <= 5; ++number)
            report((number % 5) + 1).probes = {
                {.node = node(number).name, .port = client_port::http, .hasPassed = true}};
        serverOf(1).timerSet = snapshot.now.addDays(-30);
        serverOf(1).lastGoodBackup = snapshot.now.addSecs(-3600);
    }

    NodeReport& report(int number)
    {
        return *std::ranges::find(snapshot.reports, u"n%1"_s.arg(number), &NodeReport::name);
    }
    ServerReport& serverOf(int number)
    {
        std::optional<ServerReport>& server = report(number).server;
        return server ? *server : server.emplace();
    }
    PortProbe& probeOf(int number) { return report((number % 5) + 1).probes.first(); }
    void closePort(int number, qint64 failingMs = 5000)
    {
        probeOf(number) = {.node = node(number).name,
                           .port = client_port::http,
                           .hasEverPassed = true,
                           .isClosed = true,
                           .failingMs = failingMs};
    }
    ManagedNode& node(int number) { return manager.nodes[number - 1]; }

    void lose(int number, ManagedNode::State state, qint64 silentMs = 60'000)
    {
        const QString name = node(number).name;
        node(number).state = state;
        snapshot.reports.removeIf([&name](const NodeReport& each) { return each.name == name; });
        for (NodeReport& each : snapshot.reports) {
            each.silentMs.insert(name, silentMs);
            each.probes.removeIf([&name](const PortProbe& probe) { return probe.node == name; });
        }
    }
    void fail(const FailingSlots& failing)
    {
        for (NodeReport& each : snapshot.reports)
            each.failing = failing;
    }

    ClusterHealth ofNodes() const { return diagnose(snapshot); }
    ClusterHealth ofManager() const
    {
        HealthSnapshot all = snapshot;
        all.manager = manager;
        return diagnose(all);
    }

    HealthSnapshot snapshot{.now = QDateTime::fromSecsSinceEpoch(1'800'000'000, utcZone)};
    ManagerFacts manager{.isOnServers = true, .holdsAuthority = true, .isAuthoritySaved = true};
};

// "critical server_down:db4,db5 replace; ..."
QString listOf(const ClusterHealth& health)
{
    QStringList lines;
    for (const Finding& finding : health.findings)
        lines +=
            u"%1 %2 %3%4"_s.arg(textOf(finding.severity), finding.identity(), finding.remedy.action.text(),
                                finding.remedy.losesData ? u"!"_s : QString());
    return lines.join(u"; "_s);
}

using State = ManagedNode::State;

} // namespace

class DiagnosisTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSoundClusterNamesWhatWasChecked()
    {
        const ClusterHealth health = Shop().ofManager();
        QCOMPARE(listOf(health), u""_s);
        QCOMPARE(health.verdict, u"All is well"_s);
        QCOMPARE(health.inOrder,
                 u"Disks, stores, links, ports, clocks, certificates, backups and restarts are in order."_s);
        QVERIFY(!Shop().ofNodes().inOrder.contains(u"restarts"_s));
    }

    void twoDeadServersAreOneFindingWithTheirEffect()
    {
        Shop shop;
        shop.lose(4, State::Unknown, 600'000);
        shop.lose(5, State::Unknown);
        shop.fail({.strictKeys = slotCount * 3 / 10, .ranges = 100});
        for (const ClusterHealth& health : {shop.ofManager(), shop.ofNodes()}) {
            QCOMPARE(listOf(health), u"critical server_down:db4,db5 replace!"_s);
            QCOMPARE(health.verdict, u"Some requests fail"_s);
            QCOMPARE(health.findings.first().title, u"db4 and db5 do not answer"_s);
            QVERIFY(health.findings.first().effect.startsWith(
                u"A majority is missing for 30 % of the strict keys."_s));
            QCOMPARE(health.findings.first().since, shop.snapshot.now.addSecs(-60));
            QVERIFY(health.inOrder.endsWith(u"in order on db1, db2 and db3."_s));
        }
    }

    void eachStateOfANodeHasItsRemedy()
    {
        const QList<std::pair<State, QString>> cases{
            {State::Unknown, u"warning server_down:db2 replace"_s},
            {State::Missing, u"warning server_wiped:db2 reinstall"_s},
            {State::Paused, u"warning node_paused:db2 resume_nodes"_s},
            {State::Stopped, u"warning node_down:db2 start_nodes"_s},
            {State::Ended, u"warning node_down:db2 start_nodes"_s},
            {State::Damaged, u"warning store_damaged:db2 rejoin"_s},
            {State::Running, u"warning no_answer:db2 none"_s}};
        for (const auto& [state, expected] : cases) {
            Shop shop;
            shop.lose(2, state);
            QCOMPARE(listOf(shop.ofManager()), expected);
        }
    }

    void filesAreMendedBeforeAStoreIsSetAside()
    {
        for (const State state : {State::Ended, State::Damaged}) {
            Shop shop;
            shop.lose(2, state);
            shop.lose(3, State::Missing);
            shop.node(2).flaws = u"On db2, n2/run is empty."_s;
            QCOMPARE(listOf(shop.ofManager()),
                     u"warning server_incomplete:db2 mend; warning server_wiped:db3 reinstall"_s);
            QVERIFY(shop.ofManager().findings.first().remedy.advice.startsWith(shop.node(2).flaws));
            QVERIFY(!shop.ofManager().inOrder.contains(u"restarts"_s));
        }
    }

    void aMendingWaitsForWhatItNeeds()
    {
        Shop shop;
        shop.node(2).flaws = u"On db2, n2/tls/node.key is missing."_s;
        shop.manager.holdsAuthority = false;
        QCOMPARE(listOf(shop.ofManager()),
                 u"warning server_incomplete:db2 mend; notice authority_missing: none"_s);
        shop.node(2).needsNewKey = true;
        QCOMPARE(listOf(shop.ofManager()),
                 u"warning authority_missing: new_authority; warning server_incomplete:db2 mend"_s);
        shop.manager.holdsAuthority = true;
        shop.node(2).needsOnlyRestart = true;
        shop.lose(3, State::Ended);
        QCOMPARE(listOf(shop.ofManager()), u"warning node_down:db3 start_nodes"_s);
    }

    void aServerThatServesIsNotReplacedBecauseSshFails()
    {
        Shop shop;
        shop.node(2).state = State::Unknown;
        QCOMPARE(listOf(shop.ofManager()), u"warning unknown:db2 none"_s);
    }

    void theLossOfAllServersIsOneFinding()
    {
        Shop shop;
        for (int number = 1; number <= 5; ++number)
            shop.lose(number, number == 1 ? State::Missing : State::Unknown);
        QCOMPARE(listOf(shop.ofManager()), u"critical cluster_lost:db1,db2,db3,db4,db5 rebuild!"_s);
    }

    void certificatesAreMendedBeforeWhatNeedsThem()
    {
        Shop shop;
        shop.lose(3, State::Unknown);
        shop.manager.holdsAuthority = false;
        shop.node(1).certificateExpires = shop.snapshot.now.addDays(-1);
        QCOMPARE(listOf(shop.ofManager()), u"warning authority_missing: new_authority; critical "
                                           "certificate_expired: renew; warning server_down:db3 replace"_s);
    }

    void aFullServerComesBeforeItsExpiredCertificate()
    {
        Shop shop;
        shop.node(3).certificateExpires = shop.snapshot.now.addDays(-1);
        shop.node(3).isServerFull = true;
        QCOMPARE(listOf(shop.ofManager()), u"warning disk_full:db3 replace"_s);
        shop.node(4).certificateExpires = shop.snapshot.now;
        shop.node(4).isServerFull = true;
        QCOMPARE(listOf(shop.ofManager()), u"warning disk_full:db3,db4 replace!"_s);
    }

    void aSecondLaptopNeedsNoNewAuthorityWhileAllIsWell()
    {
        Shop shop;
        shop.manager.holdsAuthority = false;
        QCOMPARE(listOf(shop.ofManager()), u"notice authority_missing: none"_s);
    }

    void theKeyIsTakenOverThroughAServerThatAnswers()
    {
        Shop shop;
        shop.lose(1, State::Unknown);
        shop.manager.holdsAuthority = false;
        QVERIFY(shop.ofManager().findings.first().remedy.advice.contains("adopt --on db2 "_L1));
    }

    void aServerThatHasMissedANewAuthorityNeedsTheKey()
    {
        Shop shop;
        shop.manager.holdsAuthority = false;
        shop.node(3).isServerBehind = true;
        QCOMPARE(listOf(shop.ofManager()),
                 u"warning server_behind:db3 start; notice authority_missing: none"_s);
        shop.node(3).needsNewKey = true;
        QCOMPARE(listOf(shop.ofManager()),
                 u"warning authority_missing: new_authority; warning server_behind:db3 start"_s);
    }

    void aJoinWhoseServerIsDeadIsRetired()
    {
        Shop shop;
        shop.manager.unfinishedJob = u"Add db6"_s;
        shop.manager.nodes.append(
            {.name = u"n6"_s, .server = u"db6"_s, .state = State::Missing, .isMember = false});
        QCOMPARE(listOf(shop.ofManager()), u"warning job_unfinished: continue"_s);
        shop.node(6).state = State::Unknown;
        QCOMPARE(listOf(shop.ofManager()), u"warning job_unfinished: retire"_s);
        QCOMPARE(shop.ofManager().findings.first().remedy.targets, {u"n6"_s});
    }

    void anUnfinishedCreationIsTheOnlyFinding()
    {
        Shop shop;
        shop.manager.unfinishedJob = u"Rebuilding shop"_s;
        shop.manager.isIncomplete = true;
        shop.lose(4, State::Ended);
        QCOMPARE(listOf(shop.ofManager()), u"critical job_unfinished: continue"_s);
        shop.lose(2, State::Unknown);
        QCOMPARE(listOf(shop.ofManager()), u"critical job_unfinished: none"_s);
        QVERIFY(shop.ofManager().findings.first().remedy.advice.startsWith(u"db2 does not answer"_s));
        shop.node(2).state = State::Missing;
        QCOMPARE(listOf(shop.ofManager()), u"critical job_unfinished: none"_s);
        shop.manager.isJobRunning = true;
        QCOMPARE(listOf(shop.ofManager()), u"warning job_unfinished: wait"_s);
    }

    void aSplitComesBeforeAReplacement()
    {
        Shop shop;
        shop.lose(3, State::Unknown);
        shop.report(1).silentMs.insert(u"n5"_s, 60'000);
        QCOMPARE(listOf(shop.ofManager()), u"warning split:db1 none; warning server_down:db3 replace"_s);
    }

    void nodesThatAnswerAndMissEachOtherAreASplit()
    {
        Shop shop;
        for (int number = 1; number <= 3; ++number) {
            shop.report(number).silentMs = {{u"n4"_s, 9000}, {u"n5"_s, 9000}};
            for (const int other : {4, 5})
                shop.report(other).silentMs.insert(u"n%1"_s.arg(number), 9000);
        }
        shop.report(4).failing.reads = 1000;
        QCOMPARE(listOf(shop.ofManager()), u"critical split:db4,db5 none"_s);
        QCOMPARE(shop.ofManager().findings.first().title,
                 u"The network is split: n4 and n5 cannot reach n1, n2 and n3"_s);
    }

    void aThirdSideIsNotCountedAmongThoseThatServe()
    {
        Shop shop;
        for (const int alone : {4, 5}) {
            shop.report(alone).failing = {.reads = slotCount, .writes = slotCount};
            for (int other = 1; other < alone; ++other) {
                shop.report(alone).silentMs.insert(u"n%1"_s.arg(other), 9000);
                shop.report(other).silentMs.insert(u"n%1"_s.arg(alone), 9000);
            }
        }
        const Finding split = shop.ofManager().findings.first();
        QVERIFY2(split.title.endsWith(u"n4 cannot reach n1, n2, n3 and n5, which are split too"),
                 qPrintable(split.title));
        QCOMPARE(
            split.effect,
            u"Through n4: No key can be read or written. Through n1, n2 and n3: Every key can be read and written. Through n5: No key can be read or written."_s);
    }

    void failingRequestsWithoutACauseAreAFinding()
    {
        Shop shop;
        shop.fail({.strictKeys = 5});
        QCOMPARE(listOf(shop.ofNodes()), u"critical strict_keys_unavailable: none"_s);
        shop.fail({.ranges = 5});
        QCOMPARE(listOf(shop.ofNodes()), u"critical ranges_unavailable: none"_s);
        shop.fail({});
        shop.report(1).requests = 1000;
        shop.report(1).failures = 10;
        QCOMPARE(listOf(shop.ofNodes()), u""_s);
        shop.report(1).failures = 11;
        QCOMPARE(listOf(shop.ofNodes()), u"critical requests_fail: none"_s);
    }

    void aBackupIsLateFailedOrWithoutItsTimer()
    {
        Shop shop;
        shop.serverOf(1).lastGoodBackup = shop.snapshot.now.addSecs(-25 * 3600LL);
        QCOMPARE(listOf(shop.ofNodes()), u""_s);
        shop.serverOf(1).lastGoodBackup = shop.snapshot.now.addDays(-2);
        QCOMPARE(listOf(shop.ofNodes()), u"warning backup_old: back_up"_s);
        QCOMPARE(shop.ofNodes().findings.first().title, u"The last good backup is 2 days old"_s);
        shop.serverOf(1).backup = {
            .ended = shop.snapshot.now, .hasFailed = true, .reason = u"No space left."_s};
        QCOMPARE(listOf(shop.ofNodes()), u"warning backup_failed:db1 back_up"_s);
        shop.serverOf(1).hasLostTimer = true;
        QCOMPARE(listOf(shop.ofNodes()),
                 u"warning timer_lost:db1 start; warning backup_failed:db1 back_up"_s);
    }

    void aNodeThatIsBeingRefilledCountsAsLost()
    {
        Shop shop;
        shop.lose(2, State::Damaged);
        QCOMPARE(listOf(shop.ofManager()), u"warning store_damaged:db2 rejoin"_s);
        shop.report(5).isRefilling = true;
        QVERIFY(shop.ofManager().findings.first().remedy.losesData);
        QVERIFY(shop.ofNodes().findings.first().remedy.losesData);
    }

    void aScheduleThatNamesAFormerServerIsAFinding()
    {
        Shop shop;
        for (int number = 1; number <= shop.snapshot.reports.size(); ++number)
            shop.serverOf(number).backupServers.append(u"db9"_s);
        QCOMPARE(listOf(shop.ofNodes()), u"warning timer_lost:db9 start"_s);
    }

    void backupsAreNotCalledGoodWhileTheirServerIsAway()
    {
        Shop shop;
        shop.lose(1, State::Unknown);
        QCOMPARE(listOf(shop.ofNodes()), u"warning server_down:db1 replace"_s);
        QVERIFY(!shop.ofNodes().inOrder.contains(u"backups"_s));
        QVERIFY(shop.ofNodes().findings.first().effect.contains(u"Only db1 makes backups"_s));
        Shop other;
        other.lose(2, State::Unknown);
        QVERIFY(!other.ofNodes().findings.first().effect.contains(u"backups"_s));
    }

    void anOverdueBackupOutlastsItsServerUntilAnotherStandsIn()
    {
        Shop shop;
        shop.serverOf(1).lastGoodBackup = shop.snapshot.now.addDays(-2);
        shop.snapshot.earlier = shop.ofNodes().findings;
        shop.lose(1, State::Unknown);
        shop.snapshot.earlier = shop.ofNodes().findings;
        QCOMPARE(listOf(shop.ofNodes()), u"warning server_down:db1 replace; warning backup_old: back_up"_s);
        shop.serverOf(2).lastGoodBackup = shop.snapshot.now;
        QCOMPARE(listOf(shop.ofNodes()), u"warning server_down:db1 replace"_s);
    }

    void aReplacedNodeSaysOnlyThatItIsRefused()
    {
        Shop shop;
        shop.snapshot.observer = u"n1"_s;
        for (int number = 2; number <= 5; ++number) {
            QCOMPARE(speaksForCluster(shop.snapshot), number <= 4);
            shop.lose(number, State::Unknown);
        }
        shop.snapshot.refusers = {u"n3"_s, u"n2"_s};
        QCOMPARE(listOf(shop.ofNodes()), u"warning node_excluded:db1 none"_s);
        QCOMPARE(shop.ofNodes().findings.first().title,
                 u"n2 and n3 answer, but refuse the certificate of n1 on db1"_s);
        shop.report(1).certificateExpires = shop.snapshot.now.addDays(-1);
        QCOMPARE(shop.ofNodes().findings.first().code.text(), u"certificate_expired"_s);
    }

    void oneRefusalExcludesNobodyButARemovalDoes()
    {
        Shop shop;
        shop.snapshot.observer = u"n1"_s;
        shop.lose(2, State::Unknown);
        shop.snapshot.refusers = {u"n2"_s};
        QCOMPARE(listOf(shop.ofNodes()), u"warning server_down:db2 replace"_s);
        QVERIFY(speaksForCluster(shop.snapshot));
        shop.snapshot.isObserverRemoved = true;
        QCOMPARE(listOf(shop.ofNodes()), u"notice node_excluded:db1 none"_s);
        QVERIFY(!speaksForCluster(shop.snapshot));
    }

    void aLargeDiskWithATenthFreeIsNoFinding()
    {
        Shop shop;
        shop.report(2).freeBytes = 9'000'000'000;
        QCOMPARE(listOf(shop.ofNodes()), u""_s);
        shop.report(2).storedBytes = 80'000'000'000;
        QCOMPARE(shop.ofNodes().findings.value(0).title, u"The disk of db2 is 91 % full"_s);
    }

    void aDiskIsFullBeforeAWriteHasFailed()
    {
        Shop shop;
        shop.report(2).freeBytes = 0;
        QCOMPARE(listOf(shop.ofNodes()), u"warning disk_full:db2 replace"_s);
    }

    void aJobExplainsOnlyWhatHasBegunDuringIt()
    {
        Shop shop;
        shop.lose(2, State::Stopped, 5000);
        const QList<Finding> before = shop.ofNodes().findings;
        shop.serverOf(1).isJobRunning = true;
        QVERIFY(shop.ofNodes().findings.first().isPlanned);
        shop.snapshot.earlier = before;
        QVERIFY(!shop.ofNodes().findings.first().isPlanned);
        shop.snapshot.earlier = {};
        shop.fail({.writes = 1});
        QCOMPARE(shop.ofNodes().severity(), FindingSeverity::Critical);
    }

    void aLongJobExplainsARefillButNoDeath()
    {
        Shop shop;
        shop.serverOf(1).isJobRunning = true;
        shop.report(3).isRefilling = true;
        shop.lose(2, State::Unknown, 5000);
        shop.snapshot.earlier = shop.ofNodes().findings;
        shop.snapshot.now = shop.snapshot.now.addSecs(40);
        QCOMPARE(listOf(shop.ofNodes()), u"notice server_down:db2 wait; notice refilling:db3 wait"_s);
        shop.snapshot.now = shop.snapshot.now.addSecs(10);
        QCOMPARE(listOf(shop.ofNodes()), u"warning server_down:db2 replace!; notice refilling:db3 wait"_s);
        QVERIFY(shop.ofNodes().findings.last().isPlanned);
    }

    void aMaintenanceExplainsOnlyItsServerAndNotForEver()
    {
        Shop shop;
        shop.serverOf(1).isJobRunning = true;
        shop.serverOf(1).maintainedServer = u"db2"_s;
        shop.lose(2, State::Unknown, 600'000);
        QCOMPARE(listOf(shop.ofNodes()), u"notice server_down:db2 wait"_s);
        QCOMPARE(listOf(shop.ofManager()), u"notice server_down:db2 wait"_s);
        shop.lose(2, State::Unknown, 3'600'000);
        QCOMPARE(listOf(shop.ofNodes()), u"warning server_down:db2 replace"_s);
        shop.lose(2, State::Unknown, 600'000);
        shop.lose(3, State::Unknown);
        QCOMPARE(listOf(shop.ofNodes()), u"warning server_down:db2,db3 replace!"_s);
    }

    void aChangedHostKeyIsNoDeadServer()
    {
        Shop shop;
        shop.node(1).state = State::Unknown;
        shop.node(1).hasNewHostKey = true;
        QCOMPARE(listOf(shop.ofManager()), u"warning host_key_changed:db1 none"_s);
        for (int number = 1; number <= 5; ++number) {
            shop.lose(number, State::Unknown);
            shop.node(number).hasNewHostKey = true;
        }
        QCOMPARE(listOf(shop.ofManager()), u"critical host_key_changed:db1,db2,db3,db4,db5 none"_s);
    }

    void aFindingKeepsItsStart()
    {
        Shop shop;
        shop.report(3).clockAheadMs = 40'000;
        shop.snapshot.earlier = shop.ofNodes().findings;
        const QDateTime began = std::exchange(shop.snapshot.now, shop.snapshot.now.addSecs(500));
        QCOMPARE(shop.ofNodes().findings.first().title, u"The clock of db3 is 40 seconds ahead"_s);
        QCOMPARE(shop.ofNodes().findings.first().since, began);
    }

    void noMissingNodeGoesUnnamed()
    {
        for (quint32 seed = 0; seed < 2000; ++seed) {
            QRandomGenerator chance(seed);
            Shop shop;
            QStringList missing;
            for (int number = 1; number <= 5; ++number) {
                shop.node(number).hasLostAddress = chance.bounded(8) == 0;
                shop.node(number).isServerBehind = chance.bounded(8) == 0;
                shop.node(number).isServerFull = chance.bounded(8) == 0;
                if (chance.bounded(3) > 0)
                    continue;
                shop.lose(number, static_cast<State>(chance.bounded(7)));
                missing += shop.node(number).server;
            }
            const ClusterHealth health = shop.ofManager();
            QStringList named;
            for (const Finding& finding : health.findings) {
                QVERIFY(!finding.title.contains(u'%') && !finding.effect.isEmpty() &&
                        finding.since.isValid());
                named += finding.severity == FindingSeverity::Notice ? QStringList() : finding.subjects;
            }
            for (const QString& server : std::as_const(missing))
                QVERIFY2(named.contains(server), qPrintable(u"seed %1: %2"_s.arg(seed).arg(listOf(health))));
            QCOMPARE(healthFrom(toJson(health)), health);
        }
    }

    void aClosedPortIsCriticalWhenNoneIsOpen()
    {
        Shop shop;
        shop.closePort(2, 0);
        QCOMPARE(listOf(shop.ofManager()), u""_s);
        QVERIFY(!shop.ofManager().inOrder.contains(u"ports"_s));
        shop.closePort(2);
        QCOMPARE(listOf(shop.ofManager()), u"warning port_closed:db2 none"_s);
        for (int number = 1; number <= 5; ++number)
            shop.closePort(number);
        QCOMPARE(listOf(shop.ofManager()), u"critical port_closed:db1,db2,db3,db4,db5 none"_s);
        QCOMPARE(shop.ofManager().verdict, u"Clients cannot connect"_s);
        shop.report(3).wasProbed = true; // by a node whose report is missing
        QCOMPARE(shop.ofNodes().severity(), FindingSeverity::Warning);
    }

    void aRedisPortThatWasNeverOpenToMembersIsOnlyAWarning()
    {
        Shop shop;
        shop.report(1).probes.append(
            {.node = u"n5"_s, .port = client_port::redis, .isClosed = true, .failingMs = 5000});
        QCOMPARE(listOf(shop.ofNodes()), u"warning redis_port_closed:db5 none"_s);
        shop.report(1).probes.last().hasEverPassed = true;
        QCOMPARE(listOf(shop.ofNodes()), u"critical redis_port_closed:db5 none"_s);
    }

    void aNodeWhoseProbesFailIsNamed()
    {
        Shop shop;
        shop.probeOf(4) = {.node = u"n4"_s, .port = client_port::http, .failingMs = 5000};
        QCOMPARE(listOf(shop.ofNodes()), u"critical requests_fail:db4 none"_s);
        QVERIFY(!shop.ofNodes().inOrder.contains(u"ports"_s));
    }

    void nothingSaysThatEveryKeyIsServedWithoutProof()
    {
        const QList<std::function<void(Shop&)>> doubts{
            [](Shop& shop) {
                for (NodeReport& report : shop.snapshot.reports)
                    report.probes = {{.node = report.name, .port = client_port::http}};
            },
            [](Shop& shop) { shop.report(1).probes.append({.node = u"n1"_s, .port = client_port::redis}); },
            [](Shop& shop) { shop.report(2).freeBytes = 1000; },
            [](Shop& shop) { shop.report(2).refusedLogins = {{.user = {}, .reason = {}, .count = 10}}; },
            [](Shop& shop) {
                shop.node(2).state = State::Paused;
                shop.snapshot.reports.removeAt(1);
            }};
        for (const auto& doubt : doubts) {
            for (const bool isOneLost : {false, true}) {
                Shop shop;
                if (isOneLost)
                    shop.lose(5, State::Stopped);
                doubt(shop);
                const QByteArray said = QJsonDocument(toJson(shop.ofManager())).toJson();
                QVERIFY2(!said.contains("Every key") && !said.contains("All is well"), said.constData());
            }
        }
    }

    void refusedLoginsAreGraverWithTimeAndWithARightSecret()
    {
        Shop shop;
        const RefusedLogins few{.user = u"checkout"_s, .reason = u"its password is wrong"_s, .count = 5};
        shop.report(1).refusedLogins = {few};
        QCOMPARE(listOf(shop.ofNodes()), u""_s);
        shop.report(2).refusedLogins = {few};
        QCOMPARE(listOf(shop.ofNodes()), u"notice logins_refused:checkout none"_s);
        shop.report(2).refusedLogins.first().lastingMs = 20'000;
        QCOMPARE(listOf(shop.ofNodes()), u"warning logins_refused:checkout none"_s);
        shop.report(1).refusedLogins.first().isProven = true;
        QCOMPARE(listOf(shop.ofNodes()), u"critical logins_refused:checkout none"_s);
    }

    void aTokenOfAMonthWarnsBeforeItsEnd()
    {
        Shop shop;
        const QDateTime& now = shop.snapshot.now;
        shop.report(3).expiringTokens = {
            {.id = u"7f"_s, .user = u"checkout"_s, .created = now.addDays(-27), .expires = now.addDays(3)}};
        QCOMPARE(listOf(shop.ofNodes()), u"warning token_expires:checkout none"_s);
        QVERIFY(shop.ofNodes().findings.first().remedy.advice.contains(u"token revoke 7f"_s));
    }

    void aDeletedBackupIsNotInOrder()
    {
        Shop shop;
        shop.serverOf(2).missingBackup = shop.snapshot.now.addDays(-3); // it has stood in once
        QCOMPARE(listOf(shop.ofManager()), u""_s);
        shop.serverOf(1).missingBackup = std::exchange(shop.serverOf(1).lastGoodBackup, {});
        QCOMPARE(listOf(shop.ofManager()), u"warning backup_missing:db1,db2 back_up"_s);
        QVERIFY(!shop.ofManager().inOrder.contains(u"backups"_s));
    }

    void missingPrecautionsAreNoticesThatCanBeDismissed()
    {
        Shop shop;
        shop.manager.isAuthoritySaved = false;
        for (int number = 1; number <= 5; ++number)
            shop.report(number).lacksAlerts = shop.report(number).isUpgrading =
                shop.serverOf(number).lacksHandOver = true;
        QCOMPARE(
            listOf(shop.ofManager()),
            u"notice upgrade_unfinished: finalize; notice no_alerts: set_alerts; notice authority_unsaved: "
            "save_authority; notice backups_on_one_server:db1 none"_s);
        QCOMPARE(shop.ofManager().verdict, u"Every key can be read and written"_s);
        const QStringList codes{u"upgrade_unfinished"_s, u"no_alerts"_s, u"authority_unsaved"_s,
                                u"backups_on_one_server"_s};
        shop.report(4).dismissed = codes + QStringList{u"clock_skew"_s};
        shop.report(4).dismissedRevision = 1;
        QCOMPARE(shop.ofManager().verdict, u"All is well"_s);
        QCOMPARE(shop.ofManager().dismissed, codes);
        shop.report(3).clockAheadMs = 40'000;
        QCOMPARE(listOf(shop.ofManager()), u"warning clock_skew:db3 none"_s);
    }

    void aReportSurvivesItsJsonAndAStrangersDoesNotCount()
    {
        Shop shop;
        shop.lose(4, State::Ended);
        shop.serverOf(1).copy = {.ended = shop.snapshot.now, .hasFailed = true, .reason = u"refused"_s};
        HealthSnapshot taken{.cluster = u"shop"_s};
        taken.take(u"n1"_s, toJson(shop.report(1)), shop.snapshot.now);
        taken.take(u"n3"_s, toJson(shop.report(2)), shop.snapshot.now);
        taken.take(u"n4"_s, QJsonObject(), shop.snapshot.now);
        QCOMPARE(taken.reports, QList{shop.report(1)});
        QCOMPARE(taken.unheard.keys(), (QStringList{u"n3"_s, u"n4"_s}));
    }

    void theManualDescribesEachCode()
    {
        QFile page(sourcePath("resources/manual/operating/health.md"));
        QVERIFY(page.open(QIODevice::ReadOnly));
        const QString text = QString::fromUtf8(page.readAll());
        for (const auto& code : wordsOf<FindingCode>)
            QVERIFY2(text.contains(u'`' + code.word + u'`'), code.word.data());
    }
};

QTEST_APPLESS_MAIN(DiagnosisTest)
#include "diagnosis_test.moc"
#include "nodecore/base/utc.h"
