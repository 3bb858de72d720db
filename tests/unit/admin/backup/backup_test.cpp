// SPDX-License-Identifier: GPL-3.0-or-later
// Backups and restores of single nodes in this process, over HTTP; and the order in which a segment is read.
#include "nodecore/admin/backup/pool_port.h"
#include "nodecore/admin/backup/restore_backup.h"
#include "nodecore/admin/backup/segment_reader.h"
#include "nodecore/admin/backup/take_backup.h"
#include "tests/support/hosted_node.h"
#include "tests/support/http_node_fixture.h"
#include "tests/support/patience.h"

#include <QDirIterator>
#include <QTemporaryDir>
#include <QUrlQuery>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// A cluster of one node, with calls that wait for their results.
class SingleNode {
public:
    explicit SingleNode(qsizetype maxValueBytes = NodeConfig().maxValueBytes)
        : m_hosted(u"n1"_s, {}, [=](NodeHostOptions& options, MemoryStore&) {
            options.node.replicas = 1;
            options.node.maxValueBytes = maxValueBytes;
            options.access = {.isClosed = true, .anonymous = UserRole::Admin}; // an open node has no users
        })
    {
        if (!QTest::qWaitFor([this] { return node().status().isServing(); }, patienceMs))
            qFatal("the node does not serve");
    }
    Node& node() { return m_hosted.node(); }
    MemoryStore& store() { return m_hosted.store; }
    quint16 port() const { return m_hosted.httpPort(); }
    QUrl url() const { return QUrl(u"http://127.0.0.1:%1"_s.arg(port())); }

    void add(const QByteArray& key, SiblingSet::Content content, const VersionVector& context = {})
    {
        bool isDone = false;
        node().requests().put({*Key::fromBytes(key), std::move(content), context, {}},
                              [&](const RequestResult<PutResponse>& result) { isDone = result.has_value(); });
        QVERIFY(QTest::qWaitFor([&] { return isDone; }, patienceMs));
    }
    void overwrite(const QByteArray& key, SiblingSet::Content content)
    {
        add(key, content, setOf(key).context());
    }
    void fill(int keys)
    {
        for (int i = 0; i < keys; ++i)
            add("key" + QByteArray::number(i), QByteArray(100, 'v'));
    }
    SiblingSet setOf(const QByteArray& key)
    {
        return node().ownCopies().ownCopy(*Key::fromBytes(key)).value();
    }
    QByteArrayList values(const QByteArray& key)
    {
        QByteArrayList all;
        for (const Sibling& sibling : setOf(key).siblings()) {
            if (!sibling.tombstone)
                all.append(sibling.value);
        }
        std::ranges::sort(all);
        return all;
    }
    void changeUser(const QByteArray& method, const QByteArray& name, const QByteArray& body = {})
    {
        HttpApiClient client(port());
        client.ask(method, "/api/v1/users/" + name, body, {}, "Content-Type: application/json\r\n");
        QVERIFY2(client.last.status < 300, client.last.body);
    }
    QJsonObject users() { return HttpApiClient(port()).get("/api/v1/users"); }

private:
    HostedNode m_hosted;
};

// Loses the answers to the first restore requests, after the node has carried them out.
class LossyPort final : public PoolPort {
public:
    std::vector<NodeResult> exchange(const std::vector<AddressedRequest>& requests,
                                     std::chrono::milliseconds timeout) override
    {
        std::vector<NodeResult> results = PoolPort::exchange(requests, timeout);
        if (requests.front().request.method == "POST" && m_toLose-- > 0)
            results.front() = std::unexpected(NodeFailure{NodeFailure::Kind::Broken, u"lost"_s});
        return results;
    }

private:
    int m_toLose = 2;
};

