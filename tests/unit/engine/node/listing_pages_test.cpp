// SPDX-License-Identifier: GPL-3.0-or-later
// Pages of a listing on more nodes than replicas, where the ring has hundreds of ranges. In virtual time.
#include "nodecore/engine/request/keys_operation.h"
#include "tests/support/virtual_cluster.h"

#include <QTest>

#include <algorithm>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

Slot slotOfKey(const Key& key)
{
    return slotOf(Partitioner::Md5, key);
}

// Replaces a message that is to be lost.
QByteArray harmlessMessage()
{
    return wire::encode(wire::HintsReturned{});
}

// Six nodes. All listings go through node 0.
struct Scene {
    VirtualCluster cluster{{.nodes = 6}};
    std::vector<Key> keys; // in the order of the ring
    int rangeRequests = 0;
    int hintRequests = 0;

    [[nodiscard]] bool begin(int keyCount)
    {
        if (!cluster.startAll() || !write(keyCount))
            return false;
        cluster.network().watch([this](int, int, VirtualNetwork::Fate, QByteArrayView bytes, MonoTime) {
            const std::optional<wire::Message> message = wire::decode(bytes);
            if (const auto* request = message ? std::get_if<wire::KeysRequest>(&*message) : nullptr)
                ++(request->ofHints ? hintRequests : rangeRequests);
        });
        return true;
    }

    [[nodiscard]] bool write(int keyCount, const QByteArray& prefix = "k")
    {
        for (int i = 0; i < keyCount; ++i) {
            keys.push_back(keyOf(prefix + QByteArray::number(keys.size())));
            if (!cluster.put(0, keys.back().bytes(), "v"))
                return false;
        }
        std::ranges::sort(keys, {}, [](const Key& key) { return std::pair(slotOfKey(key), key); });
        cluster.runFor(10ms);
        return true;
    }

    RequestResult<PageOfKeys> page(const ListRequest& request)
    {
        std::optional<RequestResult<PageOfKeys>> answer;
        cluster.node(0).requests().keys(request,
                                        [&](RequestResult<PageOfKeys> got) { answer = std::move(got); });
        cluster.touched(0);
        if (!cluster.runUntil([&] { return answer.has_value(); }))
            qFatal("A listing was never answered.");
        return *answer;
    }

    // All pages up to the last one, or up to a failure.
    struct Walk {
        std::vector<Key> keys;
        std::vector<size_t> pageSizes;
        std::optional<ObjectCursor> failedAt;
        std::vector<ListingGap> gaps;
    };
    Walk walk(int limit, bool allowsGaps = false)
    {
        Walk walk;
        for (std::optional<ObjectCursor> cursor = ObjectCursor{}; cursor;) {
            const RequestResult<PageOfKeys> listed =
                page({.from = *cursor, .limit = limit, .allowsGaps = allowsGaps});
            if (!listed) {
                walk.failedAt = cursor;
                break;
            }
            walk.keys.insert(walk.keys.end(), listed->keys.begin(), listed->keys.end());
            walk.pageSizes.push_back(listed->keys.size());
            walk.gaps.insert(walk.gaps.end(), listed->gaps.begin(), listed->gaps.end());
            cursor = listed->next;
        }
        return walk;
    }

    int indexOf(NodeId node)
    {
        int index = 0;
        while (cluster.node(index).id() != node)
            ++index;
        return index;
    }
};

} // namespace

class ListingPagesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void fewKeysFitOnOnePage()
    {
        Scene scene;
        QVERIFY(scene.begin(30));
        const RequestResult<PageOfKeys> page = scene.page({.limit = 100});
        QVERIFY(page);
        QCOMPARE(page->keys, scene.keys);
        QVERIFY(!page->next);
        QCOMPARE(scene.hintRequests, 5);
    }

    void everyPageButTheLastIsFull()
    {
        Scene scene;
        QVERIFY(scene.begin(230));
        const Scene::Walk walk = scene.walk(100);
        QCOMPARE(walk.keys, scene.keys);
        QCOMPARE(walk.pageSizes, (std::vector<size_t>{100, 100, 30}));
    }

    void pageThatIsSoonFullAsksForFewRanges()
    {
        Scene scene;
        QVERIFY(scene.begin(600));
        QCOMPARE(scene.page({.limit = 5}).value().keys.size(), size_t{5});
        scene.cluster.runFor(10ms);
        QVERIFY2(scene.rangeRequests <= 20, qPrintable(QString::number(scene.rangeRequests)));
    }

    void listingAsksForNothingBeyondItsLastSlot()
    {
        Scene scene;
        QVERIFY(scene.begin(600));
        const RequestResult<PageOfKeys> page = scene.page({.limit = 1000, .last = slotOfKey(scene.keys[9])});
        QCOMPARE(page.value().keys, std::vector(scene.keys.begin(), scene.keys.begin() + 10));
        QVERIFY(!page->next);
        QVERIFY2(scene.rangeRequests <= 20, qPrintable(QString::number(scene.rangeRequests)));
    }

    void prefixIsFoundInOnePageAmongThousandsOfKeys()
    {
        Scene scene;
        QVERIFY(scene.begin(3000));
        std::erase_if(scene.keys, [](const Key& key) { return !key.bytes().startsWith("k29"); });
        QCOMPARE(scene.page({.prefix = "k29", .limit = 1000}).value().keys, scene.keys);
    }

    void longKeysEndAPageEarly()
    {
        Scene scene;
        QVERIFY(scene.begin(0));
        constexpr qsizetype keyBytes = 4000;
        QVERIFY(scene.write(200, QByteArray(keyBytes, 'k')));
        const Scene::Walk walk = scene.walk(1000);
        QCOMPARE(walk.keys, scene.keys);
        QVERIFY(std::ranges::max(walk.pageSizes) < size_t{enoughListedBytes / keyBytes + 10});
    }

    void repliesMayOvertakeEachOther()
    {
        Scene scene;
        QVERIFY(scene.begin(300));
        scene.cluster.network().faults() = {.leastDelay = 10us, .mostDelay = 20ms};
        QCOMPARE(scene.walk(70).keys, scene.keys);
    }

    void ringMayChangeDuringAPage()
    {
        Scene scene;
        QVERIFY(scene.begin(100));
        scene.cluster.runFor(3s);
        QVERIFY(scene.cluster.node(5).ringChanges().leave());
        scene.cluster.touched(5);
        const std::vector<Key> half(scene.keys.begin(), scene.keys.begin() + 50);
        // Time passes only within pages, so every step of the change meets one.
        for (int pages = 0; scene.cluster.node(0).status().ring().nodes().size() == 6; ++pages) {
            QVERIFY(pages < 4000);
            QCOMPARE(scene.page({.limit = 1000, .last = slotOfKey(half.back())}).value().keys, half);
        }
    }

    void replyMustFollowTheCursor()
    {
        wire::KeysRequest request;
        request.slot = Slot{5};
        request.after = keyOf("m");
        const auto endsAt = [&request](quint16 slot, const QByteArray& after) {
            return goesBack({{}, {}, {}, true, Slot{slot}, keyOf(after)}, request);
        };
        const auto lists = [&request](quint16 slot, const QByteArray& key) {
            return goesBack({{}, {}, {{Slot{slot}, keyOf(key)}}, false, {}, {}}, request);
        };
        QVERIFY(endsAt(4, "z") && endsAt(5, "m") && !endsAt(5, "n") && !endsAt(6, "a"));
        QVERIFY(lists(4, "z") && lists(5, "m") && !lists(5, "n") && !lists(6, "a"));
    }

    void replyFromBeforeTheCursorIsNotUsed()
    {
        Scene scene;
        QVERIFY(scene.begin(30));
        scene.cluster.network().tamper([](int from, int, QByteArray& bytes) {
            std::optional<wire::Message> message = wire::decode(bytes);
            if (auto* reply = message && from == 3 ? std::get_if<wire::KeysReply>(&*message) : nullptr) {
                reply->more = true;
                reply->nextSlot = Slot{0};
                bytes = wire::encode(*reply);
            }
        });
        const RequestResult<PageOfKeys> page =
            scene.page({.from = {slotOfKey(scene.keys[1]), {}}, .limit = 100});
        QCOMPARE(page.value().keys, std::vector(scene.keys.begin() + 1, scene.keys.end()));
    }

    void errorNamesTheNodeThatOwesItsHints()
    {
        Scene scene;
        QVERIFY(scene.begin(30));
        scene.cluster.network().tamper([](int, int to, QByteArray& bytes) {
            const std::optional<wire::Message> message = wire::decode(bytes);
            const auto* request = message ? std::get_if<wire::KeysRequest>(&*message) : nullptr;
            if (request && request->ofHints && to == 3)
                bytes = harmlessMessage();
        });
        const Error error = scene.page({.limit = 100}).error().error;
        QCOMPARE(error.code, ErrorCode::DeadlinePassed);
        QVERIFY2(error.message.contains(u"n4 did not answer"), qPrintable(error.message));
    }

    void gapsAreExactlyTheRangesWithoutQuorum_data()
    {
        QTest::addColumn<int>("dead"); // the last nodes
        QTest::addColumn<int>("limit");
        for (int dead = 1; dead <= 3; ++dead) {
            for (const int limit : {7, 1000})
                QTest::addRow("%d dead, pages of %d", dead, limit) << dead << limit;
        }
    }

    void gapsAreExactlyTheRangesWithoutQuorum()
    {
        QFETCH(int, dead);
        QFETCH(int, limit);
        Scene scene;
        QVERIFY(scene.begin(200));
        std::set<NodeId> down;
        for (int i = 6 - dead; i < 6; ++i) {
            down.insert(scene.cluster.node(i).id());
            scene.cluster.crash(i);
        }
        scene.cluster.runFor(5s);
        const HashRing& ring = scene.cluster.node(0).status().ring();
        const auto primariesUp = [&](Slot slot) {
            return std::ranges::count_if(ring.preferenceList(slot),
                                         [&](NodeId node) { return !down.contains(node); });
        };
        const Scene::Walk walk = scene.walk(limit, true);
        std::erase_if(scene.keys, [&](const Key& key) { return primariesUp(slotOfKey(key)) == 0; });
        QCOMPARE(walk.keys, scene.keys);
        for (const Token& token : ring.tokens()) {
            const auto covers = [&](const ListingGap& gap) {
                return gap.first <= token.slot && token.slot <= gap.last;
            };
            QCOMPARE(std::ranges::any_of(walk.gaps, covers), primariesUp(token.slot) < 2);
        }
        for (const ListingGap& gap : walk.gaps)
            QVERIFY(gap.missing.size() >= 2 && down.contains(gap.missing.front()));
        QCOMPARE(scene.walk(limit).failedAt.has_value(), dead > 1);
    }

    void aSilentNodeIsAGapAtTheDeadline()
    {
        Scene scene;
        QVERIFY(scene.begin(30));
        scene.cluster.network().tamper([](int, int to, QByteArray& bytes) {
            const std::optional<wire::Message> message = wire::decode(bytes);
            if (message && std::holds_alternative<wire::KeysRequest>(*message) && to == 3)
                bytes = harmlessMessage();
        });
        const RequestResult<PageOfKeys> page = scene.page({.limit = 100, .allowsGaps = true});
        QVERIFY(page && !page->gaps.empty());
        QCOMPARE(page->gaps.back().first, Slot{0});
        QCOMPARE(page->gaps.back().missing, std::vector{scene.cluster.node(3).id()});
    }

    void slowLinksEndAPageEarly()
    {
        Scene scene;
        QVERIFY(scene.begin(30));
        constexpr auto delay = 50ms;
        scene.cluster.network().faults() = {.leastDelay = delay * 9 / 10, .mostDelay = delay};
        const MonoTime began = scene.cluster.clock(0).now();
        QVERIFY(scene.page({.limit = 100}).value().next);
        QVERIFY(scene.cluster.clock(0).now() - began <= KeysOperation::fillTime + 2 * delay);
        const Scene::Walk walk = scene.walk(100);
        QCOMPARE(walk.keys, scene.keys);
        QVERIFY2(walk.pageSizes.size() < 20, "one range at a time would take over sixty pages");
    }

    void pageLooksAtABoundedNumberOfTombstones()
    {
        Scene scene;
        QVERIFY(scene.begin(3000));
        for (const Key& key : scene.keys) {
            const VersionVector seen = scene.cluster.get(0, key.bytes())->siblings.context();
            QVERIFY(scene.cluster.put(0, key.bytes(), std::nullopt, seen));
        }
        scene.cluster.runFor(10ms);
        QCOMPARE(scene.walk(100).pageSizes, (std::vector<size_t>{0, 0}));
    }

    void hintsOfLaterRangesAreListed()
    {
        Scene scene;
        QVERIFY(scene.begin(0));
        for (const int node : {3, 4, 5})
            scene.cluster.crash(node);
        scene.cluster.runFor(10ms);
        QVERIFY(scene.write(200));
        // The hints stay where they are.
        scene.cluster.network().tamper([](int, int, QByteArray& bytes) {
            const std::optional<wire::Message> message = wire::decode(bytes);
            if (message && (std::holds_alternative<wire::HandoffRequest>(*message) ||
                            std::holds_alternative<wire::TreeRequest>(*message)))
                bytes = harmlessMessage();
        });
        QVERIFY(scene.cluster.startAll());
        QVERIFY(std::ranges::any_of(scene.keys, [&scene](const Key& key) {
            return std::ranges::all_of(scene.cluster.node(0).status().ring().preferenceList(slotOfKey(key)),
                                       [&scene](NodeId node) { return scene.indexOf(node) >= 3; });
        }));
        QCOMPARE(scene.walk(7).keys, scene.keys);
    }

    void pageEndsBeforeAFailedRange_data()
    {
        QTest::addColumn<bool>("isAnswered");
        QTest::addColumn<ErrorCode>("error");
        QTest::newRow("refused") << true << ErrorCode::QuorumNotMet;
        QTest::newRow("never answered") << false << ErrorCode::DeadlinePassed;
    }
    void pageEndsBeforeAFailedRange()
    {
        QFETCH(bool, isAnswered);
        QFETCH(ErrorCode, error);
        Scene scene;
        QVERIFY(scene.begin(30));
        const Key inFailedRange = scene.keys[20];
        scene.cluster.network().tamper([&](int, int, QByteArray& bytes) {
            std::optional<wire::Message> message = wire::decode(bytes);
            auto* reply = message ? std::get_if<wire::KeysReply>(&*message) : nullptr;
            if (!reply || std::ranges::count(reply->items, inFailedRange, &wire::KeysReply::Item::key) == 0)
                return;
            reply->error = Error{ErrorCode::Unavailable, QStringLiteral("refused")};
            bytes = isAnswered ? wire::encode(*reply) : harmlessMessage();
        });
        const Scene::Walk walk = scene.walk(100);
        QVERIFY(walk.failedAt);
        QCOMPARE(scene.page({.from = *walk.failedAt, .limit = 100}).error().error.code, error);
        QCOMPARE(walk.pageSizes.size(), size_t{1});
        QVERIFY(walk.failedAt->slot <= slotOfKey(inFailedRange));
        std::erase_if(scene.keys, [&walk](const Key& key) { return slotOfKey(key) >= walk.failedAt->slot; });
        QVERIFY(!scene.keys.empty());
        QCOMPARE(walk.keys, scene.keys);
    }

    void nodeThatDiesDuringAPageIsReplaced()
    {
        Scene scene;
        QVERIFY(scene.begin(200));
        scene.cluster.queue().after(5ms, [&scene] { scene.cluster.crash(3); });
        const Scene::Walk walk = scene.walk(1000);
        QVERIFY(!scene.cluster.isUp(3));
        QCOMPARE(walk.keys, scene.keys);
        QCOMPARE(walk.pageSizes.size(), size_t{1});
    }
};

QTEST_GUILESS_MAIN(ListingPagesTest)
#include "listing_pages_test.moc"
