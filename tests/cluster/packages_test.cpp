// SPDX-License-Identifier: GPL-3.0-or-later
// Real processes and real input: imports the machine's package list and kills a node; nothing may be lost.
#include "nodecore/admin/bulk/import_feed.h"
#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/client/availability.h"
#include "nodecore/client/node_client.h"
#include "nodecore/client/survey/live_survey.h"
#include "tests/cluster/ringctl_runner.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <QElapsedTimer>
#include <QMap>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <csignal>

using namespace ringmaster;

namespace {

// Three nodes on free ports. The processes always end with the test.
class Cluster {
public:
    Cluster()
    {
        LocalClusterSpec spec;
        spec.folder = m_folder.filePath(QStringLiteral("cluster"));
        spec.basePort = 0;
        spec.peerBasePort = 0;
        spec.program = programPath("ringnode");
        auto opened = LocalCluster::open(spec);
        if (opened)
            m_cluster = std::move(*opened);
    }
    ~Cluster()
    {
        for (NodeProcess* node : m_cluster ? m_cluster->nodes() : QList<NodeProcess*>()) {
            if (node->pid() > 0)
                ::kill(static_cast<pid_t>(node->pid()), SIGKILL);
        }
    }

    bool start()
    {
        if (!m_cluster)
            return false;
        QSignalSpy serving(m_cluster.get(), &LocalCluster::allServing);
        QSignalSpy failed(m_cluster.get(), &LocalCluster::startFailed);
        m_cluster->startAll();
        const bool decided =
            QTest::qWaitFor([&] { return !serving.isEmpty() || !failed.isEmpty(); }, patienceMs);
        if (!failed.isEmpty())
            qWarning("%s", qPrintable(failed.first().first().toString()));
        return decided && !serving.isEmpty();
    }
    NodeProcess* node(int i) const { return m_cluster->nodes().at(i); }
    QString url(int i) const { return m_cluster->urls().at(i).toString(); }
    std::unique_ptr<NodeClient> client(int i) const
    {
        return std::make_unique<NodeClient>(QList<QUrl>{m_cluster->urls().at(i)});
    }

private:
    QTemporaryDir m_folder;
    std::unique_ptr<LocalCluster> m_cluster;
};

using Versions = QMap<QByteArray, QByteArray>;

// For repeated keys the last line counts, as in an import: a package may be installed for two architectures.
Versions versionsIn(const QByteArray& tsv)
{
    Versions versions;
    RecordReader reader({.format = RecordFormat::Tsv});
    reader.feed(tsv);
    reader.end();
    while (auto record = reader.next()) {
        if (*record)
            versions.insert((*record)->key, (*record)->values.first());
    }
    return versions;
}

QByteArray installedPackages()
{
    QProcess dpkg;
    dpkg.start(QStringLiteral("dpkg-query"),
               {QStringLiteral("-W"), QStringLiteral("-f"), QStringLiteral("${Package}\\t${Version}\\n")});
    dpkg.waitForFinished();
    return dpkg.readAllStandardOutput();
}

Versions readBack(const QString& url)
{
    const RingctlResult exported =
        ringctl({QStringLiteral("--url"), url, QStringLiteral("export"), QStringLiteral("-"),
                 QStringLiteral("--format"), QStringLiteral("tsv")});
    if (exported.exitCode != 0)
        qWarning("%s", exported.errors.constData());
    return versionsIn(exported.output);
}

// Lists the differing keys, for the failure message.
void compare(const Versions& found, const Versions& expected)
{
    QByteArrayList wrong;
    for (auto it = expected.begin(); it != expected.end(); ++it) {
        if (found.value(it.key()) != it.value())
            wrong.append(it.key() + "=" + found.value(it.key()));
    }
    QVERIFY2(wrong.isEmpty(),
             (QByteArray::number(wrong.size()) + " wrong: " + wrong.mid(0, 10).join(' ')).constData());
    QCOMPARE(found.size(), expected.size());
}

ClientResult<ClientValue> waitFor(const std::function<void(QObject*, ClientCallback<ClientValue>)>& call)
{
    QObject context;
    std::optional<ClientResult<ClientValue>> result;
    call(&context, [&](ClientResult<ClientValue> answer) { result = std::move(answer); });
    if (!QTest::qWaitFor([&] { return result.has_value(); }, patienceMs))
        return std::unexpected(ClientError{});
    return *result;
}

QByteArrayList sorted(const QList<ClientSibling>& siblings)
{
    QByteArrayList values;
    for (const ClientSibling& sibling : siblings)
        values.append(sibling.value);
    std::sort(values.begin(), values.end());
    return values;
}

} // namespace

class PackagesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyPackageOutlivesANode();
    void anImportDuringWhichANodeDiesStoresEachValueOnce();
    void concurrentWritesAreSiblingsOnEveryNodeUntilOneHasSeenBoth();
    void aViewLeavesAFrozenNode();
};

void PackagesTest::everyPackageOutlivesANode()
{
    const QByteArray packages = installedPackages();
    Versions expected = versionsIn(packages);
    QVERIFY2(expected.size() > 10, "dpkg-query lists no packages");
    Cluster cluster;
    QVERIFY(cluster.start());

    const RingctlResult imported =
        ringctl({QStringLiteral("import"), QStringLiteral("-")}, packages, cluster.url(0));
    QVERIFY2(imported.exitCode == 0, imported.errors.constData());
    qInfo("%s", imported.output.trimmed().constData());

    cluster.node(2)->kill();
    QTRY_COMPARE(cluster.node(2)->state(), ProcessState::Died);
    compare(readBack(cluster.url(1)), expected);

    QByteArray more;
    for (int i = 0; i < 50; ++i)
        more += "while-n3-was-down-" + QByteArray::number(i) + '\t' + QByteArray::number(i) + '\n';
    const RingctlResult goesOn =
        ringctl({QStringLiteral("import"), QStringLiteral("-")}, more, cluster.url(0));
    QVERIFY2(goesOn.exitCode == 0, goesOn.errors.constData());
    expected.insert(versionsIn(more));

    cluster.node(2)->start();
    QTRY_COMPARE(cluster.node(2)->state(), ProcessState::Serving);
    compare(readBack(cluster.url(2)), expected);
}