// Three nodes and one set, which moves from a hint on node 2 to an unowned slot of node 1, and from there to
// its owner, node 0. Each move happens before the request with the given number.
class MovingSet final : public ClusterPort {
public:
    MovingSet(SetRecord record, int firstMove, int secondMove)
        : m_record(std::move(record))
        , m_moves{firstMove, secondMove}
    {}
    std::vector<NodeResult> exchange(const std::vector<AddressedRequest>& requests,
                                     std::chrono::milliseconds) override
    {
        std::vector<NodeResult> results;
        for (const AddressedRequest& one : requests)
            results.push_back(
                NodeAnswer{200, answer(one.node.port(), QUrl::fromEncoded(one.request.target))});
        return results;
    }
    void pause(std::chrono::milliseconds /*time*/) override {}
    bool isInterrupted() const override { return false; }

private:
    QByteArray answer(int node, const QUrl& target)
    {
        const int holder = 2 - (m_requests >= m_moves[0]) - (m_requests >= m_moves[1]);
        ++m_requests;
        ByteWriter bytes;
        if (target.path().endsWith("hashes"_L1)) {
            for (int i = 0; i < slotsPerSegment; ++i)
                bytes.u64(node == 0 && holder == 0 ? 7 : 0);
            return bytes.take();
        }
        const QString holding = QStringList{u"owned"_s, u"unowned"_s, u"hints"_s}.at(holder);
        const bool isHere = node == holder && QUrlQuery(target).queryItemValue(u"holding"_s) == holding;
        bytes.bytes({});
        writeRecords(bytes, isHere ? SetRecords{m_record} : SetRecords());
        return bytes.take();
    }

    SetRecord m_record;
    std::array<int, 2> m_moves;
    int m_requests = 0;
};

// Nodes that hold one set in their own slots. The damaged ones report its hash, but cannot read it.
class DamagedNodes final : public ClusterPort {
public:
    DamagedNodes(SetRecord record, QString nodes)
        : m_record(std::move(record))
        , m_nodes(std::move(nodes))
    {}
    std::vector<NodeResult> exchange(const std::vector<AddressedRequest>& requests,
                                     std::chrono::milliseconds) override
    {
        std::vector<NodeResult> results;
        for (const AddressedRequest& one : requests)
            results.push_back(answer(m_nodes.at(one.node.port()), one.request.target));
        return results;
    }
    void pause(std::chrono::milliseconds /*time*/) override {}
    bool isInterrupted() const override { return false; }

private:
    // state: 's' is sound, 'd' is damaged, and 'D' is damaged and has a hash of its own.
    NodeAnswer answer(QChar state, const QByteArray& target) const
    {
        ByteWriter bytes;
        if (target.contains("hashes")) {
            const size_t held = indexInSegment(slotOf(Partitioner::Md5, m_record.key));
            for (size_t i = 0; i < size_t(slotsPerSegment); ++i)
                bytes.u64(i != held ? 0 : state == u'D' ? 8 : 7);
            return {200, bytes.take()};
        }
        const bool isOwned = target.contains("holding=owned");
        if (isOwned && state != u's')
            return {500, R"({"error":"damaged","message":"A block cannot be read."})"};
        bytes.bytes({});
        writeRecords(bytes, isOwned ? SetRecords{m_record} : SetRecords());
        return {200, bytes.take()};
    }

    SetRecord m_record;
    QString m_nodes;
};

void changeFile(const QString& path, const std::function<void(QByteArray&)>& change)
{
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadWrite));
    QByteArray bytes = file.readAll();
    change(bytes);
    QVERIFY(file.resize(0) && file.seek(0) && file.write(bytes) == bytes.size());
}

} // namespace

class BackupTest : public QObject {
    Q_OBJECT

    QString folder() const { return m_temporary->filePath(u"backups"_s); }
    QStringList dataFiles() const { return QDir(folder() + u"/data"_s).entryList(QDir::Files); }

