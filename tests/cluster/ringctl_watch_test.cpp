// SPDX-License-Identifier: GPL-3.0-or-later
// The real "ringctl watch" on real nodes.
//
// RINGMASTER_WATCH_KILLS: how often the watch is killed under load (default 10; 50 for the full run).
#include "tests/cluster/chaos_cluster.h"
#include "tests/cluster/closed_nodes.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/support/test_seed.h"
#include "tests/unit/client/fake_node.h"

#include <QRandomGenerator>
#include <QTimer>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// QTest::qWaitFor() sleeps between its checks, which would slow the writers down to a trickle.
bool runUntil(const std::function<bool()>& condition)
{
    const QDeadlineTimer deadline(patienceMs);
    while (!condition() && !deadline.hasExpired()) {
        QEventLoop loop;
        QTimer::singleShot(10, &loop, &QEventLoop::quit);
        loop.exec();
    }
    return condition();
}

// A run of "ringctl watch". The destructor kills it.
class Watch {
public:
    Watch(const QUrl& node, const QStringList& arguments)
    {
        m_process.start(programPath("ringctl"),
                        QStringList{u"watch"_s, u"--url"_s, node.toString()} + arguments);
    }
    ~Watch() { end(SIGKILL); }

    // Returns the exit code. With the signal 0, waits for the watch to end by itself.
    int end(int signal)
    {
        if (m_process.state() != QProcess::NotRunning && m_process.waitForStarted()) {
            ::kill(static_cast<pid_t>(m_process.processId()), signal);
            m_process.waitForFinished(patienceMs);
        }
        return m_process.exitStatus() == QProcess::NormalExit ? m_process.exitCode() : -1;
    }
    const QByteArray& output() { return m_output += m_process.readAllStandardOutput(); }
    const QByteArray& errors() { return m_errors += m_process.readAllStandardError(); }
    [[nodiscard]] bool says(const QByteArray& words)
    {
        return QTest::qWaitFor([&] { return errors().contains(words) || output().contains(words); },
                               patienceMs);
    }
    // Returns the complete lines of JSON since the last call.
    QList<QJsonObject> takeLines()
    {
        QByteArrayList lines = output().split('\n');
        m_output = lines.takeLast();
        QList<QJsonObject> objects;
        for (const QByteArray& line : std::as_const(lines))
            objects += QJsonDocument::fromJson(line).object();
        return objects;
    }

private:
    QProcess m_process;
    QByteArray m_output;
    QByteArray m_errors;
};

// Writers that each write a key, overwrite it, delete it, and go on to the next key.
class WatchedLoad : public QObject {
public:
    WatchedLoad(const QList<QUrl>& nodes, int writers)
    {
        for (int i = 0; i < writers; ++i) {
            QList<QUrl> order = nodes;
            std::rotate(order.begin(), order.begin() + i % order.size(), order.end());
            beginKey(new NodeClient(order, this));
            ++running;
        }
    }

    QSet<QString> acknowledged; // "key value", or "key deleted"
    bool isStopped = false;
    int running = 0;

private:
    void beginKey(NodeClient* client) { write(client, u"load/%1"_s.arg(++m_keys), 0, {}); }
    void write(NodeClient* client, const QString& name, int step, const QByteArray& context)
    {
        const QString value = step < 2 ? QString::number(step) : u"deleted"_s;
        const auto done = [=, this](const ClientResult<ClientValue>& written) {
            if (written)
                acknowledged += name + u' ' + value;
            if (isStopped)
                --running;
            else if (written && step < 2)
                write(client, name, step + 1, written->context);
            else
                beginKey(client);
        };
        ClientOptions options;
        options.sloppy = false; // a write that is superseded while it is only a hint reaches no log
        const Key key = *Key::fromBytes(name.toUtf8());
        if (step < 2)
            client->put(key, {.bytes = value.toUtf8()}, context, options, this, done);
        else
            client->remove(key, context, options, this, done);
    }

