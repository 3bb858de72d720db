// SPDX-License-Identifier: GPL-3.0-or-later
// The inspector for a key on a cluster of real ringnode processes: a split and its merge, and a hint.
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/screenshots.h"
#include "ui/pages/live/key_in_split.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/local_source.h"
#include "ui/widgets/inspector/inspector_panel.h"
#include "ui/widgets/inspector/placement_table.h"

#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class KeyOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void aKeyWrittenOnBothSidesLeadsToItsMerge_data();
    void aKeyWrittenOnBothSidesLeadsToItsMerge();
    void aStrictKeyHasOneValueInASplit();
    void aBlindWriteReplacesNoStrictKey();
    void aNodeLeadsBackToTheKey();
    void aFallbackShowsItsHint();

private:
    template <class T>
    T* part(const char* name) const
    {
        return m_panel->findChild<T*>(QString::fromLatin1(name));
    }
    // The primaries, then the fallbacks.
    QStringList walkOf(const Key& key) const;
    bool write(const QString& through, const Key& key, const QByteArray& value);
    bool send(const WriteOrder& order);
    QString stateOf(const QString& node) const;
    QStringList wholeValues() const;
    void shoot(const QString& name) { keepScreenshots(*m_panel, m_theme, name); }

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<InspectorPanel> m_panel;
};

