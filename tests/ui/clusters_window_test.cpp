// SPDX-License-Identifier: GPL-3.0-or-later
// The start screen with real nodes, used by mouse and keyboard.
#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"
#include "tests/ui/clusters_window_fixture.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/session/local_source.h"
#include "ui/session/remote_source.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>

#include <csignal>

using namespace ringmaster;

class ClustersWindowTest : public QObject, ClustersWindowFixture {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { showWindow(); }
    void cleanupTestCase();

    void aNewClusterNeedsOneClick();
    void itsCardSaysThatItRuns();
    void anAddressThatDoesNotAnswerCanBeCorrected();
    void theNameOfAClusterLeadsToTheOthers();
    void aLostClusterLeadsToItsAddress();
    void aKnownClusterOpensThroughAnyMember();
    void forgettingAsksFirst();
    void aProductionClusterIsOnlyStoppedByItsName();

private:
    std::unique_ptr<LocalSource> m_source;
};

// Whatever failed before, no process is left behind.
void ClustersWindowTest::cleanupTestCase()
{
    if (m_source) {
        m_source->stopAll();
        QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Stopped, patienceMs);
    }
    m_window.reset();
}

void ClustersWindowTest::aNewClusterNeedsOneClick()
{
    QSignalSpy asked(m_window.get(), &ClustersWindow::folderAsked);
    press("createCluster");
    QCOMPARE(part<QLabel>("newClusterProblem")->text(), QString());
    QCOMPARE(asked.size(), 1);
    m_folder = asked.first().first().toString();
    QVERIFY(m_folder.startsWith(m_home.path()));
    QTRY_VERIFY_WITH_TIMEOUT(cardWords().startsWith(QStringLiteral("Stopped")), patienceMs);
    QVERIFY(part<QLineEdit>("newFolder")->parentWidget()->parentWidget()->isHidden()); // a rare option
    QVERIFY(part<QLineEdit>("newFolder")->text() != m_folder); // the next click makes another one
}