    int m_keys = 0;
};

const QStringList withLog{u"--change-log"_s, u"64M"_s};

} // namespace

class RingctlWatchTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aWatchThatIsKilledAgainAndAgainMissesNoAcknowledgedWrite();
    void aWatchPrintsEachWriteOnceAndFollowsANewMember();
    void aWatchSaysWhenItCannotWorkOrHasMissedWrites();
    void aWatchPausesBetweenGapsAndEndsWhenAnotherNodeAnswers();
    void aWatchOfAClosedClusterShowsWhatItsUserMayRead();
};

// With one replica of each key, no other node can make up for a change that the watch misses.
void RingctlWatchTest::aWatchThatIsKilledAgainAndAgainMissesNoAcknowledgedWrite()
{
    const int kills = std::max(qEnvironmentVariableIntValue("RINGMASTER_WATCH_KILLS"), 10);
    ChaosCluster cluster(3, withLog + QStringList{u"--replicas"_s, u"1"_s});
    QVERIFY(cluster.start());
    const QTemporaryDir folder;
    const QStringList arguments{u"--json"_s, u"--state"_s, folder.filePath(u"state"_s)};
    auto watch = std::make_unique<Watch>(cluster.url(0), arguments);
    QVERIFY2(watch->says("Watching 3 nodes"), watch->errors());

    WatchedLoad load(cluster.local().urls(), 4);
    QSet<QString> printed;
    qsizetype lines = 0;
    int badLines = 0; // gaps, and what is no JSON
    const auto collect = [&] {
        for (const QJsonObject& line : watch->takeLines()) {
            ++lines;
            badLines += line.contains("key"_L1) ? 0 : 1;
            printed += line["key"_L1].toString() + u' ' + line["value"_L1].toString(u"deleted"_s);
        }
        return printed.size();
    };
    QRandomGenerator random(testSeed());
    for (int kill = 0; kill < kills; ++kill) {
        // Some runs die before they have stored their tokens, most of them later.
        const qsizetype enough = collect() + 1 + random.bounded(1500);
        QVERIFY2(runUntil([&] { return collect() >= enough; }), watch->errors());
        if (kill % 10 == 3) {
            NodeProcess* victim = cluster.node(1 + kill / 10 % 2);
            ::kill(static_cast<pid_t>(victim->pid()), SIGKILL);
            QTRY_COMPARE(victim->pid(), 0);
            QVERIFY2(watch->says("Waiting for"), watch->errors());
            victim->start();
            QTRY_COMPARE(victim->state(), ProcessState::Serving);
        }
        QCOMPARE(watch->end(SIGKILL), -1);
        collect();
        watch = std::make_unique<Watch>(cluster.url(0), arguments);
    }
    load.isStopped = true;
    QTRY_COMPARE(load.running, 0);
    const auto missed = [&] { return collect(), load.acknowledged - printed; };
    QTRY_VERIFY2(missed().isEmpty(), qPrintable(missed().values().mid(0, 20).join(u", "_s)));
    QCOMPARE(badLines, 0);
    qInfo("%d kills, %lld acknowledged writes, %lld lines", kills, qint64(load.acknowledged.size()),
          qint64(lines));
}

