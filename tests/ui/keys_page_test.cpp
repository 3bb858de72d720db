// SPDX-License-Identifier: GPL-3.0-or-later
// The Keys page on one real node: its tree, its searches, and a selection that stays with its key.
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/pages/keys/key_table.h"
#include "ui/pages/keys/prefix_tree.h"
#include "ui/pages/keys/search_bar.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"

#include <QAbstractItemModelTester>
#include <QLabel>
#include <QLineEdit>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class KeysPageTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        LocalClusterSpec spec;
        spec.folder = m_folder.filePath(u"cluster"_s);
        spec.nodes = 1;
        spec.basePort = spec.peerBasePort = 0;
        spec.program = programPath("ringnode");
        spec.extraArguments = {u"--replicas"_s, u"1"_s};
        m_source = std::make_unique<LocalSource>(spec);
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->resize(1366, 768);
        m_window->show();
        m_table = m_window->findChild<KeyTable*>();
        m_search = m_window->findChild<SearchBar*>();
        new QAbstractItemModelTester(m_table->model(), m_window.get());
        QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
        for (int i = 100; i < 200; ++i)
            put("user:eu:" + QByteArray::number(i), i == 150 ? R"({"city":"Rome"})" : R"({"city":"Oslo"})");
        put("user:us:1", "Rome", std::chrono::days(2));
        put("cart:1", "milk");
        put("cart:1", "tea");
        QTRY_COMPARE_WITH_TIMEOUT(m_awaitedWrites, 0, patienceMs);
        m_window->openPage(u"keys"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count(), u"102 keys"_s, patienceMs);
    }

    void cleanupTestCase()
    {
        m_source->stopAll();
        QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
        m_window.reset();
    }

    void rowsAreSortedAndAConflictOffersAMerge()
    {
        QCOMPARE(cell(1, KeyTableModel::KeyColumn), u"user:eu:100"_s);
        QTRY_COMPARE(cell(1, KeyTableModel::ValueColumn), uR"({"city":"Oslo"})"_s);
        QTRY_COMPARE(cell(0, KeyTableModel::ValueColumn), u"2 siblings · Merge…"_s);
        m_table->selectRow(3);
        QTRY_COMPARE(m_window->findChild<PrefixTree*>()->topLevelItem(0)->childCount(), 2);
        QTRY_VERIFY(m_table->keyModel().detailAt(m_table->keysOnScreen().size() - 1) != nullptr);
        keepScreenshot(*m_window, u"keys-page-light"_s);
        const QRect offer = m_table->visualRect(m_table->model()->index(0, KeyTableModel::ValueColumn));
        QTest::mouseClick(m_table->viewport(), Qt::LeftButton, {}, {offer.left() + 40, offer.center().y()});
        QVERIFY(!m_table->isVisible());
        m_window->openPage(u"keys"_s);
    }

    void theSelectionStaysWithItsKeyWhileRowsComeAndGo()
    {
        m_window->session().select(*Key::fromBytes("user:eu:160"));
        QCOMPARE(m_table->currentKey(), "user:eu:160");
        const QRect place = m_table->visualRect(m_table->currentIndex());
        QVERIFY(m_table->viewport()->rect().contains(place));
        put("brief", "v", std::chrono::seconds(4));
        for (const int rows : {103, 102}) {
            QTRY_COMPARE_WITH_TIMEOUT(m_table->model()->rowCount(), rows, patienceMs);
            QCOMPARE(m_table->currentKey(), "user:eu:160");
            QCOMPARE(m_table->visualRect(m_table->currentIndex()).top(), place.top());
            QVERIFY(m_table->selectionModel()->isSelected(m_table->currentIndex()));
        }
        QTest::keyClick(m_table, Qt::Key_Down);
        QCOMPARE(m_window->session().selectedKey(), *Key::fromBytes("user:eu:161"));
    }

    void aColumnSortsAlsoTheKeysThatWereNeverOnTheScreen()
    {
        sortBy(KeyTableModel::ExpiresColumn, Qt::DescendingOrder);
        const auto* foot = m_window->findChild<QLabel*>(u"keysFoot"_s);
        QVERIFY(foot->accessibleName().startsWith(u"Sorting: 0 of 102 keys read."));
        QTRY_VERIFY_WITH_TIMEOUT(foot->accessibleName().startsWith(u"Sorted"), patienceMs);
        QTRY_COMPARE(cell(0, KeyTableModel::KeyColumn), u"user:us:1"_s);
        sortBy(KeyTableModel::ValueColumn, Qt::DescendingOrder);
        QCOMPARE(cell(0, KeyTableModel::KeyColumn), u"user:eu:150"_s);
        QCOMPARE(m_table->currentKey(), "user:eu:161");
    }

    void actsGetTheKeysOfTheSelectedRowsInEachOrder()
    {
        const auto firstTwo = [this] {
            const QAbstractItemModel* rows = m_table->model();
            m_table->selectionModel()->select({rows->index(0, 0), rows->index(1, 0)},
                                              QItemSelectionModel::ClearAndSelect |
                                                  QItemSelectionModel::Rows);
            QByteArrayList keys;
            for (ChosenKeys chosen = m_table->chosen(); !chosen.atEnd();)
                keys.append(chosen.next());
            return keys.join(' ');
        };
        sortBy(KeyTableModel::SizeColumn, Qt::AscendingOrder);
        QTRY_COMPARE_WITH_TIMEOUT(firstTwo(), "cart:1 user:us:1", patienceMs);
        sortBy(KeyTableModel::KeyColumn, Qt::DescendingOrder);
        QCOMPARE(firstTwo(), "user:eu:199 user:us:1");
        sortBy(-1, Qt::DescendingOrder);
        QCOMPARE(firstTwo(), "cart:1 user:eu:100");
    }

    void aRangeHasItsStartButNotItsEnd()
    {
        m_search->setMode(SearchBar::Mode::Range);
        m_search->field()->setText(u"user:eu:195"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count(), u"6 keys"_s, patienceMs);
        m_search->findChild<QLineEdit*>(u"keyRangeEnd"_s)->setText(u"user:eu:198"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count(), u"3 keys"_s, patienceMs);
        QTRY_COMPARE(cell(0, KeyTableModel::KeyColumn), u"user:eu:195"_s);
        m_search->setPrefix({});
        QTRY_COMPARE_WITH_TIMEOUT(count(), u"102 keys"_s, patienceMs);
    }

    void tooManyKeysSortOnlyByKey()
    {
        const KeyDetails details(m_source->client());
        KeyTableModel model(details);
        KeyTable table(model, m_theme, nullptr);
        const QSignalSpy refused(&table, &KeyTable::orderRefused);
        table.horizontalHeader()->setSortIndicator(KeyTableModel::SizeColumn, Qt::AscendingOrder);
        SortedKeys keys;
        while (keys.size() < KeyDetails::mostSurveyed)
            keys.insert(QByteArray::number(keys.size()));
        table.resetKeys(keys);
        QVERIFY(table.sortsByDetails());
        keys.insert("one more");
        table.updateKeys(keys);
        QVERIFY(!table.sortsByDetails());
        QCOMPARE(refused.size(), 1);
    }

    void theTreeChoosesWhereValuesAreSearched()
    {
        auto* tree = m_window->findChild<PrefixTree*>();
        QTreeWidgetItem* users = tree->topLevelItem(0)->child(1);
        users->setExpanded(true);
        QCOMPARE(users->child(0)->data(0, Qt::AccessibleTextRole).toString(), u"user:eu: · 100 keys"_s);
        tree->setCurrentItem(users->child(0));
        QCOMPARE(m_search->field()->text(), u"user:eu:"_s);
        QTRY_COMPARE(count(), u"100 keys"_s);
        m_search->setMode(SearchBar::Mode::Values);
        QTest::keyClicks(m_search->field(), u"Rome"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count(), u"1 key"_s, patienceMs);
        QCOMPARE(cell(0, KeyTableModel::KeyColumn), u"user:eu:150"_s);
        QVERIFY(!m_table->currentIndex().isValid()); // the selected key is not among the rows
    }

    void aPatternMatchesWholeKeys()
    {
        m_search->setMode(SearchBar::Mode::Pattern);
        m_search->field()->setText(u"*:1"_s);
        QTRY_COMPARE_WITH_TIMEOUT(count(), u"2 keys"_s, patienceMs);
        QTRY_COMPARE(cell(1, KeyTableModel::ExpiresColumn), u"in 2 days"_s);
    }

private:
    void put(const QByteArray& key, const QByteArray& value, std::chrono::seconds ttl = {})
    {
        ++m_awaitedWrites;
        m_source->client().put(*Key::fromBytes(key), {.bytes = value, .ttl = ttl}, {}, {}, this,
                               [this](const auto& written) { m_awaitedWrites -= written ? 1 : 0; });
    }
    void sortBy(int column, Qt::SortOrder direction)
    {
        m_table->horizontalHeader()->setSortIndicator(column, direction);
    }
    QString count() const { return m_window->findChild<QLabel*>(u"keysCount"_s)->text(); }
    QString cell(int row, int column) const { return m_table->model()->index(row, column).data().toString(); }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
    KeyTable* m_table = nullptr;
    SearchBar* m_search = nullptr;
    int m_awaitedWrites = 0;
};

QTEST_MAIN(KeysPageTest)
#include "keys_page_test.moc"

#include <QHeaderView>
#include <QSignalSpy>
