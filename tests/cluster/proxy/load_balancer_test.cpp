// SPDX-License-Identifier: GPL-3.0-or-later
// "ringctl proxy" with the real HAProxy and the real nginx. RINGMASTER_PROXY_REQUESTS raises the number of
// requests around each change of the members.
#include "nodecore/client/client_json.h"
#include "nodecore/client/event_stream.h"
#include "tests/cluster/closed_nodes.h"
#include "tests/cluster/proxy/load_balancer.h"
#include "tests/cluster/proxy/steady_clients.h"
#include "tests/support/patience.h"
#include "tests/unit/client/fake_node.h"

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

class OpenNodes {
public:
    // Starts n<number>; all but the first join n1.
    [[nodiscard]] bool start(int number, QStringList more = {})
    {
        const QString name = u"n%1"_s.arg(number);
        if (number > 1)
            more += {u"--join"_s, node(1).listening(u"peer"_s)};
        m_nodes[number] =
            std::make_unique<RingnodeProcess>(RingnodeProcess::alone(name, m_folder.filePath(name)) + more);
        return eventually([&] {
                   return node(number).log().contains(u" serving "_s) || !node(number).isRunning();
               }) &&
               node(number).isRunning();
    }
    RingnodeProcess& node(int number) { return *m_nodes.at(number); }
    QString address(int number) { return node(number).listening(u"http"_s); }
    QUrl url(int number) { return QUrl(u"http://"_s + address(number)); }

private:
    QTemporaryDir m_folder;
    std::map<int, std::unique_ptr<RingnodeProcess>> m_nodes;
};

const QStringList oneReplica{u"--replicas"_s, u"1"_s};
const NodeRequest healthRequest{"GET", "/health", {}, {}};

void addFormats()
{
    QTest::addColumn<QString>("format");
    QTest::newRow("haproxy") << u"haproxy"_s;
    QTest::newRow("nginx") << u"nginx"_s;
}

// Returns the status as text; "000" if there is no answer.
QByteArray curlStatus(const QStringList& arguments)
{
    return runProgram(u"curl"_s, QStringList{u"-s"_s, u"-w"_s, u"%{http_code}"_s} + arguments, {}, {})
        .output.right(3);
}

// Measures how the configuration and the clients fare after one change of the members.
class ChangeUnderLoad {
public:
    ChangeUnderLoad(const LoadBalancer& balancer, SteadyClients& clients)
        : m_balancer(balancer)
        , m_clients(clients)
    {}

    // Call this at the moment of the change. Also waits for the reload and `settled`, and then for further
    // requests.
    [[nodiscard]] bool follow(const char* change, const QString& address,
                              const std::function<bool()>& settled)
    {
        const bool wasListed = m_balancer.lists(address);
        QElapsedTimer clock;
        clock.start();
        if (!eventually([&] { return m_balancer.lists(address) != wasListed; }))
            return false;
        const qint64 followedMs = clock.elapsed();
        if (!eventually([this] { return m_balancer.isReloaded(); }))
            return false;
        const qint64 reloadedMs = clock.elapsed();
        if (!eventually(settled) || !runOn())
            return false;
        failures = m_clients.takeFailures();
        qInfo("%s: the file followed after %lld ms, the reload after %lld ms; %lld of %d requests failed",
              change, followedMs, reloadedMs, static_cast<qint64>(failures.size()),
              m_clients.requests() - m_counted);
        m_counted = m_clients.requests();
        for (const SteadyClients::Failure& each : failures.mid(0, 10))
            qInfo("  %s: %d %s", each.method.constData(), each.status, qPrintable(each.detail.left(200)));
        return true;
    }
    [[nodiscard]] bool runOn()
    {
        const int goal =
            m_clients.requests() + std::max(400, qEnvironmentVariableIntValue("RINGMASTER_PROXY_REQUESTS"));
        return eventually([&] { return m_clients.requests() >= goal; });
    }

    QList<SteadyClients::Failure> failures; // since the previous follow()

private:
    const LoadBalancer& m_balancer;
    SteadyClients& m_clients;
    int m_counted = 0;
};

// Two members that answer for their health and their list, and give one answer to all other requests.
struct ScriptedMembers {
    FakeNode::Handler handlerOf(const QString& name)
    {
        return [this, name](const FakeRequest& request) {
            if (request.path == "/health")
                return FakeAnswer::json(200, {{u"status"_s, u"ok"_s}, {u"node"_s, name}});
            if (request.path == "/api/v1/members")
                return FakeAnswer::json(200, fake::members(name, {fake::member(u"a"_s, a.address(), true),
                                                                  fake::member(u"b"_s, b.address(), true)}));
            bodies.append(request.body);
            return answer;
        };
    }

