// SPDX-License-Identifier: GPL-3.0-or-later
// "ringctl backup" and "ringctl restore" with real nodes.
#include "nodecore/admin/backup/pool_port.h"
#include "nodecore/admin/backup/take_backup.h"
#include "tests/cluster/asker.h"
#include "tests/cluster/chaos_cluster.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <QDir>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

using Contents = QMap<QByteArray, QByteArrayList>; // the sorted siblings of each key

QJsonObject jsonOf(const RingctlResult& result)
{
    if (result.exitCode != 0)
        qWarning("exit code %d: %s", result.exitCode, (result.output + result.errors).constData());
    return QJsonDocument::fromJson(result.output).object();
}

// Lists all keys and reads each from all replicas.
Contents contentsOf(const ChaosCluster& cluster)
{
    Contents contents;
    Asker asker(cluster.url(0));
    asker.options() = {.quorum = 3, .primaryQuorum = {}, .sloppy = false, .timeoutMs = 30'000};
    for (const QByteArray& key : cluster.ctl({u"keys"_s}).output.split('\n')) {
        if (key.isEmpty())
            continue;
        const ClientValue read = asker.get(key).result.value();
        for (const ClientSibling& sibling : read.siblings)
            contents[key].append(sibling.deleted ? "(deleted)" : sibling.value);
    }
    for (QByteArrayList& values : contents)
        std::ranges::sort(values);
    return contents;
}

// Writes keys with one to three siblings through different nodes, and deletes some.
Contents fill(const ChaosCluster& cluster, int keys)
{
    std::array askers{Asker(cluster.url(0)), Asker(cluster.url(1))};
    for (Asker& asker : askers)
        asker.options().timeoutMs = 30'000;
    Contents contents;
    for (int i = 0; i < keys; ++i) {
        const QByteArray key = "key" + QByteArray::number(i);
        QByteArray context;
        for (int sibling = 0; sibling <= i % 3; ++sibling) {
            contents[key].append(key + '-' + QByteArray::number(sibling));
            context = askers[size_t(sibling % 2)].put(key, contents[key].last()).result.value().context;
        }
        if (i % 15 == 0 && askers[0].remove(key, context).result.value().siblingCount == 1)
            contents.remove(key);
    }
    return contents;
}

// While the event loop runs: overwrites the key "counter" with 1, 2, ..., and adds a key "new<number>" each
// time.
class CountingWriter : public QObject {
public:
    explicit CountingWriter(const QUrl& node)
        : m_client({node})
    {
        m_options.timeoutMs = 30'000;
        next({});
    }
    int acknowledged = 0;

private:
    void next(const QByteArray& context)
    {
        const QByteArray number = QByteArray::number(acknowledged + 1);
        const auto counted = [this](const ClientResult<ClientValue>& result) {
            QVERIFY(result);
            ++acknowledged;
            next(result->context);
        };
        m_client.put(*Key::fromBytes("new" + number), {.bytes = number}, {}, m_options, this,
                     [=, this](const ClientResult<ClientValue>& result) {
                         QVERIFY(result);
                         m_client.put(*Key::fromBytes("counter"), {.bytes = number}, context, m_options, this,
                                      counted);
                     });
    }

    NodeClient m_client;
    ClientOptions m_options;
};

} // namespace

class BackupRestoreTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aBackupUnderLoadOutlivesItsCluster();
    void aBackupReadsHintsWhileANodeIsDown();
    void aBackupFollowsTheRingButNeedsEnoughMembers();
    void theSameClusterGoesBackOnlyOnRequest();
};