    // stopAfter: interrupts the backup after so many segments.
    Result<BackupReport> backUp(SingleNode& from, std::optional<int> keep = {}, int stopAfter = -1)
    {
        PoolPort port;
        const auto progress = [&](int segments, qint64) {
            if (segments == stopAfter)
                port.interrupt();
        };
        return BackupFolder::open(folder(), BackupFolder::Access::Write).and_then([&](BackupFolder opened) {
            return takeBackup(port, opened, {.nodes = {from.url()}, .keep = keep, .progress = progress});
        });
    }
    RestoreReport restore(SingleNode& into, const RestoreOptions& options = {},
                          std::optional<int> number = {}, PoolPort&& port = PoolPort())
    {
        return restoreBackup(port, surveyCluster(port, {into.url()}).value(),
                             VerifiedBackup::open(folder(), number).value(), options);
    }
    QString problem(std::optional<int> number = {}) const
    {
        const Result<VerifiedBackup> backup = VerifiedBackup::open(folder(), number);
        return backup ? QString() : backup.error().message;
    }

    std::unique_ptr<QTemporaryDir> m_temporary;

private Q_SLOTS:
    void init() { m_temporary = std::make_unique<QTemporaryDir>(); }

    void aSetIsFoundWheneverItMoves()
    {
        const Key key = Key::placeholder();
        SiblingSet set;
        set.write(key, {}, QByteArray("v"), ActorId{1}, {});
        const SetRecord record{key, set.encoded()};
        const Slot slot = slotOf(Partitioner::Md5, key);
        SourceSurvey survey;
        for (int node = 0; node < 3; ++node)
            survey.sources.push_back({u"n"_s, QUrl(u"http://node:%1"_s.arg(node))});
        for (int firstMove = 0; firstMove < 12; ++firstMove) {
            for (int secondMove = firstMove; secondMove < 12; ++secondMove) {
                MovingSet cluster(record, firstMove, secondMove);
                SegmentCopy copy = readSegment(cluster, survey, segmentOf(slot), {}).value();
                QVERIFY(copy.contents[slot].records == SetRecords{record});
            }
        }
    }

    void othersServeWhatASourceCannotRead_data()
    {
        QTest::addColumn<int>("writeQuorum");
        QTest::addColumn<bool>("hasStrictKeys");
        QTest::addColumn<int>("unread"); // -1: the segment fails
        QTest::newRow("dss") << 1 << false << 0;
        QTest::newRow("sdd") << 2 << false << 0;
        QTest::newRow("dsd") << 2 << false << 0;
        QTest::newRow("ddd") << 2 << false << -1;
        QTest::newRow("Dss") << 2 << false << 1;
        QTest::newRow("sDs") << 1 << false << -1;
        QTest::newRow("DDs") << 3 << false << 2;
        QTest::newRow("DsD") << 3 << true << -1;
        QTest::newRow("d") << 2 << false << -1;
    }

    void othersServeWhatASourceCannotRead()
    {
        QFETCH(const int, writeQuorum);
        QFETCH(const bool, hasStrictKeys);
        QFETCH(const int, unread);
        const QString nodes = QString::fromLatin1(QTest::currentDataTag());
        const Key key = Key::placeholder();
        SiblingSet set;
        set.write(key, {}, QByteArray("v"), ActorId{1}, {});
        const SetRecord record{key, set.encoded()};
        const Slot slot = slotOf(Partitioner::Md5, key);
        SourceSurvey survey;
        survey.members.replicas = 3;
        survey.members.writeQuorum = writeQuorum;
        if (hasStrictKeys)
            survey.members.strict = StrictPrefixes::from({"lock/"}).value();
        for (int node = 0; node < nodes.size(); ++node)
            survey.sources.push_back({QString::number(node), QUrl(u"http://node:%1"_s.arg(node))});
        DamagedNodes cluster(record, nodes);
        QCOMPARE(readSegment(cluster, survey, segmentOf(slot), {}).has_value(), unread == 0);
        Result<SegmentCopy> copy =
            readSegment(cluster, survey, segmentOf(slot), {}, UnreadableSource::LeaveOut);
        QCOMPARE(copy ? copy->unread.size() : -1, unread);
        QVERIFY(!copy || copy->contents[slot].records == SetRecords{record});
    }

