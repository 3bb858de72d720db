// SPDX-License-Identifier: GPL-3.0-or-later
// ringnode --discover with real processes: real etcd and ZooKeeper, a stub of Consul, and a real Consul where
// `consul` is on PATH or RINGMASTER_CONSUL names it.
#include "app/ringnode/options/node_options.h"
#include "nodecore/server/discovery/registry.h"
#include "tests/cluster/asker.h"
#include "tests/cluster/discovery/test_registries.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/support/test_pki.h"

#include <map>

using namespace ringmaster;

// Unlike QTRY_COMPARE, does not evaluate `actual` again once it was equal.
#define EVENTUALLY(actual, expected)                                                                         \
    do {                                                                                                     \
        auto seen = (actual);                                                                                \
        QTRY_COMPARE(seen == (expected) ? seen : (seen = (actual)), expected);                               \
    } while (false)
// Runs one part of a longer test, and ends the test if that part fails.
#define PART(call)                                                                                           \
    call;                                                                                                    \
    if (QTest::currentTestFailed())                                                                          \
    return

namespace {

const QStringList three{u"n1"_s, u"n2"_s, u"n3"_s};
const QString registryDown = u"cannot be used"_s;

// Nodes of the cluster "shop" that know nothing but their registry.
class Shop {
public:
    explicit Shop(const QString& source, const QByteArray& secret = {})
        : m_source(source)
    {
        setSecret(secret);
    }
    ~Shop()
    {
        for (auto& [name, process] : m_nodes) {
            if (QTest::currentTestFailed())
                std::fputs(qPrintable(process->log()), stderr);
        }
    }

    void setSecret(const QByteArray& secret) { m_secret = secret; }
    // options: without dashes; they replace the defaults.
    RingnodeProcess& start(const QString& name, const QMap<QString, QString>& options = {})
    {
        const QString anyPort = u"127.0.0.1:0"_s;
        QMap<QString, QString> all{{u"name"_s, name},         {u"data"_s, m_folder.filePath(name)},
                                   {u"http"_s, anyPort},      {u"peer"_s, anyPort},
                                   {u"avro"_s, anyPort},      {u"cluster"_s, u"shop"_s},
                                   {u"discover"_s, m_source}, {u"discover-ttl"_s, u"3s"_s}};
        if (!m_secret.isEmpty())
            all[u"discover-secret"_s] = writtenTo(m_folder.filePath(name + u".secret"_s), m_secret + '\n');
        all.insert(options);
        QStringList arguments;
        for (const auto& [option, value] : all.asKeyValueRange())
            arguments += u"--%1=%2"_s.arg(option, value);
        m_nodes.erase(name);
        return *(m_nodes[name] = std::make_unique<RingnodeProcess>(arguments));
    }
    RingnodeProcess& operator[](const QString& name) { return *m_nodes.at(name); }

