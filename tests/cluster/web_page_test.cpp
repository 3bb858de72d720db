// SPDX-License-Identifier: GPL-3.0-or-later
// The web page of a headless node in a real browser: what a person types, clicks and sees.
#include "tests/cluster/browser.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/support/patience.h"

#include <QFile>
#include <QJsonArray>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;

class WebPageTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void showsTheMembers();
    void showsTheVerdictAndTheFindings();
    void resolvesOneOfTwoSiblings();
    void theWriteFormCarriesTheClockOfOneKey();
    void showsKeepsAndRemovesTheFacts();
    void saysWhatIsWrong();
    void cleanup();

private:
    // Types into the fields of a form, clicks its button, and waits for what it shows.
    QStringList submit(const QString& form, const QMap<QString, QString>& fields);

    QTemporaryDir m_folder;
    std::unique_ptr<RingnodeProcess> m_node;
    std::unique_ptr<Browser> m_browser;
};

void WebPageTest::initTestCase()
{
    QVERIFY2(!Browser::program().isEmpty(), "Chromium is missing. On Debian: apt install chromium");
    m_node = std::make_unique<RingnodeProcess>(RingnodeProcess::alone(QStringLiteral("n1"), m_folder.path()) +
                                               QStringList{QStringLiteral("--replicas"), QStringLiteral("1"),
                                                           QStringLiteral("--enable-fault-injection")});
    QVERIFY2(m_node->waitUntilServing(), qPrintable(m_node->log()));
    m_browser = std::make_unique<Browser>();
    QVERIFY(m_browser->open(QStringLiteral("http://%1/").arg(m_node->listening(QStringLiteral("http")))));
}

// With RINGMASTER_SCREENSHOTS=DIR each test leaves a picture of the page there.
void WebPageTest::cleanup()
{
    const QString folder = qEnvironmentVariable("RINGMASTER_SCREENSHOTS");
    if (folder.isEmpty() || !m_browser)
        return;
    QFile picture(QStringLiteral("%1/%2.png").arg(folder, QLatin1String(QTest::currentTestFunction())));
    QVERIFY(picture.open(QIODevice::WriteOnly));
    picture.write(m_browser->screenshot());
}

QStringList WebPageTest::submit(const QString& form, const QMap<QString, QString>& fields)
{
    const QJsonObject typed = [&] {
        QJsonObject object;
        for (auto it = fields.begin(); it != fields.end(); ++it)
            object.insert(it.key(), it.value());
        return object;
    }();
    m_browser->evaluate(
        QStringLiteral("(() => { const form = document.getElementById('%1'); form.reset();"
                       "form.querySelector('ul').replaceChildren();"
                       "for (const [name, text] of Object.entries(%2)) form.elements[name].value = text;"
                       "form.querySelector('button').click(); })()")
            .arg(form, QString::fromUtf8(QJsonDocument(typed).toJson(QJsonDocument::Compact))));
    QStringList rows;
    (void)QTest::qWaitFor(
        [&] {
            const QJsonValue shown = m_browser->evaluate(
                QStringLiteral("[...document.querySelectorAll('#%1:not([aria-busy]) :is(.row, .failed)')]"
                               ".map(row => row.textContent)")
                    .arg(form));
            rows = shown.toVariant().toStringList();
            return !rows.isEmpty();
        },
        patienceMs);
    return rows;
}

void WebPageTest::showsTheMembers()
{
    const QString members = QStringLiteral("document.getElementById('members').tBodies[0].innerText");
    QTRY_VERIFY(m_browser->evaluate(members).toString().contains(QStringLiteral("READY")));
    QVERIFY(m_browser->evaluate(members).toString().startsWith(QStringLiteral("n1")));
}

void WebPageTest::showsTheVerdictAndTheFindings()
{
    const auto shown = [this] {
        return m_browser->evaluate(QStringLiteral("document.getElementById('health').innerText")).toString();
    };
    const auto setDisk = [this](const char* isFull) {
        m_browser->evaluate(QStringLiteral("void fetch('api/v1/faults', { method: 'POST', headers: { "
                                           "'Content-Type': 'application/json' }, "
                                           "body: JSON.stringify({ disk: { full: %1 } }) })")
                                .arg(QLatin1StringView(isFull)));
    };
    QTRY_VERIFY2(shown().startsWith(u"All is well"), qPrintable(shown()));
    setDisk("true");
    QTRY_VERIFY2(shown().contains(u"The disk of n1 is full"), qPrintable(shown()));
    QVERIFY(shown().contains(u"critical, since") && shown().contains(u"ringctl fault clear"));
    setDisk("false");
    QTRY_VERIFY2(shown().startsWith(u"All is well"), qPrintable(shown()));
}

