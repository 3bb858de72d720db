// SPDX-License-Identifier: GPL-3.0-or-later
// What a node says about availability, and what it predicted before the loss, agree with what 400 reads and
// writes get, for every subset of a cluster of five that is killed, and with full disks, lost disks and
// strict keys. In virtual time.
#include "nodecore/engine/ring/reach/what_if.h"
#include "tests/support/virtual_cluster.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

constexpr int nodes = 5;
constexpr int keyCount = 100;
constexpr double tolerance = 0.15; // of the keys: they are a sample of the slots

QByteArray keyNumber(int k)
{
    return "key" + QByteArray::number(k);
}

// The share of the ring for which a request should fail, against the share of keys for which it did.
void compare(int slots, int failed, const char* what, const QString& sentence)
{
    const double expected = static_cast<double>(slots) / slotCount;
    const double seen = static_cast<double>(failed) / keyCount;
    const bool isExact = slots == 0 || slots == slotCount;
    const QString story = QStringLiteral("%1 of %2 %3 failed, but: %4")
                              .arg(failed)
                              .arg(keyCount)
                              .arg(QString::fromLatin1(what), sentence);
    QVERIFY2(isExact ? seen == expected : std::abs(seen - expected) < tolerance, qPrintable(story));
}

struct Refused {
    int reads = 0;
    int writes = 0;
};

Refused refusedBy(VirtualCluster& cluster, int node, const RequestOptions& options)
{
    Refused refused;
    for (int k = 0; k < keyCount; ++k) {
        const auto read = cluster.get(node, keyNumber(k), options);
        refused.reads += read && read->siblings.hasValue() ? 0 : 1;
        refused.writes += cluster.put(node, keyNumber(k), "w", {}, options) ? 0 : 1;
    }
    return refused;
}

LossForecast forecastOf(const Node& node, VirtualCluster& cluster, int dead)
{
    std::vector<NodeId> lost;
    for (const MemberReach& member : node.status().reach()) {
        for (int i = 0; i < nodes; ++i) {
            if (((dead >> i) & 1) && cluster.configOf(i).name == member.name)
                lost.push_back(member.node);
        }
    }
    return WhatIf(node.status().ring(), node.status().reach(), node.status().rings().replication())
        .without(lost);
}

// What clients get for keys of their own, through one node.
class Clients {
public:
    Clients(VirtualCluster& cluster, int node)
        : m_cluster(cluster)
        , m_node(node)
    {}

    bool reads(const QByteArray& key)
    {
        const auto read = m_cluster.get(m_node, key);
        return read && read->siblings.hasValue();
    }

    bool writes(const QByteArray& key, const QByteArray& idempotencyId = {})
    {
        std::optional<bool> isWritten;
        m_cluster.node(m_node).requests().put(
            {.key = keyOf(key), .content = "w", .context = {}, .options = {}, .idempotencyId = idempotencyId},
            [&](const RequestResult<PutResponse>& result) { isWritten = result.has_value(); });
        return answered(isWritten);
    }

    bool lists(Slot slot)
    {
        std::optional<bool> isListed;
        m_cluster.node(m_node).requests().keys(
            {.from = {slot, std::nullopt}, .limit = 10, .last = slot},
            [&](const RequestResult<PageOfKeys>& page) { isListed = page.has_value(); });
        return answered(isListed);
    }

    KeyAccess promised(const QByteArray& key) const
    {
        const Node& node = m_cluster.node(m_node);
        const ReplicaRanges ranges(node.status().ring(), node.status().reach());
        const std::vector<Token>& tokens = node.status().ring().tokens();
        const auto range =
            std::ranges::lower_bound(tokens, slotOf(Partitioner::Md5, keyOf(key)), {}, &Token::slot);
        return ranges
            .nodesOf(static_cast<size_t>(range - tokens.begin()) % tokens.size(),
                     ranges.reachable(node.status().reach()))
            .access({.read = 2, .write = 2});
    }

private:
    bool answered(const std::optional<bool>& answer)
    {
        m_cluster.touched(m_node);
        if (!m_cluster.runUntil([&] { return answer.has_value(); }))
            qFatal("A request was never answered.");
        return *answer;
    }

    VirtualCluster& m_cluster;
    int m_node;
};

} // namespace

class AvailabilityTruthTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everySubsetMayDie_data();
    void everySubsetMayDie();
    void hintsReachTheirLimit_data();
    void hintsReachTheirLimit();
    void eachKeyGetsWhatTheRulesPromise_data();
    void eachKeyGetsWhatTheRulesPromise();
};

void AvailabilityTruthTest::everySubsetMayDie_data()
{
    QTest::addColumn<int>("dead"); // a bit a node
    for (int dead = 0; dead < (1 << nodes) - 1; ++dead)
        QTest::addRow("%s", qPrintable(QStringLiteral("%1").arg(dead, nodes, 2, QLatin1Char('0')))) << dead;
}