void ClustersWindowTest::itsCardSaysThatItRuns()
{
    LocalClusterSpec spec;
    spec.folder = m_folder;
    spec.program = programPath("ringnode");
    m_source = std::make_unique<LocalSource>(spec);
    m_source->start();
    QTRY_COMPARE_WITH_TIMEOUT(m_source->phase(), ClusterSource::Phase::Running, patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(cardWords().startsWith(QStringLiteral("Running, 3 of 3 nodes up")), patienceMs);
    shoot(QStringLiteral("clusters"));
}

void ClustersWindowTest::anAddressThatDoesNotAnswerCanBeCorrected()
{
    QSignalSpy asked(m_window.get(), &ClustersWindow::urlAsked);
    type("attachAddress", QStringLiteral("127.0.0.1:1"));
    QTest::keyClick(part<QLineEdit>("attachAddress"), Qt::Key_Return);
    const auto* problem = part<QLabel>("attachProblem");
    QTRY_VERIFY_WITH_TIMEOUT(problem->text().contains(QStringLiteral("127.0.0.1:1")), patienceMs);
    const QString address = m_source->processes().first().httpAddress;
    type("attachAddress", address);
    QTest::keyClick(part<QLineEdit>("attachAddress"), Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(asked.size(), 1, patienceMs);
    QCOMPARE(asked.first().first().toUrl().authority(), address);
    QCOMPARE(problem->text(), QString());
}

void ClustersWindowTest::theNameOfAClusterLeadsToTheOthers()
{
    MainWindow window(*m_source, *m_theme);
    window.show();
    QSignalSpy asked(&window, &MainWindow::clustersAsked);
    QTest::mouseClick(part<QPushButton>("clusterChip", &window), Qt::LeftButton);
    QCOMPARE(asked, (QList<QVariantList>{{QString()}}));
}

void ClustersWindowTest::aLostClusterLeadsToItsAddress()
{
    RemoteSource source(QUrl(QStringLiteral("http://127.0.0.1:1")));
    MainWindow window(source, *m_theme);
    window.show();
    connect(&window, &MainWindow::clustersAsked, m_window.get(), &ClustersWindow::editAddress);
    auto* change = part<QPushButton>("otherClusters", &window);
    QTRY_VERIFY_WITH_TIMEOUT(change->isVisible(), patienceMs);
    QTest::mouseClick(change, Qt::LeftButton);
    QCOMPARE(part<QLineEdit>("attachAddress")->text(), QStringLiteral("http://127.0.0.1:1"));
    QVERIFY(!part<QLabel>("attachProblem")->text().isEmpty());
}

void ClustersWindowTest::aKnownClusterOpensThroughAnyMember()
{
    const QUrl silent(QStringLiteral("http://127.0.0.1:1"));
    cluster_memory::rememberAttached(attachedClusterOf(silent, m_source->snapshot()));
    QSignalSpy asked(m_window.get(), &ClustersWindow::urlAsked);
    type("attachAddress", silent.toString());
    QTest::keyClick(part<QLineEdit>("attachAddress"), Qt::Key_Return);
    QTRY_COMPARE_WITH_TIMEOUT(asked.size(), 1, patienceMs);
    QCOMPARE(cluster_memory::otherNodesOf(silent).size(), 3);

    RemoteSource source(silent, cluster_memory::otherNodesOf(silent));
    source.start();
    QTRY_COMPARE_WITH_TIMEOUT(source.phase(), ClusterSource::Phase::Running, patienceMs);

    // This cluster has only one address of the remembered one.
    RemoteSource other(
        silent, {cluster_memory::otherNodesOf(silent).first(), QUrl(QStringLiteral("http://127.0.0.1:2"))});
    other.start();
    QTRY_VERIFY_WITH_TIMEOUT(other.problem().contains(u"another cluster answers there"), patienceMs);
    QCOMPARE(other.phase(), ClusterSource::Phase::Starting);
    cluster_memory::forget(silent.toString());
}

void ClustersWindowTest::forgettingAsksFirst()
{
    const QUrl lost(QStringLiteral("http://127.0.0.1:2"));
    cluster_memory::rememberAttached({lost, QStringLiteral("lost"), {}});
    const auto lostCard = [&]() -> ClusterCard* {
        const QList<ClusterCard*> cards = m_window->findChildren<ClusterCard*>();
        const auto found = std::ranges::find(cards, lost.toString(),
                                             [](ClusterCard* each) { return each->cluster().place; });
        return found == cards.end() ? nullptr : *found;
    };
    QTRY_VERIFY_WITH_TIMEOUT(lostCard() && part<QPushButton>("forgetCluster", lostCard())->isVisible(),
                             patienceMs);
    press("forgetCluster", lostCard());
    auto* prompt = part<QDialog>("dangerPrompt");
    QVERIFY(prompt != nullptr);
    QCOMPARE(cluster_memory::attachedClusters().first().url, lost);
    QTest::mouseClick(part<QPushButton>("agree", prompt), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(!lostCard() && !part<QDialog>("dangerPrompt"), patienceMs);
}

void ClustersWindowTest::aProductionClusterIsOnlyStoppedByItsName()
{
    press("markCluster", card());
    auto* mark = part<QDialog>("markPrompt");
    type("markName", QStringLiteral("shop"), mark);
    QTest::mouseClick(part<QPushButton>("hue3", mark), Qt::LeftButton);
    QTest::keyClick(part<QCheckBox>("markProduction", mark), Qt::Key_Space);
    QTest::mouseClick(part<QPushButton>("saveMark", mark), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(card()->cluster().mark.production, patienceMs);
    const ClusterMark expected{QStringLiteral("shop"), 3, true};
    QCOMPARE(card()->cluster().mark, expected);
    shoot(QStringLiteral("clusters-production"));
    {
        const MainWindow window(*m_source, *m_theme);
        QCOMPARE(const_cast<MainWindow&>(window).session().mark(), expected);
    }

    press("stopCluster", card());
    auto* prompt = part<QDialog>("dangerPrompt");
    QVERIFY(!part<QPushButton>("agree", prompt)->isEnabled());
    type("clusterName", QStringLiteral("shop"), prompt);
    QTest::mouseClick(part<QPushButton>("agree", prompt), Qt::LeftButton);
    QTRY_VERIFY_WITH_TIMEOUT(cardWords().startsWith(QStringLiteral("Stopped")), patienceMs);
}

QTEST_MAIN(ClustersWindowTest)
#include "clusters_window_test.moc"
