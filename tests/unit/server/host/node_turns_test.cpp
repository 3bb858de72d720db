// SPDX-License-Identifier: GPL-3.0-or-later
// Nothing that a client asks for holds a node's thread for long: its peers would take it for dead. Every call
// at its largest, on a large ring, while a watchdog measures how much processor time the node's thread spends
// in one turn of its event loop: unlike the time on the wall, that does not grow where other programs want
// the processor too. The ceiling is far above what the calls take, with sanitizers as well, and far below
// what it is there to find.
#include "nodecore/engine/membership/records/identity.h"
#include "tests/support/hosted_node.h"
#include "tests/support/http_node_fixture.h"

#include <QElapsedTimer>
#include <QJsonArray>
#include <QThread>

#include <atomic>
#include <ctime>
#include <future>

using namespace ringmaster;

namespace {

constexpr int members = 100;
constexpr int tokensEach = 64;
constexpr qint64 ceilingMs = 500;

// n1 and many others, which are not there.
void rememberLargeRing(MemoryStore& store)
{
    MemberTable table;
    for (int i = 1; i <= members; ++i) {
        Member member;
        member.name = QStringLiteral("n%1").arg(i);
        member.id = nodeIdFor(member.name, 0);
        member.actor = ActorId{static_cast<quint64>(i)};
        member.state = MemberState::Ready;
        member.peerAddress = member.httpAddress = QStringLiteral("127.0.0.1:1");
        for (int token = 0; token < tokensEach; ++token)
            member.tokens.push_back(Slot{static_cast<quint16>((token * members + i) * 10)});
        member.version = 1;
        table.merge(member);
    }
    WriteBatch batch;
    rememberIdentity(batch, {QStringLiteral("test"), QStringLiteral("n1"), Partitioner::Md5, 0}, ActorId{1});
    rememberMembers(batch, table);
    store.write(std::move(batch), [](const Result<void>&) {});
}

// Of the thread that calls it.
qint64 processorNs()
{
    timespec time{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return qint64{time.tv_sec} * 1'000'000'000 + time.tv_nsec;
}

// A node on a thread of its own, and its pulse.
class WatchedNode final : public QObject {
public:
    // Of the members that fill() remembers.
    explicit WatchedNode(const std::function<void(MemoryStore&)>& fill)
    {
        moveToThread(&m_thread);
        m_thread.start();
        runThere([&] {
            m_node = std::make_unique<HostedNode>(QStringLiteral("n1"), QList<QString>(),
                                                  [&](NodeHostOptions& options, MemoryStore& store) {
                                                      options.node.readQuorum = options.node.writeQuorum = 1;
                                                      options.faultInjection = true;
                                                      fill(store);
                                                  });
            m_port = m_node->httpPort();
            m_lastBeatNs = processorNs();
            m_pulse = std::make_unique<QTimer>();
            m_pulse->setTimerType(Qt::PreciseTimer);
            connect(m_pulse.get(), &QTimer::timeout, m_pulse.get(), [this] {
                const qint64 now = processorNs();
                m_longestNs = std::max<qint64>(m_longestNs, now - std::exchange(m_lastBeatNs, now));
            });
            m_pulse->start(1);
        });
    }
    ~WatchedNode() override
    {
        runThere([this] {
            m_pulse.reset();
            m_node.reset();
        });
        m_thread.quit();
        m_thread.wait();
    }

    quint16 port() const { return m_port; }
    // The most that the thread worked between two beats since the last call, in milliseconds.
    qint64 longestTurn()
    {
        runThere([] {});
        return m_longestNs.exchange(0) / 1'000'000;
    }

private:
    void runThere(const std::function<void()>& what)
    {
        // Not Qt::BlockingQueuedConnection, whose wait the thread sanitizer does not see.
        std::promise<void> done;
        QMetaObject::invokeMethod(
            this,
            [&] {
                what();
                done.set_value();
            },
            Qt::QueuedConnection);
        done.get_future().wait();
    }

    QThread m_thread;
    std::unique_ptr<HostedNode> m_node;
    std::unique_ptr<QTimer> m_pulse;
    qint64 m_lastBeatNs = 0;
    std::atomic<qint64> m_longestNs = 0;
    quint16 m_port = 0;
};

QByteArray planOf(const QJsonArray& changes)
{
    return QJsonDocument(QJsonObject{{QStringLiteral("changes"), changes}}).toJson();
}

// It takes half a minute.
QByteArray largestPlan()
{
    QJsonArray joins;
    for (int i = 0; i < 32; ++i)
        joins.append(QJsonObject{{QStringLiteral("kind"), QStringLiteral("join")},
                                 {QStringLiteral("node"), QStringLiteral("new%1").arg(i)},
                                 {QStringLiteral("tokens"), 1024}});
    return planOf(joins);
}

} // namespace

class NodeTurnsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noCallHoldsTheNodesThread()
    {
        WatchedNode node(rememberLargeRing);
        HttpApiClient client(node.port());
        const auto ask = [&](const QByteArray& method, const QByteArray& path, const QByteArray& body) {
            node.longestTurn();
            QElapsedTimer time;
            time.start();
            client.ask(method, path, body);
            const qint64 took = time.elapsed();
            const qint64 longest = node.longestTurn();
            const QByteArray name = method + ' ' + path.first(std::min<qsizetype>(path.size(), 40));
            qInfo("%s: %d after %lld ms, longest turn %lld ms", name.constData(), client.last.status,
                  static_cast<long long>(took), static_cast<long long>(longest));
            QVERIFY2(client.last.status != 0, name);
            QVERIFY2(longest < ceilingMs, name);
        };
        ask("POST", "/api/v1/cluster/plan",
            planOf({QJsonObject{{QStringLiteral("kind"), QStringLiteral("join")},
                                {QStringLiteral("node"), QStringLiteral("new")}}}));
        // It answers while it plans, and is not done by the end of this test.
        HttpRawClient planner(node.port());
        const QByteArray plan = largestPlan();
        planner.send("POST /api/v1/cluster/plan HTTP/1.1\r\nHost: localhost\r\nContent-Length: " +
                     QByteArray::number(plan.size()) + "\r\n\r\n" + plan);

