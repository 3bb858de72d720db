// SPDX-License-Identifier: GPL-3.0-or-later
// Real ringnode processes that cannot start or are off the ring, and the buttons that help them.
#include "nodecore/admin/launch/local/cluster_folder.h"
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/plan_driver.h"
#include "tests/ui/screenshots.h"
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QAction>
#include <QLabel>
#include <QListView>
#include <QPushButton>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr int keys = 50;

[[nodiscard]] bool occupy(QTcpServer& server, const QString& address)
{
    return server.listen(QHostAddress::LocalHost, address.section(u':', -1).toUShort());
}

} // namespace

class RemediesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();

    void aNodeWhosePortsAreTakenMovesToFreeOnes();
    void theFounderWithADamagedStoreIsRefilled();
    void aNodeThatHasLeftFoldsAwayAndJoinsAgain();
    void aRemovedNodeIsReadmitted();
    void aClusterWhosePortsAreAllTakenMovesToFreeOnes();
    void everyKeyIsThere();

private:
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }
    void open();
    NodeRow row(const QString& name) const;
    [[nodiscard]] bool becomes(const QString& name, NodeState state);
    // Selects the node, and clicks its remedy as soon as the button has this text.
    [[nodiscard]] bool clickRemedy(const QString& name, const QString& text);
    QString dataFile(const QString& name, const QString& file) const;

    QTemporaryDir m_folder;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<LocalSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

void RemediesTest::open()
{
    LocalClusterSpec spec;
    spec.folder = m_folder.filePath(u"cluster"_s);
    spec.nodes = 4;
    spec.basePort = 0;
    spec.peerBasePort = 0;
    spec.program = programPath("ringnode");
    m_window.reset();
    m_source = std::make_unique<LocalSource>(spec);
    m_window = std::make_unique<MainWindow>(*m_source, m_theme);
    m_window->resize(1440, 900);
    m_window->show();
}

void RemediesTest::initTestCase()
{
    open();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    int written = 0;
    for (int i = 0; i < keys; ++i)
        m_source->client().put(*Key::fromBytes("k" + QByteArray::number(i)), {.bytes = "value"}, {}, {}, this,
                               [&](const ClientResult<ClientValue>& answer) { written += answer ? 1 : 0; });
    QTRY_COMPARE_WITH_TIMEOUT(written, keys, patienceMs);
}

// Whatever failed before, no process is left behind.
void RemediesTest::cleanupTestCase()
{
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    m_window.reset();
    m_source.reset();
}

NodeRow RemediesTest::row(const QString& name) const
{
    const NodeRow* found = m_window->session().facts().node(name);
    return found ? *found : NodeRow();
}

bool RemediesTest::becomes(const QString& name, NodeState state)
{
    return QTest::qWaitFor([&] { return row(name).state == state; }, patienceMs);
}

bool RemediesTest::clickRemedy(const QString& name, const QString& text)
{
    m_window->openPage(u"servers"_s, name);
    auto* button = part<QPushButton>("serverRemedy");
    if (!QTest::qWaitFor([&] { return button->isVisible() && button->text() == text; }, patienceMs))
        return false;
    keepScreenshot(*m_window, u"remedy-%1-%2"_s.arg(name, text.section(u' ', 0, 0)));
    QTest::mouseClick(button, Qt::LeftButton);
    return true;
}

QString RemediesTest::dataFile(const QString& name, const QString& file) const
{
    return dataFolderIn(m_folder.filePath(u"cluster/"_s + name)) + u'/' + file;
}

void RemediesTest::aNodeWhosePortsAreTakenMovesToFreeOnes()
{
    QVERIFY(becomes(u"n2"_s, NodeState::Up));
    const MemberSnapshot before = *m_window->session().facts().member(u"n2"_s);
    m_source->act(u"n2"_s, NodeAct::Stop);
    QVERIFY(becomes(u"n2"_s, NodeState::Stopped));
    QTcpServer http;
    QTcpServer peer;
    QVERIFY(occupy(http, before.httpAddress) && occupy(peer, before.peerAddress));
    m_source->act(u"n2"_s, NodeAct::Restart);
    QVERIFY(clickRemedy(u"n2"_s, u"Use free ports"_s));
    QVERIFY(becomes(u"n2"_s, NodeState::Up));
    const MemberSnapshot after = *m_window->session().facts().member(u"n2"_s);
    QVERIFY(after.httpAddress != before.httpAddress && after.peerAddress != before.peerAddress);
    QCOMPARE(after.actor, before.actor);
}