void WebPageTest::resolvesOneOfTwoSiblings()
{
    const QString write = QStringLiteral("write");
    const QString read = QStringLiteral("read");
    const QString key = QStringLiteral("key");
    const QString value = QStringLiteral("value");
    const QString cart = QStringLiteral("cart 1");

    QCOMPARE(submit(write, {{key, cart}, {value, QStringLiteral("milk")}}).size(), 1);
    const QStringList first = submit(read, {{key, cart}});
    QCOMPARE(first.size(), 1);
    QVERIFY2(first.front().contains(QStringLiteral("\"value\":\"milk\"")), qPrintable(first.front()));

    QCOMPARE(submit(write, {{key, cart}, {value, QStringLiteral("eggs")}}).size(), 2);
    const QStringList both = submit(read, {{key, cart}});
    QCOMPARE(both.size(), 2);

    const QString milk = both.filter(QStringLiteral("milk")).value(0);
    const QStringList resolved = submit(
        write, {{key, cart}, {value, QStringLiteral("oat milk")}, {QStringLiteral("vector_clock"), milk}});
    QCOMPARE(resolved.size(), 2);
    const QStringList left = submit(read, {{key, cart}});
    QCOMPARE(left.size(), 2);
    QCOMPARE(left.filter(QStringLiteral("\"oat milk\"")).size(), 1);
    QCOMPARE(left.filter(QStringLiteral("\"eggs\"")).size(), 1);
}

void WebPageTest::theWriteFormCarriesTheClockOfOneKey()
{
    const auto text = [this](const char* expression) {
        return m_browser->evaluate(QLatin1String(expression)).toString();
    };
    const auto type = [this](const char* field, const char* typed) {
        m_browser->evaluate(QStringLiteral("write.%1.value = '%2';"
                                           "write.%1.dispatchEvent(new Event('input', {bubbles: true}))")
                                .arg(QLatin1String(field), QLatin1String(typed)));
    };
    const char* const values = "[...write.querySelectorAll('li > .value:first-child')].map(each => "
                               "each.textContent).sort().join()";
    const char* const effect = "element('effect').textContent";
    submit(QStringLiteral("write"), {{QStringLiteral("key"), QStringLiteral("list")},
                                     {QStringLiteral("value"), QStringLiteral("milk")}});
    type("value", "tea");
    QCOMPARE(text(effect), QStringLiteral("Replaces “milk” by a value that never expires."));
    text("write.querySelector('button').click()");
    QTRY_COMPARE(text(values), QStringLiteral("tea"));

    type("value", "jam");
    type("key", "other");
    QCOMPARE(text("write.value.value + write.vector_clock.value"), QString());
    type("key", "list");
    QCOMPARE(text("write.value.value"), QStringLiteral("jam"));
    text("element('second-client').click()");
    QTRY_COMPARE(text(values), QStringLiteral("jam,tea"));
    QCOMPARE(text("write.querySelector('li').textContent"),
             QStringLiteral("Conflict: the key has 2 siblings."));

    type("value", "jam, tea");
    QVERIFY(text(effect).startsWith(QStringLiteral("Replaces 2 siblings")));
    text("write.querySelector('button').click()");
    QTRY_COMPARE(text(values), QStringLiteral("jam, tea"));
}

void WebPageTest::showsKeepsAndRemovesTheFacts()
{
    const auto factsAfter = [this](const char* field, const char* typed) {
        submit(QStringLiteral("write"), {{QStringLiteral("key"), QStringLiteral("style")},
                                         {QLatin1String(field), QLatin1String(typed)}});
        return m_browser->evaluate(QStringLiteral("write.querySelector('.facts').textContent")).toString();
    };
    QCOMPARE(factsAfter("value", "p {}"), QString());
    QCOMPARE(factsAfter("content_type", "<b>/css"), QStringLiteral("<b>/css"));
    QVERIFY(factsAfter("expiry", "1d 90m").startsWith(QStringLiteral("<b>/css, expires in 1d 2h")));
    QCOMPARE(factsAfter("content_type", "none"), QStringLiteral("expires in 1d 2h"));
    QCOMPARE(m_browser->evaluate(QStringLiteral("write.expiry.placeholder")).toString(),
             QStringLiteral("in 1d 2h (kept)"));
    QCOMPARE(factsAfter("expiry", "never"), QString());
    QCOMPARE(m_browser->evaluate(QStringLiteral("write.value.value")).toString(), QStringLiteral("p {}"));
}

void WebPageTest::saysWhatIsWrong()
{
    const QString key = QStringLiteral("key");
    const QStringList clock =
        submit(QStringLiteral("write"), {{key, key}, {QStringLiteral("vector_clock"), QStringLiteral("no")}});
    QVERIFY(clock.join(QString()).contains(QStringLiteral("vector clock")));
    const QStringList expiry =
        submit(QStringLiteral("write"), {{key, key}, {QStringLiteral("expiry"), QStringLiteral("soon")}});
    QVERIFY(expiry.join(QString()).startsWith(QStringLiteral("Nothing was written. An expiry is a time")));
    const QStringList type = submit(
        QStringLiteral("write"), {{key, key}, {QStringLiteral("content_type"), QStringLiteral("tëxt/css")}});
    QVERIFY(type.join(QString()).startsWith(QStringLiteral("A content type has at most 128")));
    const QStringList quorum =
        submit(QStringLiteral("read"), {{key, key}, {QStringLiteral("read_quorum"), QStringLiteral("5")}});
    QCOMPARE(quorum, QStringList{QStringLiteral("Quorum can not be satisfied, not enough replications")});
}

QTEST_GUILESS_MAIN(WebPageTest)
#include "web_page_test.moc"