    void aLaterBackupCopiesOnlyWhatHasChanged()
    {
        SingleNode node;
        node.fill(3000);
        const BackupReport full = backUp(node).value();
        QCOMPARE(full.manifest.counts().keys, 3000);
        const BackupReport same = backUp(node).value();
        QCOMPARE(same.fetchedBytes + same.writtenBytes, 0);
        node.overwrite("key1", "changed");
        node.overwrite("key2", std::nullopt);
        const BackupReport changed = backUp(node).value();
        QVERIFY(changed.writtenBytes > 0 && changed.writtenBytes < 1000 && changed.fetchedBytes < 1000);

        SingleNode newest, oldest;
        QCOMPARE(restore(newest).count(RestoreOutcome::Written), 2999);
        QCOMPARE(newest.values("key1") + newest.values("key2"), QByteArrayList{"changed"});
        QCOMPARE(restore(oldest, {.prefix = "key2"}, 1).count(RestoreOutcome::Written), 1111);
        QCOMPARE(oldest.values("key1") + oldest.values("key2"), QByteArrayList{QByteArray(100, 'v')});
    }

    void aKeyThatTheNodesHaveForgottenIsNotInTheNextBackup()
    {
        SingleNode node;
        node.fill(2);
        QVERIFY(backUp(node));
        const Key key = *Key::fromBytes("key0");
        WriteBatch reaping;
        reaping.removeObject(slotOf(Partitioner::Md5, key), key);
        node.store().write(std::move(reaping), [](const Result<void>&) {});
        QCOMPARE(backUp(node).value().manifest.counts().keys, 1);
        QCOMPARE(problem(), QString());
    }

    void keepRemovesOldBackupsAndTheirData()
    {
        SingleNode node;
        for (const char* value : {"1", "2", "3"}) {
            node.overwrite("key", value);
            QVERIFY(backUp(node, 2));
        }
        QVERIFY(problem(1).contains("has no backup 1"_L1));
        QCOMPARE(problem(2) + problem(3), QString());
        QCOMPARE(dataFiles().size(), 2);
        const auto others = QFile::ReadGroup | QFile::WriteGroup | QFile::ReadOther | QFile::WriteOther;
        for (QDirIterator file(folder(), QDir::AllEntries | QDir::NoDotDot, QDirIterator::Subdirectories);
             file.hasNext();)
            QVERIFY(!QFile::permissions(file.next()).testAnyFlags(others));
    }

    void aDamagedBackupDoesNotCountAsKept()
    {
        SingleNode node;
        node.overwrite("key", "1");
        QVERIFY(backUp(node));
        QVERIFY(backUp(node));
        QVERIFY(QFile::resize(folder() + "/000002.manifest"_L1, 100));
        QVERIFY(backUp(node, 2));
        QCOMPARE(problem(1) + problem(3), QString());
    }

    void anInterruptedBackupIsRefusedAndThenContinued()
    {
        SingleNode node;
        node.fill(200);
        QVERIFY(!backUp(node, {}, segmentCount - 16));
        QVERIFY(problem().contains("incomplete"_L1));
        node.overwrite("key1", "meanwhile");
        const BackupReport rest = backUp(node).value();
        QVERIFY(rest.writtenBytes < rest.manifest.bytes() / 4);
        SingleNode target;
        QCOMPARE(restore(target).count(RestoreOutcome::Written), 200);
        QCOMPARE(target.values("key1"), QByteArrayList{"meanwhile"});
    }

    void everyChangedByteAndEveryCutIsFound()
    {
        SingleNode node;
        node.add("key", "value");
        QVERIFY(backUp(node));
        const QString data = folder() + u"/data/"_s + dataFiles().first();
        for (const QString& path : {data, folder() + u"/000001.manifest"_s}) {
            const qint64 size = QFileInfo(path).size();
            for (qint64 at = 0; at < size; at += path == data ? 1 : size / 50) {
                const auto flip = [at](QByteArray& bytes) { bytes[at] = char(bytes[at] ^ 4); };
                changeFile(path, flip);
                QVERIFY2(problem().contains(path) && (path != data || problem().contains("at byte"_L1)),
                         qPrintable(problem()));
                changeFile(path, flip);
                QByteArray whole;
                changeFile(path, [&](QByteArray& bytes) { whole = std::exchange(bytes, bytes.first(at)); });
                QVERIFY(problem().contains(path));
                changeFile(path, [&](QByteArray& bytes) { bytes = whole; });
            }
        }
        QCOMPARE(problem(), QString());
        QVERIFY(QFile::remove(data));
        QVERIFY(problem().contains(data));
    }

