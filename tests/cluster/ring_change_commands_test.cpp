// SPDX-License-Identifier: GPL-3.0-or-later
// Tests ringctl's commands that change the ring, with real processes.
#include "tests/cluster/chaos_cluster.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/support/patience.h"

#include <QDir>
#include <QJsonArray>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr int keyCount = 3000;
constexpr int replicas = 3;
constexpr int removedExitCode = 7;
constexpr int refusedExitCode = 6;

QJsonObject parsed(const RingctlResult& result)
{
    return QJsonDocument::fromJson(result.output).object();
}

QByteArray lines(int count)
{
    QByteArray text;
    for (int i = 0; i < count; ++i)
        text += "key-" + QByteArray::number(i) + "\tvalue-" + QByteArray::number(i) + '\n';
    return text;
}

class GrowingCluster : public ChaosCluster {
public:
    explicit GrowingCluster(int nodes)
        : ChaosCluster(nodes)
    {}
    ~GrowingCluster()
    {
        reopen(); // includes the nodes that ringctl has added, so that they end too
        for (const NodeProcess* node : m_reopened ? m_reopened->nodes() : QList<NodeProcess*>()) {
            if (node->pid() > 0)
                ::kill(static_cast<pid_t>(node->pid()), SIGKILL);
        }
    }

    QString folder() { return local().spec().folder; }
    RingctlResult cluster(const QStringList& arguments) const
    {
        return ctl(QStringList{u"cluster"_s} + arguments);
    }
    bool fill() const
    {
        return ringctl({u"import"_s, u"--format"_s, u"tsv"_s, u"-"_s}, lines(keyCount), url(0).toString())
                   .exitCode == 0;
    }
    // The number of keys on all running nodes, as each reports it itself: the member list may be outdated.
    qint64 copies() const
    {
        qint64 sum = 0;
        const QJsonObject view = json(0, u"/api/v1/members"_s);
        for (const QJsonValue& one : view.value("members"_L1).toArray()) {
            if (one.toObject().value("reachable"_L1).toBool())
                sum += keysAt(one.toObject().value("http"_L1).toString());
        }
        return sum;
    }
    qint64 keysOf(const QString& name) const { return keysAt(member(name).value("http"_L1).toString()); }
    qint64 listed() const { return static_cast<qint64>(ctl({u"keys"_s}).output.count('\n')); }
    // A node process in the cluster's folder that this object's cluster does not know.
    NodeProcess* added(const QString& name)
    {
        reopen();
        NodeProcess* const node = m_reopened ? m_reopened->node(name) : nullptr;
        if (node)
            node->adoptRunning();
        return node;
    }
    void killNode(const QString& name)
    {
        if (NodeProcess* const node = added(name))
            node->kill();
    }
    // The arguments for starting another node by hand.
    QStringList joining(const QString& name, const QString& data, const QString& clusterName = u"local"_s)
    {
        return RingnodeProcess::alone(name, data) +
               QStringList{u"--cluster"_s, clusterName, u"--join"_s, node(0)->spec().peerAddress};
    }
    QString dataOf(const QString& name) { return folder() + u'/' + name + u"/data"_s; }

private:
    static qint64 keysAt(const QString& httpAddress)
    {
        NodeClient client({QUrl(u"http://"_s + httpAddress)});
        QObject context;
        std::optional<qint64> keys;
        client.json(u"/api/v1/stats"_s, &context, [&](const ClientResult<QJsonObject>& answer) {
            keys = answer ? answer->value("keys"_L1).toInteger() : 0;
        });
        [[maybe_unused]] const bool came = QTest::qWaitFor([&] { return keys.has_value(); }, patienceMs);
        return keys.value_or(0);
    }
    void reopen()
    {
        LocalClusterSpec spec;
        spec.folder = folder();
        auto opened = LocalCluster::open(spec);
        if (!opened)
            return;
        m_reopened = std::move(*opened);
        for (NodeProcess* node : m_reopened->nodes())
            node->adoptRunning();
    }
    std::unique_ptr<LocalCluster> m_reopened;
};

} // namespace

class RingChangeCommandsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void threeBecomeFiveAndThreeAgain();
    void aJoinMovesWhatItsPlanForetold();
    void clocksKeepTheirNamesAfterAJoin();
    void nothingIsDoneUnasked();
    void aDeadMemberIsRemovedAndCannotComeBack();
    void aNewNodeTakesTheTokensOfADeadOne();
    void aStrangerOfAnotherClusterIsRefused();
    void aNamesakeOfALivingMemberIsRefused();
};

