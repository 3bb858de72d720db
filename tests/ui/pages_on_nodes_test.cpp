// SPDX-License-Identifier: GPL-3.0-or-later
// The pages Keys, Conflicts, Requests, Events and Dashboard on a cluster of real ringnode processes, used by
// mouse and keyboard.
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/flows/bulk/bulk_acts.h"
#include "ui/pages/conflicts/conflicts_page.h"
#include "ui/pages/dashboard/dashboard_page.h"
#include "ui/pages/dashboard/figures/figure_sampler.h"
#include "ui/pages/dashboard/health/finding_list.h"
#include "ui/pages/keys/keys_page.h"
#include "ui/pages/requests/requests_page.h"
#include "ui/session/local_source.h"
#include "ui/session/remote_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/confirm/danger_prompt.h"
#include "ui/widgets/inspector/placement_model.h"
#include "ui/widgets/timeline/timeline_view.h"

#include <QAbstractItemModelTester>
#include <QFile>
#include <QImage>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;

class PagesOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void keysAreFoundByTheirBeginning();
    void selectedKeysAreExportedDeletedAndImported();
    void aNewKeyAppearsByItself();
    void aConflictIsUnderstoodAndMerged();
    void aMergedKeyCanBeInConflictAgain();
    void aFurtherSiblingAppears();
    void anEditedMergeIsDiscardedOnlyAfterAQuestion();
    void aRequestShowsHowItReachedItsQuorum();
    void everyPageOpensAndClosesAgainAndAgain();
    void everyPageIsDestroyedAgainAndAgain();
    void showingTheDashboardLetsAskedNodesAnswer();
    void theDashboardShowsWhatNodesDo();
    void anEventLeadsToItsNode();
    void theDashboardSaysWhyReplicasDiffer();

private:
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    void press(const char* name) { QTest::mouseClick(part<QPushButton>(name), Qt::LeftButton); }
    void openPage(const char* id) { press((QByteArray(id) + "PageButton").constData()); }
    [[nodiscard]] bool put(const QByteArray& key, const QByteArray& value, const QByteArray& context = {},
                           int quorum = 3);
    QString label(const char* name) const { return part<QLabel>(name)->text(); }
    std::optional<ClientValue> get(const QByteArray& key, int quorum);
    int rows(const char* table) const { return part<QTableView>(table)->model()->rowCount(); }
    void shoot(const QString& name) { keepScreenshots(*m_window, *m_theme, name); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<MainWindow> m_window;
};

void PagesOnNodesTest::initTestCase()
{
    m_folder = std::make_unique<QTemporaryDir>();
    QVERIFY(m_folder->isValid());
    LocalClusterSpec spec;
    spec.folder = m_folder->filePath(QStringLiteral("cluster"));
    spec.cluster = QStringLiteral("demo");
    spec.nodes = 3;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    spec.extraArguments = {QStringLiteral("--history"), QStringLiteral("8")};
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_source = std::make_unique<LocalSource>(spec);
    m_window = std::make_unique<MainWindow>(*m_source, *m_theme);
    for (const char* view : {"keyTable", "conflictList", "logList"})
        new QAbstractItemModelTester(part<QAbstractItemView>(view)->model(), m_window.get());
    for (PlacementModel* model : m_window->findChildren<PlacementModel*>())
        new QAbstractItemModelTester(model, m_window.get());
    m_window->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    for (int i = 0; i < 40; ++i)
        QVERIFY(put("cart:" + QByteArray::number(4700 + i), R"({"milk":)" + QByteArray::number(i) + '}'));
    for (int i = 0; i < 10; ++i)
        QVERIFY(put("user:" + QByteArray::number(i), "name"));
}

// Whatever failed before, no process is left behind.
void PagesOnNodesTest::cleanupTestCase()
{
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_window.reset();
    m_source.reset();
}

bool PagesOnNodesTest::put(const QByteArray& key, const QByteArray& value, const QByteArray& context,
                           int quorum)
{
    std::optional<bool> isWritten;
    ClientOptions options;
    options.quorum = quorum;
    m_source->client().put(*Key::fromBytes(key), {.bytes = value}, context, options, this,
                           [&](const ClientResult<ClientValue>& answer) { isWritten = answer.has_value(); });
    return QTest::qWaitFor([&] { return isWritten.has_value(); }, patienceMs) && *isWritten;
}

std::optional<ClientValue> PagesOnNodesTest::get(const QByteArray& key, int quorum)
{
    std::optional<ClientResult<ClientValue>> read;
    ClientOptions options;
    options.quorum = quorum;
    m_source->client().get(*Key::fromBytes(key), options, this,
                           [&](const ClientResult<ClientValue>& answer) { read = answer; });
    if (!QTest::qWaitFor([&] { return read.has_value(); }, patienceMs) || !*read)
        return std::nullopt;
    return **read;
}