    void aBackupDoesNotBuildOnDamage()
    {
        SingleNode node;
        node.add("key", "value");
        QVERIFY(backUp(node));
        changeFile(folder() + u"/data/"_s + dataFiles().first(), [](QByteArray& bytes) { bytes.chop(1); });
        QCOMPARE(backUp(node).value().warnings.size(), 1);
        QCOMPARE(problem(), QString());
    }

    void aFolderBelongsToOneClusterAndOneWriter()
    {
        SingleNode node, namesake;
        QVERIFY(backUp(node));
        QCOMPARE(backUp(namesake, 1).error().code, ErrorCode::Conflict);
        const Result<VerifiedBackup> beingRestored = VerifiedBackup::open(folder(), 1);
        QVERIFY(beingRestored);
        QCOMPARE(backUp(node).error().code, ErrorCode::Conflict);
    }

    void aFolderWithAnotherPurposeIsRefused()
    {
        SingleNode node;
        for (const QString& other : {u"photos"_s, u".git"_s, u"data/tables"_s}) {
            QVERIFY(QDir().mkpath(folder() + u'/' + other));
            QVERIFY(backUp(node).error().message.contains(other));
            QVERIFY(QDir(folder()).rmdir(other));
        }
        QVERIFY(QDir(folder()).mkdir(u"lost+found"_s));
        QVERIFY(backUp(node));
        QVERIFY(QDir(folder()).mkdir(u"notes"_s));
        QVERIFY(backUp(node));
    }

    void theUsersCountAsNoKey()
    {
        SingleNode node;
        node.fill(2);
        node.changeUser("PUT", "ann", "{}");
        QCOMPARE(node.store().totals().live, 3U);
        QCOMPARE(node.node().status().stats().totals.live, 2U);
        QCOMPARE(node.node().status().members().members.front().keys, 2U);
        QCOMPARE(node.node().ownCopies().density(1).front(), 2U);
    }

    void lostAnswersAndLargeKeysMakeNoDuplicates()
    {
        SingleNode node, target;
        const QByteArrayList large{QByteArray(1 << 20, 'a'), QByteArray(1 << 20, 'b'),
                                   QByteArray(1 << 20, 'c')};
        for (const QByteArray& value : large) {
            node.add("large", value);
            node.add("equal", "twin");
        }
        QVERIFY(backUp(node));
        for (int run = 0; run < 2; ++run) {
            QVERIFY(!restore(target, {}, {}, LossyPort()).stoppedBy);
            QVERIFY(target.values("large") == large);
            QCOMPARE(target.values("equal"), QByteArrayList(3, "twin"));
        }
    }

    void usersGoBackOnlyOnRequestAndAsAWhole()
    {
        SingleNode node, other;
        node.changeUser("PUT", "ann", R"({"role":"admin"})");
        node.changeUser("PUT", "bob", R"({"role":"writer"})");
        const QJsonObject saved = node.users();
        QVERIFY(backUp(node).value().manifest.counts() == BackupCounts{.reserved = 1});
        node.changeUser("DELETE", "ann");
        other.changeUser("PUT", "bob", R"({"role":"reader"})");
        for (SingleNode* target : {&node, &other}) {
            target->changeUser("PUT", "eve", R"({"role":"admin"})");
            const QJsonObject later = target->users();
            for (const RestoreMode mode : {RestoreMode::Merge, RestoreMode::Undelete, RestoreMode::Replace})
                QVERIFY(restore(*target, {.mode = mode}).keys.empty());
            QCOMPARE(target->users(), later);
            for (const RestoreOutcome outcome : {RestoreOutcome::Written, RestoreOutcome::Unchanged}) {
                PoolPort port;
                const RestoreReport report = restoreUsers(port, surveyCluster(port, {target->url()}).value(),
                                                          VerifiedBackup::open(folder(), {}).value());
                QCOMPARE(report.count(outcome), 1);
                QCOMPARE(target->users(), saved);
            }
        }
    }