void RingctlWatchTest::aWatchPrintsEachWriteOnceAndFollowsANewMember()
{
    ChaosCluster cluster(2, withLog + QStringList{u"--replicas"_s, u"2"_s});
    QVERIFY(cluster.start());
    const auto put = [&cluster](const QString& key) {
        return cluster.ctl({u"put"_s, key, u"milk"_s}).exitCode;
    };
    QCOMPARE(put(u"cart:early"_s), 0);
    const QTemporaryDir folder;
    const QStringList arguments{u"--prefix"_s, u"cart:"_s, u"--state"_s, folder.filePath(u"state"_s)};
    Watch watch(cluster.url(0), arguments);
    QVERIFY2(watch.says("Watching 2 nodes"), watch.errors());
    QCOMPARE(put(u"shop:1"_s), 0);
    QCOMPARE(put(u"cart:1"_s), 0);
    QCOMPARE(cluster.ctl({u"delete"_s, u"cart:1"_s}).exitCode, 0);
    QVERIFY(watch.says("delete  cart:1\n"));
    QCOMPARE(watch.output().count('\n'), 2);
    QVERIFY2(watch.output().contains("put     cart:1  milk\n"), watch.output());
    QCOMPARE(cluster.ctl({u"put"_s, u"cart:brief"_s, u"milk"_s, u"--ttl"_s, u"1s"_s}).exitCode, 0);
    QVERIFY2(watch.says("put     cart:brief  milk  (TTL 1s)\n") && watch.says("expire  cart:brief\n"),
             watch.output());

    QVERIFY(cluster.addNode() >= 0);
    const auto state = [&folder] {
        QFile file(folder.filePath(u"state"_s));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    };
    QTRY_VERIFY(state().contains('"' + cluster.name(2).toUtf8() + '"'));
    QCOMPARE(watch.end(SIGINT), 0);

    QCOMPARE(put(u"cart:2"_s), 0);
    Watch again(cluster.url(0), arguments);
    QVERIFY2(again.says("cart:2"), again.errors());
    Watch history(cluster.url(0), {u"--since"_s, u"oldest"_s, u"--node"_s, cluster.name(1)});
    QVERIFY2(history.says("cart:early") && history.says("Watching 1 node."), history.errors());

    const RingctlResult otherPrefix = cluster.ctl(QStringList{u"watch"_s} + arguments.sliced(2));
    QCOMPARE(otherPrefix.exitCode, 6);
    QCOMPARE(cluster.ctl({u"watch"_s, u"--node"_s, u"n9"_s}).exitCode, 2);
    QCOMPARE(cluster.ctl({u"watch"_s, u"--state"_s, folder.filePath(u"no/folder"_s)}).exitCode, 1);
}

