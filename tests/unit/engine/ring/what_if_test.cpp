// SPDX-License-Identifier: GPL-3.0-or-later
// The effects of losing members, against a naive count over random rings. node_availability_truth_test
// compares them with a cluster that really loses its nodes.
#include "nodecore/engine/ring/reach/what_if.h"
#include "tests/support/test_seed.h"
#include "tests/unit/engine/ring/rings.h"

#include <QtTest>

#include <set>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

using NodeSet = std::set<NodeId>;

struct Cluster {
    HashRing ring;
    std::vector<MemberReach> members;
    Replication replication;

    // Returns a random cluster of up to 7 nodes, some of which are down or take no writes. Every second
    // cluster has strict keys.
    static Cluster random(Random& random)
    {
        std::vector<RingMember> onRing = rings::randomMembers(random);
        onRing.resize(std::min<size_t>(onRing.size(), 7));
        const int replicas = 1 + static_cast<int>(random.below(4));
        Cluster cluster{HashRing(onRing, replicas), {}, {replicas, 1, 1}};
        cluster.replication.readQuorum += static_cast<int>(random.below(static_cast<quint64>(replicas)));
        cluster.replication.writeQuorum += static_cast<int>(random.below(static_cast<quint64>(replicas)));
        const std::optional<bool> isVoter = random.below(2) > 0 ? std::optional(true) : std::nullopt;
        for (const RingMember& member : onRing)
            cluster.members.push_back({.node = member.node,
                                       .name = u"n%1"_s.arg(member.node.value),
                                       .isUp = random.below(5) > 0,
                                       .takesWrites = random.below(6) > 0,
                                       .zone = member.zone,
                                       .isVoter = isVoter});
        return cluster;
    }

    NodeSet up(const NodeSet& lost, bool toWrite) const
    {
        NodeSet found;
        for (const MemberReach& member : members) {
            const bool isOnRing = ring.primarySlots(member.node) > 0;
            if (isOnRing && member.isUp && (member.takesWrites || !toWrite) && !lost.contains(member.node))
                found.insert(member.node);
        }
        return found;
    }
};

struct Counted {
    SlotLosses losses;
    std::vector<int> slotsByCopies;
    std::vector<std::array<bool, 4>> served = {}; // by range: reads, writes, strict reads, strict writes
};

// Applies the definition in key_access.h to each range by itself.
Counted naively(const Cluster& cluster, const NodeSet& lost)
{
    const auto [n, r, w] = cluster.replication;
    Counted counted{{}, std::vector<int>(static_cast<size_t>(n) + 1)};
    const NodeSet readers = cluster.up(lost, false);
    const NodeSet writers = cluster.up(lost, true);
    for (size_t i = 0; i < cluster.ring.tokens().size(); ++i) {
        const std::vector<NodeId>& primaries = cluster.ring.preferenceList(cluster.ring.tokens()[i].slot);
        const auto among = [&](const NodeSet& nodes) {
            return static_cast<int>(std::count_if(primaries.begin(), primaries.end(),
                                                  [&](NodeId node) { return nodes.contains(node); }));
        };
        const int slots = cluster.ring.rangeOfToken(i).slots();
        const bool canRead = static_cast<int>(readers.size()) >= r && among(readers) > 0;
        counted.losses.unreadable += canRead ? 0 : slots;
        const bool canWrite =
            static_cast<int>(writers.size()) >= w && (among(writers) > 0 || among(readers) == 0);
        const auto isMajority = [&](const NodeSet& nodes) {
            return !cluster.members.front().isVoter || 2 * among(nodes) > static_cast<int>(primaries.size());
        };
        counted.served.push_back({canRead, canWrite, isMajority(readers), isMajority(writers)});
        counted.losses.unwritable += canWrite ? 0 : slots;
        counted.losses.unlistable += among(readers) < r ? slots : 0;
        counted.losses.strictKeysUnreadable += isMajority(readers) ? 0 : slots;
        counted.losses.strictKeysUnwritable += isMajority(writers) ? 0 : slots;
        counted.losses.strictlyUnreadable += among(readers) < r ? slots : 0;
        counted.losses.strictlyUnwritable += among(writers) < w ? slots : 0;
        counted.slotsByCopies[static_cast<size_t>(among(readers))] += slots;
    }
    return counted;
}

std::vector<NodeSet> subsetsOf(const Cluster& cluster)
{
    std::vector<NodeSet> subsets;
    for (quint32 bits = 0; bits < (1U << cluster.members.size()); ++bits) {
        NodeSet& subset = subsets.emplace_back();
        for (size_t i = 0; i < cluster.members.size(); ++i) {
            if ((bits >> i) & 1)
                subset.insert(cluster.members[i].node);
        }
    }
    return subsets;
}