void RingChangeCommandsTest::threeBecomeFiveAndThreeAgain()
{
    GrowingCluster cluster(3);
    QVERIFY(cluster.start());
    QVERIFY(cluster.fill());
    for (const QString& joiner : {u"n4"_s, u"n5"_s}) {
        const RingctlResult joined = cluster.cluster({u"join"_s, u"--dir"_s, cluster.folder(), u"--yes"_s});
        QVERIFY2(joined.exitCode == 0, joined.errors.constData());
        QVERIFY2(joined.output.contains("FROM"), joined.output.constData());
        QVERIFY2(joined.errors.contains(joiner.toUtf8() + " is READY"), joined.errors.constData());
        QTRY_COMPARE(cluster.copies(), qint64{replicas * keyCount});
    }
    for (const QString& leaver : {u"n2"_s, u"n4"_s}) {
        const RingctlResult left = cluster.cluster({u"leave"_s, leaver, u"--yes"_s});
        QVERIFY2(left.exitCode == 0, left.errors.constData());
        QCOMPARE(cluster.state(leaver), u"LEFT"_s);
        QTRY_COMPARE(cluster.copies(), qint64{replicas * keyCount});
    }
    QCOMPARE(cluster.listed(), qint64{keyCount});
    const RingctlResult progress = cluster.cluster({u"progress"_s});
    QVERIFY2(progress.output.contains("No change of the ring"), progress.output.constData());
    const RingctlResult again = cluster.cluster({u"join"_s, u"n4"_s, u"--yes"_s});
    QVERIFY2(again.exitCode == 0, again.errors.constData());
}

void RingChangeCommandsTest::aJoinMovesWhatItsPlanForetold()
{
    GrowingCluster cluster(3);
    QVERIFY(cluster.start());
    QVERIFY(cluster.fill());
    const QStringList place{u"--at"_s, u"9000,30000,41000,60000"_s};
    const RingctlResult foretold =
        cluster.cluster(QStringList{u"plan"_s, u"--join"_s, u"n4"_s, u"--json"_s} + place);
    QVERIFY2(foretold.exitCode == 0, foretold.output.constData());
    const QJsonObject plan = parsed(foretold);
    const qint64 objects = plan.value("objects"_L1).toInteger();
    QVERIFY(objects > 0);
    QVERIFY(cluster.state(u"n4"_s).isEmpty()); // nothing was done

    const RingctlResult joined = cluster.cluster(
        QStringList{u"join"_s, u"--dir"_s, cluster.folder(), u"--yes"_s, u"--json"_s} + place);
    QVERIFY2(joined.exitCode == 0, joined.output.constData());
    QCOMPARE(parsed(joined).value("outcome"_L1).toString(), u"done"_s);
    QCOMPARE(cluster.json(0, u"/api/v1/ring"_s).value("digest"_L1), plan.value("digest_after"_L1));
    QCOMPARE(cluster.keysOf(u"n4"_s), objects);
    QTRY_COMPARE(cluster.copies(), qint64{replicas * keyCount});

    for (const QStringList& change :
         {QStringList{u"move"_s, u"n4"_s}, {u"join"_s, u"--dir"_s, cluster.folder()}}) {
        const RingctlResult idle = cluster.cluster(change + place + QStringList{u"--yes"_s});
        QCOMPARE(idle.exitCode, 1);
        QVERIFY2(idle.errors.contains("Choose a free one"), idle.errors.constData());
    }
    const RingctlResult heir = cluster.cluster(
        QStringList{u"plan"_s, u"--join"_s, u"n9"_s, u"--leave"_s, u"n4"_s, u"--json"_s} + place);
    QCOMPARE(parsed(heir).value("objects"_L1).toInteger(), objects);
    QVERIFY(heir.output.contains("n9"));
}

