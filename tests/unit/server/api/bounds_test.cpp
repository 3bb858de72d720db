// SPDX-License-Identifier: GPL-3.0-or-later
// Every call of the API whose words go on to peers, with each word as long as it may be, and one longer: what
// is let in can be told to every peer, so no link is ever lost by what a client asks.
#include "nodecore/engine/membership/records/identity.h"
#include "nodecore/server/api/cursor.h"
#include "tests/support/hosted_node.h"
#include "tests/support/http_node_fixture.h"

#include <QJsonArray>

using namespace ringmaster;

namespace {

std::vector<Slot> everySixteenthSlot(int from)
{
    std::vector<Slot> tokens;
    for (int slot = from; slot < slotCount; slot += 16)
        tokens.push_back(Slot{static_cast<quint16>(slot)});
    return tokens;
}

QJsonArray numbers(const std::vector<Slot>& tokens)
{
    QJsonArray array;
    for (const Slot slot : tokens)
        array.append(slot.value);
    return array;
}

QByteArray json(const QJsonObject& object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

// As many changes as may be planned at once, with names as long as they may be, on all slots there are.
QByteArray largestPlan()
{
    constexpr int changes = 32;
    QJsonArray joins;
    for (int i = 0; i < changes; ++i) {
        std::vector<Slot> tokens;
        for (int slot = i; slot < slotCount; slot += changes)
            tokens.push_back(Slot{static_cast<quint16>(slot)});
        joins.append(
            QJsonObject{{QStringLiteral("kind"), QStringLiteral("join")},
                        {QStringLiteral("node"), QStringLiteral("%1").arg(i, 64, 10, QLatin1Char('0'))},
                        {QStringLiteral("zone"), QString(64, QLatin1Char('z'))},
                        {QStringLiteral("slots"), numbers(tokens)}});
    }
    return json({{QStringLiteral("changes"), joins}});
}

constexpr int mostTokens = Member::maxTokens;
static_assert(mostTokens == slotCount / 16);

} // namespace

class ApiBoundsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase() { m_nodes.clear(); }
    void whatIsLetInCanBeToldToPeers_data();
    void whatIsLetInCanBeToldToPeers();
    void aMemberMayMoveAllOfItsTokens();

private:
    bool isLinked() const
    {
        return std::all_of(m_nodes.begin(), m_nodes.end(),
                           [](const auto& node) { return node->host->linkCount() == 2; });
    }
    void verifyNoLinkWasLost()
    {
        for (const auto& node : m_nodes) {
            QVERIFY2(node->logged(QStringLiteral("invalid message")) == 0,
                     qPrintable(node->log.join(QLatin1Char('\n'))));
            QCOMPARE(node->logged(QStringLiteral("lost the link")), qsizetype{0});
        }
    }

    std::vector<std::unique_ptr<HostedNode>> m_nodes;
};

// Of two replicas, so that a node has to forward what it holds no replica of.
void ApiBoundsTest::initTestCase()
{
    QList<QString> join;
    for (const char* name : {"n1", "n2", "n3"}) {
        m_nodes.push_back(std::make_unique<HostedNode>(
            QString::fromLatin1(name), join, [&](NodeHostOptions& options, MemoryStore&) {
                options.node.replicas = 2;
                if (options.node.name == QStringLiteral("n3"))
                    options.node.tokenSlots = everySixteenthSlot(3);
            }));
        join = {m_nodes.front()->host->peerAddress()};
    }
    for (const auto& node : m_nodes)
        QTRY_VERIFY(node->node().status().ring().nodes().size() == 3 && node->node().status().isServing());
    QTRY_VERIFY(isLinked());
}

