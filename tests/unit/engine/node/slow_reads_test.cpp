// SPDX-License-Identifier: GPL-3.0-or-later
// What waits for the disk, what does not, and in which order it goes on.
#include "nodecore/engine/node/inbox.h"
#include "nodecore/engine/node/key_gate.h"
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <chrono>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

// Reads miss while `isCold` is set. The test ends their loads.
struct HeldDisk {
    MemoryStore memory;
    bool isCold = false;
    std::vector<std::function<void()>> loads;
    SlowReadStore store{memory, [this] { return isCold; },
                        [this](std::function<void()> end) { loads.push_back(std::move(end)); }};
};

void readSomething(StoreReader& reader)
{
    std::ignore = reader.durableObject({}, keyOf("k"));
}

const std::map<char, wire::Message> messages{
    {'r', wire::ReadBatchRequest()},
    {'w', wire::WriteBatchRequest()},
    {'f', wire::ForwardRequest{.id = {}, .budget = {}, .key = keyOf("k"), .content = {}, .context = {}}},
    {'k', wire::KeysRequest()},
    {'v', wire::VoteRequest()},
    {'s', wire::SyncRequest()},
    {'e', wire::Echo()},
    {'m', wire::Members()}};

struct Receiver : HeldDisk {
    // A capital letter is a message that must wait for the disk.
    bool receive(const QByteArray& letters, NodeId from = NodeId{1}, qsizetype bytes = 10)
    {
        return std::ranges::all_of(letters, [&](char letter) {
            isCold = letter < 'a';
            return inbox.receive(from, wire::Message(messages.at(static_cast<char>(letter | ' '))), bytes);
        });
    }
    bool handle(NodeId, const wire::Message& message)
    {
        for (const auto& [letter, known] : messages) {
            if (known.index() == message.index())
                handled += letter;
        }
        return !handled.endsWith(malformed);
    }

    QByteArray handled;
    char malformed = 0;
    Inbox inbox{store,
                {[](StoreReader& reader, const wire::Message&) { readSomething(reader); },
                 std::bind_front(&Receiver::handle, this)}};
};

const SlowReads briefReads{.misses = 1, .usually = 1ms, .atWorst = 20ms};

} // namespace

class SlowReadsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void messagesKeepTheOrderThatMatters_data()
    {
        QTest::addColumn<QByteArray>("sent");
        QTest::addColumn<QByteArray>("handled"); // at each dot a load ends, the last one first
        const auto row = [](const char* name, const QByteArray& sent, const QByteArray& handled) {
            QTest::newRow(name) << sent << handled;
        };
        row("nothing waits", "swrem", "swrem");
        row("an echo follows a write", "We", ".we");
        row("an echo follows a repair", "Se", ".se");
        row("votes and writes load together and keep their order", "VWv", "..vwv");
        row("a read passes writes and repair", "WSr", "r..ws");
        row("a listing follows a delete", "Vkr", "r.vk");
        row("a write passes repair", "Sew", "w.se");
        row("a read holds nothing up", "Rrwem", "rwem.r");
        row("nothing passes the member table", "Smrw", ".smrw");
    }
    void messagesKeepTheOrderThatMatters()
    {
        QFETCH(QByteArray, sent);
        Receiver node;
        QVERIFY(node.receive(sent));
        for (auto end = node.loads.rbegin(); end != node.loads.rend(); ++end) {
            node.handled += '.';
            (*end)();
        }
        QTEST(node.handled, "handled");
    }

    void linksDoNotWaitForEachOther()
    {
        Receiver node;
        QVERIFY(node.receive("Wm") && node.receive("e", NodeId{2}));
        QCOMPARE(node.handled, "e");
    }

    void theEndOfALinkLosesWhatWaitsForTheDiskAndForwardedWrites()
    {
        Receiver node;
        QVERIFY(node.receive("RVfwm"));
        node.inbox.flush(NodeId{1});
        for (const auto& end : node.loads)
            end();
        QCOMPARE(node.handled, "wm");
    }

    void aLinkHoldsABoundedAmount()
    {
        Receiver node;
        QVERIFY(node.receive(QByteArray(Inbox::maxMessages + 2, 'W')));
        QVERIFY(node.receive("SSS", NodeId{2}, Inbox::maxBytes / 2));
        QCOMPARE(node.handled, "wws");
    }

    void aMalformedMessageThatHasWaitedStillEndsItsLink()
    {
        Receiver node;
        node.malformed = 'm';
        QVERIFY(node.receive("Wme"));
        node.loads.front()();
        QVERIFY(!node.receive("r"));
        node.inbox.flush(NodeId{1});
        QVERIFY(node.receive("v"));
        QCOMPARE(node.handled, "wmv");
    }

    void requestsForOneKeyBeginInTheirOrder()
    {
        HeldDisk disk;
        EventQueue queue;
        const VirtualClock clock(queue);
        Timers timers;
        KeyGate gate({clock, timers, disk.store},
                     [](StoreReader& reader, const Key&, KeyGate::Access) { readSomething(reader); });
        QByteArray begun;
        disk.isCold = true;
        for (const char name : {'1', '2'})
            gate.wait(keyOf("k"), KeyGate::Access::Write, 1s, [&begun, name](Duration) { begun += name; });
        disk.isCold = false;
        disk.loads[1]();
        QVERIFY(!gate.isOpen(keyOf("k"), KeyGate::Access::Read));
        QVERIFY(gate.isOpen(keyOf("other"), KeyGate::Access::Read));
        disk.loads[0]();
        QCOMPARE(begun, "12");
        QVERIFY(gate.isOpen(keyOf("k"), KeyGate::Access::Read) && !timers.nextDue());
    }

    void aWriteThatOutwaitsItsDeadlineIsNeverMade()
    {
        VirtualCluster cluster({.slowReads = briefReads});
        QVERIFY(cluster.startAll());
        cluster.setSlowReads({.misses = 1, .usually = 3s, .atWorst = 3s});
        const MonoTime began = cluster.queue().now();
        const auto late = cluster.put(0, "k", "v", {}, {.timeout = 100ms});
        QVERIFY(!late && late.error().error.code == ErrorCode::DeadlinePassed && !late.error().mayExist);
        QVERIFY(cluster.queue().now() - began < 101ms);
        cluster.setSlowReads(briefReads);
        cluster.runFor(5s);
        QCOMPARE(valuesOf(cluster.get(1, "k", {.quorum = 3})->siblings), QByteArrayList());
    }

    void anOverwriteReplacesAWriteThatItHasOvertaken()
    {
        VirtualCluster cluster({.slowReads = briefReads});
        QVERIFY(cluster.startAll());
        for (int i = 0; i < 60; ++i) {
            cluster.runFor(i == 0 ? 120s : 10s);
            const QByteArray key = QByteArray::number(i);
            cluster.setSlowReads({.misses = 0.5, .usually = 100ms, .atWorst = 100ms});
            QVERIFY(cluster.put(0, key, "first"));
            cluster.setSlowReads(briefReads);
            bool isWritten = false;
            cluster.node(1).requests().put(
                {.key = keyOf(key), .content = "second", .context = {}, .options = {}, .replacesAll = true},
                [&](const RequestResult<PutResponse>& result) { isWritten = result.has_value(); });
            cluster.touched(1);
            QVERIFY(cluster.runUntil([&] { return isWritten; }));
            QCOMPARE(valuesOf(cluster.get(2, key, {.quorum = 3})->siblings), QByteArrayList{"second"});
        }
    }

    void aListingWaitsForItsCoordinatorsOwnShare()
    {
        VirtualCluster cluster({.slowReads = briefReads});
        QVERIFY(cluster.startAll() && cluster.put(0, "k", "v"));
        std::optional<RequestResult<PageOfKeys>> page;
        ListRequest request;
        request.limit = 10;
        cluster.node(0).requests().keys(
            request, [&page](RequestResult<PageOfKeys> listed) { page = std::move(listed); });
        cluster.touched(0);
        QVERIFY(!page && cluster.runUntil([&page] { return page.has_value(); }));
        QVERIFY(page->value().keys == std::vector{keyOf("k")});
    }
};

QTEST_GUILESS_MAIN(SlowReadsTest)
#include "slow_reads_test.moc"