void PackagesTest::anImportDuringWhichANodeDiesStoresEachValueOnce()
{
    constexpr int keyCount = 20000;
    Cluster cluster;
    QVERIFY(cluster.start());
    const QList<QUrl> nodes{cluster.url(0), cluster.url(1), cluster.url(2)};
    Retries retries;
    ImportFeed feed(nodes, {}, retries, {.format = RecordFormat::Tsv});
    QSignalSpy finished(&feed, &ImportFeed::finished);
    QSignalSpy failed(&feed, &ImportFeed::recordFailed);
    QByteArray lines;
    for (int i = 0; i < keyCount; ++i)
        lines += "key-" + QByteArray::number(i) + "\tvalue-" + QByteArray::number(i) + '\n';
    feed.take(lines);
    feed.end();
    QTRY_VERIFY(feed.importer().written() > keyCount / 4);
    ::kill(static_cast<pid_t>(cluster.node(1)->pid()), SIGKILL);
    QTRY_COMPARE(cluster.node(1)->state(), ProcessState::Died);
    QVERIFY2(finished.isEmpty(), "the import ended before the node");
    cluster.node(1)->start();
    QTRY_VERIFY_WITH_TIMEOUT(!finished.isEmpty(), 3 * patienceMs);
    QCOMPARE(failed.size(), 0);
    QCOMPARE(feed.importer().written(), keyCount);
    QCOMPARE(feed.importer().uncertain(), 0);

    QTRY_COMPARE(cluster.node(1)->state(), ProcessState::Serving);
    ClientOptions fromAll;
    fromAll.quorum = 3;
    KeyBatcher reader(nodes, fromAll, {});
    int answered = 0;
    QByteArrayList wrong;
    for (int i = 0; i < keyCount; ++i) {
        const QByteArray number = QByteArray::number(i);
        reader.get(*Key::fromBytes("key-" + number), [&, number](const ClientResult<ClientValue>& value) {
            ++answered;
            if (!value || sorted(value->siblings) != QByteArrayList{"value-" + number})
                wrong += number + (value ? ": " + sorted(value->siblings).join(' ') : ": no answer");
        });
    }
    QTRY_COMPARE(answered, keyCount);
    QVERIFY2(wrong.isEmpty(),
             (QByteArray::number(wrong.size()) + " wrong: " + wrong.mid(0, 10).join(", ")).constData());
}

void PackagesTest::concurrentWritesAreSiblingsOnEveryNodeUntilOneHasSeenBoth()
{
    Cluster cluster;
    QVERIFY(cluster.start());
    const Key key = *Key::fromBytes("color");
    const auto put = [&](int node, const QByteArray& value, const QByteArray& ringContext) {
        const auto client = cluster.client(node);
        return waitFor([&](QObject* context, auto done) {
            client->put(key, {.bytes = value}, ringContext, {}, context, done);
        });
    };
    const auto get = [&](int node) {
        const auto client = cluster.client(node);
        return waitFor([&](QObject* context, auto done) { client->get(key, {}, context, done); });
    };

    QVERIFY(put(0, "red", {}));
    QVERIFY(put(1, "blue", {}));
    QByteArray seen;
    for (int node = 0; node < 3; ++node) {
        const auto read = get(node);
        QVERIFY(read);
        QCOMPARE(sorted(read->siblings), (QByteArrayList{"blue", "red"}));
        seen = read->context;
    }
    QVERIFY(put(2, "purple", seen));
    for (int node = 0; node < 3; ++node) {
        const auto read = get(node);
        QVERIFY(read);
        QCOMPARE(sorted(read->siblings), QByteArrayList{"purple"});
    }
}

void PackagesTest::aViewLeavesAFrozenNode()
{
    Cluster cluster;
    QVERIFY(cluster.start());
    LiveSurvey view({QUrl(cluster.url(0))});
    QSignalSpy events(&view, &LiveSurvey::eventReceived);
    view.start();
    QTRY_COMPARE(view.snapshot().answeredBy, QStringLiteral("n1"));
    QTRY_VERIFY(events.size() > 2);
    QTRY_COMPARE(view.snapshot().members.size(), 3);
    QTRY_COMPARE(availabilityOf(view.snapshot()).level, Availability::Level::Full);

    ::kill(static_cast<pid_t>(cluster.node(0)->pid()), SIGSTOP);
    QElapsedTimer clock;
    clock.start();
    QTRY_VERIFY(view.snapshot().answeredBy != QStringLiteral("n1"));
    qInfo("left the frozen node after %lld ms", clock.elapsed());
    QTRY_VERIFY(!view.snapshot().members.first().reachable);
    QTRY_COMPARE(availabilityOf(view.snapshot()).level, Availability::Level::Fragile);
    ::kill(static_cast<pid_t>(cluster.node(0)->pid()), SIGCONT);
    QTRY_COMPARE(availabilityOf(view.snapshot()).level, Availability::Level::Full);
}

QTEST_GUILESS_MAIN(PackagesTest)
#include "packages_test.moc"