void PagesOnNodesTest::keysAreFoundByTheirBeginning()
{
    openPage("keys");
    QTRY_COMPARE_WITH_TIMEOUT(rows("keyTable"), 50, patienceMs);
    QTest::keyClicks(part<QLineEdit>("keyPrefix"), QStringLiteral("user:"));
    QTRY_COMPARE_WITH_TIMEOUT(rows("keyTable"), 10, patienceMs);
    part<QLineEdit>("keyPrefix")->clear();
    QTRY_COMPARE_WITH_TIMEOUT(rows("keyTable"), 50, patienceMs);
    // What only the replicas know arrives for the rows on the screen.
    const QAbstractItemModel* model = part<QTableView>("keyTable")->model();
    QTRY_COMPARE_WITH_TIMEOUT(model->index(0, 1).data().toString(), QStringLiteral(R"({"milk":0})"),
                              patienceMs);
    part<QTableView>("keyTable")->selectRow(3);
    QCOMPARE(m_window->session().selectedKey(), *Key::fromBytes("cart:4703"));
    shoot(QStringLiteral("keys"));
}

void PagesOnNodesTest::selectedKeysAreExportedDeletedAndImported()
{
    QTest::keyClicks(part<QLineEdit>("keyPrefix"), QStringLiteral("user:"));
    QTRY_COMPARE_WITH_TIMEOUT(rows("keyTable"), 10, patienceMs);
    press("selectAllKeys");
    QTRY_COMPARE(part<QLabel>("keysChosen")->text(), QStringLiteral("10 selected"));
    shoot(QStringLiteral("keys-selected"));
    const QString file = m_folder->filePath(QStringLiteral("users.csv"));
    m_window->findChild<BulkActs*>()->exportTo(KeyChoice::withPrefix("user:"), file);
    QTRY_COMPARE_WITH_TIMEOUT(part<QLabel>("jobWords")->text(), QStringLiteral("Exported 10 keys"),
                              patienceMs);
    QFile exported(file);
    QVERIFY(exported.open(QIODevice::ReadOnly));
    QCOMPARE(exported.readAll().count('\n'), 10);

    press("deleteKeys");
    QTRY_VERIFY_WITH_TIMEOUT(m_window->findChild<DangerPrompt*>(), patienceMs);
    auto* prompt = m_window->findChild<DangerPrompt*>();
    QVERIFY(prompt);
    shoot(QStringLiteral("keys-delete"));
    prompt->accept();
    QTRY_COMPARE_WITH_TIMEOUT(rows("keyTable"), 0, patienceMs);
    QVERIFY(get("user:3", 3)->siblings.isEmpty());

    m_window->findChild<BulkActs*>()->importFrom({.reading = {.fileName = file}});
    QTRY_COMPARE_WITH_TIMEOUT(rows("keyTable"), 10, patienceMs);
    QCOMPARE(get("user:3", 3)->siblings.first().value, QByteArray("name"));
    part<QLineEdit>("keyPrefix")->clear();
}

void PagesOnNodesTest::aNewKeyAppearsByItself()
{
    QTest::keyClicks(part<QLineEdit>("keyPrefix"), QStringLiteral("new:"));
    QTRY_COMPARE_WITH_TIMEOUT(label("keysEmpty"), QStringLiteral("No key begins with this."), patienceMs);
    // More keys than were deleted before, so that the cluster's count differs from every earlier one.
    for (int i = 0; i < 12; ++i)
        QVERIFY(put("new:" + QByteArray::number(i), "v"));
    QTRY_VERIFY_WITH_TIMEOUT(rows("keyTable") > 0, patienceMs);
}