        const QByteArray key(Key::maxBytes, 'k');
        const QByteArray slots = R"({"slots": [1, 2]})";
        const std::vector<std::array<QByteArray, 3>> calls{
            {"GET", "/health", {}},
            {"GET", "/api/v1/ring", {}},
            {"GET", "/api/v1/members", {}},
            {"GET", "/api/v1/stats", {}},
            {"GET", "/api/v1/keys?limit=1000&prefix=" + key, {}},
            {"GET", "/api/v1/conflicts?limit=1000", {}},
            {"GET", "/api/v1/placement/" + key, {}},
            {"GET", "/api/v1/traces?limit=1000", {}},
            {"GET", "/api/v1/hints", {}},
            {"GET", "/api/v1/cluster/progress", {}},
            {"GET", "/api/v1/faults", {}},
            {"PUT", "/api/v1/kv/" + key, QByteArray(1024 * 1024, 'v')},
            {"GET", "/api/v1/kv/" + key, {}},
            {"POST", "/api/v1/repair", {}},
            {"POST", "/api/v1/scrub", {}},
            {"POST", "/api/v1/cluster/remove", R"({"node": "n2", "force": true})"},
            {"POST", "/api/v1/cluster/cancel", {}},
            {"POST", "/api/v1/cluster/join", slots},
            {"POST", "/api/v1/cluster/move", slots},
            {"POST", "/api/v1/cluster/leave", {}},
        };
        for (const auto& [method, path, body] : calls)
            ask(method, path, body);
    }

    void manyReadsOfALargeKeyAreSpreadOverTurns()
    {
        WatchedNode node([](MemoryStore&) {});
        HttpApiClient writer(node.port());
        const auto isServing = [&] {
            writer.get("/health");
            return writer.last.status == 200;
        };
        QTRY_VERIFY(isServing());
        for (int sibling = 0; sibling < 7; ++sibling) {
            writer.ask("PUT", "/api/v1/kv/large", QByteArray(1024 * 1024, 'v'));
            QVERIFY2(writer.last.status == 200, writer.last.body);
        }
        std::vector<std::unique_ptr<HttpRawClient>> readers;
        for (int i = 0; i < 50; ++i)
            readers.push_back(std::make_unique<HttpRawClient>(node.port()));
        node.longestTurn();
        for (const auto& reader : readers)
            reader->send("GET /api/v1/kv/large?timeout_ms=60000 HTTP/1.1\r\nHost: localhost\r\n\r\n");
        for (const auto& reader : readers)
            QCOMPARE(reader->next().status, 200);
        const qint64 longest = node.longestTurn();
        qInfo("longest turn %lld ms", static_cast<long long>(longest));
        QVERIFY(longest < ceilingMs);
    }
};

QTEST_GUILESS_MAIN(NodeTurnsTest)
#include "node_turns_test.moc"
