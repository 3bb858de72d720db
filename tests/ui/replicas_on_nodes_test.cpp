// SPDX-License-Identifier: GPL-3.0-or-later
// The page Replicas, causal undo and the Dashboard's hot keys, on real ringnode processes and by keyboard
// alone.
#include "nodecore/engine/ring/partitioner.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/compared_lines.h"
#include "tests/ui/screenshots.h"
#include "ui/session/local_source.h"
#include "ui/session/words.h"
#include "ui/shell/main_window.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/confirm/danger_prompt.h"
#include "ui/widgets/inspector/undo_prompt.h"

#include <QApplication>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

Key keyOf(const QByteArray& bytes)
{
    return *Key::fromBytes(bytes);
}

void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
{
    QVERIFY(QTest::qWaitFor([] { return QApplication::focusWidget() != nullptr; }, patienceMs));
    QTest::keyClick(QApplication::focusWidget(), key, modifiers);
}

} // namespace

class ReplicasOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void hotAndLargeKeysAreRanked();
    void anOverwriteIsUndone();
    void anUndoReplacesNoValueThatItHasNotShown();
    void aProductionClusterAsksBeforeAnUndo();
    // These four tell one story: n3 is cut off, misses a write and a delete, and returns.
    void theTreesLeadToTheKeysThatDiffer();
    void theRadarNamesTheReplicaWithTheOldValue();
    void repairMakesTheTreesEqualAndTheTombstoneGoes();
    void aDeleteIsUndoneAfterItsTombstoneHasGone();

    void theReplicasOfOneRangeAreCompared();

private:
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    QString label(const char* name) const
    {
        const auto* elided = part<ElidedLabel>(name);
        return elided ? elided->whole() : part<QLabel>(name)->text();
    }
    QString cell(const char* table, int row, int column) const
    {
        return part<TextTable>(table)->rows().value(row).cells.value(column).text;
    }
    template <class T, class Start>
    T answerOf(Start start);
    ClientValue read(const QByteArray& key);
    // Replaces the key's siblings; without a value, deletes them.
    void replace(const QByteArray& key, const std::optional<QByteArray>& value, int quorum = 3);
    void setCut(const QString& direction);
    void tabTo(const char* name, Qt::Key key = Qt::Key_Tab);
    void openUndo(const QByteArray& key, const QString& restored);
    void awaitUndoClosed();
    void shoot(const QString& name) { keepScreenshots(*m_window, m_theme, name); }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

void ReplicasOnNodesTest::initTestCase()
{
    LocalClusterSpec spec;
    spec.folder = m_folder.filePath(u"cluster"_s);
    spec.cluster = u"demo"_s;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.extraArguments = u"--history 8 --reap-after 1 --reap-quiet 1"_s.split(u' ');
    spec.program = programPath("ringnode");
    m_source = std::make_unique<LocalSource>(spec);
    m_window = std::make_unique<MainWindow>(*m_source, m_theme);
    m_window->resize(1440, 900);
    m_window->show();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(
        m_window->session().facts().availability.sentence.startsWith(u"3 of 3 nodes up."_s), patienceMs);
    QList<ClientBatchEntry> entries;
    for (int i = 0; i < 600; ++i)
        entries.append({RequestTrace::Kind::Put, keyOf("user:" + QByteArray::number(i)), {.bytes = "x"}});
    ClientOptions options;
    options.quorum = 3;
    options.timeoutMs = 30'000;
    answerOf<QList<ClientResult<ClientValue>>>(
        [&](NodeClient& n1, auto... rest) { n1.batch(entries, options, rest...); });
}

void ReplicasOnNodesTest::cleanupTestCase()
{
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_window.reset();
    m_source.reset();
}