void BackupRestoreTest::aBackupUnderLoadOutlivesItsCluster()
{
    const QTemporaryDir folder;
    Contents certain; // acknowledged before the backup began
    int countBefore = 0, countAfter = 0;
    {
        ChaosCluster cluster(3);
        QVERIFY(cluster.start());
        certain = fill(cluster, 300);
        CountingWriter writer(cluster.url(1));
        QVERIFY(QTest::qWaitFor([&] { return writer.acknowledged >= 20; }, patienceMs));
        countBefore = writer.acknowledged;
        QCOMPARE(cluster.ctl({u"backup"_s, folder.path()}).exitCode, 0);
        countAfter = writer.acknowledged;
        QVERIFY(countAfter > countBefore);
    }
    for (int i = 1; i <= countBefore; ++i)
        certain["new" + QByteArray::number(i)] = {QByteArray::number(i)};
    const QJsonObject manifest = jsonOf(ringctl({u"backup"_s, u"verify"_s, folder.path(), u"--json"_s}));
    const QStringList restore{u"restore"_s, folder.path(), u"--yes"_s, u"--json"_s};

    ChaosCluster three(3);
    QVERIFY(three.start());
    QCOMPARE(jsonOf(three.ctl(restore))["written"_L1], manifest["keys"_L1]);
    const Contents restored = contentsOf(three);
    for (const QByteArray& key : certain.keys())
        QCOMPARE(restored.value(key), certain.value(key));
    QCOMPARE(restored.value("counter").size(), 1);
    const int count = restored.value("counter").first().toInt();
    QVERIFY(count >= countBefore && count <= countAfter + 1);
    qint64 siblings = 0;
    for (const auto [key, values] : restored.asKeyValueRange()) {
        QVERIFY2(certain.contains(key) || !key.startsWith("key"), key.constData());
        siblings += values.size();
    }
    QCOMPARE(restored.size(), manifest["keys"_L1].toInteger());
    QCOMPARE(siblings, manifest["siblings"_L1].toInteger());
    QVERIFY(three.stop());

    // A node and ringctl are killed in the middle of the restore.
    ChaosCluster five(5, {u"--partitioner"_s, u"md5-mod-10000"_s});
    QVERIFY(five.start());
    QVERIFY(five.inject(4, {{u"disk"_s, QJsonObject{{u"slow_ms"_s, 60'000}}}}));
    QProcess interrupted;
    interrupted.start(programPath("ringctl"), restore + QStringList{u"--url"_s, five.url(0).toString()});
    QVERIFY(
        QTest::qWaitFor([&] { return five.json(0, u"/api/v1/stats"_s)["keys"_L1].toInt() > 0; }, patienceMs));
    QVERIFY(five.kill(4));
    interrupted.kill();
    QVERIFY(interrupted.waitForFinished(patienceMs));
    QVERIFY(five.stop() && five.start());
    const QJsonObject resumed = jsonOf(five.ctl(restore));
    QVERIFY(resumed["complete"_L1].toBool() && resumed["written"_L1].toInt() > 0);
    QCOMPARE(jsonOf(five.ctl(restore))["unchanged"_L1], manifest["keys"_L1]);
    QCOMPARE(contentsOf(five), restored);
}

void BackupRestoreTest::aBackupReadsHintsWhileANodeIsDown()
{
    const QTemporaryDir folder;
    ChaosCluster cluster(3,
                         {u"--replicas"_s, u"2"_s, u"--write-quorum"_s, u"2"_s, u"--read-quorum"_s, u"1"_s});
    QVERIFY(cluster.start());
    QVERIFY(cluster.kill(2));
    const Contents written = fill(cluster, 45);
    // Node 1 now takes the writes of which it is no replica as hints, and cannot deliver them.
    const QJsonObject cut{{u"peer"_s, cluster.name(0)}, {u"cut"_s, u"both"_s}};
    QVERIFY(cluster.inject(1, {{u"links"_s, QJsonArray{cut}}}));
    QVERIFY(QTest::qWaitFor([&] { return !cluster.member(cluster.name(0), 1)["reachable"_L1].toBool(true); },
                            patienceMs));
    Asker alone(cluster.url(1));
    alone.options() = {.quorum = 1, .primaryQuorum = {}, .sloppy = true, .timeoutMs = 30'000};
    for (int i = 0; i < 30; ++i)
        QVERIFY(alone.put("hinted" + QByteArray::number(i), "v").result);
    QVERIFY(cluster.json(1, u"/api/v1/stats"_s)["keys"_L1].toInt() < written.size() + 30);

    const QJsonObject made = jsonOf(cluster.ctl({u"backup"_s, folder.path(), u"--json"_s}));
    QCOMPARE(made["keys"_L1].toInteger(), written.size() + 30);
    QCOMPARE(made["missing_members"_L1].toArray(), QJsonArray{cluster.name(2)});
    QCOMPARE(made["warnings"_L1].toArray().size(), 1);
}

void BackupRestoreTest::aBackupFollowsTheRingButNeedsEnoughMembers()
{
    const QTemporaryDir path;
    BackupFolder folder = BackupFolder::open(path.path(), BackupFolder::Access::Write).value();
    ChaosCluster cluster(2, {u"--replicas"_s, u"1"_s}); // no other replica makes up for a slot that has moved
    QVERIFY(cluster.start());
    const Contents written = fill(cluster, 90);
    const auto keysOfOldNodes = [&] {
        return cluster.json(0, u"/api/v1/stats"_s).value("keys"_L1).toInt() +
               cluster.json(1, u"/api/v1/stats"_s).value("keys"_L1).toInt();
    };
    const auto joinEarly = [&](int segments, qint64) {
        if (segments == 16)
            QVERIFY(cluster.addNode() == 2 &&
                    QTest::qWaitFor([&] { return keysOfOldNodes() < written.size(); }, patienceMs));
    };
    PoolPort port;
    const Result<BackupReport> made =
        takeBackup(port, folder, {.nodes = {cluster.url(0)}, .progress = joinEarly});
    QVERIFY2(made, qPrintable(made ? QString() : made.error().message));
    QCOMPARE(made->manifest.counts().keys, written.size());

    QVERIFY(cluster.kill(2));
    const Result<BackupReport> refused =
        takeBackup(port, folder, {.nodes = {cluster.url(0)}, .patience = {}});
    QVERIFY(!refused && refused.error().code == ErrorCode::QuorumNotMet);
    QCOMPARE(folder.numbers(), QList<int>{1});
}

void BackupRestoreTest::theSameClusterGoesBackOnlyOnRequest()
{
    const QTemporaryDir folder;
    ChaosCluster cluster(3);
    QVERIFY(cluster.start());
    const Contents then = fill(cluster, 12);
    QCOMPARE(cluster.ctl({u"backup"_s, folder.path()}).exitCode, 0);
    QCOMPARE(cluster.ctl({u"put"_s, u"key1"_s, u"later"_s, u"--replace"_s}).exitCode, 0);
    QCOMPARE(cluster.ctl({u"delete"_s, u"key2"_s}).exitCode, 0);
    QCOMPARE(cluster.ctl({u"put"_s, u"since"_s, u"new"_s}).exitCode, 0);
    Contents expected = contentsOf(cluster);
    const auto restore = [&](const QStringList& options) {
        return cluster.ctl(QStringList{u"restore"_s, folder.path()} + options);
    };

    const RingctlResult merged = restore({});
    QVERIFY2(merged.exitCode == 0 && merged.output.contains("1 key: changed since") &&
                 merged.output.contains("1 key: deleted since"),
             merged.output.constData());
    QCOMPARE(restore({u"--replace"_s}).exitCode, 2); // not confirmed
    const QString file = QDir(folder.filePath(u"data"_s)).entryInfoList(QDir::Files).last().filePath();
    QVERIFY(QFile::copy(file, file + u".whole"_s) && QFile::resize(file, 20));
    const RingctlResult damaged = restore({u"--replace"_s, u"--yes"_s});
    QVERIFY2(damaged.exitCode == 1 && damaged.errors.contains(file.toUtf8() + "\": it ends at byte 20"),
             damaged.errors.constData());
    QVERIFY(QFile::remove(file) && QFile::rename(file + u".whole"_s, file));
    QCOMPARE(contentsOf(cluster), expected);

    QCOMPARE(restore({u"--undelete"_s, u"--yes"_s}).exitCode, 0);
    expected["key2"] = then["key2"];
    QCOMPARE(contentsOf(cluster), expected);
    QCOMPARE(restore({u"--replace"_s, u"--yes"_s}).exitCode, 0);
    expected["key1"] = then["key1"];
    QCOMPARE(contentsOf(cluster), expected);
    QCOMPARE(restore({u"--replace"_s, u"--prune"_s, u"--yes"_s}).exitCode, 0);
    QCOMPARE(contentsOf(cluster), then);
}

QTEST_GUILESS_MAIN(BackupRestoreTest)
#include "backup_restore_test.moc"
