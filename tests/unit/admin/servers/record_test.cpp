// SPDX-License-Identifier: GPL-3.0-or-later
// The rules of jobs on servers that need no server.
#include "nodecore/admin/launch/local/cluster_file.h"
#include "nodecore/admin/servers/backup_schedule.h"
#include "nodecore/admin/servers/jobs/placement.h"
#include "nodecore/admin/servers/jobs/server_checks.h"
#include "nodecore/admin/servers/node_settings.h"
#include "nodecore/admin/servers/record_copies.h"

#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class RecordTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRecordComesBackWholeAndItsCopyLacksThisMachine()
    {
        const QTemporaryDir folder;
        ClusterRecord record = sample();
        record.sshConfig = u"/etc/other"_s;
        record.aliases = {{u"db1"_s, u"op@db1"_s}};
        record.backup = {
            .servers = {u"db2"_s, u"db1"_s}, .when = u"hourly"_s, .keep = 3, .handTo = u"true"_s};
        record.unfinished = {.kind = JobKind::Add,
                             .servers = {u"db4"_s},
                             .zones = {u"a"_s},
                             .addresses = {{u"db4"_s, u"::1"_s}},
                             .isForced = true};
        QVERIFY(record.write(folder.path()));
        QVERIFY(ClusterRecord::read(folder.path()) == record);
        QVERIFY(ClusterRecord::isIn(folder.path()));
        QCOMPARE(ClusterFile::read(folder.path()).error().code, ErrorCode::Foreign);
        QVERIFY(!record.copy().contains("other") && !record.copy().contains("op@db1"));
    }

    void aCopyCannotNameWhatSshOrAShellWouldMisread_data()
    {
        QTest::addColumn<QByteArray>("from");
        QTest::addColumn<QByteArray>("to");
        QTest::newRow("server") << QByteArray("\"db1\"") << QByteArray("\"-oProxyCommand=x\"");
        QTest::newRow("name") << QByteArray("\"n1\"") << QByteArray("\"..\"");
        QTest::newRow("twice") << QByteArray("\"n1\"") << QByteArray("\"n2\"");
        QTest::newRow("build") << QByteArray("\"1.0-a\"") << QByteArray("\"../x\"");
        QTest::newRow("folder") << QByteArray("\"/srv\"") << QByteArray("\"/\"");
        QTest::newRow("phase") << QByteArray("\"member\"") << QByteArray("\"king\"");
    }
    void aCopyCannotNameWhatSshOrAShellWouldMisread()
    {
        QFETCH(QByteArray, from);
        QFETCH(QByteArray, to);
        const Result<ClusterRecord> read =
            ClusterRecord::fromCopy(sample().copy().replace(from, to), u"copy"_s);
        QVERIFY(!read && read.error().code == ErrorCode::Damaged);
    }

    void theNewestCopyCountsAndANewerFormatStopsTheJob()
    {
        ClusterRecord own = sample();
        own.sshConfig = u"mine"_s;
        ClusterRecord other = sample();
        other.settings = {{u"history"_s, u"3"_s}};
        ServerFindings server;
        server.clusterId = own.id;
        own.sharedRevision = 3; // four changes of this machine have reached no server
        own.authority = u"revoked %1 n9\n"_s.arg(QString(64, u'a'));
        for (const int ahead : {0, 1}) {
            other.revision = 3 + ahead;
            server.record = other.copy();
            QVERIFY(takeNewerCopy(own, server));
            QCOMPARE(own.settings.size(), ahead);
        }
        QVERIFY(own.authority.contains(u" n9"_s));
        QCOMPARE(own.sshConfig, u"mine"_s);
        server.record.replace("\"format\": 2", "\"format\": 4");
        QCOMPARE(takeNewerCopy(own, server).error().code, ErrorCode::Newer);
    }

    void anEarlierReleaseIsKeptOffARecordThatItWouldDamage()
    {
        const QList<std::function<void(ClusterRecord&)>> changes{
            [](ClusterRecord& record) { record.nodes[0].peerHost = u"10.0.0.1"_s; },
            [](ClusterRecord& record) { record.nodes[0].isRefilled = true; },
            [](ClusterRecord& record) {
                record.backup = {.servers = {u"db1"_s, u"db2"_s}};
            },
            [](ClusterRecord& record) { record.backup = {.servers = {u"db1"_s}, .handTo = u"true"_s}; },
            [](ClusterRecord& record) { record.unfinished = {.kind = JobKind::Create, .rebuilds = true}; }};
        for (const auto& change : changes) {
            ClusterRecord record = sample();
            change(record);
            QVERIFY(record.copy().contains("\"format\": 3"));
            QVERIFY(ClusterRecord::fromCopy(record.copy(), u"copy"_s) == record);
        }
        ClusterRecord plain = sample();
        plain.backup = {.servers = {u"db1"_s}};
        QVERIFY(plain.copy().contains("\"format\": 2"));
    }

    void onlyTheFirstNodeOfANewClusterJoinsNobody()
    {
        ClusterRecord record = sample();
        QVERIFY(argumentsOf(record, record.nodes.at(0)).contains(u"--join=192.0.2.2:7101"_s));
        for (NodeRecord& node : record.nodes)
            node.phase = NodeRecord::Phase::New;
        QCOMPARE(argumentsOf(record, record.nodes.at(0)).filter(u"--join"_s), QStringList());
        QVERIFY(argumentsOf(record, record.nodes.at(1)).contains(u"--join=192.0.2.1:7101"_s));
    }

    void theNameOfARetiredNodeIsNotUsedAgain()
    {
        ClusterRecord record = sample();
        record.nodes.last().phase = NodeRecord::Phase::Retired;
        QCOMPARE(record.nextNodeName(), u"n3"_s);
        QCOMPARE(record.servers(), QStringList{u"db1"_s});
    }

    void refusesSettingsThatAreNotTheOperators()
    {
        for (const QString& name :
             {u"data"_s, u"tls-ca"_s, u"rejoin"_s, u"replicas"_s, u"--x"_s, u"a b"_s, u"redis"_s})
            QVERIFY2(!checkSettings({.kind = JobKind::Configure, .settings = {{name, u"x"_s}}}),
                     qPrintable(name));
        QVERIFY(checkSettings(
            {.kind = JobKind::Create, .settings = {{u"replicas"_s, u"5"_s}, {u"redis"_s, u"6379"_s}}}));
    }

    void refusesFoldersThatAreNotTheClustersOwn()
    {
        const auto takes = [](const QString& folder) {
            return checkPlacement({.servers = {u"db1"_s}, .serverFolder = folder}).has_value();
        };
        for (const QString& folder :
             {u"/"_s, u"~"_s, u"~/"_s, u"."_s, u".."_s, u"a/.."_s, u"../b"_s, u"-x"_s, u"a\nb"_s})
            QVERIFY2(!takes(folder), qPrintable(folder));
        for (const QString& folder : {u""_s, u"~/a b"_s, u"/srv/it's"_s})
            QVERIFY2(takes(folder), qPrintable(folder));
    }

    void timesBecomeCalendars()
    {
        QCOMPARE(calendarOf(u"3:05"_s).value_or(QString()), u"*-*-* 03:05"_s);
        QCOMPARE(calendarOf(u"every 15m"_s).value_or(QString()), u"*-*-* *:0/15"_s);
        for (const QString& when :
             {u""_s, u"25:00"_s, u"every 7m"_s, u"every 0m"_s, u"every 24h"_s, u"hourly\n[Service]"_s})
            QVERIFY2(!calendarOf(when), qPrintable(when));
    }

    void theClockThatDiffersFromMostIsNamed()
    {
        QCOMPARE(wrongClocks({0, 600}), u"db2"_s);
        QCOMPARE(wrongClocks({-600, 0}), u"db1"_s);
        QCOMPARE(wrongClocks({300, 301, 302}), QString());
        QCOMPARE(wrongClocks({-9000}), u"db1"_s);
    }

    void aPortIsTakenOnlyAtItsAddressOrAtAll()
    {
        const ServerFindings found =
            findingsFrom(u"db1"_s, ToldFacts(u"time 1\nsocket  0: 010200C0:1FA5 00000000:0000 0A\n"
                                             "socket  1: 00000000000000000000000000000000:1BBD 0:0 0A\n"_s));
        QVERIFY(found.isPortTaken(u"192.0.2.1"_s, 8101) && !found.isPortTaken(u"192.0.2.2"_s, 8101));
        QVERIFY(found.isPortTaken(u"192.0.2.2"_s, 7101));
    }

private:
    static ClusterRecord sample()
    {
        ClusterRecord record;
        record.id = u"0123abcd"_s;
        record.name = u"shop"_s;
        record.revision = 7;
        for (const QString& number : {u"1"_s, u"2"_s})
            record.nodes.append({.name = u'n' + number,
                                 .phase = NodeRecord::Phase::Member,
                                 .server = u"db"_s + number,
                                 .folder = u"/srv"_s,
                                 .address = u"192.0.2."_s + number,
                                 .httpPort = 8101,
                                 .peerPort = 7101,
                                 .build = u"1.0-a"_s});
        return record;
    }

    static QString wrongClocks(const QList<int>& offsets)
    {
        QList<ServerFindings> servers;
        for (const int offset : offsets) {
            servers.append(silentServer(u"db%1"_s.arg(servers.size() + 1), {}));
            servers.last().clockAheadSeconds = offset;
        }
        QString names;
        for (const QString& problem : problemsOfClocks(servers))
            names += problem.section(u' ', 3, 3);
        return names;
    }
};

QTEST_GUILESS_MAIN(RecordTest)
#include "record_test.moc"