// A node that hands over a range takes a new actor.
void RingChangeCommandsTest::clocksKeepTheirNamesAfterAJoin()
{
    GrowingCluster cluster(3);
    QVERIFY(cluster.start());
    QVERIFY(cluster.fill());
    NodeClient client({cluster.url(0)});
    ClientOptions options;
    options.quorum = 3;
    options.returnSiblings = false; // so a spare actor mints the second write
    int written = 0;
    for (int write = 1; write <= 2; ++write) {
        client.put(*Key::fromBytes("cart"), {.bytes = "milk"}, {}, options, &client,
                   [&](const ClientResult<ClientValue>& answer) { written += answer ? 1 : 0; });
        QTRY_COMPARE(written, write);
    }
    // n1 gets a new actor only if it drops a key that it has minted, and an import may leave no such key.
    constexpr int ownKeys = 100;
    for (int i = 0; i < ownKeys; ++i) {
        client.put(*Key::fromBytes("own-" + QByteArray::number(i)), {.bytes = "v"}, {}, options, &client,
                   [&](const ClientResult<ClientValue>& answer) { written += answer ? 1 : 0; });
    }
    QTRY_COMPARE(written, 2 + ownKeys);
    static const QRegularExpression dot(u"\\bn1[^ :]*:[0-9]+"_s);
    const auto names = [&](const QString& command) {
        QStringList found;
        const RingctlResult said = cluster.ctl({command, u"cart"_s});
        for (const auto& match : dot.globalMatch(QString::fromUtf8(said.output + said.errors)))
            found.append(match.captured());
        found.removeDuplicates();
        found.sort();
        return found;
    };
    const QStringList before = names(u"get"_s);
    QVERIFY2(before.size() == 2 && before.first().startsWith(u"n1*"_s), qPrintable(before.join(u' ')));
    QCOMPARE(before.last(), u"n1:1"_s);

    const auto n1 = [&] { return cluster.json(0, u"/api/v1/members"_s).value("members"_L1)[0].toObject(); };
    const QJsonValue first = n1().value("actor"_L1);
    QCOMPARE(cluster.cluster({u"join"_s, u"--dir"_s, cluster.folder(), u"--yes"_s}).exitCode, 0);
    QTRY_VERIFY(n1().value("actor"_L1) != first);
    QCOMPARE(n1().value("former_actors"_L1)[0], first);
    for (const QString& command : {u"get"_s, u"placement"_s, u"history"_s})
        QCOMPARE(names(command), before);
}

void RingChangeCommandsTest::nothingIsDoneUnasked()
{
    GrowingCluster cluster(3);
    QVERIFY(cluster.start());
    const RingctlResult costly = cluster.cluster({u"leave"_s, u"n3"_s, u"--yes"_s});
    QCOMPARE(costly.exitCode, 6);
    QVERIFY2(costly.errors.contains("2 replicas instead of N=3"), costly.errors.constData());
    const RingctlResult unasked = cluster.cluster({u"leave"_s, u"n3"_s, u"--force"_s});
    QCOMPARE(unasked.exitCode, 2);
    QVERIFY2(unasked.errors.contains("--yes"), unasked.errors.constData());
    QVERIFY2(unasked.output.contains("HOLDS"), unasked.output.constData()); // the plan
    QCOMPARE(cluster.cluster({u"remove"_s, u"n3"_s, u"--yes"_s}).exitCode, 6);
    QCOMPARE(cluster.cluster({u"leave"_s, u"n9"_s, u"--yes"_s}).exitCode, 3);
    QCOMPARE(cluster.cluster({u"cancel"_s}).exitCode, 6);
    QCOMPARE(cluster.cluster({u"join"_s}).exitCode, 2);
    const RingctlResult stranger = cluster.cluster({u"join"_s, u"n9"_s, u"--yes"_s});
    QVERIFY2(stranger.errors.contains("ringnode --name n9"), stranger.errors.constData());
    QCOMPARE(cluster.state(u"n3"_s), u"READY"_s);
}