StoppedSlots stoppedBy(const NodeSet& lost, const Cluster& cluster)
{
    const Counted now = naively(cluster, {});
    const Counted then = naively(cluster, lost);
    StoppedSlots stopped;
    for (size_t i = 0; i < now.served.size(); ++i) {
        const auto stops = [&](size_t kind) {
            return now.served[i][kind] && !then.served[i][kind] ? cluster.ring.rangeOfToken(i).slots() : 0;
        };
        stopped += {stops(0), stops(1), std::max(stops(2), stops(3))};
    }
    return stopped;
}

// The smallest sets of reachable nodes whose loss stops further requests.
std::map<NodeSet, StoppedSlots> smallestLosses(const Cluster& cluster)
{
    std::map<NodeSet, StoppedSlots> smallest;
    size_t size = cluster.members.size() + 1;
    for (const NodeSet& lost : subsetsOf(cluster)) {
        const StoppedSlots stopped = lost.size() > size ? StoppedSlots() : stoppedBy(lost, cluster);
        if (stopped.areNone())
            continue;
        if (lost.size() < size)
            smallest.clear();
        size = lost.size();
        smallest[lost] = stopped;
    }
    return smallest;
}

QStringList namesOf(const Cluster& cluster, const NodeSet& nodes)
{
    QStringList names;
    for (const MemberReach& member : cluster.members) {
        if (nodes.contains(member.node))
            names.append(member.name);
    }
    return names;
}

// Members n1 to n<nodes> with one range each.
Cluster even(int nodes, const Replication& replication)
{
    std::vector<RingMember> onRing;
    Cluster cluster{{}, {}, replication};
    for (int i = 0; i < nodes; ++i) {
        onRing.push_back(rings::member(static_cast<quint64>(i) + 1, {slotCount * (i + 1) / nodes - 1}));
        cluster.members.push_back({.node = onRing.back().node, .name = u"n%1"_s.arg(i + 1), .isUp = true});
    }
    cluster.ring = HashRing(onRing, replication.replicas);
    return cluster;
}

} // namespace

class WhatIfTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void countsLikeTheDefinition();
    void findsTheSmallestLoss();
    void saysWhatOtherSettingsChange();
    void saysTheSmallestLossInWords_data();
    void saysTheSmallestLossInWords();
    void agreesWithTheCriticalMembers();
};

void WhatIfTest::countsLikeTheDefinition()
{
    const quint64 seed = testSeed();
    rings::SeededRandom random(seed);
    for (int round = 0; round < 40; ++round) {
        const Cluster cluster = Cluster::random(random);
        const WhatIf whatIf(cluster.ring, cluster.members, cluster.replication);
        for (const NodeSet& lost : subsetsOf(cluster)) {
            const LossOutcome now = whatIf.without({lost.begin(), lost.end()}).outcomes.front();
            const Counted naive = naively(cluster, lost);
            SlotLosses losses = now.losses;
            losses.stoodIn = 0; // the naive count lacks it
            const QString where = u"seed %1, round %2"_s.arg(seed).arg(round);
            QVERIFY2(losses == naive.losses, qPrintable(where));
            QVERIFY2(now.slotsByCopies == naive.slotsByCopies, qPrintable(where));
        }
    }
}

void WhatIfTest::findsTheSmallestLoss()
{
    const quint64 seed = testSeed();
    rings::SeededRandom random(seed);
    for (int round = 0; round < 200; ++round) {
        const Cluster cluster = Cluster::random(random);
        const NextLoss next = WhatIf(cluster.ring, cluster.members, cluster.replication).without({}).next;
        const auto smallest = smallestLosses(cluster);
        const QByteArray where = qPrintable(u"seed %1, round %2"_s.arg(seed).arg(round));
        QVERIFY2(next.members == (smallest.empty() ? 0 : static_cast<int>(smallest.begin()->first.size())),
                 where);
        if (next.isAny || smallest.empty()) {
            const NodeSet writers = cluster.up({}, true);
            for (const auto& [nodes, stopped] : smallest) {
                const SlotLosses then = naively(cluster, nodes).losses;
                if (std::includes(writers.begin(), writers.end(), nodes.begin(), nodes.end()))
                    QVERIFY2(then.unreadable == slotCount || then.unwritable == slotCount, where);
            }
            continue;
        }
        QVERIFY2(next.groupCount == static_cast<int>(smallest.size()), where);
        std::vector<NextLoss::Group> groups;
        for (const auto& [nodes, stopped] : smallest) {
            using enum NextLoss::Effect;
            const QStringList names = namesOf(cluster, nodes);
            groups.push_back(stopped.reads > 0 ? NextLoss::Group{names, StopsReads, stopped.reads}
                             : stopped.writes > 0
                                 ? NextLoss::Group{names, StopsWrites, stopped.writes}
                                 : NextLoss::Group{names, StopsStrictKeys, stopped.strictKeys});
        }
        const auto rank = [](const NextLoss::Group& group) { return std::pair(group.effect, -group.slots); };
        std::ranges::sort(groups, {}, rank);
        for (size_t i = 0; i < next.groups.size(); ++i) {
            QVERIFY2(rank(next.groups[i]) == rank(groups[i]), where);
            QVERIFY2(std::ranges::count(groups, next.groups[i]) == 1, where);
        }
    }
}