    void aKeyWithTooLargeAValueStaysAsItIs()
    {
        SingleNode node, target(1000);
        node.add("fits", QByteArray(1000, 'v'));
        node.add("large", "small sibling");
        node.add("large", QByteArray(1001, 'v'));
        target.add("large", "present");
        QVERIFY(backUp(node));
        const RestoreReport report = restore(target, {.mode = RestoreMode::Replace});
        QVERIFY(!report.stoppedBy && report.refused == 1 && report.firstRefused.first().first == "large");
        QCOMPARE(target.values("large") + target.values("fits"),
                 (QByteArrayList{"present", QByteArray(1000, 'v')}));
    }

    void aKeyGetsAsManySiblingsAsFit()
    {
        SingleNode node, target;
        node.fill(1);
        for (int i = 0; i < 60; ++i) {
            node.add("many", "saved" + QByteArray::number(i));
            target.add("many", "own" + QByteArray::number(i));
        }
        QVERIFY(backUp(node));
        for (int run = 0; run < 2; ++run) {
            const RestoreReport report = restore(target);
            QVERIFY(!report.stoppedBy && report.refused == 1 && report.firstRefused.first().first == "many");
            const QByteArrayList values = target.values("many");
            QCOMPARE(values.size(), 100);
            QCOMPARE(values.join().count("own"), 60);
            QCOMPARE(target.values("key0").size(), 1);
        }
    }

    void aDamagedCopyDoesNotStopTheRestore()
    {
        SingleNode node;
        node.fill(2);
        QVERIFY(backUp(node));
        node.overwrite("key1", "later");
        const Key key = *Key::fromBytes("key0");
        WriteBatch damage;
        damage.putObject(slotOf(Partitioner::Md5, key), key, node.setOf("key0").encoded().replace("vv", "vw"),
                         true);
        node.store().write(std::move(damage), [](const Result<void>&) {});
        const RestoreReport report = restore(node, {.mode = RestoreMode::Replace, .patience = {}});
        QVERIFY(!report.stoppedBy && report.refused == 1 && report.firstRefused.first().first == "key0");
        QCOMPARE(node.values("key1"), QByteArrayList{QByteArray(100, 'v')});
    }

    void badRequestsAreRefused()
    {
        SingleNode node;
        HttpApiClient client(node.port());
        const QByteArray sets =
            "/api/v1/backup/sets?stamp=" + client.get("/api/v1/backup")["stamp"_L1].toString().toLatin1();
        const auto status = [&](const QByteArray& target, const QByteArray& body = {}) {
            client.ask(body.isEmpty() ? "GET" : "POST", target, body);
            return client.last.status;
        };
        QCOMPARE(status(sets + "&segment=1&holding=owned"), 200);
        QCOMPARE(status(sets + "0&segment=1&holding=owned"), 409);
        for (const char* rest : {"&holding=owned", "&segment=256&holding=owned", "&segment=1",
                                 "&segment=1&holding=owned&choice=2", "&segment=1&holding=owned&cursor=AQAA"})
            QCOMPARE(status(sets + rest), 400);
        QCOMPARE(status("/api/v1/restore?mode=other", "x"), 400);
        QCOMPARE(status("/api/v1/restore?mode=merge", "no records"), 400);
        QCOMPARE(status("/api/v1/restore?mode=merge", "\x01\x01k\x03set"), 400);
        QCOMPARE(status("/api/v1/restore?mode=merge&upload=u&offset=5", "part"), 503);
    }
};

QTEST_GUILESS_MAIN(BackupTest)
#include "backup_test.moc"
