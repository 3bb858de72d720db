// SPDX-License-Identifier: GPL-3.0-or-later
// Sorted keys against a plain set; the search and the summary of a key on a real node.
#include "nodecore/client/listing/key_search.h"
#include "nodecore/client/listing/key_summary.h"
#include "nodecore/client/listing/sorted_keys.h"
#include "tests/support/hosted_node.h"
#include "tests/support/patience.h"

#include <QTest>

#include <map>
#include <random>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr int fillerKeys = 9000; // more than a node compares for one page

QByteArrayList allOf(const SortedKeys& keys)
{
    QByteArrayList all;
    for (int i = 0; i < keys.size(); ++i)
        all.append(keys.at(i));
    return all;
}

// Returns the keys sorted, each as often as it was found; nothing if the search fails.
std::optional<QByteArrayList> searched(const QUrl& node, const KeyQuery& query,
                                       bool pausesAfterEachPage = false)
{
    KeySearch search(query);
    QByteArrayList found;
    QObject::connect(&search, &KeySearch::found, &search, [&](const QByteArrayList& keys) {
        found += keys;
        if (pausesAfterEachPage)
            search.pause();
    });
    const bool hasEnded = QTest::qWaitFor(
        [&] {
            if (search.state() == KeySearch::State::Paused)
                search.run({node});
            return search.state() != KeySearch::State::Running;
        },
        patienceMs);
    std::sort(found.begin(), found.end());
    return hasEnded && search.state() == KeySearch::State::Complete ? std::optional(found) : std::nullopt;
}

} // namespace

class KeySearchTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        m_node = std::make_unique<HostedNode>(
            u"n1"_s, QStringList(), [](NodeHostOptions& options, auto&) { options.node.replicas = 1; });
        m_url = QUrl(u"http://127.0.0.1:%1"_s.arg(m_node->httpPort()));
        QTRY_VERIFY(m_node->node().status().isServing());
        for (int i = 0; i < fillerKeys; ++i)
            put("filler:" + QByteArray::number(i), "x");
        put("user:eu:1", "Oslo");
        put("user:eu:2", "Rome");
        put("user:us:1", "near Oslo");
        put("user:gone", std::nullopt);
        put("twice", "a");
        put("twice", "bc");
        put("long", "x" + QByteArray("ä").repeated(200), std::chrono::seconds(600));
        QTRY_COMPARE(m_awaitedWrites, 0);
    }
    void cleanupTestCase() { m_node.reset(); }

    void sortedKeysBehaveLikeASet()
    {
        std::mt19937 random(30);
        const auto anyBytes = [&random](size_t most) {
            QByteArray bytes;
            for (size_t left = 1 + random() % most; left > 0; --left)
                bytes += std::array{'a', 'b', ':', '\xFF', '\0'}.at(random() % 5);
            return bytes;
        };
        SortedKeys keys;
        std::map<QByteArray, SortedKeys::Stamp> model;
        for (SortedKeys::Stamp round = 1; round <= 12; ++round) {
            const SortedKeys copy = keys;
            const QByteArrayList before = allOf(keys);
            for (int i = 0; i < 1500; ++i) {
                const QByteArray key = anyBytes(8);
                if (i % 8 == 0)
                    QCOMPARE(keys.remove(key), model.erase(key) > 0);
                else
                    QCOMPARE(keys.insert(key, round), model.insert_or_assign(key, round).second);
            }
            const QByteArray swept = anyBytes(2);
            const auto isOld = [&](const auto& each) {
                return each.first.startsWith(swept) && each.second < round;
            };
            QCOMPARE(size_t(keys.removeOlder(swept, round)), std::erase_if(model, isOld));
            const QByteArray prefix = round % 2 == 0 ? QByteArray() : anyBytes(2);
            QByteArrayList wanted;
            for (const auto& [key, stamp] : model) {
                if (key.startsWith(prefix))
                    wanted.append(key);
            }
            QCOMPARE(allOf(keys.withPrefix(prefix)), wanted);
            QCOMPARE(keys.withPrefix(prefix).bytes(), wanted.join().size());
            QCOMPARE(allOf(copy), before);
        }
    }

    void groupsEndWithASeparator()
    {
        SortedKeys keys;
        for (const char* key : {"plain", "user:eu:1", "user:eu:2", "user:root", "user:us/1", "user:", "z/"})
            keys.insert(key);
        for (int i = 0; i < 2000; ++i)
            keys.insert("flat" + QByteArray::number(i));
        using Groups = QList<SortedKeys::Group>;
        QCOMPARE(keys.groupsBelow({}, 9), (Groups{{"user:", 5}, {"z/", 1}}));
        QCOMPARE(keys.groupsBelow("user:", 9), (Groups{{"user:eu:", 2}, {"user:us/", 1}}));
        QCOMPARE(keys.groupsBelow("user:", 1).size(), 1);
        QVERIFY(keys.groupsBelow("user:eu:", 9).isEmpty());
    }

    void aSearchFindsWhatItsQuerySays()
    {
        QCOMPARE(searched(m_url, {.prefix = "user:"}),
                 (QByteArrayList{"user:eu:1", "user:eu:2", "user:us:1"}));
        QCOMPARE(searched(m_url, {.pattern = "*:??:1"}), (QByteArrayList{"user:eu:1", "user:us:1"}));
        QCOMPARE(searched(m_url, {.prefix = "user:", .text = "Oslo"}),
                 (QByteArrayList{"user:eu:1", "user:us:1"}));
        QCOMPARE(searched(m_url, {.prefix = "user:", .pattern = "filler*"}), QByteArrayList());
        QVERIFY(!searched(m_url, {.pattern = QByteArray(300, '?')}));
    }

    void eachKeyIsFoundOnceAcrossPauses()
    {
        const QByteArrayList found = searched(m_url, {.prefix = "filler:"}, true).value_or(QByteArrayList());
        QCOMPARE(found.size(), fillerKeys);
        QVERIFY(std::adjacent_find(found.begin(), found.end()) == found.end());
    }

    // One request for the whole ring cannot compare all names, and says where to go on.
    void aRarePrefixTakesSeveralBoundedPages()
    {
        NodeClient client({m_url});
        std::optional<ClientResult<ClientKeysPage>> page;
        client.keys("nothing", {}, 1000, this, [&](const auto& answer) { page = answer; });
        QTRY_VERIFY(page && *page);
        QVERIFY((*page)->nextSlot > 0 && (*page)->nextSlot < slotCount);
    }

    void aSummaryDescribesTheKey()
    {
        const KeySummary cut = summaryOf("long");
        QCOMPARE(cut.bytes, 401);
        QCOMPARE(cut.preview, "x" + QByteArray("ä").repeated(127));
        QVERIFY(cut.ttl.count() > 500 && cut.ttl.count() <= 600);
        QCOMPARE(summaryOf("twice").siblings, 2);
        QCOMPARE(summaryOf("twice").bytes, 3);
        QVERIFY(!summaryOf("user:eu:1").isAbsent());
        QVERIFY(summaryOf("user:gone").isAbsent());
        QVERIFY(summaryOf("never").isAbsent());
    }

private:
    void put(const QByteArray& key, SiblingSet::Content value, std::chrono::seconds ttl = {})
    {
        PutRequest request{*Key::fromBytes(key), std::move(value), {}, {}};
        request.ttl = ttl;
        ++m_awaitedWrites;
        m_node->node().requests().put(std::move(request),
                                      [this](const auto& written) { m_awaitedWrites -= written ? 1 : 0; });
        if (m_awaitedWrites > 100)
            std::ignore = QTest::qWaitFor([this] { return m_awaitedWrites == 0; }, patienceMs);
    }

    KeySummary summaryOf(const QByteArray& key)
    {
        NodeClient client({m_url});
        std::optional<ClientResult<KeySummary>> summary;
        askKeySummary(client, *Key::fromBytes(key), &client, [&](const auto& answer) { summary = answer; });
        const KeySummary failed{.placement = {}, .siblings = -1};
        return QTest::qWaitFor([&] { return summary.has_value(); }, patienceMs) ? summary->value_or(failed)
                                                                                : failed;
    }

    std::unique_ptr<HostedNode> m_node;
    QUrl m_url;
    int m_awaitedWrites = 0;
};

QTEST_GUILESS_MAIN(KeySearchTest)
#include "key_search_test.moc"
