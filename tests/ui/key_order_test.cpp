// SPDX-License-Identifier: GPL-3.0-or-later
// The window on three real nodes with an index: Settings, the rows and the tree of Keys, and the palette.
#include "tests/support/paths/paths.h"
#include "tests/ui/waiting.h"
#include "ui/pages/keys/key_catalog.h"
#include "ui/pages/keys/key_table.h"
#include "ui/pages/keys/listing_status.h"
#include "ui/pages/keys/row_feed.h"
#include "ui/pages/settings/prefix_rows.h"
#include "ui/session/local_source.h"
#include "ui/shell/command_palette.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

QString printed(const QList<TextRow>& rows)
{
    QStringList lines;
    for (const TextRow& row : rows) {
        QStringList cells;
        for (const TextCell& cell : row.cells)
            cells.append(cell.text);
        lines.append(cells.join(u'|'));
    }
    return lines.join(u'\n');
}

template <class Keys>
QByteArrayList listOf(const Keys& keys)
{
    QByteArrayList list;
    for (int i = 0; i < keys.size(); ++i)
        list.append(keys.at(i));
    return list;
}

QByteArrayList sampleKeys()
{
    QByteArrayList keys{"lone", "rare/1", QByteArray("rare/1\0", 7), "rare/\xff"};
    for (int i = 1000; i < 2200; ++i)
        keys << "cart:" + QByteArray::number(i)
             << (i < 1300 ? "user:eu:" : "user:us:") + QByteArray::number(i);
    std::ranges::sort(keys);
    return keys;
}

} // namespace

class KeyOrderTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        LocalClusterSpec spec;
        spec.folder = m_folder.filePath(u"cluster"_s);
        spec.basePort = spec.peerBasePort = 0;
        spec.program = programPath("ringnode");
        m_source = std::make_unique<LocalSource>(spec);
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->show();
        QVERIFY(comesTrue([this] { return m_source->phase() == ClusterSource::Phase::Running; }));
        for (int first = 0; first < m_keys.size(); first += 200)
            QVERIFY(comesTrue([&] { return write(m_keys.mid(first, 200)); }));
        QVERIFY(comesTrue([this] { return estimatedKeys(m_source->snapshot()) == m_keys.size(); }));
    }

    void cleanupTestCase()
    {
        m_source->stopAll();
        QVERIFY(comesTrue([this] { return m_source->phase() == ClusterSource::Phase::Stopped; }));
        m_window.reset();
    }

    void theSlowestReachableMemberSpeaksForAnIndex()
    {
        using Stage = IndexView::Stage;
        ClusterSnapshot cluster;
        cluster.indexed = {"a", "b"};
        const ClientIndex index{.prefix = "a",
                                .members = {{u"n1"_s, Stage::Complete, 100},
                                            {u"n2"_s, Stage::Unreachable, 0},
                                            {u"n3"_s, Stage::Building, 40},
                                            {u"n4"_s, Stage::DiskFull, 70}}};
        QCOMPARE(printed(PrefixRows::ofCluster(cluster, {index})), u"a|no|building: 40 %\nb|no|yes"_s);
        QCOMPARE(printed(PrefixRows::ofProgress(index, {})),
                 u"n1|complete\nn2|unreachable\nn3|building: 40 %\nn4|disk full at 70 %"_s);
    }

    void settingsAddsAnIndexBesideAStrictPrefix()
    {
        m_window->openPage(u"settings"_s);
        part<QLineEdit>("newPrefix")->setText(u"lock/"_s);
        QVERIFY(click("addStrictPrefix"));
        QVERIFY(click("addIndex"));
        m_window->findChildren<DangerPrompt*>().last()->accept();
        QVERIFY(settingsShow(u"(all keys)|no|complete\nlock/|yes|inherited"_s));
        QVERIFY(!part<QPushButton>("removeStrictPrefix")->isEnabled());
    }

    void rowsComeOnlyAtTheEnd_data()
    {
        QTest::addColumn<Qt::SortOrder>("direction");
        QTest::newRow("ascending") << Qt::AscendingOrder;
        QTest::newRow("descending") << Qt::DescendingOrder;
    }
    void rowsComeOnlyAtTheEnd()
    {
        QFETCH(Qt::SortOrder, direction);
        QByteArrayList expected = m_keys;
        if (direction == Qt::DescendingOrder)
            std::ranges::reverse(expected);
        QList<QByteArrayList> shown;
        KeyCatalog catalog(m_source->client());
        KeyDetails details(m_source->client());
        KeyTableModel model(details);
        KeyTable table(model, m_theme, nullptr);
        connect(new RowFeed(catalog, details, table), &RowFeed::changed, this,
                [&] { shown.append(listOf(model.keys())); });
        catalog.followCluster(m_source->snapshot());
        catalog.setActive(true);
        table.horizontalHeader()->setSortIndicator(KeyTableModel::KeyColumn, direction);
        QVERIFY(comesTrue([&] { return model.rowCount() == m_keys.size(); }));
        shown.removeAll(QByteArrayList());
        QVERIFY(shown.first().size() <= IndexUse::firstRows);
        for (const QByteArrayList& rows : std::as_const(shown))
            QCOMPARE(rows, expected.first(rows.size()));
    }

    void eachKeyIsFoundOnce_data()
    {
        QTest::addColumn<KeyQuery>("query");
        QTest::addColumn<int>("keys");
        QTest::addColumn<bool>("goesRound");
        QTest::newRow("few keys") << KeyQuery{.prefix = "user:eu:"} << 300 << false;
        QTest::newRow("no key") << KeyQuery{.prefix = "x"} << 0 << false;
        QTest::newRow("binary") << KeyQuery{.prefix = "rare/"} << 3 << false;
        QTest::newRow("many keys") << KeyQuery{.prefix = "cart:"} << 1200 << true;
        QTest::newRow("range") << KeyQuery{.range = {"user:eu:1290", "user:eu:1295"}} << 5 << false;
        QTest::newRow("pattern") << KeyQuery{.pattern = "user:eu:*7"} << 30 << false;
        QTest::newRow("middle") << KeyQuery{.pattern = "*:111?"} << 20 << true;
        QTest::newRow("text") << KeyQuery{.prefix = "user:eu:", .text = ":129"} << 10 << false;
    }
    void eachKeyIsFoundOnce()
    {
        QFETCH(KeyQuery, query);
        KeyListing listing(query, {}, 0);
        int found = 0;
        bool wentRound = false;
        connect(&listing, &KeyListing::found, this, [&](const QByteArrayList& page) {
            found += static_cast<int>(page.size());
            wentRound |= listing.share() > 0 && listing.share() < 1;
        });
        listing.run(m_source->client().nodes(), indexOfAll());
        QVERIFY(comesTrue([&] { return listing.hasAll(); }));
        QTEST(found, "keys");
        QTEST(listing.rows().size(), "keys");
        QTEST(wentRound, "goesRound");
    }

    void theScoutSkipsTheKeysOfAGroup()
    {
        SortedKeys read;
        GroupScout scout;
        connect(&scout, &GroupScout::found, this, [&read](const QByteArrayList& keys) {
            for (const QByteArray& key : keys)
                read.insert(key);
        });
        scout.explore({}, m_source->client().nodes());
        scout.explore("user:", m_source->client().nodes());
        QVERIFY(comesTrue(
            [&] { return read.groupsBelow({}, 9).size() == 3 && read.groupsBelow("user:", 9).size() == 2; }));
        QVERIFY(read.size() <= 4 * GroupScout::keysPerStep);
    }

    void thePaletteOffersTheFirstKeys()
    {
        QCOMPARE(offeredFor(u"cart"_s), m_keys.first(CommandPalette::mostKeys));
    }

    void aListingOutlivesItsIndex()
    {
        KeyListing listing({}, {}, 0);
        connect(&listing, &KeyListing::found, &listing, &KeyListing::suspend, Qt::SingleShotConnection);
        listing.run(m_source->client().nodes(), indexOfAll());
        QVERIFY(comesTrue([&] { return listing.hasBegun(); }));
        QVERIFY(click("removeIndex"));
        m_window->findChildren<DangerPrompt*>().last()->accept();
        QVERIFY(settingsShow(u"lock/|yes|no"_s));
        listing.run(m_source->client().nodes(), indexOfAll());
        QVERIFY(comesTrue([&] { return listing.hasAll(); }));
        QCOMPARE(listOf(listing.rows()), m_keys);
    }

    void withoutAQuorumTheKeysComeWithGaps()
    {
        part<QLineEdit>("newPrefix")->setText(u"cart"_s);
        QVERIFY(click("addIndex"));
        QVERIFY(settingsShow(u"cart|no|complete\nlock/|yes|no"_s));
        m_source->act(u"n2"_s, NodeAct::Kill);
        m_source->act(u"n3"_s, NodeAct::Kill);
        QVERIFY(comesTrue([this] {
            return printed(part<TextTable>("indexProgress")->rows()) ==
                   u"n1|complete\nn2|unreachable\nn3|unreachable";
        }));
        KeyListing listing({.prefix = "cart"}, {}, 0);
        listing.run(m_source->client().nodes(), indexOfAll());
        QVERIFY(comesTrue([&] { return !listing.gaps().isEmpty(); }));
        QCOMPARE(listing.rows().size(), 1200);
        QCOMPARE(offeredFor(u"cart"_s).size(), CommandPalette::mostKeys);
    }

