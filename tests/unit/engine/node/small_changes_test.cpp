// SPDX-License-Identifier: GPL-3.0-or-later
// What renewals, overwrites and conditions send between nodes. In virtual time.
#include "nodecore/engine/version/strict_prefixes.h"
#include "tests/unit/engine/node/kinds_of_write.h"

#include <QTest>

#include <set>

using namespace ringmaster;
using namespace ringmaster::kinds_of_write;

namespace {

struct WatchedSite : Site {
    explicit WatchedSite(const QByteArray& value, int nodes = 3)
        : Site(nodes)
    {
        QVERIFY(put(0, set(value, 100s)));
        cluster.runFor(100ms);
        cluster.network().watch([this](int, int, VirtualNetwork::Fate, QByteArrayView message, MonoTime) {
            bytes += message.size();
            const wire::Message decoded = wire::decode(message).value();
            const auto* batch = std::get_if<wire::ReadBatchRequest>(&decoded);
            const bool isProbe = batch && batch->items.front().digest == 0;
            reads += (batch && !isProbe) || std::holds_alternative<wire::ReadRequest>(decoded) ? 1 : 0;
        });
    }
    RequestResult<PutResponse> measure(size_t through, PutRequest write)
    {
        bytes = reads = 0;
        write.needsNoValue = true;
        const RequestResult<PutResponse> result = put(through, std::move(write));
        cluster.runFor(20ms);
        return result;
    }
    Sibling versionOn(size_t node)
    {
        return cluster.node(walk[node]).ownCopies().ownCopy(keyOf("k")).value().allSiblings().at(0);
    }

    qsizetype bytes = 0;
    int reads = 0;
};

PutRequest renewalAfter(const SiblingSet& read, Ttl ttl)
{
    PutRequest write = renewal(read, ttl);
    write.replacesAll = write.followsRead = true;
    write.seenRenewal = read.lastRenewal();
    return write;
}

} // namespace

class SmallChangesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aRenewalMovesNoValueAndReadsOnce_data()
    {
        QTest::addColumn<int>("size");
        QTest::newRow("in a batch") << 5'000;
        QTest::newRow("alone") << 200'000;
    }
    void aRenewalMovesNoValueAndReadsOnce()
    {
        QFETCH(const int, size);
        const QByteArray value(size, 'v');
        WatchedSite site(value, 4);
        const Dot dot = site.versionOn(0).dot;
        for (size_t through = 0; through < 4; ++through) {
            const Ttl ttl = 200s + 1s * through;
            const SiblingSet answer = site.measure(through, renewalAfter(site.read(), ttl)).value().siblings;
            QCOMPARE_LT(site.bytes, 2000);
            QCOMPARE(site.reads, 0);
            QCOMPARE(ttlOf(answer.siblings().at(0)), ttl);
            for (size_t node = 0; node < 3; ++node) {
                const Sibling held = site.versionOn(node);
                QVERIFY(held.dot == dot && held.value == value && ttlOf(held) == ttl);
            }
        }
    }

    void aRenewalOfAValueThatIsDueOnItsCoordinatorKeepsTheValue()
    {
        WatchedSite site("value");
        const Dot dot = site.versionOn(0).dot;
        const SiblingSet read = site.read();
        site.cluster.clock(site.walk[0]).jump(200s);
        QVERIFY(site.measure(1, renewalAfter(read, 500s)));
        QVERIFY(site.versionOn(2).dot != dot);
        QCOMPARE(site.last(), {"value"});
    }

    void aCoordinatorThatLacksWhatWasReadReadsItself()
    {
        WatchedSite site("old");
        site.cluster.setCommitDelay(site.walk[0], 1s);
        QVERIFY(site.put(1, plain("new", site.read().context())));
        const SiblingSet read = site.read();
        site.cluster.setCommitDelay(site.walk[0], 5ms);
        QVERIFY(site.measure(1, renewalAfter(read, 500s)));
        QCOMPARE_GT(site.reads, 0);
        QVERIFY(site.versionOn(0).value == "new" && ttlOf(site.versionOn(0)) == 500s);
    }

    void aWriteSinceTheReadFailsTheCondition()
    {
        WatchedSite site("old");
        const SiblingSet read = site.read();
        QVERIFY(site.put(2, set("new")));
        QVERIFY(isUnmet(site.measure(1, renewalAfter(read, 500s))));
        QVERIFY(site.versionOn(0).value == "new" && !expiryOf(site.versionOn(0)));
    }

    void nodesOfThePreviousReleaseGetOnlyWhatTheyUnderstand()
    {
        Site site(3, protocolVersion - 1);
        site.cluster.node(0).strictKeys().changeStrictPrefixes(
            StrictPrefixes::from({"s"}).value(), [](const Result<void>& changed) { QVERIFY(changed); });
        site.cluster.touched(0);
        site.cluster.runFor(10s);
        std::set<size_t> kinds;
        site.cluster.network().watch([&](int, int, VirtualNetwork::Fate, QByteArrayView bytes, MonoTime) {
            const wire::Message message = wire::decode(bytes).value();
            const auto* lead = std::get_if<wire::LeadRequest>(&message);
            if (const auto* write = lead ? &lead->write : std::get_if<wire::ForwardRequest>(&message)) {
                kinds.insert(message.index());
                QVERIFY(!write->namesKindOfWrite() && write->content == "v");
            }
        });
        for (size_t through = 0; through < 3; ++through) {
            for (const char* name : {"k", "s"}) {
                PutRequest write = set("v");
                write.key = keyOf(name);
                write.followsRead = true;
                QVERIFY(site.put(through, write));
            }
            QVERIFY(site.put(through, renewalAfter(site.read(), 100s)));
        }
        QCOMPARE(kinds.size(), 2U);
    }

    void theAnswerToAForwardedWriteLeavesItsValueOut()
    {
        constexpr qsizetype size = 100'000;
        WatchedSite site("old");
        const SiblingSet answer = site.measure(1, set(QByteArray(size, 'v'))).value().siblings;
        QCOMPARE(site.bytes / size, 3);
        QVERIFY(answer.siblingCount() == 1 && answer.context() == site.read().context());
        QCOMPARE(valuesOf(site.put(1, set(QByteArray(size, 'w'))).value().siblings), {QByteArray(size, 'w')});
    }
};

QTEST_GUILESS_MAIN(SmallChangesTest)
#include "small_changes_test.moc"