void KeyOnNodesTest::initTestCase()
{
    LocalClusterSpec spec;
    spec.folder = m_folder.filePath(u"cluster"_s);
    spec.cluster = u"demo"_s;
    spec.nodes = 5;
    spec.extraArguments = {u"--strict=lock/"_s};
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    m_source = std::make_unique<LocalSource>(spec);
    m_session = std::make_unique<Session>(*m_source);
    m_panel = std::make_unique<InspectorPanel>(*m_session, m_theme);
    m_theme.applyTo(m_panel.get());
    connect(&m_theme, &Theme::changed, m_panel.get(), [this] { m_theme.applyTo(m_panel.get()); });
    m_panel->setFixedSize(400, 360);
    m_panel->show();
    m_source->start();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(m_session->facts().availability.membersUp, spec.nodes, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(std::ssize(m_session->facts().ring.hashRing().nodes()), spec.nodes, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(m_session->facts().availability.isWhole(), patienceMs);
}

// Whatever failed before, no process is left behind.
void KeyOnNodesTest::cleanupTestCase()
{
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_panel.reset();
    m_session.reset();
    m_source.reset();
}

QStringList KeyOnNodesTest::walkOf(const Key& key) const
{
    const ClusterFacts& facts = m_session->facts();
    QStringList names;
    for (const int member : facts.ring.walk(slotOf(positionIn(facts, key))))
        names.append(facts.snapshot.members.at(member).name);
    return names;
}

bool KeyOnNodesTest::write(const QString& through, const Key& key, const QByteArray& value)
{
    m_session->port().setThrough(through);
    return send({.key = key, .value = {.bytes = value}});
}

bool KeyOnNodesTest::send(const WriteOrder& order)
{
    std::optional<bool> isWritten;
    const PendingCall call = m_session->port().write(
        order, [&](const ClientResult<ClientValue>& result) { isWritten = result.has_value(); });
    return QTest::qWaitFor([&] { return isWritten.has_value(); }, patienceMs) && *isWritten;
}

QString KeyOnNodesTest::stateOf(const QString& node) const
{
    const QAbstractItemModel* rows = m_panel->findChild<KeyPane*>()->findChild<PlacementTable*>()->model();
    for (int row = 0; row < rows->rowCount(); ++row) {
        if (rows->index(row, PlacementModel::Node).data() == node)
            return rows->index(row, PlacementModel::Stands).data().toString();
    }
    return {};
}

// The values whose boxes can be seen without scrolling.
QStringList KeyOnNodesTest::wholeValues() const
{
    QStringList values;
    for (const QPlainTextEdit* box : m_panel->findChildren<QPlainTextEdit*>(u"valueText"_s)) {
        if (box->isVisible() && box->visibleRegion().boundingRect().height() == box->height())
            values.append(box->toPlainText());
    }
    return values;
}

void KeyOnNodesTest::aKeyWrittenOnBothSidesLeadsToItsMerge_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<int>("first"); // of the two nodes on the small side, in the key's walk
    QTest::newRow("a primary on each side") << u"cart:4711"_s << 2;
    QTest::newRow("only hints on one side") << u"cart:4712"_s << 3;
}

void KeyOnNodesTest::aKeyWrittenOnBothSidesLeadsToItsMerge()
{
    QFETCH(QString, name);
    QFETCH(int, first);
    const Key key = *Key::fromBytes(name.toUtf8());
    const QStringList walk = walkOf(key);
    const KeyProbe& answers = m_session->keyAnswers();
    m_session->select(key);
    m_session->faults().split(walk.mid(first, 2));
    QTRY_COMPARE_WITH_TIMEOUT(m_session->facts().sides.size(), 2, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(allKnowOfSplit(m_session->facts()), patienceMs);
    QVERIFY(write(walk.at(0), key, R"({"milk": 1, "tea": 2})"));
    QVERIFY(write(walk.at(first), key, R"({"milk": 3, "jam": 1})"));
    QTRY_COMPARE_WITH_TIMEOUT(answers.versionLetters().value(walk.at(first)), u"B"_s, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(walk.at(0)), u"version A"_s, patienceMs);
    QCOMPARE(part<QLabel>("inspectedState")->text(), u"differs between the sides"_s);
    QTRY_VERIFY_WITH_TIMEOUT(part<QPushButton>("healThenMerge")->isVisible(), patienceMs);
    shoot(u"inspector-split-%1"_s.arg(first));
    QTRY_COMPARE(wholeValues(), (QStringList{uR"({"milk": 1, "tea": 2})"_s, uR"({"milk": 3, "jam": 1})"_s}));

    QSignalSpy asked(m_panel.get(), &InspectorPanel::conflictAsked);
    QTest::mouseClick(part<QPushButton>("healThenMerge"), Qt::LeftButton);
    QTRY_COMPARE_WITH_TIMEOUT(asked.size(), 1, patienceMs);
    QCOMPARE(asked.first().first().toString(), name);
    QVERIFY(!answers.differsBetweenSides());
    QCOMPARE(answers.value()->siblings.size(), 2);
    QVERIFY(part<QPushButton>("openConflict")->isVisible());
    shoot(u"inspector-conflict"_s);
    QTRY_VERIFY_WITH_TIMEOUT(m_session->facts().availability.isWhole(), patienceMs);
}

void KeyOnNodesTest::aStrictKeyHasOneValueInASplit()
{
    const Key key = *Key::fromBytes("lock/door");
    const QStringList walk = walkOf(key);
    const KeyProbe& answers = m_session->keyAnswers();
    m_session->port().setThrough(walk.at(0));
    QTRY_VERIFY_WITH_TIMEOUT(
        send({.key = key, .value = {.bytes = "alice"}, .idempotencyId = "first", .ifAbsent = true}),
        patienceMs);
    m_session->select(key);
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(walk.at(2)), u"current"_s, patienceMs);
    QStringList problems;
    const QObject watching;
    connect(&answers, &KeyProbe::changed, &watching, [&] { problems.append(answers.problem()); });

    m_session->faults().split(walk.mid(0, 2)); // the smaller side has the majority of this key
    QTRY_COMPARE_WITH_TIMEOUT(m_session->facts().sides.size(), 2, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(allKnowOfSplit(m_session->facts()), patienceMs);
    QVERIFY(send({.key = key,
                  .value = {.bytes = "bob", .contentType = "text/plain"},
                  .context = answers.value()->context}));
    QTRY_COMPARE_WITH_TIMEOUT(wholeValues(), (QStringList{u"bob"_s, u"alice"_s}), patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(walk.at(0)), u"current"_s, patienceMs);
    QCOMPARE(stateOf(walk.at(2)), u"stale"_s);
    QCOMPARE(answers.value()->siblings.size(), 1);
    QVERIFY(part<QLabel>("inspectedNote")->text().contains(walk.at(1)));
    QVERIFY(sidesWithNews(*m_session).isEmpty());
    QVERIFY(!part<QPushButton>("healThenMerge")->isVisible());
    shoot(u"inspector-strict-split"_s);

    m_session->faults().split({walk.at(0)});
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(walk.at(0)), u"may be old"_s, patienceMs);
    QVERIFY(part<QLabel>("inspectedNote")->text().startsWith(u"No side"));
    shoot(u"inspector-strict-undecided"_s);
    m_session->faults().healCuts();
    QTRY_COMPARE_WITH_TIMEOUT(m_session->facts().sides.size(), 1, patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(wholeValues(), QStringList{u"bob"_s}, patienceMs);
    QCOMPARE(problems.filter(u"smaller quorum"_s), QStringList());
    QTRY_VERIFY_WITH_TIMEOUT(m_session->facts().availability.isWhole(), patienceMs);
}

void KeyOnNodesTest::aBlindWriteReplacesNoStrictKey()
{
    const Key key = *Key::fromBytes("lock/gate");
    QTRY_VERIFY_WITH_TIMEOUT(
        send({.key = key, .value = {.bytes = "alice"}, .idempotencyId = "first", .ifAbsent = true}),
        patienceMs);
    QVERIFY(!write({}, key, "bob"));
    m_session->select(key);
    QTRY_COMPARE_WITH_TIMEOUT(wholeValues(), QStringList{u"alice"_s}, patienceMs);
}

void KeyOnNodesTest::aNodeLeadsBackToTheKey()
{
    m_session->clearSelection();
    m_session->select(SelectedNode{u"n1"_s});
    QVERIFY(!part<QPushButton>("backToKey")->isVisible());
    m_session->select(*Key::fromBytes("cart:4711"));
    m_session->select(SelectedNode{u"n1"_s});
    QVERIFY(part<QPushButton>("backToKey")->isVisible());
    shoot(u"inspector-node"_s);
    QTest::mouseClick(part<QPushButton>("backToKey"), Qt::LeftButton);
    QVERIFY(m_panel->findChild<KeyPane*>()->isVisible());
}

void KeyOnNodesTest::aFallbackShowsItsHint()
{
    const Key key = *Key::fromBytes("cart:4713");
    const QStringList walk = walkOf(key);
    m_session->select(key);
    m_source->act(walk.at(1), NodeAct::Kill);
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(walk.at(1)), u"down"_s, patienceMs);
    QVERIFY(write(walk.at(0), key, R"({"milk": 3, "jam": 1})"));
    QTRY_COMPARE_WITH_TIMEOUT(stateOf(walk.at(3)), u"hint for "_s + walk.at(1), patienceMs);
    QTRY_COMPARE_WITH_TIMEOUT(wholeValues().size(), 1, patienceMs);
    shoot(u"inspector-hint"_s);
}

QTEST_MAIN(KeyOnNodesTest)
#include "key_on_nodes_test.moc"