private:
    template <class Widget>
    Widget* part(const char* name) const
    {
        return m_window->findChild<Widget*>(QLatin1StringView(name));
    }
    bool click(const char* name) const
    {
        const bool isEnabled = comesTrue([&] { return part<QPushButton>(name)->isEnabled(); });
        part<QPushButton>(name)->click();
        return isEnabled;
    }
    bool settingsShow(const QString& rows) const
    {
        return comesTrue([&] {
            return printed(part<TextTable>("prefixTable")->rows()) == rows &&
                   part<QPushButton>("addIndex")->isEnabled();
        });
    }
    IndexUse indexOfAll() const { return {.indexed = {QByteArray()}, .storedKeys = m_keys.size()}; }

    // The value of a key is its name.
    bool write(const QByteArrayList& keys)
    {
        QList<ClientBatchEntry> entries;
        for (const QByteArray& key : keys)
            entries.append({RequestTrace::Kind::Put, *Key::fromBytes(key), {.bytes = key}});
        const auto written = answerTo<QList<ClientResult<ClientValue>>>([&](QObject* context, auto done) {
            m_source->client().batch(entries, {.quorum = 3, .primaryQuorum = 3}, context, done);
        });
        return written && std::ranges::all_of(*written, [](const auto& each) { return each.has_value(); });
    }

    QByteArrayList offeredFor(const QString& typed)
    {
        QWidget window;
        QLineEdit field(&window);
        const CommandPalette palette(
            &field, [] { return QList<PaletteEntry>(); }, *m_source, m_theme);
        QTest::keyClicks(&field, typed);
        const auto offeredKeys = [&palette] {
            QByteArrayList keys;
            for (int row = 0; row < palette.count(); ++row) {
                if (palette.item(row)->data(Qt::AccessibleDescriptionRole) == u"key"_s)
                    keys.append(palette.item(row)->text().toUtf8());
            }
            return keys;
        };
        comesTrue([&] { return offeredKeys().size() >= CommandPalette::mostKeys; });
        return offeredKeys();
    }

    const QByteArrayList m_keys = sampleKeys();
    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(KeyOrderTest)
#include "key_order_test.moc"
