// SPDX-License-Identifier: GPL-3.0-or-later
// The pure parts of service discovery: the value of --discover, entries, answers, and the verdict.
#include "nodecore/server/discovery/discovery_options.h"
#include "nodecore/server/discovery/registries/answers.h"
#include "nodecore/server/discovery/verdict.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using Step = DiscoveryVerdict::Step;

namespace {

const QString ours = u"0000000a"_s;
const QString theirs = u"0000000b"_s;

RegistryEntry entryOf(const QString& name, const QString& origin = {})
{
    return {u"shop"_s, name, name + u":7101"_s, name + u":8101"_s, origin};
}

// Of the node n2, which has listened for a TTL.
DiscoveryView viewOf(const QString& origin = {})
{
    return {.self = entryOf(u"n2"_s, origin), .ownMark = "mine", .hasListened = true};
}

// Also lists n2.
Listing listingOf(std::vector<RegistryEntry> entries, std::optional<QByteArray> mark = {})
{
    entries.push_back(entryOf(u"n2"_s));
    return {std::move(entries), 0, std::move(mark), {}};
}

Listing addressesOf(const QStringList& addresses)
{
    return {{}, 0, {}, addresses};
}

QByteArray etcdPair(const QByteArray& key, const QByteArray& value)
{
    return "{\"key\":\"" + key.toBase64() + "\",\"value\":\"" + value.toBase64() + "\"}";
}

QByteArray etcdRange(const QByteArrayList& pairs)
{
    return R"({"header":{"revision":"7"},"kvs":[)" + pairs.join(',') + "]}";
}

QByteArray consulInstance(const QString& name, const QByteArray& status)
{
    return "{\"Service\":{\"Meta\":{\"ringmaster\":\"" + entryOf(name).encoded().replace('"', "\\\"") +
           "\"}},\"Checks\":[{\"Status\":\"passing\"},{\"Status\":\"" + status + "\"}]}";
}

} // namespace

class DiscoveryRulesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void sourcesAreParsed_data()
    {
        QTest::addColumn<QString>("expected"); // kind, servers and path; empty: refused
        const auto row = [](const char* text, const char* expected = "") {
            QTest::newRow(text) << QString::fromLatin1(expected);
        };
        row("static:a:1,[::1]:2,a:1", "static a:1,[::1]:2 ");
        row("dns:nodes.example.org:7101", "dns nodes.example.org:7101 ");
        row("etcd:http://a:2379", "etcd http://a:2379 ");
        row("etcd:http://a", "etcd http://a ");
        row("etcd:http://a/", "etcd http://a ");
        row("etcd:https://a:1,https://b:2/x/y.z/", "etcd https://a:1,https://b:2 /x/y.z");
        row("consul:http://[::1]:8500/dynamo", "consul http://[::1]:8500 /dynamo");
        row("zookeeper:a:1,b:2/shop", "zookeeper a:1,b:2 /shop");
        row("zookeeper:a:1 b:2, c:3/shop", "zookeeper a:1,b:2,c:3 /shop");
        row("zookeeper:", "zookeeper 127.0.0.1:2181 ");
        row("zookeeper:/shop", "zookeeper 127.0.0.1:2181 /shop");
        for (const char* bad :
             {"eureka:a:1", "static:", "static:a", "static:a:0", "static:,", "etcd:", "static:a:1/x",
              "dns:a:1,b:1", "etcd:a:2379", "etcd:ftp://a", "etcd:http://a/../b", "etcd:http://a/x?y",
              "etcd:http://me:hunter2@a", "consul:http://a,http://b", "consul:http://a/x/y", "zookeeper:a"})
            row(bad);
    }
    void sourcesAreParsed()
    {
        QFETCH(QString, expected);
        const auto source = RegistrySource::parse(QString::fromLatin1(QTest::currentDataTag()));
        QCOMPARE(source.has_value(), !expected.isEmpty());
        if (!source) {
            QVERIFY(!source.error().message.contains(u"hunter2"));
            return;
        }
        const QStringList servers = source->addresses + QUrl::toStringList(source->servers);
        QCOMPARE(source->kindName() + u' ' + servers.join(u',') + u' ' + source->path, expected);
    }

    void zookeeperWithoutHostsUsesTheEnvironment()
    {
        QCOMPARE(RegistrySource::parse(u"zookeeper"_s, u"a:1,b:2"_s)->addresses,
                 QStringList({u"a:1"_s, u"b:2"_s}));
        QCOMPARE(RegistrySource::parse(u"zookeeper:c:3"_s, u"a:1"_s)->addresses, QStringList{u"c:3"_s});
        QVERIFY(RegistrySource::parse(u"zookeeper:"_s, u"a"_s).error().message.contains(u"ZOOKEEPER_HOSTS"));
    }

    void onlyValidEntriesAreRead()
    {
        const RegistryEntry entry = entryOf(u"n1"_s, ours);
        QVERIFY(RegistryEntry::decode(entry.encoded()) == entry);
        QVERIFY(RegistryEntry::decode(entry.encoded().replace("{", R"({"later":1,)")) == entry);
        for (const auto& [good, bad] : {std::pair{"7101", "0"},
                                        {"8101", "x"},
                                        {"\"n1\"", "\"n 1\""},
                                        {"shop", ""},
                                        {"0000000a", "a"},
                                        {"origin", "other"},
                                        {"}", ""}})
            QVERIFY2(!RegistryEntry::decode(entry.encoded().replace(good, bad)), good);
    }

    void etcdRangesAreRead()
    {
        const QByteArray node = etcdPair("/f/nodes/n1", entryOf(u"n1"_s).encoded());
        const auto listing =
            etcd::parseRange(etcdRange({node, etcdPair("/f/nodes/x", "?"), etcdPair("/f/founder", "m"),
                                        etcdPair("/f/note", "")}),
                             "/f/");
        QVERIFY(listing->entries == std::vector{entryOf(u"n1"_s)});
        QCOMPARE(listing->unreadable, 1);
        QVERIFY(listing->founderMark == "m");
        QCOMPARE(etcd::parseRange(R"({"header":{"revision":"1"}})", "/f/")->size(), 0);
        QVERIFY(!etcd::parseRange(etcdRange({node}), "/g/"));
        QCOMPARE(etcd::parseRange(etcdRange(QByteArrayList(3000, node)), "/f/").error().code,
                 ErrorCode::TooLarge);
    }

    void consulInstancesWithACriticalCheckAreNotListed()
    {
        const QByteArrayList instances{consulInstance(u"n1"_s, "passing"), consulInstance(u"n2"_s, "warning"),
                                       consulInstance(u"n3"_s, "critical"), R"({"Service":{},"Checks":[]})"};
        const auto listing = consul::parseHealth('[' + instances.join(',') + ']');
        QVERIFY(listing->entries == std::vector({entryOf(u"n1"_s), entryOf(u"n2"_s)}));
        QCOMPARE(listing->unreadable, 1);
    }

    // An empty listing would let a new node found a cluster.
    void nonsenseIsNeverAnEmptyListing()
    {
        for (const char* body : {"", "{}", "null", "<html>", "[1]", "[{}]", R"({"kvs":[]})"}) {
            QVERIFY2(!etcd::parseRange(body, "/f/") && !etcd::parseGrant(body) &&
                         !etcd::parseKeepAlive(body) && !etcd::parseToken(body),
                     body);
            QVERIFY2(!consul::parseHealth(body) && !consul::parseKeys(body, u"f/"_s), body);
        }
    }

    void aNewNodeListensThenClaimsAndFoundsOnlyWithItsOwnMark()
    {
        DiscoveryView view = viewOf();
        const std::vector others{entryOf(u"n1"_s)};
        QCOMPARE(judgeListing(listingOf(others), view).step, Step::Claim);
        QCOMPARE(judgeListing(listingOf(others, "mine"), view).step, Step::Found);
        QCOMPARE(judgeListing(listingOf(others, "n1"), view).step, Step::Wait);
        QCOMPARE(judgeListing(listingOf(others, ""), view).step, Step::Wait);
        view.hasListened = false;
        QCOMPARE(judgeListing(listingOf(others), view).step, Step::Listen);
    }

    void foundingNeedsTheExpectedNodes()
    {
        DiscoveryView view = viewOf();
        for (const auto& [expected, step] : {std::pair{0, Step::Wait}, {2, Step::Claim}, {3, Step::Wait}}) {
            view.expected = expected;
            QCOMPARE(judgeListing(listingOf({entryOf(u"n1"_s), entryOf(u"n1"_s)}), view).step, step);
        }
    }

    void aRegistryThatOmitsTheOwnEntryAllowsNoFounding()
    {
        QCOMPARE(judgeListing({}, viewOf()).step, Step::Wait);
    }

    void aNewNodeDialsTheMembersEvenIfItHoldsTheMark()
    {
        const auto verdict =
            judgeListing(listingOf({entryOf(u"n1"_s, ours), entryOf(u"n3"_s)}, "mine"), viewOf());
        QCOMPARE(verdict.step, Step::Wait);
        QCOMPARE(verdict.seeds, QStringList{u"n1:7101"_s});
    }

    void aNewNodeDoesNotBridgeTwoClusters()
    {
        const auto verdict =
            judgeListing(listingOf({entryOf(u"n1"_s, ours), entryOf(u"n3"_s, theirs)}), viewOf());
        QCOMPARE(verdict.step, Step::Wait);
        QVERIFY(verdict.seeds.isEmpty());
        QCOMPARE(verdict.ignored, 2);
    }

    void onlyEntriesOfAnotherClusterAreNoObstacleToFounding()
    {
        Listing listing = listingOf({entryOf(u"n1"_s, theirs)});
        listing.entries.front().cluster = u"bank"_s;
        QCOMPARE(judgeListing(listing, viewOf()).step, Step::Claim);
        QCOMPARE(judgeListing(listing, viewOf()).complaint, u"1 of another cluster"_s);
        listing.unreadable = 1;
        QCOMPARE(judgeListing(listing, viewOf()).step, Step::Wait);

        listing = listingOf({entryOf(u"n1"_s, ours)});
        listing.entries.front().peerAddress = u"n2:7101"_s;
        QCOMPARE(judgeListing(listing, viewOf()).step, Step::Wait);
        QCOMPARE(judgeListing(listing, viewOf()).complaint, u"1 with this node's address and another name"_s);
    }

    void aMemberDialsOnlyUnreachableMembersOfItsOwnCluster()
    {
        DiscoveryView view = viewOf(ours);
        view.peers = {{u"up"_s, true}, {u"down"_s, false}, {u"namesake"_s, false}};
        const auto verdict =
            judgeListing(listingOf({entryOf(u"up"_s, ours), entryOf(u"down"_s, ours),
                                    entryOf(u"namesake"_s, theirs), entryOf(u"unknown"_s, ours)}),
                         view);
        QCOMPARE(verdict.step, Step::Stay);
        QCOMPARE(verdict.seeds, QStringList{u"down:7101"_s});
        QCOMPARE(verdict.ignored, 1);
    }

    void seedsAreBounded()
    {
        Listing listing;
        for (int i = 0; i < Listing::maxEntries; ++i)
            listing.entries.push_back(entryOf(u"m%1"_s.arg(i), ours));
        QCOMPARE(judgeListing(listing, viewOf()).seeds.size(), DiscoveryVerdict::maxSeeds);
    }

    void withAddressesTheFirstNameFoundsOnceAllHaveAnswered()
    {
        const QStringList all{u"n2:7101"_s, u"n3:7101"_s};
        DiscoveryView view = viewOf();
        view.answering = all.first(1);
        QCOMPARE(judgeListing(addressesOf(all), view).step, Step::Wait);
        QCOMPARE(judgeListing(addressesOf(all), view).seeds, all.last(1));
        QCOMPARE(judgeListing(addressesOf({}), view).step, Step::Wait);
        view.answering = all;
        view.peers = {{u"n3"_s, true, true}, {u"a-standby"_s, true, false}};
        QCOMPARE(judgeListing(addressesOf(all), view).step, Step::Found);
        view.peers.push_back({u"n1"_s, false, true});
        QCOMPARE(judgeListing(addressesOf(all), view).waitsFor, u"n1 to found the cluster"_s);
    }

    void aMemberDialsListedAddressesOnlyWhileItMissesAMember()
    {
        const Listing listing = addressesOf({u"x:1"_s});
        DiscoveryView view = viewOf(ours);
        view.peers = {{u"n1"_s, true}};
        QVERIFY(judgeListing(listing, view).seeds.isEmpty());
        view.peers.front().isReachable = false;
        QCOMPARE(judgeListing(listing, view).seeds, *listing.addresses);
    }
};

QTEST_GUILESS_MAIN(DiscoveryRulesTest)
#include "rules_test.moc"