// The founder was started with nobody to join; with an empty store it must not found a second cluster.
void RemediesTest::theFounderWithADamagedStoreIsRefilled()
{
    QTRY_VERIFY_WITH_TIMEOUT(row(u"n1"_s).keys > 0, patienceMs);
    const MemberSnapshot before = *m_window->session().facts().member(u"n1"_s);
    m_source->act(u"n1"_s, NodeAct::Stop);
    QVERIFY(becomes(u"n1"_s, NodeState::Stopped));
    const QByteArray damage(8192, 'x');
    QFile database(dataFile(u"n1"_s, u"ringmaster.db"_s));
    QVERIFY(database.open(QIODevice::WriteOnly | QIODevice::ExistingOnly) && database.write(damage) > 0);
    database.close();
    m_source->act(u"n1"_s, NodeAct::Restart);
    QVERIFY(clickRemedy(u"n1"_s, u"Refill it…"_s));
    m_window->findChild<DangerPrompt*>()->accept();
    const auto isRefilled = [&] {
        const MemberSnapshot* now = m_window->session().facts().member(u"n1"_s);
        return now && now->actor != before.actor && now->keys >= before.keys;
    };
    QTRY_VERIFY_WITH_TIMEOUT(isRefilled(), patienceMs);
    QVERIFY(becomes(u"n1"_s, NodeState::Up));
    QFile kept(dataFile(u"n1"_s, u"set-aside-1/ringmaster.db"_s));
    QVERIFY(kept.open(QIODevice::ReadOnly));
    QCOMPARE(kept.readAll(), damage);
}

void RemediesTest::aNodeThatHasLeftFoldsAwayAndJoinsAgain()
{
    m_window->session().select(SelectedNode{u"n3"_s});
    part<QAction>("leaveRing")->trigger();
    QVERIFY(commitPlan(*m_window));
    QVERIFY(becomes(u"n3"_s, NodeState::Left));
    QVERIFY(part<QLabel>("nodeAdvice")->text().startsWith(u"n3 has left the ring"_s));
    m_window->openPage(u"servers"_s);
    const QAbstractItemModel* rows = part<QAbstractItemView>("serverTable")->model();
    const int all = rows->rowCount();
    m_window->session().select({});
    QCOMPARE(rows->rowCount(), all - 1);
    keepScreenshot(*m_window, u"former-folded"_s);
    QTest::mouseClick(part<QPushButton>("formerMembers"), Qt::LeftButton);
    QCOMPARE(rows->rowCount(), all);
    QVERIFY(clickRemedy(u"n3"_s, u"Let it join…"_s));
    QVERIFY(commitPlan(*m_window));
    QVERIFY(becomes(u"n3"_s, NodeState::Up));
}

void RemediesTest::aRemovedNodeIsReadmitted()
{
    m_source->act(u"n4"_s, NodeAct::Kill);
    m_window->session().select(SelectedNode{u"n4"_s});
    const auto isMissed = [&] {
        return !row(u"n4"_s).inRing || m_window->session().facts().member(u"n4"_s)->unreachableMs > 3000;
    };
    QTRY_VERIFY_WITH_TIMEOUT(isMissed(), patienceMs);
    part<QAction>("removeNode")->trigger();
    QVERIFY(commitPlan(*m_window));
    QVERIFY(becomes(u"n4"_s, NodeState::Removed));
    m_source->act(u"n4"_s, NodeAct::Restart);
    QVERIFY(clickRemedy(u"n4"_s, u"Readmit it"_s));
    QVERIFY(clickRemedy(u"n4"_s, u"Let it join…"_s));
    QVERIFY(commitPlan(*m_window));
    QVERIFY(becomes(u"n4"_s, NodeState::Up));
    QVERIFY(QFile::exists(dataFile(u"n4"_s, u"set-aside-1/ringmaster.db"_s)));
}

void RemediesTest::aClusterWhosePortsAreAllTakenMovesToFreeOnes()
{
    const QList<MemberSnapshot> members = m_source->snapshot().members;
    m_source->stopAll();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    QObject others;
    for (const MemberSnapshot& member : members)
        QVERIFY(hasLeftRing(member) || occupy(*new QTcpServer(&others), member.peerAddress));
    open();
    QTRY_VERIFY_WITH_TIMEOUT(part<QPushButton>("startOnFreePorts")->isVisible(), patienceMs);
    keepScreenshot(*m_window, u"remedy-start"_s);
    QTest::mouseClick(part<QPushButton>("startOnFreePorts"), Qt::LeftButton);
    for (const QString& name : {u"n1"_s, u"n2"_s, u"n3"_s, u"n4"_s})
        QVERIFY(becomes(name, NodeState::Up));
}

void RemediesTest::everyKeyIsThere()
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

QTEST_MAIN(RemediesTest)
#include "remedies_test.moc"