    QByteArray get(const QString& name, const QByteArray& path)
    {
        HttpRawClient client((*this)[name].listening(u"http"_s).section(u':', -1).toUShort());
        return client.ask("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").body;
    }
    QJsonValue discoveryStat(const QString& name, const char* field)
    {
        return QJsonDocument::fromJson(get(name, "/api/v1/stats"))[u"discovery"][QLatin1StringView(field)];
    }
    // The READY members as this node sees them, separated by spaces.
    QString ring(const QString& name)
    {
        QStringList names;
        for (const QJsonValue member :
             QJsonDocument::fromJson(get(name, "/api/v1/members"))[u"members"].toArray()) {
            if (member[u"state"] == u"READY"_s)
                names += member[u"name"].toString();
        }
        return names.join(u' ');
    }
    QStringList logging(const QString& words)
    {
        QStringList names;
        for (auto& [name, process] : m_nodes) {
            if (process->log().contains(words))
                names += name;
        }
        return names;
    }
    QStringList founders() { return logging(u"this node founds the cluster"_s); }
    QString addresses(const QString& field)
    {
        QStringList all;
        for (auto& [name, process] : m_nodes)
            all += process->listening(field);
        all.sort();
        return all.join(u' ');
    }
    Asker asker(const QString& name)
    {
        return Asker(QUrl(u"http://"_s + (*this)[name].listening(u"http"_s)));
    }

private:
    QString m_source;
    QByteArray m_secret;
    QTemporaryDir m_folder;
    std::map<QString, std::unique_ptr<RingnodeProcess>> m_nodes;
};

// Returns null, with a reason, if this machine cannot run the registry.
std::unique_ptr<TestRegistry> registryNamed(QByteArrayView name, const char*& whyNot)
{
    if (name == "etcd")
        return std::make_unique<RealEtcd>();
    if (name == "consul stub")
        return std::make_unique<StubbedConsul>();
    if (name == "consul") {
        whyNot = "no real Consul: it is not on PATH, and RINGMASTER_CONSUL is not set";
        return RealConsul::program().isEmpty() ? nullptr : std::make_unique<RealConsul>();
    }
    whyNot = "built without libzookeeper-mt-dev";
    return checkIsBuiltIn(RegistrySource::Kind::ZooKeeper) ? std::make_unique<RealZooKeeper>() : nullptr;
}

void formOneCluster(Shop& shop)
{
    for (const QString& name : three) {
        EVENTUALLY(shop.logging(u" serving "_s).contains(name), true);
        EVENTUALLY(shop.ring(name), u"n1 n2 n3"_s);
    }
    QCOMPARE(shop.founders().size(), 1);
}

void startBeforeTheRegistry(Shop& shop, TestRegistry& registry)
{
    for (const QString& name : three)
        shop.start(name);
    EVENTUALLY(shop.logging(registryDown), three);
    QCOMPARE(shop.discoveryStat(u"n1"_s, "waits_for").toString(), u"the registry"_s);
    registry.startEmpty();
    PART(formOneCluster(shop));
    EVENTUALLY(registry.names(), u"n1 n2 n3"_s);
}

void showWhatOtherProgramsRead(Shop& shop, TestRegistry& registry)
{
    if (const auto* zookeeper = dynamic_cast<RealZooKeeper*>(&registry)) {
        EVENTUALLY(zookeeper->ephemeralsIn("/bitacora/servers/"), shop.addresses(u"http"_s));
        EVENTUALLY(zookeeper->ephemeralsIn("/bitacora/sockets/"), shop.addresses(u"avro"_s));
        const QString avro = shop[u"n1"_s].listening(u"avro"_s);
        QVERIFY(zookeeper->readByJavaClient(u"/bitacora/sockets/"_s + avro).contains(avro));
    }
    if (const auto* consul = dynamic_cast<AnyConsul*>(&registry)) {
        const auto ring = [consul] {
            const QString value = consul->get("kv/dynamo/shop/ring").at(0)[u"Value"].toString();
            return QJsonDocument::fromJson(QByteArray::fromBase64(value.toLatin1()))[u"members"].toArray();
        };
        EVENTUALLY(ring(), QJsonArray::fromStringList(three));
        const QJsonValue service = consul->get("health/service/dynamo").at(0)[u"Service"];
        const QString address = u"%1:%2"_s.arg(service[u"Address"].toString()).arg(service[u"Port"].toInt());
        QVERIFY(shop.addresses(u"http"_s).split(u' ').contains(address));
    }
}

void ignoreFalseEntries(Shop& shop, TestRegistry& registry)
{
    const QString peer = shop[u"n1"_s].listening(u"peer"_s);
    const DiscoveryOptions options{.source = *RegistrySource::parse(registry.source()),
                                   .ttl = std::chrono::minutes(10),
                                   .secret = registry.secret()};
    std::vector<std::unique_ptr<Registry>> liars;
    for (const RegistryEntry& entry :
         {RegistryEntry{u"shop"_s, u"x1"_s, u"?"_s, u"a:1"_s, {}},
          RegistryEntry{u"shop"_s, u"x2"_s, peer, u"a:2"_s, {}},
          RegistryEntry{u"bank"_s, u"x3"_s, u"a:1"_s, u"a:3"_s, {}},
          RegistryEntry{u"shop"_s, u"x4"_s, u"a:1"_s, u"a:4"_s, u"00000000"_s}}) {
        liars.push_back(makeRegistry(options, {u"shop"_s, entry.name, {}, {}, {}}));
        liars.back()->watch([] {});
        liars.back()->renew({entry}, [](const auto&) {});
    }
    const QString complaint = u"1 unreadable, 1 with this node's address and another name, 1 of another "
                              u"cluster, 1 of a separately founded cluster with the same name"_s;
    EVENTUALLY(shop.discoveryStat(u"n1"_s, "ignored_because").toString(), complaint);
    QVERIFY(shop[u"n1"_s].waitForLog(complaint));
    QVERIFY(shop.get(u"n1"_s, "/metrics").contains("\nringmaster_discovery_ignored 4\n"));
    QCOMPARE(shop.ring(u"n1"_s), u"n1 n2 n3"_s);
}

void serveWithoutTheRegistry(Shop& shop, TestRegistry& registry)
{
    registry.stop();
    for (const QString& name : three)
        EVENTUALLY(shop.discoveryStat(name, "up").toBool(true), false);
    EVENTUALLY(shop.asker(u"n1"_s).put("cart", "milk").result.has_value(), true);
    QCOMPARE(shop.ring(u"n2"_s), u"n1 n2 n3"_s);
}

// The members are paused, so that n4 is the first to see the empty registry. With its long TTL it renews
// nothing during the test: only its watch can tell it of the members, and only leaving removes its entry.
void joinThroughAnEmptiedRegistry(Shop& shop, TestRegistry& registry)
{
    for (const QString& name : three)
        shop[name].signal(SIGSTOP);
    registry.startEmpty();
    shop.start(u"n4"_s, {{u"discover-ttl"_s, u"10m"_s}, {u"drain-delay"_s, u"1m"_s}});
    EVENTUALLY(shop.logging(u") answers"_s).contains(u"n4"_s), true); // the registry has started
    const bool waits = shop[u"n4"_s].waitForLog(u"waits for members to appear"_s);
    QVERIFY2(waits, qPrintable(shop[u"n4"_s].log()));
    for (const QString& name : three)
        shop[name].signal(SIGCONT);
    EVENTUALLY(shop.ring(u"n4"_s), u"n1 n2 n3 n4"_s);
    EVENTUALLY(registry.names(), u"n1 n2 n3 n4"_s);
    QCOMPARE(shop.founders().size(), 1);
    EVENTUALLY(shop.asker(u"n4"_s).get("cart").result.has_value(), true);
}

// n4 leaves the registry while it still serves, so that clients can stop using it in time.
void dropOut(Shop& shop, TestRegistry& registry)
{
    shop[u"n3"_s].signal(SIGKILL);
    shop[u"n4"_s].signal(SIGTERM);
    EVENTUALLY(registry.names(), u"n1 n2"_s);
    QCOMPARE(shop.ring(u"n4"_s), u"n1 n2 n3 n4"_s);
    shop[u"n4"_s].signal(SIGKILL);
    EVENTUALLY(shop.discoveryStat(u"n1"_s, "listed").toInt(), 2);
    QCOMPARE(shop.ring(u"n1"_s), u"n1 n2 n3 n4"_s);
}

// The members have restored the founder mark, so a new node waits. They return on other ports.
void restartAllMembers(Shop& shop)
{
    for (const QString& name : three.first(2))
        shop[name].signal(SIGTERM);
    EVENTUALLY(shop[u"n1"_s].isRunning() || shop[u"n2"_s].isRunning(), false);
    QVERIFY(shop.start(u"n5"_s).waitForLog(u"the cluster was founded already"_s));
    shop[u"n5"_s].signal(SIGKILL);
    shop.start(u"n1"_s);
    QVERIFY(shop.start(u"n2"_s).waitForLog(u"linked with n1"_s));
}

Result<cli::NodeCommand> parsedOptions(const QString& options, const QString& fileContent = {})
{
    return cli::parseNodeCommand((u"--name n1 --data d "_s + options).split(u' '), {},
                                 [&](const QString&) { return fileContent; });
}

} // namespace

class RegistriesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void nodesFindEachOtherThroughTheRegistryAlone_data()
    {
        QTest::addColumn<bool>("unused");
        for (const char* name : {"etcd", "zookeeper", "consul stub", "consul"})
            QTest::newRow(name) << true;
    }
    void nodesFindEachOtherThroughTheRegistryAlone()
    {
        const char* whyNot = "";
        const auto registry = registryNamed(QTest::currentDataTag(), whyNot);
        if (!registry)
            QSKIP(whyNot);
        Shop shop(registry->source(), registry->secret());
        PART(startBeforeTheRegistry(shop, *registry));
        PART(showWhatOtherProgramsRead(shop, *registry));
        PART(ignoreFalseEntries(shop, *registry));
        PART(serveWithoutTheRegistry(shop, *registry));
        PART(joinThroughAnEmptiedRegistry(shop, *registry));
        PART(dropOut(shop, *registry));
        QCOMPARE(shop.logging(u"hunter2"_s) + shop.logging(u"ZOO_"_s), QStringList());
        restartAllMembers(shop);
    }

    void aStaticListFoundsOnceEveryAddressAnswers()
    {
        const std::array<FreePort, 3> ports;
        Shop shop(
            u"static:%1,%2,localhost:%3"_s.arg(ports[0].address(), ports[1].address(), ports[2].text()));
        const auto start = [&](int i) -> auto&
        {
            return shop.start(three[i], {{u"peer"_s, ports[i].address()}});
        };
        start(1);
        QVERIFY(start(0).waitForLog(u"localhost:%1 has none"_s.arg(ports[2].text())));
        start(2);
        PART(formOneCluster(shop));
        QCOMPARE(shop.founders(), three.first(1));
        QVERIFY(shop.start(u"a0"_s).waitUntilServing());
        QCOMPARE(shop.ring(u"a0"_s), u"a0 n1 n2 n3"_s);
    }

    void withDnsThreeNodesFoundOneCluster()
    {
        const FreePort port;
        Shop shop(u"dns:localhost:"_s + port.text());
        QVERIFY(shop.start(u"n3"_s, {{u"peer"_s, port.address()}}).waitForLog(u"or for 3 new nodes"_s));
        shop.start(u"n2"_s);
        shop.start(u"n1"_s);
        formOneCluster(shop);
    }

    void aLyingRegistryIsReportedAndNotBelieved()
    {
        StubbedConsul consul;
        consul.startEmpty();
        consul.stub->lieAboutHealth("[]");
        Shop shop(consul.source(), consul.secret());
        QVERIFY(shop.start(u"n1"_s).waitForLog(u"waits for the registry to list this node"_s));
        const QByteArray crowd = '[' + QByteArrayList(5000, R"({"Service":{},"Checks":[]})").join(',') + ']';
        // On a slow machine, a request may have timed out before the first lie.
        std::optional<qsizetype> reports;
        for (const auto& [body, problem] :
             {std::pair{"<html>"_ba, u"its answer is not a list of services"_s},
              std::pair{crowd, u"it lists more than 512 nodes"_s},
              std::pair{QByteArray(3 << 20, ' '), u"its answer has more than 2 MiB"_s}}) {
            consul.stub->lieAboutHealth(body);
            EVENTUALLY(shop.discoveryStat(u"n1"_s, "problem").toString(), problem);
            QVERIFY(shop[u"n1"_s].waitForLog(registryDown));
            reports = reports.value_or(shop[u"n1"_s].log().count(registryDown));
        }
        QCOMPARE(shop.ring(u"n1"_s), QString());
        QCOMPARE(shop[u"n1"_s].log().count(registryDown), *reports);
    }

    void aNodeWithoutADrainDelayAlsoRemovesItsEntry()
    {
        RealEtcd etcd;
        etcd.startEmpty();
        Shop shop(etcd.source());
        QVERIFY(shop.start(u"n1"_s, {{u"discover-ttl"_s, u"10m"_s}}).waitForLog(u"(etcd) answers"_s));
        QCOMPARE(etcd.names(), u"n1"_s);
        shop[u"n1"_s].signal(SIGTERM);
        EVENTUALLY(etcd.names(), QString());
    }

    void aSilentRegistryDoesNotKeepANodeFromStopping()
    {
        QTcpServer silent;
        QVERIFY(silent.listen(QHostAddress::LocalHost));
        const QString address = u"127.0.0.1:%1"_s.arg(silent.serverPort());
        Shop shop(u"etcd:http://"_s + address);
        shop.start(u"n1"_s);
        const bool hasZooKeeper = checkIsBuiltIn(RegistrySource::Kind::ZooKeeper).has_value();
        shop.start(u"n2"_s, {{u"discover"_s, (hasZooKeeper ? u"zookeeper:"_s : u"etcd:http://"_s) + address},
                             {u"discover-ttl"_s, u"10m"_s}});
        QVERIFY(shop[u"n1"_s].waitForLog(u"no answer in time"_s));
        QVERIFY(shop[u"n2"_s].waitForLog(u" listening "_s));
        shop[u"n2"_s].signal(SIGTERM);
        QVERIFY(shop[u"n2"_s].waitForEnd());
        QCOMPARE(shop[u"n2"_s].exitCode(), 0);
        QVERIFY(!shop[u"n2"_s].log().contains(u"still wait for an answer"));
    }

    void etcdIsVerifiedAndGetsTheNodesCertificate()
    {
        const TestPki pki;
        RealEtcd etcd(pki.node(u"etcd"_s));
        etcd.startEmpty();
        const FreePort deadServer;
        Shop shop(u"etcd:https://%1,%2"_s.arg(deadServer.address(), etcd.url()));
        const QString certificate = pki.user(u"n1"_s).certificate;
        shop.start(u"n1"_s, {{u"discover-ca"_s, pki.authorityFile()}, {u"discover-cert"_s, certificate}});
        QVERIFY(shop[u"n1"_s].waitForLog(u"the registry (etcd) answers"_s));
        shop.start(u"n2"_s, {{u"discover"_s, etcd.source()}, {u"discover-cert"_s, certificate}});
        QVERIFY(shop[u"n2"_s].waitForLog(u"SSL handshake failed"_s));
    }

    void etcdGetsThePassword()
    {
        RealEtcd etcd;
        etcd.startEmpty();
        EVENTUALLY(etcd.post("auth/user/add", R"({"name":"root","password":"hunter2"})").contains(u"header"),
                   true);
        etcd.post("auth/user/grant", R"({"user":"root","role":"root"})");
        QVERIFY(etcd.post("auth/enable", "{}").contains(u"header"));
        Shop shop(etcd.source(), "root:hunter2");
        QVERIFY(shop.start(u"n1"_s).waitForLog(u"the registry (etcd) answers"_s));
        shop.setSecret("root:hunter3");
        QVERIFY(shop.start(u"n2"_s).waitForLog(u"invalid user ID or password"_s));
        QCOMPARE(shop.logging(u"hunter"_s), QStringList());
    }

    void optionsThatPresumeAClusterForbidFounding()
    {
        for (const QString& option : {u"--standby"_s, u"--replace n2"_s, u"--join a:1"_s})
            QCOMPARE(
                parsedOptions(u"--discover static:a:1 "_s + option).value().options.host.discovery->expected,
                0);
    }

    void unfitOptionsAreRefused()
    {
        for (const auto& [options, why] :
             {std::pair{"--discover-ttl 5s", "no effect without --discover"},
              {"--discover etcd:http://a --discover-ttl 1s", "--discover-ttl"},
              {"--discover etcd:http://a --discover-secret f", "needs https://"},
              {"--discover etcd:https://a --discover-secret f", "USER:PASSWORD"},
              {"--discover dns:a:1 --discover-secret f", "no effect with dns:"},
              {"--discover consul:http://a --discover-ca f", "no effect without a registry at https://"}}) {
            const auto parsed = parsedOptions(QString::fromLatin1(options), u"hunter2"_s);
            QVERIFY2(!parsed && parsed.error().message.contains(QLatin1StringView(why)), options);
            QVERIFY(!parsed.error().message.contains(u"hunter2"));
        }
    }
};

QTEST_GUILESS_MAIN(RegistriesTest)
#include "registries_test.moc"
