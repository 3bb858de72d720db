// SPDX-License-Identifier: GPL-3.0-or-later
// The status line, the palette and the remembered page, on a made-up cluster.
#include "tests/ui/fake_source.h"
#include "tests/ui/sample_cluster.h"
#include "tests/ui/screenshots.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_deck.h"
#include "ui/shell/status_line.h"

#include <QLabel>
#include <QPushButton>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class ShellTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_source.nowSnapshot = sample::snapshot(12);
        m_source.nowProcesses.clear();
        m_window = std::make_unique<MainWindow>(m_source, m_theme);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        m_source.asked.clear();
    }
    void cleanup() { m_window.reset(); }

    void aSplitIsToldInWholeSentences()
    {
        for (const int nodes : {3, 5, 12}) {
            split(nodes);
            for (const int width : {960, 1366, 1920}) {
                m_window->resize(width, 540);
                QTRY_COMPARE(line()->width(), width);
                QTRY_VERIFY(areWordsUncut());
                const QString shown = words()->text();
                QVERIFY2(shown.contains(u"is split") && shown.endsWith(u'.'), qPrintable(shown));
                QVERIFY(line()->sentence().startsWith(shown));
                QCOMPARE(more()->isVisible(), shown != line()->sentence());
                QCOMPARE(line()->height(), 32);
                keepScreenshot(*line(), u"status-%1-%2"_s.arg(nodes).arg(width));
            }
        }
    }

    void aSuccessDoesNotBearTheSignOfTheCluster()
    {
        split(3);
        QVERIFY(line()->sign() && line()->sign() != Health::Good);
        line()->say(u"Wrote acct."_s);
        QVERIFY(!line()->sign());
        line()->refuse(u"Nothing was written."_s);
        QVERIFY(line()->sign() == Health::Bad);
    }

    void moreShowsWhatALongMessageLeavesOut()
    {
        m_window->resize(960, 540);
        const QString rest = u" <b>n2</b> has failed."_s.repeated(20);
        for (const int repeats : {1, 40, 400}) {
            const QString message = u"word "_s.repeated(repeats) + u"ends."_s + rest;
            line()->refuse(message);
            QTRY_VERIFY(areWordsUncut());
            QVERIFY(words()->text().endsWith(u'.'));
            QCOMPARE(message.startsWith(words()->text()), repeats < 400);
            QVERIFY(more()->isVisible());
            more()->click();
            const auto* whole = line()->findChild<QLabel*>(u"statusWholeText"_s);
            QCOMPARE(whole->text(), message);
            delete whole->window();
        }
    }

    void theShortcutsAreGroupedBySubject()
    {
        m_window->resize(1366, 768);
        enter(u"keyboard shortcuts"_s);
        auto* sheet = m_window->findChild<QWidget*>(u"shortcutSheet"_s);
        QVERIFY(sheet != nullptr);
        QMap<QString, QString> subjects; // by keys
        QString subject;
        for (const QLabel* label : sheet->findChildren<QLabel*>()) {
            if (label->property("role") == u"strong"_s)
                subject = label->text();
            subjects.insert(label->text(), subject);
        }
        QCOMPARE(subjects.value(u"Ctrl+1"_s), u"Pages"_s);
        QCOMPARE(subjects.value(u"Ctrl+N"_s), u"Keys and cluster"_s);
        QCOMPARE(subjects.value(u"Ctrl+L"_s), u"The selected node"_s);
        QCOMPARE(subjects.value(u"Ctrl+Q"_s), u"Window"_s);
        keepScreenshot(*sheet, u"shortcuts"_s);
    }

    void wholeWordsOfACommandRunIt()
    {
        for (const MemberSnapshot& member : std::as_const(m_source.nowSnapshot.members))
            m_source.nowProcesses.append({.node = member.name, .state = ProcessState::Serving});
        m_source.tell();
        enter(u"start all"_s);
        QCOMPARE(words()->text(), u"“Start all nodes” is not possible now."_s);

        m_source.nowProcesses[0].state = ProcessState::Died;
        m_source.nowSnapshot = withProcesses(m_source.nowSnapshot, m_source.nowProcesses);
        m_source.tell();
        enter(u"start all"_s);
        QVERIFY(m_source.fakePort.readKeys.isEmpty());
        enter(u"kill n1"_s); // which is not n10
        QCOMPARE(m_source.asked, QStringList{u"restart n1"_s});
    }

    void anotherClusterOpensOnItsOwnPage()
    {
        struct OtherSource : FakeSource {
            QString place() const override { return u"clusters/other"_s; }
        } other;
        const QTemporaryDir folder;
        QSettings settings(folder.filePath(u"window.ini"_s), QSettings::IniFormat);
        m_window->openPage(u"events"_s);
        m_window->saveLayout(settings);
        const auto pageOf = [&](ClusterSource& source) {
            MainWindow window(source, m_theme);
            window.restoreLayout(settings);
            window.saveLayout(settings);
            return window.findChild<PageDeck*>()->current().spec.id;
        };
        QCOMPARE(pageOf(other), u"live"_s);
        QCOMPARE(pageOf(m_source), u"events"_s);
    }

private:
    StatusLine* line() const { return m_window->findChild<StatusLine*>(); }
    QLabel* words() const { return line()->findChild<QLabel*>(u"statusWords"_s); }
    QPushButton* more() const { return line()->findChild<QPushButton*>(u"statusMore"_s); }
    bool areWordsUncut() const
    {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        return words()->heightForWidth(words()->width()) <= words()->height();
    }
    void split(int nodes)
    {
        m_source.nowSnapshot = sample::snapshot(nodes);
        auto& members = m_source.nowSnapshot.members;
        for (int few = 0; few < nodes / 2; ++few) {
            for (int many = nodes / 2; many < nodes; ++many) {
                members[few].cannotReach.append(members[many].name);
                members[many].cannotReach.append(members[few].name);
            }
        }
        m_source.tell();
    }
    void enter(const QString& text)
    {
        QTest::keyClick(m_window.get(), Qt::Key_K, Qt::ControlModifier);
        QTest::keyClicks(m_window->focusWidget(), text);
        QTest::keyClick(m_window->focusWidget(), Qt::Key_Return);
    }

    Theme m_theme{ThemeMode::Light};
    FakeSource m_source;
    std::unique_ptr<MainWindow> m_window;
};

QTEST_MAIN(ShellTest)
#include "shell_test.moc"
