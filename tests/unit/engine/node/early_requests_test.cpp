// SPDX-License-Identifier: GPL-3.0-or-later
// Requests that a peer forwards to a node that has just restarted, and has no other link yet.
#include "nodecore/engine/node/early_requests.h"
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <algorithm>
#include <chrono>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr int young = 5;

class YoungCluster : public VirtualCluster {
public:
    YoungCluster()
        : VirtualCluster(sixNodes())
    {}

    // Restarts the young node, which then has a link only with node 0.
    [[nodiscard]] bool begin()
    {
        if (!startAll())
            return false;
        runFor(3s);
        stop(young);
        runFor(300ms);
        for (int other = 1; other < young; ++other) {
            network().cut(address(young), address(other));
            network().cut(address(other), address(young));
        }
        start(young);
        return runUntil([this] {
            return std::ranges::all_of(node(0).status().members().members, &MemberView::reachable);
        });
    }

    // Through node 0, creates a new key whose first primary is the young node. Node 0 is no primary.
    void beginCreating(const QByteArray& prefix, const QByteArray& value = "v", RequestOptions options = {})
    {
        node(0).requests().put({.key = nextKey(prefix),
                                .content = value,
                                .context = {},
                                .options = options,
                                .precondition = Precondition::Absent},
                               [this](const RequestResult<PutResponse>& result) {
                                   if (result)
                                       coordinators.push_back(result->quorum.coordinator);
                                   else
                                       failures.push_back(result.error().error.code);
                               });
        touched(0);
    }

    std::vector<NodeId> coordinators; // of the writes that succeeded
    std::vector<ErrorCode> failures;

private:
    static VirtualClusterConfig sixNodes()
    {
        VirtualClusterConfig config{.nodes = young + 1};
        config.node.strict = *StrictPrefixes::from({"strict/"});
        return config;
    }

    Key nextKey(const QByteArray& prefix)
    {
        const HashRing& ring = node(0).status().ring();
        while (true) {
            Key key = keyOf(prefix + QByteArray::number(++m_lastKey));
            const Slot slot = slotOf(Partitioner::Md5, key);
            if (ring.preferenceList(slot).front() == node(young).id() && !ring.isPrimary(node(0).id(), slot))
                return key;
        }
    }

    int m_lastKey = 0;
};

} // namespace

class EarlyRequestsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void requestsWaitForTheLinks()
    {
        YoungCluster cluster;
        QVERIFY(cluster.begin());
        cluster.beginCreating("ordinary/");
        cluster.beginCreating("strict/");
        cluster.runFor(50ms);
        cluster.network().healAll();
        cluster.runFor(1s);
        QVERIFY(cluster.coordinators == std::vector(2, cluster.node(young).id()));
    }

    void linksThatDoNotComeAreAwaitedOnlyInTheFirstSecond()
    {
        YoungCluster cluster;
        QVERIFY(cluster.begin());
        cluster.beginCreating("ordinary/");
        QVERIFY(cluster.runUntil([&] { return !cluster.failures.empty(); }));
        const Duration age = cluster.queue().now() - cluster.startedAt(young);
        QVERIFY(age >= EarlyRequests::linksExpectedWithin && age < EarlyRequests::linksExpectedWithin + 20ms);
        QCOMPARE(cluster.failures.front(), ErrorCode::QuorumNotMet);
    }

    void aRequestWithLittleTimeDoesNotWait()
    {
        YoungCluster cluster;
        QVERIFY(cluster.begin());
        cluster.beginCreating("ordinary/", "v", {.timeout = EarlyRequests::timeToCoordinate});
        cluster.runFor(5ms);
        QVERIFY(cluster.failures == std::vector{ErrorCode::QuorumNotMet});
    }

    void requestsBeyondTheLimitDoNotWait()
    {
        constexpr qsizetype valueBytes = 1'000'000;
        constexpr auto fitting = EarlyRequests::maxHeldBytes / valueBytes;
        YoungCluster cluster;
        QVERIFY(cluster.begin());
        for (int i = 0; i < fitting + 3; ++i) {
            cluster.beginCreating("ordinary/", QByteArray(valueBytes, 'v'));
            cluster.runFor(5ms);
        }
        QCOMPARE(cluster.failures.size(), size_t{3});
        cluster.network().healAll();
        QVERIFY(cluster.runUntil([&] { return std::ssize(cluster.coordinators) == fitting; }));
    }
};

QTEST_GUILESS_MAIN(EarlyRequestsTest)
#include "early_requests_test.moc"