void AvailabilityTruthTest::everySubsetMayDie()
{
    QFETCH(int, dead);
    VirtualCluster cluster({.nodes = nodes, .seed = 7});
    QVERIFY(cluster.startAll());
    RequestOptions all;
    all.quorum = 3;
    for (int k = 0; k < keyCount; ++k)
        QVERIFY(cluster.put(k % nodes, keyNumber(k), "v", {}, all));

    int asked = 0;
    while ((dead >> asked) & 1)
        ++asked;
    const LossForecast forecast = forecastOf(cluster.node(asked), cluster, dead);
    for (int i = 0; i < nodes; ++i) {
        if ((dead >> i) & 1)
            cluster.crash(i);
    }
    const int up = nodes - qPopulationCount(static_cast<quint32>(dead));
    QVERIFY(cluster.runUntil([&] {
        const Availability now = cluster.node(asked).status().availability();
        return now.membersUp == up && now.level != Availability::Level::Unknown;
    }));
    const Availability said = cluster.node(asked).status().availability();
    QCOMPARE(said.sentence, forecast.availability.sentence);
    const SlotLosses& losses = forecast.outcomes.front().losses;
    const Refused refused = refusedBy(cluster, asked, {});
    compare(losses.unreadable, refused.reads, "reads", said.sentence);
    compare(losses.unwritable, refused.writes, "writes", said.sentence);
    RequestOptions strict;
    strict.sloppy = false;
    const Refused strictly = refusedBy(cluster, asked, strict);
    compare(losses.strictlyUnreadable, strictly.reads, "strict reads", said.sentence);
    compare(losses.strictlyUnwritable, strictly.writes, "strict writes", said.sentence);
}

void AvailabilityTruthTest::hintsReachTheirLimit_data()
{
    QTest::addColumn<quint64>("hints");
    QTest::addColumn<quint64>("bytes");
    QTest::addColumn<int>("limited"); // the nodes below this number have these limits
    QTest::addColumn<bool>("failsWrites");
    QTest::newRow("in number") << quint64{5} << HintLimits().bytes << 3 << true;
    QTest::newRow("in bytes") << HintLimits().hints << quint64{500} << 3 << true;
    QTest::newRow("on one node") << quint64{5} << HintLimits().bytes << 1 << false;
}

void AvailabilityTruthTest::hintsReachTheirLimit()
{
    QFETCH(quint64, hints);
    QFETCH(quint64, bytes);
    QFETCH(int, limited);
    QFETCH(bool, failsWrites);
    VirtualCluster cluster({.nodes = 6, .seed = 7});
    for (int i = 0; i < limited; ++i)
        cluster.configOf(i).hintLimits = {.hints = hints, .bytes = bytes};
    QVERIFY(cluster.startAll());
    for (const int dead : {3, 4, 5})
        cluster.crash(dead);
    const Node& asked = cluster.node(1);
    QVERIFY(cluster.runUntil([&] { return asked.status().availability().membersUp == 3; }));
    QCOMPARE(asked.status().availability().unwritableSlots, 0);
    refusedBy(cluster, 1, {});
    QVERIFY(cluster.runUntil([&] {
        return std::ranges::count(asked.status().reach(), false, &MemberReach::takesHints) == limited;
    }));
    const Availability said = asked.status().availability();
    QVERIFY2(said.sentence.contains(QStringLiteral("limit for hints")), qPrintable(said.sentence));
    QCOMPARE(said.unwritableSlots > 0, failsWrites);
    compare(said.unwritableSlots, refusedBy(cluster, 1, {}).writes, "writes", said.sentence);

    for (const int dead : {3, 4, 5})
        cluster.start(dead);
    QVERIFY(cluster.runUntil(
        [&] { return std::ranges::all_of(asked.status().reach(), &MemberReach::takesHints); }));
}

void AvailabilityTruthTest::eachKeyGetsWhatTheRulesPromise_data()
{
    QTest::addColumn<QByteArray>("states"); // a letter for each node: up, full or dead
    for (const char* states : {"uuuuf", "uuuff", "uufff", "uffff", "fffff", "uuufd", "uuffd", "ufffd",
                               "uuudd", "uufdd", "fuudd", "uffdd", "uufddd", "fuuddd"})
        QTest::newRow(states) << QByteArray(states);
}

void AvailabilityTruthTest::eachKeyGetsWhatTheRulesPromise()
{
    QFETCH(QByteArray, states);
    constexpr int keys = 40;
    VirtualClusterConfig config{.nodes = static_cast<int>(states.size()), .seed = 7};
    config.node.strict = *StrictPrefixes::from({"strict/"});
    VirtualCluster cluster(config);
    QVERIFY(cluster.startAll());
    cluster.runFor(5s);
    Clients clients(cluster, 0);
    for (int k = 0; k < keys; ++k)
        QVERIFY(clients.writes(keyNumber(k)) && clients.writes("strict/" + keyNumber(k)));
    cluster.runFor(2s);
    for (int i = 0; i < states.size(); ++i) {
        if (states[i] == 'd') {
            cluster.crash(i);
        } else if (states[i] == 'f') {
            cluster.disk(i).becomeReadOnly(QStringLiteral("The disk is full."));
            cluster.touched(i);
        }
    }
    cluster.runFor(10s);
    bool isAllWritten = true;
    for (int k = 0; k < keys; ++k) {
        const QByteArray key = keyNumber(k);
        const KeyAccess ordinary = clients.promised(key);
        QCOMPARE(clients.reads(key), ordinary.canRead);
        QCOMPARE(clients.lists(slotOf(Partitioner::Md5, keyOf(key))), ordinary.canList);
        QCOMPARE(clients.writes(key), ordinary.canWrite);
        QCOMPARE(clients.writes(key, "id" + key), ordinary.canWrite);
        const KeyAccess strict = clients.promised("strict/" + key);
        QCOMPARE(clients.reads("strict/" + key), strict.canReadStrict);
        QCOMPARE(clients.writes("strict/" + key), strict.canWriteStrict);
        isAllWritten = isAllWritten && ordinary.canWrite && strict.canWriteStrict;
    }
    const Availability said = cluster.node(0).status().availability();
    QCOMPARE(said.sentence.contains(QStringLiteral("Every key can be read and written")), isAllWritten);
    QCOMPARE(said.isWhole(), isAllWritten);
}

QTEST_GUILESS_MAIN(AvailabilityTruthTest)
#include "availability_truth_test.moc"