    FakeAnswer answer;
    QByteArrayList bodies; // of the other requests
    FakeNode a{handlerOf(u"a"_s)};
    FakeNode b{handlerOf(u"b"_s)};
};

} // namespace

class LoadBalancerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void followsAJoinALeaveAndAKillUnderLoad_data() { addFormats(); }
    void followsAJoinALeaveAndAKillUnderLoad()
    {
        QFETCH(QString, format);
        OpenNodes nodes;
        QVERIFY(nodes.start(1) && nodes.start(2) && nodes.start(3));
        LoadBalancer balancer(format, {u"--url"_s, nodes.address(1)});
        QVERIFY(eventually([&] { return !balancer.write() || balancer.lists(nodes.address(3)); }));
        QVERIFY(balancer.start());
        balancer.watch();
        QVERIFY(balancer.watcherSays("with n1, n2, n3."));
        SteadyClients clients(balancer.url());
        ChangeUnderLoad change(balancer, clients);
        QVERIFY(change.runOn());

        QVERIFY(nodes.start(4));
        QVERIFY(change.follow("n4 joined", nodes.address(4), [&] {
            return answerOf(balancer.url(), healthRequest).body.contains("\"n4\"");
        }));
        QCOMPARE(change.failures.size(), 0);

        // n1 is the only node that ringctl was told of.
        QCOMPARE(answerOf(nodes.url(1), {"POST", "/api/v1/cluster/leave", {}, {}}).status, 200);
        QVERIFY(change.follow("n1 began to leave", nodes.address(1), [&] {
            return answerOf(nodes.url(1), healthRequest).body.contains("\"LEFT\"");
        }));
        QCOMPARE(change.failures.size(), 0);
        nodes.node(1).signal(SIGTERM);

        // n2 is the node that ringctl asks for the members now.
        // A dying process still accepts connections. The clients send nothing until it has ended, so only the
        // request that each has under way can fail.
        nodes.node(2).signal(SIGKILL);
        QVERIFY(nodes.node(2).waitForEnd());
        QVERIFY(change.follow("n2 was killed", nodes.address(2), [] { return true; }));
        QVERIFY(change.failures.size() <= SteadyClients::count);
        for (const SteadyClients::Failure& failure : change.failures)
            QCOMPARE(failure.method, "PUT");
        QVERIFY(change.runOn());
        QCOMPARE(clients.takeFailures().size(), 0);
    }

    void repeatsReadsAndOnlyUnsentWrites_data() { addFormats(); }
    void repeatsReadsAndOnlyUnsentWrites()
    {
        QFETCH(QString, format);
        ScriptedMembers members;
        LoadBalancer balancer(format, {u"--url"_s, members.a.address()});
        QVERIFY(balancer.write() && balancer.start());
        const auto arrivals = [&](const QByteArray& method, const QByteArray& target) {
            // nginx avoids a node for a moment after a failed write; it then answers without asking one.
            members.bodies.clear();
            eventually([&] {
                answerOf(balancer.url(), {method, target, {}, method == "PUT" ? "value" : ""});
                return !members.bodies.isEmpty();
            });
            return members.bodies.size();
        };
        for (const FakeAnswer& answer : {FakeAnswer::json(503, {}), FakeAnswer::hangUp()}) {
            members.answer = answer;
            QVERIFY(arrivals("GET", "/api/v1/kv/k") > 1);
            QCOMPARE(arrivals("PUT", "/api/v1/kv/k"), 1);
            QCOMPARE(arrivals("DELETE", "/api/v1/kv/k"), 1);
            QCOMPARE(arrivals("GET", "/clear_cache"), 1);
        }

        members.answer = FakeAnswer::json(200, {});
        LoadBalancer fresh(format, {u"--url"_s, members.a.address()});
        QVERIFY(fresh.write() && fresh.start());
        members.a.die();
        members.bodies.clear();
        const QByteArrayList values{QByteArray(2'000'000, 'v'), "w", "x", "y"};
        for (const QByteArray& value : values)
            QCOMPARE(answerOf(fresh.url(), {"PUT", "/api/v1/kv/k", {}, value}).status, 200);
        QVERIFY(members.bodies == values);
    }

    void passesKeysValuesAndEventsUnchanged_data() { addFormats(); }
    void passesKeysValuesAndEventsUnchanged()
    {
        QFETCH(QString, format);
        OpenNodes nodes;
        QVERIFY(nodes.start(1, oneReplica + QStringList{u"--allow-host"_s, u"lb.test"_s}));
        LoadBalancer balancer(format, {u"--url"_s, nodes.address(1)});
        QVERIFY(balancer.write() && balancer.start());

        QByteArrayList keys{"a/b//c/",        "a/../b",    "..",
                            "a b+c%2F?d#e&f", "ä\xff\r\n", QByteArray(4096, '\x01')};
        if (format != "nginx"_L1) // which refuses these itself
            keys += {QByteArray("a\0b", 3), "../../../../a"};
        for (const QByteArray& key : keys) {
            const QByteArray target = "/api/v1/kv/" + pathSegment(key);
            QCOMPARE(answerOf(balancer.url(), {"PUT", target, {}, "v"}).status, 200);
            for (const QUrl& server : {balancer.url(), nodes.url(1)}) {
                const NodeAnswer read = answerOf(server, {"GET", target, {}, {}});
                QCOMPARE(read.status, 200);
                QVERIFY(isAbout(*objectFrom(read.body), key));
            }
        }

        const QByteArray large(1024 * 1024, 'v');
        const NodeRequest write{
            "PUT", "/api/v1/kv/large", {{"X-Padding", QByteArray(36 * 1024, 'c')}}, large};
        QCOMPARE(answerOf(balancer.url(), write).status, 200);
        QVERIFY(answerOf(balancer.url(), {"GET", write.target, {}, {}}).body.contains('"' + large + '"'));
        QVERIFY(answerOf(balancer.url(), {"PUT", write.target, {}, large + 'v'}).body.contains("too_large"));

        const auto fromPage = [&](const QString& host, const QString& origin) {
            return curlStatus({u"-XPUT"_s, u"-dv"_s, u"-HHost: "_s + host, u"-HOrigin: http://"_s + origin,
                               balancer.url().toString() + u"/api/v1/kv/page"_s});
        };
        QCOMPARE(fromPage(u"lb.test:81"_s, u"lb.test:81"_s), "200");
        QCOMPARE(fromPage(u"lb.test:81"_s, u"evil.test"_s), "403");
        QCOMPARE(fromPage(u"evil.test"_s, u"evil.test"_s), "403");

        EventStream stream;
        QSignalSpy events(&stream, &EventStream::eventReceived);
        stream.follow(balancer.url());
        QVERIFY(events.wait(patienceMs));
    }

    void keepsAClosedClusterClosed_data() { addFormats(); }
    void keepsAClosedClusterClosed()
    {
        QFETCH(QString, format);
        const TestNetwork loopback;
        ClosedNodes nodes(loopback);
        QVERIFY(nodes.start(1, oneReplica + QStringList{u"--trusted-proxy"_s, u"127.0.0.1"_s}));
        QVERIFY(nodes.addUser(u"ann"_s, u"reader"_s, "ann's password"));
        // The load balancer's certificate is of another authority.
        const ClosedNodes other(loopback);
        QCOMPARE(other.pki(u"issue"_s, {u"--node"_s, u"lb"_s}).exitCode, 0);
        const QString authority = other.file(u"cluster.crt"_s);
        QVERIFY(QFile::copy(nodes.authority(), authority));
        QCOMPARE(
            ringctlInShell(u"cd %1 && cat lb.crt lb.key >lb.pem && chmod -R a+rX ."_s.arg(other.file({})), {})
                .exitCode,
            0);
        const QStringList options{u"--url"_s,         nodes.url(),
                                  u"--ca"_s,          authority,
                                  u"--cert"_s,        nodes.file(u"root.crt"_s),
                                  u"--listen-cert"_s, other.file(u"lb.pem"_s)};
        for (const auto& [parts, why] : {std::pair(nodes.file(u"n1.crt"_s) + u' ' + nodes.file(u"n1.key"_s),
                                                   "the cluster's own authority"),
                                         {u"lb.crt"_s, "no private key"},
                                         {u"lb.crt root.key"_s, "does not belong"},
                                         {u"lb.key"_s, "no intact certificate"}}) {
            QCOMPARE(ringctlInShell(u"cd %1 && cat %2 >bad.pem"_s.arg(other.file({}), parts), {}).exitCode,
                     0);
            const RingctlResult refused = nodes.asRoot(
                {u"proxy"_s, u"--format"_s, format, u"--listen-cert"_s, other.file(u"bad.pem"_s)});
            QVERIFY2(refused.exitCode == 2 && refused.errors.contains(why), refused.errors);
        }
        LoadBalancer balancer(format, options);
        QVERIFY(balancer.write() && balancer.start());
        const auto signIn = [&other](const LoadBalancer& at, const QString& from, const QString& password) {
            return curlStatus({u"--cacert"_s, other.authority(), u"--interface"_s, from,
                               u"-HX-Forwarded-For: 127.0.0.8"_s,
                               password.isEmpty() ? u"-HAuthorization:"_s : u"-uann:"_s + password,
                               u"https://127.0.0.1:%1/api/v1/members"_s.arg(at.port())});
        };
        QCOMPARE(signIn(balancer, u"127.0.0.8"_s, {}), "401");
        QVERIFY(eventually([&] { return signIn(balancer, u"127.0.0.7"_s, u"a guess"_s) == "429"; }));
        QCOMPARE(signIn(balancer, u"127.0.0.8"_s, u"ann's password"_s), "200");

        // Even if a template of one's own presented the certificate of root:
        const QStringList asRoot{u"--cacert"_s,
                                 authority,
                                 u"--cert"_s,
                                 nodes.file(u"root.crt"_s),
                                 u"--key"_s,
                                 nodes.file(u"root.key"_s),
                                 nodes.url() + u"/api/v1/members"_s};
        QCOMPARE(curlStatus(asRoot), "200");
        QCOMPARE(curlStatus(asRoot + QStringList{u"-HX-Forwarded-For: 127.0.0.8"_s}), "401");

        LoadBalancer distrustful(format, options);
        QVERIFY(distrustful.write());
        QVERIFY(QFile::remove(authority) && QFile::copy(other.authority(), authority));
        QVERIFY(distrustful.start());
        QVERIFY(signIn(distrustful, u"127.0.0.8"_s, u"ann's password"_s).startsWith("50"));
    }

    void aNodeThatIsAboutToStopFailsItsHealthAndStillServes()
    {
        OpenNodes nodes;
        QVERIFY(nodes.start(1, oneReplica + QStringList{u"--drain-delay"_s, u"1m"_s}));
        nodes.node(1).signal(SIGTERM);
        QVERIFY(eventually([&] { return answerOf(nodes.url(1), healthRequest).status == 503; }));
        QCOMPARE(answerOf(nodes.url(1), {"PUT", "/api/v1/kv/k", {}, "v"}).status, 200);
    }

    void theLastGoodFileOutlivesTheCluster()
    {
        OpenNodes nodes;
        QVERIFY(nodes.start(1, oneReplica + QStringList{u"--drain-delay"_s, u"1s"_s}));
        LoadBalancer balancer(u"nginx"_s, {u"--url"_s, nodes.address(1)});
        balancer.watch(u"exit 3"_s);
        QVERIFY(balancer.watcherSays("exit code 3. ringctl keeps trying."));
        const QByteArray good = balancer.configuration();
        nodes.node(1).signal(SIGTERM);
        QVERIFY(balancer.watcherSays("No member serves. The file stays as it is."));
        QVERIFY(balancer.watcherSays("No node of the cluster answers"));
        QVERIFY(nodes.node(1).waitForEnd());
        QCOMPARE(nodes.node(1).exitCode(), 0);
        QCOMPARE(balancer.stopWatcher(), 0);
        QCOMPARE(balancer.watcherOutput().count("n1 is left out"), 1);
        QCOMPARE(
            ringctl({u"proxy"_s, u"--format=nginx"_s, u"--output"_s, balancer.file()}, {}, nodes.address(1))
                .exitCode,
            5);
        QVERIFY(balancer.lists(nodes.address(1)));
        QCOMPARE(balancer.configuration(), good);
    }

    void refusesOptionsThatMakeNoSense()
    {
        const std::pair<const char*, const char*> cases[] = {
            {"", "Give either"},
            {"--format apache", "haproxy or nginx"},
            {"--template -", "-:1:3: There is no variable"},
            {"--format nginx --watch", "need --output"},
            {"--format nginx --output /dev/null", "must name a file"},
            {"--format nginx --listen a;b:80", "numeric address"},
            {"--format nginx --listen 0.0.0.0:80", "--insecure"},
            {"--format nginx --url https://127.0.0.1:1", "--ca"}};
        for (const auto& [options, message] : cases) {
            const RingctlResult result = ringctl(
                (u"proxy "_s + QLatin1StringView(options)).split(u' ', Qt::SkipEmptyParts), "a {{b}}");
            QVERIFY2(result.exitCode == 2 && result.errors.contains(message), result.errors.constData());
        }
    }
};

QTEST_GUILESS_MAIN(LoadBalancerTest)
#include "load_balancer_test.moc"
