// SPDX-License-Identifier: GPL-3.0-or-later
// The window on real nodes in two zones: the primaries that it shows are those that the cluster uses.
#include "tests/support/hosted_node.h"
#include "tests/support/patience.h"
#include "ui/session/remote_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/inspector/key_pane.h"
#include "ui/widgets/inspector/placement_table.h"
#include "ui/widgets/ring/ring_widget.h"

#include <QTest>

using namespace ringmaster;

class ZonesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();
    void theWindowShowsThePrimariesThatTheClusterAnswers();

private:
    QStringList primariesByCluster(const Key& key);
    QStringList primariesInInspector() const;
    QStringList primariesOnRing() const;

    std::vector<std::unique_ptr<HostedNode>> m_nodes;
    std::unique_ptr<RemoteSource> m_source;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<MainWindow> m_window;
    std::unique_ptr<NodeClient> m_client;
};

void ZonesTest::initTestCase()
{
    QList<QString> join;
    for (const char* name : {"n1", "n2", "n3", "n4"}) {
        m_nodes.push_back(std::make_unique<HostedNode>(
            QString::fromLatin1(name), join, [&](NodeHostOptions& options, MemoryStore&) {
                options.node.replicas = 2;
                options.node.readQuorum = options.node.writeQuorum = 1;
                options.node.tokens = 16;
                options.node.zone = m_nodes.size() < 3 ? QStringLiteral("east") : QStringLiteral("west");
            }));
        join = {m_nodes.front()->host->peerAddress()};
    }
    const QUrl url(QStringLiteral("http://127.0.0.1:%1").arg(m_nodes.front()->httpPort()));
    m_client = std::make_unique<NodeClient>(QList<QUrl>{url});
    m_source = std::make_unique<RemoteSource>(url);
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_window = std::make_unique<MainWindow>(*m_source, *m_theme);
    m_window->show();
    for (const auto& node : m_nodes)
        QTRY_COMPARE_WITH_TIMEOUT(node->node().status().ring().nodes().size(), size_t{4}, patienceMs);
    const QString digest = m_nodes.front()->node().status().ring().digest();
    QTRY_COMPARE_WITH_TIMEOUT(m_window->session().facts().snapshot.ringDigest, digest, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(m_window->session().facts().ring.hashRing().nodes().size(), size_t{4},
                              patienceMs);
}

void ZonesTest::cleanupTestCase()
{
    m_window.reset();
    m_source.reset();
    m_client.reset();
    m_nodes.clear();
}

QStringList ZonesTest::primariesByCluster(const Key& key)
{
    std::optional<ClientResult<ClientPlacement>> answer;
    QObject call;
    m_client->placement(key, &call, [&](const ClientResult<ClientPlacement>& result) { answer = result; });
    QStringList names;
    if (!QTest::qWaitFor([&] { return answer.has_value(); }, patienceMs) || !*answer)
        return names;
    for (const ClientPlacement::Replica& replica : (*answer)->replicas) {
        if (replica.role == ReplicaRole::Primary)
            names.append(replica.node);
    }
    return names;
}

// What is known by the ring alone, before the cluster has answered about the key.
QStringList ZonesTest::primariesInInspector() const
{
    QStringList names;
    const QAbstractItemModel* rows = m_window->findChild<KeyPane*>()->findChild<PlacementTable*>()->model();
    for (int row = 0; row < rows->rowCount(); ++row)
        names.append(rows->index(row, PlacementModel::Node).data().toString());
    return names;
}

QStringList ZonesTest::primariesOnRing() const
{
    QStringList names;
    const auto* ring = m_window->findChild<RingWidget*>(QStringLiteral("livePicture"));
    for (const int member : ring->picture().ring.primaries(slotOf(ring->marks().key->position)))
        names.append(ring->picture().members.at(member).name);
    return names;
}

void ZonesTest::theWindowShowsThePrimariesThatTheClusterAnswers()
{
    for (int i = 0; i < 50; ++i) {
        const Key key = *Key::fromBytes("cart:" + QByteArray::number(i));
        m_window->session().select(key);
        const QStringList inInspector = primariesInInspector();
        const QStringList onRing = primariesOnRing();
        const QStringList expected = primariesByCluster(key);
        QCOMPARE(expected.size(), 2);
        QCOMPARE(expected.count(QStringLiteral("n4")), 1); // alone in its zone
        QCOMPARE(onRing, expected);
        QCOMPARE(inInspector, expected);
    }
}

QTEST_MAIN(ZonesTest)
#include "zones_test.moc"