void RingctlWatchTest::aWatchSaysWhenItCannotWorkOrHasMissedWrites()
{
    ChaosCluster plain(1, {u"--replicas"_s, u"1"_s});
    QVERIFY(plain.start());
    const RingctlResult off = plain.ctl({u"watch"_s});
    QCOMPARE(off.exitCode, 8);
    QVERIFY2(off.errors.contains("--change-log"), off.errors);
    const QTemporaryDir folder;
    const RingctlResult badSize =
        ringctl({u"cluster"_s, u"start"_s, u"--dir"_s, folder.path(), u"--change-log"_s, u"64"_s});
    QCOMPARE(badSize.exitCode, 2);

    ChaosCluster small(1, {u"--replicas"_s, u"1"_s, u"--change-log"_s, u"1M"_s});
    QVERIFY(small.start());
    const QStringList arguments{u"--json"_s, u"--state"_s, folder.filePath(u"state"_s)};
    QVERIFY(Watch(small.url(0), arguments).says("Watching 1 node."));
    for (const QString& key : {u"a"_s, u"b"_s})
        QCOMPARE(ringctl({u"put"_s, key, u"-"_s}, QByteArray(700'000, 'x'), small.url(0).toString()).exitCode,
                 0);
    Watch late(small.url(0), arguments);
    QVERIFY(late.says("Writes may be missing") && late.says(R"("error":"too_far_behind")"));
    QCOMPARE(small.ctl({u"put"_s, u"after"_s, u"v"_s}).exitCode, 0);
    QVERIFY(late.says(R"("key":"after")"));
}

void RingctlWatchTest::aWatchPausesBetweenGapsAndEndsWhenAnotherNodeAnswers()
{
    constexpr int gaps = 5;
    int polls = 0;
    QElapsedTimer sinceFirstPoll;
    const FakeNode balancer([&](const FakeRequest& request) {
        if (request.path != "/api/v1/changes")
            return FakeAnswer::json(403, {{u"error"_s, u"forbidden"_s}, {u"message"_s, u"No."_s}});
        if (++polls == 1)
            sinceFirstPoll.start();
        return FakeAnswer::json(410, {{u"error"_s, u"too_far_behind"_s},
                                      {u"message"_s, u"A gap."_s},
                                      {u"node"_s, polls <= gaps ? u"n1"_s : u"n2"_s},
                                      {u"token"_s, u"t"_s}});
    });
    const RingctlResult result = ringctl({u"watch"_s, u"--json"_s}, {}, balancer.url().toString());
    QCOMPARE(result.exitCode, 6);
    QVERIFY2(result.output.contains("first n1 has answered and then n2"), result.output);
    QCOMPARE(result.output.count("too_far_behind"), gaps);
    QVERIFY(sinceFirstPoll.elapsed() >= 500); // the pauses add up to 620 ms; a slow machine only adds to them
}

void RingctlWatchTest::aWatchOfAClosedClusterShowsWhatItsUserMayRead()
{
    const TestNetwork network;
    ClosedNodes nodes(network);
    QVERIFY(nodes.start(1, withLog) && nodes.start(2, withLog));
    const auto asRoot = [&nodes](const QString& line) { return nodes.asRoot(line.split(u' ')).exitCode; };
    QTRY_COMPARE(asRoot(u"put early v"_s), 0);
    const QUrl url(nodes.url());
    const QStringList trusting{u"--ca"_s, nodes.authority()};
    Watch all(url, trusting + QStringList{u"--cert"_s, nodes.file(u"root.crt"_s)});
    QVERIFY2(all.says("Watching 2 nodes"), all.errors());
    QCOMPARE(nodes.asStranger({u"watch"_s}).exitCode, 7);

    QCOMPARE(asRoot(u"user add shop --role none --no-password"_s), 0);
    QCOMPARE(asRoot(u"grant add shop cart: --role reader"_s), 0);
    const QByteArray token = nodes.asRoot({u"token"_s, u"create"_s, u"shop"_s}).output;
    qputenv("RINGCTL_TOKEN", token);
    const int withoutPrefix = nodes.asStranger({u"watch"_s}).exitCode;
    Watch granted(url, trusting + QStringList{u"--prefix"_s, u"cart:"_s});
    qunsetenv("RINGCTL_TOKEN");
    QCOMPARE(withoutPrefix, 8);
    QVERIFY2(granted.says("only the nodes in --url") && granted.says("Watching 1 node."), granted.errors());

    QCOMPARE(asRoot(u"put secret v"_s), 0);
    QCOMPARE(asRoot(u"put cart:1 milk"_s), 0);
    QVERIFY(all.says("cart:1  milk\n") && granted.says("cart:1  milk\n"));
    QCOMPARE(all.output().count('\n'), 2); // no user and no token
    QCOMPARE(granted.output().count('\n'), 1);
    QCOMPARE(asRoot(u"grant remove shop cart:"_s), 0);
    QCOMPARE(granted.end(0), 8);
    qputenv("RINGCTL_TOKEN", token);
    const RingctlResult withoutGrant = nodes.asStranger({u"watch"_s, u"--prefix"_s, u"cart:"_s});
    qunsetenv("RINGCTL_TOKEN");
    QVERIFY2(withoutGrant.errors.contains("shop has no grant to read these keys"), withoutGrant.errors);

    QCOMPARE(asRoot(u"grant add shop cart: --role reader"_s), 0);
    qputenv("RINGCTL_TOKEN", token);
    Watch removed(url, trusting + QStringList{u"--prefix"_s, u"cart:"_s});
    qunsetenv("RINGCTL_TOKEN");
    QVERIFY2(removed.says("Watching 1 node."), removed.errors());
    QCOMPARE(asRoot(u"user remove shop --yes"_s), 0);
    QCOMPARE(removed.end(0), 7);
}

QTEST_GUILESS_MAIN(RingctlWatchTest)
#include "ringctl_watch_test.moc"