// Calls start(client of n1, context, callback), and fails the test unless the call succeeds.
template <class T, class Start>
T ReplicasOnNodesTest::answerOf(Start start)
{
    QEventLoop loop;
    T result;
    start(m_source->clientOf(u"n1"_s), &loop, [&](const ClientResult<T>& answer) {
        loop.quit();
        QVERIFY2(answer, answer ? "" : qPrintable(answer.error().message));
        result = *answer;
    });
    loop.exec();
    return result;
}

ClientValue ReplicasOnNodesTest::read(const QByteArray& key)
{
    return answerOf<ClientValue>([&](NodeClient& n1, auto... rest) { n1.get(keyOf(key), {}, rest...); });
}

void ReplicasOnNodesTest::replace(const QByteArray& key, const std::optional<QByteArray>& value, int quorum)
{
    const QByteArray context = read(key).context;
    ClientOptions options;
    options.quorum = quorum;
    options.timeoutMs = 30'000;
    answerOf<ClientValue>([&](NodeClient& n1, auto... rest) {
        if (value)
            n1.put(keyOf(key), {.bytes = *value}, context, options, rest...);
        else
            n1.remove(keyOf(key), context, options, rest...);
    });
}

void ReplicasOnNodesTest::setCut(const QString& direction)
{
    QJsonArray links;
    for (const QString& peer : {u"n1"_s, u"n2"_s})
        links.append(QJsonObject{{u"peer"_s, peer}, {u"cut"_s, direction}});
    answerOf<QJsonObject>([&](NodeClient&, auto... rest) {
        m_source->clientOf(u"n3"_s).post(u"/api/v1/faults"_s, {{u"links"_s, links}}, rest...);
    });
}

void ReplicasOnNodesTest::tabTo(const char* name, Qt::Key key)
{
    QTRY_VERIFY_WITH_TIMEOUT(part<QWidget>(name)->isVisible(), patienceMs);
    for (int tabs = 0; tabs < 100 && !part<QWidget>(name)->hasFocus(); ++tabs)
        press(key);
    QVERIFY2(part<QWidget>(name)->hasFocus(), name);
}

void ReplicasOnNodesTest::openUndo(const QByteArray& key, const QString& restored)
{
    m_window->session().select(keyOf(key));
    press(Qt::Key_H, Qt::ControlModifier | Qt::ShiftModifier);
    QVERIFY(QTest::qWaitForWindowActive(m_window->findChild<UndoPrompt*>()));
    QTRY_VERIFY_WITH_TIMEOUT(comparedLines(*part<QTableView>("undoDifference")).endsWith(u'|' + restored),
                             patienceMs);
}

void ReplicasOnNodesTest::awaitUndoClosed()
{
    QTRY_VERIFY_WITH_TIMEOUT(!m_window->findChild<UndoPrompt*>(), patienceMs);
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
}