void RingChangeCommandsTest::aDeadMemberIsRemovedAndCannotComeBack()
{
    GrowingCluster cluster(4);
    QVERIFY(cluster.start());
    QVERIFY(cluster.fill());
    cluster.killNode(u"n4"_s);
    QTRY_VERIFY(!cluster.member(u"n4"_s).value("reachable"_L1).toBool());
    QVERIFY(QDir(cluster.folder() + u"/n4"_s).rename(cluster.dataOf(u"n4"_s), cluster.folder() + u"/lost"_s));
    const RingctlResult removed = cluster.cluster({u"remove"_s, u"n4"_s, u"--yes"_s});
    QVERIFY2(removed.exitCode == 0, removed.errors.constData());
    QVERIFY2(removed.output.contains("Make sure that n4 cannot run"), removed.output.constData());
    QCOMPARE(cluster.state(u"n4"_s), u"REMOVED"_s);
    QTRY_COMPARE(cluster.copies(), qint64{replicas * keyCount});

    for (const QString& data : {cluster.folder() + u"/lost"_s, cluster.folder() + u"/empty"_s}) {
        RingnodeProcess back(cluster.joining(u"n4"_s, data));
        QVERIFY2(back.waitForEnd(), qPrintable(back.log()));
        QVERIFY2(back.exitCode() == removedExitCode, qPrintable(back.log()));
        QVERIFY2(back.log().contains(u"To join again"_s), qPrintable(back.log()));
    }
    QCOMPARE(cluster.state(u"n4"_s), u"REMOVED"_s);
    RingnodeProcess anew(cluster.joining(u"n5"_s, cluster.folder() + u"/anew"_s));
    QVERIFY2(anew.waitUntilServing(), qPrintable(anew.log()));
}

void RingChangeCommandsTest::aNewNodeTakesTheTokensOfADeadOne()
{
    GrowingCluster cluster(4);
    QVERIFY(cluster.start());
    QVERIFY(cluster.fill());
    const QJsonValue owned = cluster.member(u"n4"_s).value("primary_slots"_L1);
    const RingctlResult living =
        cluster.cluster({u"replace"_s, u"n4"_s, u"--dir"_s, cluster.folder(), u"--yes"_s});
    QVERIFY2(living.exitCode == 6, living.errors.constData());
    cluster.killNode(u"n4"_s);
    QTRY_VERIFY(!cluster.member(u"n4"_s).value("reachable"_L1).toBool());
    QVERIFY(QDir(cluster.dataOf(u"n4"_s)).removeRecursively());
    const RingctlResult replaced =
        cluster.cluster({u"replace"_s, u"n4"_s, u"--dir"_s, cluster.folder(), u"--yes"_s});
    QVERIFY2(replaced.exitCode == 0, replaced.errors.constData());
    QCOMPARE(cluster.state(u"n4"_s), u"REMOVED"_s);
    QCOMPARE(cluster.state(u"n5"_s), u"READY"_s);
    QCOMPARE(cluster.member(u"n5"_s).value("primary_slots"_L1), owned);
    QTRY_COMPARE(cluster.copies(), qint64{replicas * keyCount});
    QCOMPARE(cluster.listed(), qint64{keyCount});

    // The replaced node is no failure, now and after a restart.
    const QStringList here{u"--dir"_s, cluster.folder()};
    const RingctlResult status = cluster.cluster(QStringList{u"status"_s} + here);
    QVERIFY2(status.exitCode == 0 && status.output.contains("removed"), status.output.constData());
    QCOMPARE(cluster.cluster(QStringList{u"stop"_s} + here).exitCode, 0);
    const RingctlResult again = cluster.cluster(QStringList{u"start"_s, u"--detach"_s} + here);
    QVERIFY2(again.exitCode == 0 && again.output.startsWith("4 nodes serving"), again.output.constData());
}

void RingChangeCommandsTest::aStrangerOfAnotherClusterIsRefused()
{
    GrowingCluster cluster(1);
    QVERIFY(cluster.start());
    RingnodeProcess stranger(cluster.joining(u"n9"_s, cluster.folder() + u"/n9"_s, u"another"_s));
    QVERIFY2(stranger.waitForEnd(), qPrintable(stranger.log()));
    QCOMPARE(stranger.exitCode(), refusedExitCode);
    QVERIFY2(stranger.log().contains(u"n1 belongs to cluster \"local\""_s), qPrintable(stranger.log()));
    QVERIFY(cluster.state(u"n9"_s).isEmpty());
}

void RingChangeCommandsTest::aNamesakeOfALivingMemberIsRefused()
{
    GrowingCluster cluster(2);
    QVERIFY(cluster.start());
    RingnodeProcess namesake(cluster.joining(u"n2"_s, cluster.folder() + u"/namesake"_s));
    QVERIFY2(namesake.waitForEnd(), qPrintable(namesake.log()));
    QCOMPARE(namesake.exitCode(), refusedExitCode);
    QVERIFY2(namesake.log().contains(u"is already named"_s), qPrintable(namesake.log()));
    QCOMPARE(cluster.state(u"n2"_s), u"READY"_s);
}

QTEST_GUILESS_MAIN(RingChangeCommandsTest)
#include "ring_change_commands_test.moc"