void ApiBoundsTest::whatIsLetInCanBeToldToPeers_data()
{
    QTest::addColumn<QByteArray>("request"); // method and path
    QTest::addColumn<QByteArray>("fields");
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<int>("status");
    const auto row = [](const char* name, const QByteArray& request, int status, const QByteArray& body = {},
                        const QByteArray& fields = {}) {
        QTest::newRow(name) << request << fields << body << status;
    };
    const QByteArray kv = "/api/v1/kv/";
    const QByteArray longKey(Key::maxBytes, 'k');
    const QByteArray cursor = encodeCursor({Slot{0}, *Key::fromBytes(longKey)});
    row("prefix", "GET /api/v1/keys?limit=1000&prefix=" + longKey, 200);
    row("prefix, one over", "GET /api/v1/keys?prefix=k" + longKey, 413);
    row("prefix, far over", "GET /api/v1/keys?prefix=" + longKey.repeated(10), 413);
    row("cursor", "GET /api/v1/keys?cursor=" + cursor, 200);
    row("limit, one over", "GET /api/v1/keys?limit=1001", 400);
    row("read", "GET " + kv + longKey + "?r=2&pr=2&timeout_ms=60000&trace=true", 404);
    row("read, key one over", "GET " + kv + longKey + 'k', 413);
    row("read, quorum one over", "GET " + kv + "k?r=3", 400);
    row("placement", "GET /api/v1/placement/" + longKey, 200);
    row("placement, one over", "GET /api/v1/placement/k" + longKey, 413);
    // Some of these keys have no replica at the node that is asked.
    for (const char* last : {"1", "2", "3", "4", "5", "6"}) {
        const QByteArray path =
            "PUT " + kv + longKey.chopped(1) + last + "?w=2&pw=2&timeout_ms=60000&trace=true";
        row(QByteArray("write ").append(last), path, 200, QByteArray(1024 * 1024, 'v'),
            "Idempotency-Key: " + QByteArray(64, *last) + "\r\n");
    }
    row("write, id one over", "PUT " + kv + 'k', 400, "v",
        "Idempotency-Key: " + QByteArray(65, 'i') + "\r\n");
    row("write, value one over", "PUT " + kv + 'k', 413, QByteArray(1024 * 1024 + 1, 'v'));
    row("plan", "POST /api/v1/cluster/plan", 200, largestPlan());
}

void ApiBoundsTest::whatIsLetInCanBeToldToPeers()
{
    QFETCH(QByteArray, request);
    QFETCH(QByteArray, fields);
    QFETCH(QByteArray, body);
    QFETCH(int, status);
    const qsizetype space = request.indexOf(' ');
    HttpApiClient client(m_nodes.front()->httpPort());
    client.ask(request.first(space), request.sliced(space + 1), body, {}, fields);
    QVERIFY2(client.last.status == status, client.last.body.left(500));
    verifyNoLinkWasLost();
}

// Its record then has the most tokens that count, and as many to move to.
void ApiBoundsTest::aMemberMayMoveAllOfItsTokens()
{
    HttpApiClient client(m_nodes.back()->httpPort());
    std::vector<Slot> tokens = everySixteenthSlot(9);
    client.ask("POST", "/api/v1/cluster/move", json({{QStringLiteral("slots"), numbers(tokens)}}));
    QVERIFY2(client.last.status == 200, client.last.body);
    const NodeId mover = m_nodes.back()->node().id();
    const auto hasMoved = [&](const auto& node) {
        return node->node().status().ring().ownerOf(tokens.front()) == mover &&
               !node->node().status().rings().isChanging();
    };
    QTRY_VERIFY(std::all_of(m_nodes.begin(), m_nodes.end(), hasMoved));
    verifyNoLinkWasLost();
    // What is remembered of it can be read when a node starts again.
    QVERIFY(recall(m_nodes.front()->store));
    tokens.push_back(Slot{0});
    client.ask("POST", "/api/v1/cluster/move", json({{QStringLiteral("slots"), numbers(tokens)}}));
    QCOMPARE(client.last.status, 400);
}

QTEST_GUILESS_MAIN(ApiBoundsTest)
#include "bounds_test.moc"