void WhatIfTest::saysWhatOtherSettingsChange()
{
    const Cluster cluster = even(5, {3, 2, 2});
    const auto outcomes = WhatIf(cluster.ring, cluster.members, cluster.replication)
                              .without({NodeId{1}, NodeId{2}, NodeId{3}})
                              .outcomes;
    QCOMPARE(outcomes.size(), size_t{3});
    QCOMPARE(outcomes[0].replication, (Replication{3, 2, 2}));
    QCOMPARE(outcomes[0].losses.unreadable, cluster.ring.primarySlots(NodeId{1}));
    QCOMPARE(outcomes[0].fewestCopies(), 0);
    // One more replica keeps a copy of every key, but its majority of 3 needs one more node.
    QCOMPARE(outcomes[1].replication, (Replication{4, 3, 3}));
    QCOMPARE(outcomes[1].losses.unreadable, slotCount);
    QCOMPARE(outcomes[1].fewestCopies(), 1);
    QCOMPARE(outcomes[2].replication, (Replication{3, 1, 2}));
    QVERIFY(outcomes[2].losses.strictlyUnreadable < outcomes[0].losses.strictlyUnreadable);
}

void WhatIfTest::saysTheSmallestLossInWords_data()
{
    QTest::addColumn<int>("nodes");
    QTest::addColumn<Replication>("replication");
    QTest::addColumn<int>("lost");
    QTest::addColumn<QString>("sentence");
    QTest::newRow("a group holds all copies")
        << 8 << Replication{3, 2, 2} << 0
        << u"The smallest loss that stops requests for stored keys is n1, n2 and n3: then values of 13 % of "
           u"the keys (8192 "
           u"of "
           "65536 slots) cannot be read. There are 8 such groups; none holds more keys."_s;
    QTest::newRow("any nodes")
        << 3 << Replication{3, 2, 2} << 0
        << u"The smallest loss that stops requests for stored keys is any 2 nodes: then no key can be "
           "read or written."_s;
    QTest::newRow("any further node")
        << 3 << Replication{3, 1, 2} << 1
        << u"The smallest further loss that stops requests for stored keys is any node: then no "
           "key can be written."_s;
    QTest::newRow("nothing is left to lose") << 3 << Replication{3, 2, 2} << 2 << QString();
}

void WhatIfTest::saysTheSmallestLossInWords()
{
    QFETCH(int, nodes);
    QFETCH(Replication, replication);
    QFETCH(int, lost);
    const Cluster cluster = even(nodes, replication);
    std::vector<NodeId> away;
    for (int i = 0; i < lost; ++i)
        away.push_back(cluster.members[static_cast<size_t>(i)].node);
    const WhatIf whatIf(cluster.ring, cluster.members, replication);
    QTEST(whatIf.without(away).next.sentence, "sentence");
}

// The status sentence names single members whose loss stops requests.
void WhatIfTest::agreesWithTheCriticalMembers()
{
    const quint64 seed = testSeed();
    rings::SeededRandom random(seed);
    for (int round = 0; round < 200; ++round) {
        const Cluster cluster = Cluster::random(random);
        const LossForecast now = WhatIf(cluster.ring, cluster.members, cluster.replication).without({});
        if (now.availability.level == Availability::Level::Unknown)
            continue;
        QStringList critical;
        for (const MemberReach& member : cluster.members) {
            if (!stoppedBy({member.node}, cluster).areNone())
                critical.append(member.name);
        }
        const QByteArray where = qPrintable(u"seed %1, round %2"_s.arg(seed).arg(round));
        QVERIFY2(now.availability.critical == critical, where);
        QVERIFY2((now.next.members == 1) == !critical.isEmpty(), where);
    }
}

QTEST_GUILESS_MAIN(WhatIfTest)
#include "what_if_test.moc"
