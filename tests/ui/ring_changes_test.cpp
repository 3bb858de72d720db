// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster of real ringnode processes whose ring is changed in the window alone: a node joins, another
// leaves, and a dead one is replaced, each after its plan. No key is lost.
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/plan_driver.h"
#include "ui/flows/clusters/new_cluster.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"

#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;

namespace {

constexpr int keys = 200;

} // namespace

class RingChangesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void aNodeJoins();
    void aNodeMoves();
    void aNodeLeaves();
    void aDeadNodeIsReplaced();
    void everyKeyIsThere();
    void withoutAMajorityNoReplacementIsStarted();

private:
    // Triggers an action on a node, as its menu does. Returns false if the action is not offered.
    [[nodiscard]] bool ask(const QString& node, const char* action);
    MemberSnapshot member(const QString& name) const;

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<MainWindow> m_window;
};

void RingChangesTest::initTestCase()
{
    m_folder = std::make_unique<QTemporaryDir>();
    LocalClusterSpec spec;
    spec.folder = m_folder->filePath(QStringLiteral("cluster"));
    spec.nodes = 4;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    spec.extraArguments = nodeArgumentsForWindow();
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_source = std::make_unique<LocalSource>(spec);
    m_window = std::make_unique<MainWindow>(*m_source, *m_theme);
    m_window->show();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    int written = 0;
    for (int i = 0; i < keys; ++i)
        m_source->client().put(*Key::fromBytes("k" + QByteArray::number(i)), {.bytes = "value"}, {}, {}, this,
                               [&](const ClientResult<ClientValue>& answer) { written += answer ? 1 : 0; });
    QTRY_COMPARE_WITH_TIMEOUT(written, keys, patienceMs);
}

// Whatever failed before, no process is left behind.
void RingChangesTest::cleanupTestCase()
{
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_window.reset();
    m_source.reset();
}

MemberSnapshot RingChangesTest::member(const QString& name) const
{
    const MemberSnapshot* found = m_window->session().facts().member(name);
    return found ? *found : MemberSnapshot();
}

bool RingChangesTest::ask(const QString& node, const char* action)
{
    m_window->session().select(SelectedNode{node});
    auto* act = m_window->findChild<QAction*>(QString::fromLatin1(action));
    if (!QTest::qWaitFor([&] { return act->isEnabled(); }, patienceMs))
        return false;
    act->trigger();
    return true;
}

void RingChangesTest::aNodeJoins()
{
    QTest::mouseClick(m_window->findChild<QPushButton*>(QStringLiteral("addNodeButton")), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(member(QStringLiteral("n5")).tokens > 0, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(m_window->findChild<QAction*>(QStringLiteral("addNodeNow"))->isEnabled(),
                             patienceMs);
    QCOMPARE(member(QStringLiteral("n5")).tokens, member(QStringLiteral("n1")).tokens);
}

void RingChangesTest::aNodeMoves()
{
    QVERIFY(ask(QStringLiteral("n1"), "moveOnRing"));
    auto* positions = m_window->findChild<QLineEdit*>(QStringLiteral("tokenPositions"));
    QVERIFY(positions->isVisible());
    QCOMPARE(positions->text().split(QLatin1Char(',')).size(), member(QStringLiteral("n1")).tokens);
    positions->selectAll();
    // The nodes have chosen their tokens at random, so only those of n1 are known to be free.
    const QList<Slot> own = tokensOf(m_source->snapshot(), QStringLiteral("n1"));
    const QString free = QStringLiteral("%1, %2").arg(own.first().value).arg(own.last().value);
    const Slot taken = tokensOf(m_source->snapshot(), QStringLiteral("n3")).first();
    QTest::keyClicks(positions, free + QStringLiteral(", %1").arg(taken.value));
    const PlanEditor& editor = m_window->findChild<PlanPage*>()->editor();
    QTRY_VERIFY_WITH_TIMEOUT(editor.obstacle().startsWith(QStringLiteral("A position for n1")), patienceMs);
    QVERIFY(!m_window->findChild<QPushButton*>(QStringLiteral("planProceed"))->isEnabled());

    positions->selectAll();
    QTest::keyClicks(positions, free);
    QVERIFY(commitPlan(*m_window));
    QTRY_COMPARE_WITH_TIMEOUT(member(QStringLiteral("n1")).tokens, 2, patienceMs);
}

void RingChangesTest::aNodeLeaves()
{
    QVERIFY(ask(QStringLiteral("n2"), "leaveRing"));
    QVERIFY(commitPlan(*m_window));
    QTRY_COMPARE_WITH_TIMEOUT(member(QStringLiteral("n2")).tokens, 0, patienceMs);
}

void RingChangesTest::aDeadNodeIsReplaced()
{
    m_source->act(QStringLiteral("n3"), NodeAct::Kill);
    QTRY_VERIFY_WITH_TIMEOUT(!member(QStringLiteral("n3")).reachable, patienceMs);
    QVERIFY(ask(QStringLiteral("n3"), "replaceNode"));
    QVERIFY(commitPlan(*m_window));
    QTRY_VERIFY_WITH_TIMEOUT(member(QStringLiteral("n6")).tokens > 0, patienceMs);
}

void RingChangesTest::everyKeyIsThere()
{
    int read = 0;
    int answered = 0;
    for (int i = 0; i < keys; ++i)
        m_source->client().get(*Key::fromBytes("k" + QByteArray::number(i)), {}, this,
                               [&](const ClientResult<ClientValue>& answer) {
                                   ++answered;
                                   read += answer && answer->siblings.size() == 1 ? 1 : 0;
                               });
    QTRY_COMPARE_WITH_TIMEOUT(answered, keys, patienceMs);
    QCOMPARE(read, keys);
}

void RingChangesTest::withoutAMajorityNoReplacementIsStarted()
{
    QStringList up;
    for (const MemberSnapshot& each : m_source->snapshot().members) {
        if (each.reachable && !hasLeftRing(each))
            up.append(each.name);
    }
    for (const QString& name : up.mid(1))
        m_source->act(name, NodeAct::Kill);
    for (const QString& name : up.mid(1))
        QTRY_VERIFY_WITH_TIMEOUT(!m_window->session().facts().member(name)->reachable, patienceMs);
    QVERIFY(ask(up.last(), "replaceNode"));
    QVERIFY(m_window->findChild<PlanPage*>()->editor().obstacle().startsWith(QStringLiteral("A majority")));
    QVERIFY(!m_window->findChild<QPushButton*>(QStringLiteral("planProceed"))->isEnabled());
}

QTEST_MAIN(RingChangesTest)
#include "ring_changes_test.moc"