void ReplicasOnNodesTest::hotAndLargeKeysAreRanked()
{
    replace("photo", QByteArray(300'000, 'p'));
    for (int i = 0; i < 3; ++i)
        answerOf<ClientValue>(
            [&](NodeClient& n1, auto... rest) { n1.put(keyOf("votes"), {.bytes = "v"}, {}, {}, rest...); });
    for (int i = 0; i < 100; ++i)
        read("user:7");
    press(Qt::Key_6, Qt::ControlModifier);
    tabTo("charts");
    press(Qt::Key_H);
    QVERIFY(part<TextTable>("hotKeys")->hasFocus());
    press(Qt::Key_H);
    QVERIFY(part<QWidget>("charts")->hasFocus());
    press(Qt::Key_H);
    QTRY_COMPARE_WITH_TIMEOUT(cell("hotKeys", 0, 0), u"user:7"_s, patienceMs);
    QCOMPARE(cell("hotSlots", 0, 0), grouped(slotOf(Partitioner::Md5, keyOf("user:7")).value));
    QTRY_COMPARE_WITH_TIMEOUT(cell("largestValues", 0, 0), u"photo"_s, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(cell("mostSiblings", 0, 1), u"3"_s, patienceMs);
    shoot(u"hot-keys"_s);
    tabTo("mostSiblings");
    press(Qt::Key_Return);
    QVERIFY(m_window->session().selection() == Selection(keyOf("votes")));
    press(Qt::Key_6, Qt::ControlModifier);
    press(Qt::Key_H); // the hot keys stand in the place of the charts and the card of the replicas
    QVERIFY(part<QWidget>("charts")->isVisible());
    press(Qt::Key_1, Qt::ControlModifier);
}

void ReplicasOnNodesTest::anOverwriteIsUndone()
{
    for (const char* value : {"red", "green", "blue"})
        replace("colour", value);
    openUndo("colour", u"green"_s);
    QCOMPARE(comparedLines(*part<QTableView>("undoDifference")), u"blue|green"_s);
    keepScreenshot(*m_window->findChild<UndoPrompt*>(), u"undo"_s);
    press(Qt::Key_Down);
    QCOMPARE(comparedLines(*part<QTableView>("undoDifference")), u"blue|red"_s);
    press(Qt::Key_Return, Qt::ControlModifier);
    awaitUndoClosed();
    QCOMPARE(read("colour").siblings.size(), 1);
    QCOMPARE(read("colour").siblings.first().value, "red");
}

void ReplicasOnNodesTest::anUndoReplacesNoValueThatItHasNotShown()
{
    openUndo("colour", u"blue"_s);
    replace("colour", "unseen");
    press(Qt::Key_Return, Qt::ControlModifier);
    QTRY_VERIFY_WITH_TIMEOUT(comparedLines(*part<QTableView>("undoDifference")).startsWith(u"unseen|"_s),
                             patienceMs);
    QVERIFY(label("undoProblem").startsWith(u"The key has changed meanwhile"_s));
    QCOMPARE(read("colour").siblings.size(), 1);
    QCOMPARE(read("colour").siblings.first().value, "unseen");
    press(Qt::Key_Escape);
    awaitUndoClosed();
}

void ReplicasOnNodesTest::aProductionClusterAsksBeforeAnUndo()
{
    const ClusterMark before = m_window->session().mark();
    m_window->session().setMark({u"shop"_s, 0, true});
    openUndo("colour", u"red"_s);
    press(Qt::Key_Return, Qt::ControlModifier);
    QTRY_VERIFY(part<DangerPrompt>("dangerPrompt"));
    QCOMPARE(read("colour").siblings.first().value, "unseen");
    part<DangerPrompt>("dangerPrompt")->accept();
    awaitUndoClosed();
    QCOMPARE(read("colour").siblings.first().value, "red");
    m_window->session().setMark(before);
}

void ReplicasOnNodesTest::theTreesLeadToTheKeysThatDiffer()
{
    replace("cart:4711", "milk");
    replace("session:9", "token");
    setCut(u"both"_s);
    replace("cart:4711", "milk, eggs", 2);
    replace("session:9", std::nullopt, 2);
    m_window->openPage(u"replicas"_s); // n1 and n2, the first pair, are equal
    QTRY_VERIFY_WITH_TIMEOUT(label("treesHeadline").endsWith(u" and n3 differ"_s), patienceMs);
    press(Qt::Key_6, Qt::ControlModifier);
    tabTo("openTrees", Qt::Key_Backtab);
    press(Qt::Key_Space);
    QTRY_COMPARE_WITH_TIMEOUT(label("treesHeadline"), u"n1 and n3 differ"_s, patienceMs);
    QStringList found;
    for (int i = 0; i < 2; ++i) {
        press(Qt::Key_N);
        QTRY_VERIFY_WITH_TIMEOUT(label("comparedSlots").startsWith(u"Keys in slot "_s) &&
                                     !found.contains(cell("comparedKeys", 0, 0)),
                                 patienceMs);
        found.append(cell("comparedKeys", 0, 0));
        QCOMPARE(cell("comparedKeys", 0, 4), u"n3 is behind"_s);
    }
    found.sort();
    QCOMPARE(found, (QStringList{u"cart:4711"_s, u"session:9"_s}));
    for (int i = 0; i < 3; ++i)
        press(Qt::Key_Up);
    QTRY_VERIFY_WITH_TIMEOUT(part<TextTable>("comparedKeys")->rows().size() > 10, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(label("treesExplanation").contains(u"cannot reach each other"_s), patienceMs);
    shoot(u"trees"_s);
}

void ReplicasOnNodesTest::theRadarNamesTheReplicaWithTheOldValue()
{
    press(Qt::Key_1, Qt::ControlModifier);
    m_window->session().select(keyOf("session:9"));
    tabTo("openRadar");
    keepScreenshot(*m_window, u"deleted-key"_s);
    press(Qt::Key_Space);
    QTRY_VERIFY_WITH_TIMEOUT(label("threats").startsWith(u"n3 still holds the old value"_s), patienceMs);
    QVERIFY(label("radarHeadline").endsWith(u"n3"_s));
    QCOMPARE(cell("voters", 2, 2), u"receive the tombstone"_s);
    QTRY_COMPARE_WITH_TIMEOUT(cell("voters", 1, 2), u"wait: n2 cannot reach n3"_s, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(cell("tombstones", 0, 0), u"session:9"_s, patienceMs);
    shoot(u"radar"_s);
}

void ReplicasOnNodesTest::repairMakesTheTreesEqualAndTheTombstoneGoes()
{
    press(Qt::Key_T);
    QTRY_COMPARE_WITH_TIMEOUT(label("treesHeadline"), u"n1 and n3 differ"_s, patienceMs);
    press(Qt::Key_R);
    QTRY_VERIFY_WITH_TIMEOUT(label("statusWords").contains(u"n1 is repairing with 1 member."_s), patienceMs);
    setCut(u"none"_s);
    QTRY_COMPARE_WITH_TIMEOUT(label("treesHeadline"), u"n1 and n3 are equal"_s, patienceMs);
    press(Qt::Key_D);
    QTRY_COMPARE_WITH_TIMEOUT(label("radarHeadline"), u"No member holds this key"_s, patienceMs);
    QVERIFY(read("session:9").siblings.isEmpty());
}

void ReplicasOnNodesTest::aDeleteIsUndoneAfterItsTombstoneHasGone()
{
    openUndo("session:9", u"token"_s);
    press(Qt::Key_Return, Qt::ControlModifier);
    awaitUndoClosed();
    QCOMPARE(read("session:9").siblings.first().value, "token");
    QTRY_COMPARE_WITH_TIMEOUT(label("radarHeadline"), u"This key is not deleted"_s, patienceMs);
}

void ReplicasOnNodesTest::theReplicasOfOneRangeAreCompared()
{
    const HashRing ring = m_window->session().facts().ring.hashRing();
    const SlotRange range = ring.rangeOf(slotOf(Partitioner::Md5, keyOf("cart:4711")));
    press(Qt::Key_1, Qt::ControlModifier);
    m_window->session().select(SelectedRange{range.last});
    tabTo("openRangeTrees");
    press(Qt::Key_Space);
    const QString slots = u"slots %1 to %2"_s.arg(grouped(range.first.value), grouped(range.last.value));
    QTRY_VERIFY_WITH_TIMEOUT(label("comparedSlots").contains(slots), patienceMs);
    const QList<TextRow> rows = part<TextTable>("comparedKeys")->rows();
    QVERIFY(std::any_of(rows.begin(), rows.end(), [](const TextRow& row) { return row.id == "cart:4711"; }));
    for (const TextRow& row : rows)
        QVERIFY(ring.rangeOf(slotOf(Partitioner::Md5, keyOf(row.id))) == range);
}

QTEST_MAIN(ReplicasOnNodesTest)
#include "replicas_on_nodes_test.moc"
