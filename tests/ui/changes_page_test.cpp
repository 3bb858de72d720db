// SPDX-License-Identifier: GPL-3.0-or-later
// The page Changes on a real node, with and without a change log.
#include "tests/support/hosted_node.h"
#include "tests/support/patience.h"
#include "tests/ui/compared_lines.h"
#include "tests/ui/screenshots.h"
#include "ui/pages/changes/changes_page.h"
#include "ui/session/remote_source.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/values/diff_view.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

struct ShownPage {
    explicit ShownPage(qint64 logBytes)
        : node(u"n1"_s, {}, [logBytes](NodeHostOptions& options, MemoryStore&) {
            options.node.replicas = 1;
            options.changeLogBytes = logBytes;
        })
    {
        theme.applyTo(&page);
        page.resize(1280, 650);
        page.show();
        source.start();
    }
    QString state() const { return page.findChild<QLabel*>(u"changesState"_s)->text(); }
    bool replace(const QByteArray& name, const QByteArray& value)
    {
        const Key key = Key::fromBytes(name).value();
        std::optional<bool> isWritten;
        source.client().get(key, {}, &page, [&](const ClientResult<ClientValue>& read) {
            source.client().put(key, {.bytes = value}, read.value_or(ClientValue()).context, {}, &page,
                                [&](const auto& written) { isWritten = written.has_value(); });
        });
        return QTest::qWaitFor([&] { return isWritten.has_value(); }, patienceMs) && *isWritten;
    }

    HostedNode node;
    RemoteSource source{QUrl(u"http://"_s + node.host->httpAddress())};
    Session session{source};
    Theme theme{ThemeMode::Light};
    ChangesPage page{{theme, session, {}, {}, {}, {}, {}}, nullptr};
};

WatchedWrite writtenAt(qint64 ms)
{
    WatchedWrite write;
    write.key = QByteArray::number(ms);
    write.version.writtenMs = ms;
    return write;
}

} // namespace

class ChangesPageTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void writesOfThePrefixComeWithTheirDifferenceAlsoAfterAPause()
    {
        ShownPage shown(1 << 20);
        shown.page.findChild<QLineEdit*>()->setText(u"cart:"_s);
        QTRY_VERIFY_WITH_TIMEOUT(shown.state().startsWith(u"Following"), patienceMs);
        auto* table = shown.page.findChild<TextTable*>();
        QVERIFY(shown.replace("cart:1", "tea"));
        QTRY_COMPARE_WITH_TIMEOUT(table->rows().size(), 1, patienceMs);
        auto* pause = shown.page.findChild<QPushButton*>(u"pauseChanges"_s);
        pause->click();
        QVERIFY(shown.replace("user:1", "ada") && shown.replace("cart:1", "milk"));
        pause->click();
        QTRY_COMPARE_WITH_TIMEOUT(table->rows().first().cells.last().text, u"milk"_s, patienceMs);
        QCOMPARE(table->rows().size(), 2);
        table->setCurrentIndex(table->model()->index(0, 0));
        QCOMPARE(comparedLines(*shown.page.findChild<DiffView*>()), u"tea|milk"_s);
        keepScreenshot(shown.page, u"changes"_s);
    }

    void thePaneFollowsThePrefix()
    {
        ShownPage shown(1 << 20);
        QTRY_VERIFY_WITH_TIMEOUT(shown.state().startsWith(u"Following"), patienceMs);
        const auto* difference = shown.page.findChild<DiffView*>();
        QVERIFY(shown.replace("user:1", "ada"));
        QTRY_VERIFY_WITH_TIMEOUT(comparedLines(*difference).contains(u"ada"), patienceMs);
        QVERIFY(shown.replace("cart:1", "tea"));
        shown.page.findChild<QLineEdit*>()->setText(u"cart:"_s);
        QTRY_VERIFY_WITH_TIMEOUT(comparedLines(*difference).contains(u"tea"), patienceMs);
    }

    void thePageOpensWithTheRecentChangesOnly_data()
    {
        QTest::addColumn<int>("logBytes");
        QTest::addColumn<QString>("state");
        QTest::newRow("long log") << (4 << 20) << u"^Following · 500 changes$"_s;
        QTest::newRow("the log has fewer") << (256 << 10) << u"^Following · [1-4]?\\d\\d changes$"_s;
    }
    void thePageOpensWithTheRecentChangesOnly()
    {
        QFETCH(int, logBytes);
        QFETCH(QString, state);
        ShownPage shown(logBytes);
        shown.page.hide();
        for (int written = 0; written < 600;) {
            const int target = written + 50;
            for (int number = written; number < target; ++number) {
                shown.source.client().put(*Key::fromBytes(QByteArray::number(number)),
                                          {.bytes = QByteArray(1000, 'x')}, {}, {}, &shown.page,
                                          [&written](const auto&) { ++written; });
            }
            QTRY_COMPARE_WITH_TIMEOUT(written, target, patienceMs);
        }
        QVERIFY(shown.replace("cart:1", "tea"));
        ChangesPage later({shown.theme, shown.session, {}, {}, {}, {}, {}}, nullptr);
        later.show();
        const auto* table = later.findChild<TextTable*>();
        QTRY_COMPARE_WITH_TIMEOUT(table->rows().value(0).cells.value(1).text, u"cart:1"_s, patienceMs);
        const QString words = later.findChild<QLabel*>(u"changesState"_s)->text();
        QVERIFY2(words.contains(QRegularExpression(state)), qPrintable(words));
        QVERIFY(!comparedLines(*later.findChild<DiffView*>()).isEmpty());
    }

    void withoutALogThePageSaysSo()
    {
        const ShownPage shown(0);
        QTRY_VERIFY2_WITH_TIMEOUT(shown.state().contains(u"--change-log"), qPrintable(shown.state()),
                                  patienceMs);
    }

    void logsThatCatchUpOneAfterAnotherLeaveTheLatestWritesInOrder()
    {
        RecentChanges changes;
        for (int node = 0; node < 3; ++node) {
            for (int second = node; second < 3000; second += 3)
                changes.add(writtenAt(second * 1000), QString::number(node), 3'000'000);
        }
        qint64 second = 3000;
        for (const WatchedWrite& write : changes.latestFirst())
            QCOMPARE(write.version.writtenMs, --second * 1000);
        QCOMPARE(second, 2500);
    }

    void aWrongClockHidesNoNewWrite()
    {
        constexpr qint64 hour = 3'600'000;
        RecentChanges changes;
        qint64 nowMs = 10 * hour;
        for (const qint64 offsetMs : {hour, qint64{0}, -hour}) {
            for (size_t count = 0; count < RecentChanges::mostChanges; ++count, ++nowMs) {
                changes.add(writtenAt(nowMs + offsetMs), u"n1"_s, nowMs);
                QCOMPARE(changes.latestFirst().front().version.writtenMs, nowMs + offsetMs);
            }
        }
    }

    void theListIsBounded()
    {
        RecentChanges changes;
        WatchedWrite write;
        for (int number = 0; number < 600; ++number) {
            write.key = QByteArray::number(number);
            changes.add(write, u"n1"_s, 0);
            changes.add(write, u"n1"_s, 0);
        }
        QCOMPARE(changes.addedCount(), 600);
        QCOMPARE(changes.latestFirst().size(), RecentChanges::mostChanges);
        QCOMPARE(changes.latestFirst().back().key, "100");
    }
};

QTEST_MAIN(ChangesPageTest)
#include "changes_page_test.moc"
