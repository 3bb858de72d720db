// SPDX-License-Identifier: GPL-3.0-or-later
// The findings in the window, on a made-up cluster.
#include "nodecore/admin/servers/supervisor.h"
#include "tests/support/patience.h"
#include "tests/ui/fake_source.h"
#include "tests/ui/sample_cluster.h"
#include "tests/ui/sample_servers.h"
#include "tests/ui/screenshots.h"
#include "ui/flows/servers/job_dialog.h"
#include "ui/pages/dashboard/charts/chart_card.h"
#include "ui/pages/dashboard/dashboard_page.h"
#include "ui/pages/dashboard/figures/past_figures.h"
#include "ui/pages/dashboard/health/finding_list.h"
#include "ui/pages/dashboard/health/finding_row.h"
#include "ui/pages/dashboard/health/health_overview.h"
#include "ui/session/health/health_watch.h"
#include "ui/shell/main_window.h"
#include "ui/shell/status_line.h"
#include "ui/theme/elided_label.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 minute = 60'000;

QDateTime hoursAgo(int hours)
{
    return QDateTime::currentDateTimeUtc().addSecs(qint64{-3600} * hours);
}

Finding deadServers()
{
    return {.code = FindingCode::ServerDown,
            .severity = FindingSeverity::Critical,
            .subjects = {u"db2"_s, u"db3"_s},
            .since = hoursAgo(6),
            .title = u"db2 and db3 do not answer"_s,
            .effect = u"30 % of the strict keys have no majority, and ranges fail."_s,
            .remedy = {.action = RemedyAction::Replace,
                       .targets = {u"db2"_s, u"db3"_s},
                       .advice = u"Writes that only they have stored are lost."_s,
                       .losesData = true}};
}

Finding oldBackup()
{
    return {.code = FindingCode::BackupOld,
            .since = hoursAgo(24),
            .title = u"The last good backup is 2 days old"_s,
            .effect = u"Its copy to vault failed: no space left."_s,
            .remedy = {.action = RemedyAction::BackUp}};
}

Finding paused(const QString& node)
{
    return {.code = FindingCode::NodePaused,
            .subjects = {node},
            .since = hoursAgo(0),
            .title = node + u" is paused"_s,
            .effect = u"Every key can be read and written."_s,
            .remedy = {.action = RemedyAction::ResumeNodes, .targets = {node}}};
}

Finding wordy(int number)
{
    return {.code = FindingCode::DiskFillsUp,
            .severity = number % 2 == 0 ? FindingSeverity::Warning : FindingSeverity::Notice,
            .subjects = {QString::number(number)},
            .since = hoursAgo(72),
            .title = u"The disk of <b>db%1</b>.storage.frankfurt.example.org is 91 % full"_s.arg(number),
            .effect = u"At the rate of the last week it is full in about 9 days. "_s.repeated(number) +
                      QString(300, u'x'),
            .remedy = {.advice = u"Free some space."_s}};
}

FigureFrame frameOf(qint64 fromMs, qint64 toMs, qint64 readsPerSecond)
{
    const NodeFigures figures{.ms = toMs - fromMs, .reads = readsPerSecond * (toMs - fromMs) / 1000};
    return {.fromMs = fromMs, .toMs = toMs, .nodes = {{u"n1"_s, figures}}};
}

} // namespace

class HealthOverviewTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_source = std::make_unique<FakeSource>();
        m_source->nowSnapshot = sample::snapshot();
        m_source->servers = &m_servers;
        m_source->nowProcesses =
            withServing(processesOn(m_servers.record, m_servers.servers), m_source->nowSnapshot);
        m_theme.setMode(ThemeMode::Light);
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->resize(1366, 768);
        m_window->openPage(u"dashboard"_s);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    }

    void cleanup() { m_window.reset(); }

    void theOverviewTheRailAndTheStatusLineShowOneList()
    {
        QVERIFY(tell({oldBackup(), paused(u"n2"_s)}));
        QCOMPARE(part<ElidedLabel>("verdict")->whole(), m_source->nowHealth.verdict);
        QCOMPARE(
            shown(),
            u"Warning: The last good backup is 2 days old, for 1 day [Back up now…]|Warning: n2 is paused, just now [Resume n2]"_s);
        QCOMPARE(part<QWidget>("healthSectionButton")->accessibleName(), u"Health, 2"_s);
        const auto* status = m_window->findChild<StatusLine*>();
        QCOMPARE(part<QLabel>("statusWords")->text(), u"Some requests fail."_s);
        part<QPushButton>("statusMore")->click();
        QVERIFY(part<QLabel>("statusWholeText")->text().contains(u"The last good backup is 2 days old."_s));
        delete part<QLabel>("statusWholeText")->window();
        QCOMPARE(status->health(), Health::Warning);
        QVERIFY(tell({}));
        QCOMPARE(shown(), QString());
        QCOMPARE(part<QWidget>("healthSectionButton")->accessibleName(), u"Health"_s);
        QCOMPARE(status->health(), Health::Good);
    }

    void aNoticeHasItsRemedyAndCanBeDismissedAndRecalled()
    {
        QTcpServer node;
        QVERIFY(node.listen(QHostAddress::LocalHost));
        QByteArray heard;
        connect(&node, &QTcpServer::newConnection, &node, [&] {
            QTcpSocket* link = node.nextPendingConnection();
            connect(link, &QTcpSocket::readyRead, &node, [&heard, link] {
                heard += link->readAll();
                link->write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}");
            });
        });
        m_source->nobody.setNodes({QUrl(u"http://127.0.0.1:%1"_s.arg(node.serverPort()))});
        const Finding noAlerts{.code = FindingCode::NoAlerts,
                               .severity = FindingSeverity::Notice,
                               .title = u"No alerts are set"_s,
                               .effect = u"Nobody is told when a server fails."_s,
                               .remedy = {.action = RemedyAction::SetAlerts}};
        m_source->nowHealth.dismissed = {u"no_backups"_s};
        QVERIFY(tell({oldBackup(), noAlerts}));
        keepScreenshot(*m_window, u"overview-notice"_s);
        QVERIFY(shown().endsWith(u"[Set alerts…]"_s));
        QList<QPushButton*> buttons = m_window->findChildren<QPushButton*>(u"dismissFinding"_s);
        buttons.removeIf([](const QPushButton* button) { return !button->isVisible(); });
        QCOMPARE(buttons.size(), 1);
        buttons.first()->click();
        QTRY_VERIFY(heard.contains("PUT /api/v1/findings/dismissed/no_alerts "));
        part<QPushButton>("recallFindings")->click();
        QTRY_VERIFY(heard.contains("DELETE /api/v1/findings/dismissed/no_backups "));
    }

    void aCalmVerdictEndsWithANodeAndALateOneKeepsAMessage()
    {
        QVERIFY(tell({}));
        m_source->nowSnapshot.members[1].reachable = false;
        m_source->tell();
        auto* status = m_window->findChild<StatusLine*>();
        QCOMPARE(part<ElidedLabel>("verdict")->whole(), u"Checking…"_s);
        QVERIFY(status->health() != Health::Good);
        status->say(u"Wrote cart."_s);
        QVERIFY(tell({deadServers()}));
        QCOMPARE(part<QLabel>("statusWords")->text(), u"Wrote cart."_s);
    }

    void aButtonActsOnItsNode()
    {
        QVERIFY(tell({paused(u"n2"_s), paused(u"n3"_s)}));
        buttonOf(paused(u"n3"_s))->click();
        QCOMPARE(m_source->asked.last(), u"resume n3"_s);
    }

    void aLossIsSaidInTheOnlyDialogOfItsJob()
    {
        QVERIFY(tell({deadServers()}));
        buttonOf(deadServers())->click();
        QVERIFY(m_window->findChild<DangerPrompt*>() == nullptr);
        auto* dialog = m_window->findChild<JobDialog*>();
        QVERIFY(dialog != nullptr);
        QVERIFY(std::ranges::any_of(dialog->findChildren<QLabel*>(), [](const QLabel* label) {
            return label->text().contains(deadServers().remedy.advice);
        }));
        keepScreenshot(*dialog, u"overview-loss"_s);
    }

    void aLostClusterIsRebuiltUnderItsName()
    {
        const Finding lost{.code = FindingCode::ClusterLost,
                           .severity = FindingSeverity::Critical,
                           .title = u"No server answers"_s,
                           .remedy = {.action = RemedyAction::Rebuild}};
        QVERIFY(tell({lost}));
        buttonOf(lost)->click();
        QCOMPARE(part<QLineEdit>("jobCluster")->text(), m_servers.record.name);
        QCOMPARE(part<QWidget>("jobDialog")->focusWidget(), part<QWidget>("jobServers"));
    }

    void aClusterThatOthersManageGetsOnlyAdvice()
    {
        m_source->manages = false;
        m_source->servers = nullptr;
        QVERIFY(tell({deadServers()}));
        QCOMPARE(shown(), u"Critical: db2 and db3 do not answer, for 6 h []"_s);
        QVERIFY(list()->shownLines().first().text.endsWith(deadServers().remedy.advice));
    }

    void noRowMovesUnderThePointer()
    {
        QVERIFY(tell({oldBackup(), paused(u"n2"_s)}));
        const QPushButton* aimedAt = buttonOf(paused(u"n2"_s));
        const QPoint place = aimedAt->mapTo(m_window.get(), aimedAt->rect().center());
        QTest::mouseMove(m_window->windowHandle(), place);
        QTRY_VERIFY(list()->underMouse());
        QVERIFY(tell({deadServers(), wordy(2), paused(u"n2"_s)}));
        QCOMPARE(m_window->childAt(place), aimedAt);
        QCOMPARE(list()->shownLines().first().time, u"has ended"_s);
        QVERIFY(!buttonOf(oldBackup())->isEnabled());
        QTest::mouseMove(m_window->windowHandle(), QPoint(2, 700));
        QTRY_COMPARE(list()->shownLines().size(), 3);
        QCOMPARE(list()->shownLines().first().id, deadServers().identity());
    }

    void aRowThatHidesUnderThePointerLeavesNoCopies()
    {
        struct PointerLeaves : QObject {
            bool eventFilter(QObject*, QEvent* event) override
            {
                QEvent leave(QEvent::Leave);
                if (event->type() == QEvent::Hide)
                    QCoreApplication::sendEvent(parent(), &leave);
                return false;
            }
        };
        FindingList findings(m_theme, nullptr);
        findings.setLines({{.id = u"ends"_s}, {.id = u"stays"_s}});
        findings.show();
        PointerLeaves pointer;
        pointer.setParent(&findings);
        findings.findChild<FindingRow*>()->installEventFilter(&pointer);
        findings.setLines({{.id = u"stays"_s}});
        QCOMPARE(std::ranges::count_if(findings.findChildren<FindingRow*>(), &QWidget::isVisible), 1);
    }

    void theChartsKeepTheirRoom_data()
    {
        QTest::addColumn<int>("count");
        for (const int count : {0, 1, 3, 12})
            QTest::addRow("%d", count) << count;
    }

    void theChartsKeepTheirRoom()
    {
        QFETCH(const int, count);
        QList<Finding> findings{deadServers(), oldBackup(), paused(u"n1"_s)};
        while (findings.size() < count)
            findings.append(wordy(static_cast<int>(findings.size())));
        QVERIFY(tell(findings.first(count)));
        const auto* chart = m_window->findChild<ChartCard*>();
        QTRY_COMPARE(chart->visibleRegion().boundingRect(), chart->rect());
        QCOMPARE(list()->verticalScrollBar()->isVisible(), count == 12);
        QVERIFY(list()->widget()->width() <= list()->viewport()->width());
        QCOMPARE(m_window->size(), QSize(1366, 768));
        keepScreenshot(*m_window, u"overview-%1-light"_s.arg(count));
        m_theme.toggle();
        keepScreenshot(*m_window, u"overview-%1-dark"_s.arg(count));
    }

    void aFindingThatHasEndedLeadsToItsTime()
    {
        QVERIFY(tell({}));
        auto* overview = m_window->findChild<HealthOverview*>();
        const Episode night{.finding = deadServers(), .until = hoursAgo(4)};
        overview->setEpisodes({{.finding = oldBackup(), .until = hoursAgo(0), .isOpen = true}, night});
        QCOMPARE(part<ElidedLabel>("recentFindings")->whole().simplified(),
                 u"1 finding ended in the last 24 hours."_s);
        part<QPushButton>("pastFindings")->click();
        QCOMPARE(list()->shownLines().size(), 1);
        QVERIFY(shown().endsWith(u", for 2 h [Show in the charts]"_s));
        const QSignalSpy asked(overview, &HealthOverview::timeAsked);
        list()->findChild<QPushButton*>()->click();
        QCOMPARE(asked.size(), 1);
        QCOMPARE(asked.first().first().value<TimeSpan>().toMs, night.until.toMSecsSinceEpoch());
        keepScreenshot(*m_window, u"overview-past"_s);
    }

    // The window opened at 90 s, and its computer slept from 100 s to 200 s.
    void theNodesFiguresFillWhatTheWindowHasNotSeen()
    {
        FigureHistory gathered;
        gathered.add(frameOf(90'000, 100'000, 1));
        gathered.add(frameOf(200'000, 210'000, 1));
        const QList past{frameOf(0, minute, 5), frameOf(minute, 2 * minute, 5),
                         frameOf(3 * minute, 205'000, 5)};
        const auto drawn = [&](TimeSpan span) {
            QStringList parts;
            for (const FigurePoint& point : figurePoints(withPast(gathered, past, span), {}, span))
                parts.append(
                    u"%1-%2:%3"_s.arg(point.span.fromMs / 1000).arg(point.span.toMs / 1000).arg(point.reads));
            return parts.join(u' ');
        };
        QCOMPARE(drawn({0, 5 * minute}), u"0-60:5 60-90:5 90-100:1 100-120:5 180-200:5 200-210:1"_s);
        QCOMPARE(drawn({0, 120 * minute}), u"0-60:5 60-120:5 180-200:5 200-210:1"_s);
    }

    void aDayIsDrawnWithFewPoints()
    {
        const TimeSpan day{0, 1440 * minute};
        QList<FigureFrame> past;
        for (qint64 ms = 0; ms < day.toMs; ms += minute)
            past.append(frameOf(ms, ms + minute, ms / minute % 2 == 0 ? 10 : 30));
        const QList<FigurePoint> points = figurePoints(withPast({}, past, day), {}, day);
        QCOMPARE(points.size(), 145);
        QCOMPARE(points.first().reads, 20.0);
        QCOMPARE(points.last().reads, 30.0);
    }

    void eachBeginIsMarkedOnce()
    {
        const Finding dead = deadServers();
        const QList<Episode> past{{.finding = dead, .until = hoursAgo(0), .isOpen = true},
                                  {.finding = oldBackup(), .until = hoursAgo(1)},
                                  {.finding = wordy(1), .until = hoursAgo(1)}};
        const TimeSpan week{hoursAgo(168).toMSecsSinceEpoch(), hoursAgo(0).toMSecsSinceEpoch()};
        const QList<ChartMark> marks = findingMarks({dead}, past, week);
        QCOMPARE(marks.size(), 2);
        QCOMPARE(marks.first().title, dead.title);
        QCOMPARE(marks.first().atMs, dead.since.toMSecsSinceEpoch());
    }

private:
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }

    FindingList* list() const { return part<FindingList>("findings"); }

    QPushButton* buttonOf(const Finding& finding) const
    {
        for (const FindingRow* row : list()->findChildren<FindingRow*>()) {
            if (row->line().id == finding.identity())
                return row->findChild<QPushButton*>();
        }
        return nullptr;
    }

    QString shown() const
    {
        QStringList texts;
        for (const FindingLine& line : list()->shownLines())
            texts.append(u"%1: %2, %3 [%4]"_s.arg(line.severity, line.title, line.time, line.button));
        return texts.join(u'|').simplified();
    }

    bool tell(const QList<Finding>& findings)
    {
        m_source->nowHealth.verdict = findings.isEmpty() ? u"All is well"_s : u"Some requests fail"_s;
        m_source->nowHealth.findings = findings;
        m_source->nowHealth.inOrder = u"Certificates, clocks and stores are in order."_s;
        QSignalSpy changed(&m_window->session().health(), &HealthWatch::changed);
        m_window->session().health().checkSoon();
        const bool hasChanged = changed.wait(patienceMs);
        QCoreApplication::processEvents(); // the layouts follow
        return hasChanged;
    }

    ServerFacts m_servers = sample::servers();
    Theme m_theme;
    std::unique_ptr<FakeSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(HealthOverviewTest)
#include "health_overview_test.moc"