void PagesOnNodesTest::aConflictIsUnderstoodAndMerged()
{
    const QByteArray key = "cart:4711";
    const QByteArray context = get(key, 3)->context;
    QVERIFY(put(key, R"({"milk":11,"tea":2})", context));
    QVERIFY(put(key, R"({"milk":12,"jam":1})", context));
    openPage("conflicts");
    auto* list = part<QListView>("conflictList");
    QTRY_COMPARE_WITH_TIMEOUT(list->model()->rowCount(), 1, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(part<QLabel>("conflictKey")->isVisible(), true, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(
        part<QLabel>("conflictWhy")->text().startsWith(QStringLiteral("Two clients read")), patienceMs);
    shoot(QStringLiteral("conflict"));
    press("mergeWhole");
    auto* merge = part<QPlainTextEdit>("mergeText");
    QTRY_COMPARE_WITH_TIMEOUT(merge->toPlainText(),
                              QStringLiteral("{\n  \"milk\": 12,\n  \"tea\": 2,\n  \"jam\": 1\n}"),
                              patienceMs);
    press("writeMerge");
    QTRY_COMPARE_WITH_TIMEOUT(list->model()->rowCount(), 0, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(!merge->isVisible(), patienceMs);
    const std::optional<ClientValue> merged = get(key, 3); // all replicas
    QCOMPARE(merged->siblings.size(), 1);
    QCOMPARE(merged->siblings.first().value, QByteArray(R"({"milk":12,"tea":2,"jam":1})"));
    shoot(QStringLiteral("conflict-merged"));
}

void PagesOnNodesTest::aMergedKeyCanBeInConflictAgain()
{
    QVERIFY(put("cart:4711", R"({"milk":1})"));
    auto* list = part<QListView>("conflictList");
    const auto offersMerge = [&] {
        if (const QModelIndex row = list->model()->index(0, 0); row.isValid())
            QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualRect(row).center());
        return part<QWidget>("mergeView")->isVisible();
    };
    QVERIFY(QTest::qWaitFor(offersMerge, patienceMs));
}

void PagesOnNodesTest::aFurtherSiblingAppears()
{
    QVERIFY(put("cart:4711", R"({"honey":1})"));
    const QAbstractItemModel* parts = part<QTableView>("mergeParts")->model();
    QTRY_VERIFY_WITH_TIMEOUT(
        parts->match(parts->index(0, 0), Qt::DisplayRole, QStringLiteral("honey")).size() == 1, patienceMs);
}

void PagesOnNodesTest::anEditedMergeIsDiscardedOnlyAfterAQuestion()
{
    auto* merge = part<QPlainTextEdit>("mergeText");
    press("mergeWhole");
    QTest::keyClicks(merge, QStringLiteral("mine"));
    m_window->findChild<ConflictsPage*>()->showSubject(QStringLiteral("another key"));
    auto* question = part<QDialog>("unsavedPrompt");
    QVERIFY(question);
    QVERIFY(merge->toPlainText().contains(u"mine"));
    question->findChild<QPushButton*>(QStringLiteral("discard"))->click();
    QVERIFY(!merge->toPlainText().contains(u"mine"));
    QTRY_VERIFY(!part<QDialog>("unsavedPrompt"));
}

void PagesOnNodesTest::aRequestShowsHowItReachedItsQuorum()
{
    QVERIFY(put("stock:tea", "200"));
    openPage("requests");
    QTest::keyClicks(part<QLineEdit>("requestKey"), QStringLiteral("stock:tea"));
    auto* table = part<QTableView>("requestTable");
    QTRY_COMPARE_WITH_TIMEOUT(table->model()->rowCount(), 1, patienceMs);
    table->setFocus();
    table->selectRow(0);
    auto* view = m_window->findChild<TimelineView*>();
    QTRY_COMPARE_WITH_TIMEOUT(view->picture().lanes.size(), 3, patienceMs);
    QTRY_VERIFY(view->picture().isOk);
    QVERIFY(part<QLabel>("requestMoment")->text().contains(QStringLiteral("answered")));
    QVERIFY(part<QLabel>("redecision")->text().contains(QStringLiteral("Would have answered")));
    const double answered = view->moment();
    view->setFocus();
    QTest::keyClick(view, Qt::Key_Left);
    QVERIFY(view->moment() < answered);
    shoot(QStringLiteral("request"));
    const QString file = m_folder->filePath(QStringLiteral("trace.log"));
    m_window->findChild<RequestsPage*>()->exportTo(file);
    QVERIFY(QFile(file).size() > 200);
}

void PagesOnNodesTest::everyPageOpensAndClosesAgainAndAgain()
{
    // The offscreen platform warns about what it does not support.
    QTest::failOnWarning(QRegularExpression(QStringLiteral("^(?!This plugin does not support)")));
    for (int i = 0; i < 20; ++i) {
        for (const PageSpec& page : allPages()) {
            openPage(qPrintable(page.id));
            QCoreApplication::processEvents();
        }
    }
    openPage("live");
    QVERIFY(!part<QTableView>("keyTable")->isVisible());
}

// For the address sanitizer: each window ends on another page, while that page waits for answers.
void PagesOnNodesTest::everyPageIsDestroyedAgainAndAgain()
{
    QTest::failOnWarning(QRegularExpression(QStringLiteral("^(?!This plugin does not support)")));
    RemoteSource source(m_source->client().nodes().first());
    const QList<PageSpec> pages = allPages();
    for (int round = 0; round < 20; ++round) {
        MainWindow window(source, *m_theme);
        window.show();
        QTRY_VERIFY_WITH_TIMEOUT(window.session().facts().snapshot.connected, patienceMs);
        window.session().select(*Key::fromBytes("cart:4711"));
        for (qsizetype step = 0; step < pages.size(); ++step) {
            if (round == 0 || step + 1 == pages.size())
                QVERIFY(get("cart:4711", 2)); // lets the previous page paint and get answers
            window.openPage(pages.at((round + step) % pages.size()).id);
        }
    }
    QVERIFY(get("cart:4711", 2)); // the answers for the last window arrive after its end
}

void PagesOnNodesTest::showingTheDashboardLetsAskedNodesAnswer()
{
    FigureSampler sampler(m_window->session());
    int frames = 0;
    connect(&sampler, &FigureSampler::sampled, this, [&frames] { ++frames; });
    for (const bool isVisible : {true, false, true})
        sampler.setVisible(isVisible);
    QCOMPARE(frames, 0);
    QTRY_VERIFY_WITH_TIMEOUT(frames > 0 && sampler.answers().size() == 3, patienceMs);
}

void PagesOnNodesTest::theDashboardShowsWhatNodesDo()
{
    openPage("dashboard");
    const auto isBusy = [this] {
        return put("busy", "v") && label("requestsValue").endsWith(QStringLiteral("/s")) &&
               label("requestsValue") != QStringLiteral("0/s") &&
               label("writeLatencyValue").endsWith(QStringLiteral("ms"));
    };
    QTRY_VERIFY_WITH_TIMEOUT(isBusy(), patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(label("convergenceHeadline"), QStringLiteral("All replicas are equal"),
                              patienceMs);
    auto* charts = part<QWidget>("charts");
    m_window->activateWindow();
    charts->setFocus();
    QTRY_VERIFY(charts->hasFocus());
    QTest::keyClick(charts, Qt::Key_N);
    QVERIFY(label("dashboardSubtitle").startsWith(u"Only n1")); // a busy n1 may have missed a poll
    QTest::keyClick(charts, Qt::Key_A);
    QTest::keyClick(charts, Qt::Key_P);
    QVERIFY(label("dashboardSubtitle").startsWith(u"All nodes together · paused"));
    // The marker steps back to a moment with other figures.
    const QString now = label("requestsValue");
    const auto isBefore = [&] {
        QTest::keyClick(charts, Qt::Key_Left);
        return label("requestsValue") != now;
    };
    QVERIFY(QTest::qWaitFor(isBefore, patienceMs)); // QTRY_VERIFY would step once more
    const QString table = m_folder->filePath(QStringLiteral("dashboard.csv"));
    const QString picture = m_folder->filePath(QStringLiteral("dashboard.png"));
    m_window->findChild<DashboardPage*>()->exportTo(table);
    m_window->findChild<DashboardPage*>()->exportTo(picture);
    QFile written(table);
    QVERIFY(written.open(QIODevice::ReadOnly));
    QVERIFY(written.readAll().contains(",n2,"));
    QVERIFY(!QImage(picture).isNull());
    QTest::keyClick(charts, Qt::Key_P);
    QCOMPARE(label("dashboardSubtitle").section(QStringLiteral(" · grey"), 0, 0),
             QStringLiteral("All nodes together"));
    shoot(QStringLiteral("dashboard"));
}

// n3 stays dead for the next test.
void PagesOnNodesTest::anEventLeadsToItsNode()
{
    const QString node = QStringLiteral("n3");
    openPage("events");
    m_source->act(node, NodeAct::Kill);
    auto* list = part<QListView>("logList");
    const auto eventOfNode = [&] {
        return list->model()
            ->match(list->model()->index(0, 0), Qt::DisplayRole, node, 1, Qt::MatchContains)
            .value(0);
    };
    QTRY_VERIFY_WITH_TIMEOUT(eventOfNode().isValid(), patienceMs);
    list->setFocus();
    list->setCurrentIndex(eventOfNode());
    QTest::keyClick(list, Qt::Key_Return);
    QTRY_COMPARE(m_window->session().selectedNode(), node);
}

void PagesOnNodesTest::theDashboardSaysWhyReplicasDiffer()
{
    openPage("dashboard");
    for (int i = 0; i < 20; ++i)
        QVERIFY(put("missed:" + QByteArray::number(i), "v", {}, 2));
    QTRY_VERIFY_WITH_TIMEOUT(label("convergenceReasons").contains(QStringLiteral("n3 cannot be reached")),
                             patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(label("convergenceHeadline").startsWith(QStringLiteral("20 writes")),
                             patienceMs);
    shoot(QStringLiteral("dashboard-differing"));
    const auto* findings = part<FindingList>("findings");
    QTRY_COMPARE_WITH_TIMEOUT(findings->shownLines().value(0).button, QStringLiteral("Start n3"), patienceMs);
    findings->findChild<QPushButton*>()->click();
    QTRY_COMPARE_WITH_TIMEOUT(label("convergenceHeadline"), QStringLiteral("All replicas are equal"),
                              patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(findings->shownLines().size(), 0, patienceMs);
}

QTEST_MAIN(PagesOnNodesTest)
#include "pages_on_nodes_test.moc"
