// SPDX-License-Identifier: GPL-3.0-or-later
// The web page of a headless node in a real browser: what a person types, clicks and sees.
#include "nodecore/client/actor_names.h"
#include "tests/cluster/browser.h"
#include "tests/cluster/ringnode_process.h"
#include "tests/support/patience.h"

#include <QFile>
#include <QJsonArray>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class WebPageTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init() { js("clearForms()"); }
    void showsTheMembers();
    void showsTheVerdictAndTheFindings();
    void aResultShowsItsQuorumAndItsClock();
    void namesActorsAsRingctlDoes();
    void resolvesOneOfTwoSiblings();
    void takesNoClockThatItHasNotShown();
    void replacesNoStrictValueThatItHasNotShown();
    void aBinaryValueShowsItsSiblingsAndKeepsItsBytes();
    void returnBeginsALineAndControlReturnWrites();
    void anEditKeepsTheLineEnds_data();
    void anEditKeepsTheLineEnds();
    void anotherKeyKeepsTheValueButNotTheClock();
    void anEmptyValueNeedsASecondClick();
    void showsKeepsAndRemovesTheFacts();
    void aWriteKeepsTheExactExpiry();
    void anExpiredValuePassesNoExpiryOn_data();
    void anExpiredValuePassesNoExpiryOn();
    void aValueThatOnlySeemsExpiredGetsNoSibling();
    void aSetLosesOnlyTheMembersThatWereShown();
    void aNewExpiryUndoesNoIncrement();
    void anOldResultSaysSo();
    void saysWhatIsWrong();
    void aFrozenNodeIsNotWell();
    void aFailedWriteSaysWhetherItMayBeStored();
    void cleanup();

private:
    QString js(const QString& expression) { return m_browser->evaluate(expression).toString(); }
    QString js(const char* expression) { return js(QString::fromUtf8(expression)); }
    QString textOf(const char* selector)
    {
        return js(
            u"[...document.querySelectorAll('%1')].map(each => each.textContent).sort().join('|')"_s.arg(
                QLatin1StringView(selector)));
    }
    // fields: the members of a JavaScript object.
    void type(const char* form, const QString& fields);
    void press(int modifiers);
    // Waits for the answer. Returns what the form shows.
    QString resultOf(const char* form);
    // Types into the fields of a form, and clicks its button.
    QString submit(const char* form, const QString& fields = {});
    // A request of another client. options: the members of a JavaScript object for fetch().
    QJsonValue call(const QString& path, const QString& options = {});
    QJsonValue stored(const QString& key) { return call(u"kv/"_s + key)[u"siblings"][0]; }
    void setFaults(const QString& members)
    {
        call(u"faults"_s, u"method: 'POST', headers: {'Content-Type': 'application/json'}, "
                          "body: JSON.stringify({%1})"_s.arg(members));
    }

    QTemporaryDir m_folder;
    std::vector<std::unique_ptr<RingnodeProcess>> m_nodes; // the page is that of the first
    std::unique_ptr<Browser> m_browser;
};

void WebPageTest::initTestCase()
{
    QVERIFY2(!Browser::program().isEmpty(), "Chromium is missing. On Debian: apt install chromium");
    for (const QString& name : {u"n1"_s, u"n2"_s}) {
        const QString own = m_nodes.empty() ? u"--first-start --strict lock/"_s
                                            : u"--join "_s + m_nodes.front()->listening(u"peer"_s);
        m_nodes.push_back(std::make_unique<RingnodeProcess>(
            RingnodeProcess::alone(name, m_folder.filePath(name)) + own.split(u' ') +
            u"--replicas 2 --dialects none --enable-fault-injection"_s.split(u' ')));
        QVERIFY2(m_nodes.back()->waitUntilServing(), qPrintable(m_nodes.back()->log()));
    }
    m_browser = std::make_unique<Browser>();
    QVERIFY(m_browser->open(u"http://%1/"_s.arg(m_nodes.front()->listening(u"http"_s))));
    QTRY_COMPARE(textOf("#members td:nth-child(2)"), u"READY|READY"_s);
    QTRY_VERIFY(!call(u"cluster/progress"_s)[u"changing"].toBool(true));
    QTRY_VERIFY(call(u"kv/lock/"_s)[u"context"].isString());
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

void WebPageTest::type(const char* form, const QString& fields)
{
    js(u"for (const [name, text] of Object.entries({%2})) { %1[name].value = text;"
       "%1[name].dispatchEvent(new Event('input', {bubbles: true})); }"_s.arg(QLatin1StringView(form),
                                                                              fields));
}

void WebPageTest::press(int modifiers)
{
    m_browser->call(u"Input.dispatchKeyEvent"_s, {{u"type"_s, u"keyDown"_s},
                                                  {u"key"_s, u"Enter"_s},
                                                  {u"text"_s, u"\r"_s},
                                                  {u"windowsVirtualKeyCode"_s, 13},
                                                  {u"modifiers"_s, modifiers}});
}

QString WebPageTest::resultOf(const char* form)
{
    const QLatin1StringView name(form);
    (void)QTest::qWaitFor([&] { return js(name + u".ariaBusy"_s).isEmpty(); }, patienceMs);
    return js(name + u".querySelector('ul').innerText"_s);
}

QString WebPageTest::submit(const char* form, const QString& fields)
{
    type(form, fields);
    js(QLatin1StringView(form) + u".querySelector('button').click()"_s);
    return resultOf(form);
}

QJsonValue WebPageTest::call(const QString& path, const QString& options)
{
    const QString request = u"fetch('api/v1/%1', {%2}).then(answer => answer.json())"_s.arg(path, options);
    const QJsonObject answer =
        m_browser->call(u"Runtime.evaluate"_s,
                        {{u"expression"_s, request}, {u"awaitPromise"_s, true}, {u"returnByValue"_s, true}});
    return answer[u"result"][u"value"];
}

#define VERIFY_SAYS(text, words)                                                                             \
    do {                                                                                                     \
        const QString said = (text);                                                                         \
        QVERIFY2(said.contains(words), qPrintable(said));                                                    \
    } while (false)

void WebPageTest::showsTheMembers()
{
    QCOMPARE(textOf("#members .name"), u"n1|n2"_s);
}

void WebPageTest::showsTheVerdictAndTheFindings()
{
    const auto shown = [this] { return js("element('health').innerText"); };
    QTRY_VERIFY2(shown().startsWith(u"All is well"), qPrintable(shown()));
    setFaults(u"disk: {full: true}"_s);
    QTRY_VERIFY2(shown().contains(u"The disk of n1 is full"), qPrintable(shown()));
    QVERIFY(shown().contains(u"critical, since") && shown().contains(u"ringctl fault clear"));
    setFaults(u"clear: true"_s);
    QTRY_VERIFY2(shown().startsWith(u"All is well"), qPrintable(shown()));
}

void WebPageTest::aResultShowsItsQuorumAndItsClock()
{
    VERIFY_SAYS(submit("write", u"key: 'a/b ?#+', value: 'milk'"_s), u"W = 2 of N = 2: n1, n2 answered.");
    VERIFY_SAYS(submit("read", u"key: 'a/b ?#+', read_quorum: '1'"_s), u"R = 1 of N = 2: n1 answered.");
    QCOMPARE(textOf("#read .clock"), u"n1:1"_s);
    QCOMPARE(js("write.vector_clock.value"), u"n1:1"_s);
    VERIFY_SAYS(submit("read", u"key: 'absent', read_quorum: ''"_s),
                u"Nothing is stored under this key.\nR = 2");
}

void WebPageTest::namesActorsAsRingctlDoes()
{
    MemberSnapshot member;
    member.name = u"n7"_s;
    member.actor = ActorId{0x7000'0000'0000'0000};
    member.formerActors = {ActorId{0x10}, ActorId{0x2000'0000'0000'0000}, ActorId{0x3000'0000'0000'0000}};
    ActorNames names;
    names.learn({member});
    js("learnActors([{name: 'n7', actor: '7000000000000000',"
       "former_actors: ['0000000000000010', '2000000000000000', '3000000000000000']}])");
    for (const QString& actor : u"0000000000000010 2000000000000000 3000000000000000 7000000000000000 "
                                "6fffffffffffffff 6fff123456789abc fffffffffffff000 6000000000000000 "
                                "5354524943540000 4d414a4f12345679"_s.split(u' '))
        QCOMPARE(js(u"actorName('%1')"_s.arg(actor)), names.nameOf(actor).text);
}

void WebPageTest::resolvesOneOfTwoSiblings()
{
    submit("write", u"key: 'cart 1', value: 'milk'"_s);
    type("write", u"value: 'eggs'"_s);
    js("element('second-client').click()");
    VERIFY_SAYS(resultOf("write"), u"Conflict: the key has 2 siblings.");
    QCOMPARE(textOf("#write .clock"), u"n1:0&2|n1:1"_s);
    VERIFY_SAYS(submit("write"), u"Nothing was written. Choose or type the value");

    submit("write", u"value: 'oat milk', vector_clock: 'n1:1'"_s);
    QCOMPARE(textOf("#write .value"), u"eggs|oat milk"_s);
    type("write", u"value: 'both'"_s);
    VERIFY_SAYS(textOf("#effect"), u"Replaces 2 siblings");
    submit("write");
    QCOMPARE(textOf("#write .value"), u"both"_s);
}

void WebPageTest::takesNoClockThatItHasNotShown()
{
    call(u"kv/unseen"_s, u"method: 'PUT', body: 'theirs'"_s);
    VERIFY_SAYS(submit("write", u"key: 'unseen', value: 'mine', vector_clock: 'n1:1'"_s),
                u"Nothing was written.");
    QCOMPARE(textOf("#write .value"), u"theirs"_s);
    VERIFY_SAYS(submit("write", u"vector_clock: 'n1:9'"_s), u"No result has shown this vector clock");
    QCOMPARE(stored(u"unseen"_s)[u"value"].toString(), u"theirs"_s);
    submit("write", u"vector_clock: 'n2:0 n1:1'"_s);
    QCOMPARE(textOf("#write .value"), u"mine"_s);
}

void WebPageTest::replacesNoStrictValueThatItHasNotShown()
{
    VERIFY_SAYS(submit("write", u"key: 'lock/a', value: 'ann'"_s), u"Wrote");
    call(u"kv/lock/a"_s, u"method: 'PUT', body: 'bob'"_s);
    VERIFY_SAYS(submit("write", u"value: 'eve'"_s), u"is a strict key");
    QCOMPARE(textOf("#write .value"), u"bob"_s);
    js("clearForms()");
    VERIFY_SAYS(submit("write", u"key: 'lock/a', value: 'eve'"_s), u"is a strict key");
    QCOMPARE(stored(u"lock/a"_s)[u"value"].toString(), u"bob"_s);
    submit("write");
    QCOMPARE(stored(u"lock/a"_s)[u"value"].toString(), u"eve"_s);
}

void WebPageTest::aBinaryValueShowsItsSiblingsAndKeepsItsBytes()
{
    call(u"kv/logo"_s,
         u"method: 'PUT', body: new Uint8Array([137, 0, 255]), headers: {'Content-Type': 'image/png'}"_s);
    call(u"kv/logo"_s, u"method: 'PUT', body: 'text'"_s);
    VERIFY_SAYS(submit("read", u"key: 'logo'"_s), u"Conflict: the key has 2 siblings.");
    QCOMPARE(textOf("#read .value"), u"3 bytes of binary data: 89 00 ff|text"_s);
    VERIFY_SAYS(js("write.vector_clock.value"), u"n1:1 n1':"); // a spare actor has minted the second
    js("read.querySelector('.absent ~ button').click()");
    submit("write");
    QCOMPARE(textOf("#write .value"), u"3 bytes of binary data: 89 00 ff"_s);
    QCOMPARE(stored(u"logo"_s)[u"content_type"].toString(), u"image/png"_s);
}

void WebPageTest::returnBeginsALineAndControlReturnWrites()
{
    constexpr int control = 2;
    js("write.key.focus()");
    for (const QString& line : {u"lines"_s, u"one"_s, u"two"_s, u"three"_s}) {
        m_browser->call(u"Input.insertText"_s, {{u"text"_s, line}});
        QCOMPARE(resultOf("write"), QString());
        press(line == u"three" ? control : 0);
    }
    VERIFY_SAYS(resultOf("write"), u"Wrote");
    QCOMPARE(stored(u"lines"_s)[u"value"].toString(), u"one\ntwo\nthree"_s);
}

void WebPageTest::anEditKeepsTheLineEnds_data()
{
    QTest::addColumn<QString>("before"); // this and the next are JavaScript
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QString>("after");
    QTest::newRow("crlf") << uR"(a\r\nb\r\n)"_s << uR"(A\nb\nc\n)"_s << u"A\r\nb\r\nc\r\n"_s;
    QTest::newRow("mixed") << uR"(a\r\nb\nc\r\nd\re)"_s << uR"(b\nC\nd\ne)"_s << u"b\nC\r\nd\re"_s;
    QTest::newRow("none") << u"a"_s << uR"(a\nb)"_s << u"a\nb"_s;
}

void WebPageTest::anEditKeepsTheLineEnds()
{
    QFETCH(QString, before);
    QFETCH(QString, typed);
    QFETCH(QString, after);
    const QString key = QString::fromLatin1(QTest::currentDataTag());
    call(u"kv/"_s + key, u"method: 'PUT', body: '%1'"_s.arg(before));
    submit("read", u"key: '%1'"_s.arg(key));
    submit("write", u"value: '%1'"_s.arg(typed));
    QCOMPARE(stored(key)[u"value"].toString(), after);
    submit("write", u"key: '%1 copy', value: '%2!'"_s.arg(key, typed));
    QCOMPARE(stored(key + u" copy"_s)[u"value"].toString(), QString(after + u'!'));
}

void WebPageTest::anotherKeyKeepsTheValueButNotTheClock()
{
    submit("write", u"key: 'list', value: 'milk'"_s);
    type("write", u"value: 'tea', key: 'lis'"_s);
    QCOMPARE(js("write.value.value + write.vector_clock.value"), u"tea"_s);
    type("write", u"key: 'list'"_s);
    QCOMPARE(textOf("#effect"), u"Replaces “milk” by a value that never expires."_s);
    submit("write");
    submit("write", u"key: 'other list'"_s);
    QCOMPARE(stored(u"other list"_s)[u"value"].toString(), u"tea"_s);
}

void WebPageTest::anEmptyValueNeedsASecondClick()
{
    VERIFY_SAYS(submit("write", u"key: 'empty'"_s), u"Nothing was written. Type a value");
    QCOMPARE(call(u"kv/empty"_s)[u"error"].toString(), u"absent"_s);
    submit("write");
    QCOMPARE(stored(u"empty"_s)[u"value"], QJsonValue(u""_s));
}

void WebPageTest::showsKeepsAndRemovesTheFacts()
{
    const auto factsAfter = [this](const QString& field) {
        js("clearForms()");
        submit("write", u"key: 'style', "_s + field);
        return textOf("#write .facts");
    };
    QCOMPARE(factsAfter(u"value: 'p {}'"_s), QString());
    QCOMPARE(factsAfter(u"content_type: '<b>/css'"_s), u"<b>/css"_s);
    QCOMPARE(factsAfter(u"expiry: '1d 90m'"_s), u"<b>/css, expires in 1d 2h"_s);
    QCOMPARE(factsAfter(u"content_type: 'none'"_s), u"expires in 1d 2h"_s);
    QCOMPARE(js("write.expiry.placeholder"), u"in 1d 2h (kept)"_s);
    QCOMPARE(factsAfter(u"expiry: 'never'"_s), QString());
    QCOMPARE(js("write.value.value"), u"p {}"_s);
}

void WebPageTest::aWriteKeepsTheExactExpiry()
{
    submit("write", u"key: 'exact', value: 'old', expiry: '15m'"_s);
    const qint64 end = stored(u"exact"_s)[u"expires_ms"].toInteger(-1);
    VERIFY_SAYS(submit("write", u"value: 'new'"_s), u"Wrote");
    QCOMPARE(stored(u"exact"_s)[u"expires_ms"].toInteger(), end);
}

void WebPageTest::anExpiredValuePassesNoExpiryOn_data()
{
    QTest::addColumn<QString>("key");
    QTest::newRow("ordinary") << u"session"_s;
    QTest::newRow("strict") << u"lock/lease"_s;
}

void WebPageTest::anExpiredValuePassesNoExpiryOn()
{
    QFETCH(QString, key);
    submit("write", u"key: '%1', value: 'old', expiry: '2s'"_s.arg(key));
    QTRY_VERIFY(textOf("#write .facts").endsWith(u"expired"));
    VERIFY_SAYS(textOf("#effect"), u"The value has expired.");
    submit("write", u"value: 'new'"_s);
    QCOMPARE(textOf("#write .value"), u"new"_s);
    QCOMPARE(stored(key)[u"ttl_s"].toInt(-1), -1);
}

void WebPageTest::aValueThatOnlySeemsExpiredGetsNoSibling()
{
    submit("write", u"key: 'renewed', value: 'old', expiry: '1h'"_s);
    js("held.siblings[0].endsAt = Date.now()"); // as if another client had renewed the value
    VERIFY_SAYS(submit("write", u"value: 'new'"_s), u"Did not write");
    QCOMPARE(textOf("#write .value"), u"old"_s);
    submit("write");
    QCOMPARE(textOf("#write .value"), u"new"_s);
}

void WebPageTest::aSetLosesOnlyTheMembersThatWereShown()
{
    const QString add = u"method: 'POST', body: JSON.stringify({add: ['%1']})"_s;
    call(u"set/basket"_s, add.arg(u"milk"));
    submit("read", u"key: 'basket'"_s);
    call(u"set/basket"_s, add.arg(u"tea"));
    submit("write", uR"(value: '["bread"]')"_s);
    QCOMPARE(textOf("#write .value"), uR"(["bread","tea"])"_s);
    QCOMPARE(textOf("#write .facts"), u"set"_s);
}

void WebPageTest::aNewExpiryUndoesNoIncrement()
{
    call(u"counter/visits"_s, u"method: 'POST'"_s);
    submit("read", u"key: 'visits'"_s);
    call(u"counter/visits"_s, u"method: 'POST'"_s);
    submit("write", u"expiry: '1d 90m'"_s);
    QCOMPARE(textOf("#write .value"), u"2"_s);
    QCOMPARE(textOf("#write .facts"), u"counter, expires in 1d 2h"_s);
}

void WebPageTest::anOldResultSaysSo()
{
    submit("write", u"key: 'news', value: 'old'"_s);
    submit("read", u"key: 'news'"_s);
    submit("write", u"value: 'new'"_s);
    VERIFY_SAYS(textOf("#read .old .age"), u"Outdated by a later result.");
    js("write.result.at -= 2 * 3600 * 1000");
    QTRY_VERIFY(textOf("#write .old .age").endsWith(u" ago. The key may have changed since."));
}

void WebPageTest::saysWhatIsWrong()
{
    VERIFY_SAYS(submit("write", u"key: 'k', value: 'v', expiry: 'soon'"_s),
                u"Nothing was written. An expiry is a time");
    VERIFY_SAYS(submit("write", u"expiry: '', content_type: 'tëxt/css'"_s), u"A content type has only ASCII");
    VERIFY_SAYS(submit("write", u"content_type: '', key: '..'"_s), u"cannot name this key");
    VERIFY_SAYS(submit("read", u"key: 'k', read_quorum: '5'"_s),
                u"The quorum is \"5\". It must be a number from 1 to 2.");
}

void WebPageTest::aFrozenNodeIsNotWell()
{
    QTRY_COMPARE(textOf("#verdict"), u"All is well"_s);
    {
        m_nodes.front()->signal(SIGSTOP);
        const auto thaw = qScopeGuard([this] { m_nodes.front()->signal(SIGCONT); });
        VERIFY_SAYS(submit("write", u"key: 'frozen', value: 'v'"_s), u"is not confirmed, but may be stored");
        QTRY_COMPARE(textOf("#verdict"), u"The state of the cluster is unknown"_s);
        QCOMPARE(textOf("#members td:nth-child(2)"), u"unknown|unknown"_s);
    }
    QTRY_COMPARE(textOf("#verdict"), u"All is well"_s);
}

// The last test, because it ends a node.
void WebPageTest::aFailedWriteSaysWhetherItMayBeStored()
{
    setFaults(u"disk: {slow_ms: 60000}"_s);
    const QString doubtful = submit("write", u"key: 'doubt', value: 'v'"_s);
    VERIFY_SAYS(doubtful, u"is not confirmed, but may be stored");
    VERIFY_SAYS(doubtful, u"W = 2 of N = 2: no node answered.");
    setFaults(u"clear: true"_s);
    submit("read", u"key: 'doubt', read_quorum: '1'"_s);
    QCOMPARE(textOf("#read .value"), u"v"_s);

    m_nodes.pop_back();
    QTRY_VERIFY(textOf("#availability").startsWith(u"1 of 2"));
    QVERIFY(textOf("#verdict") != u"All is well");
    QTRY_VERIFY(textOf("#findings").contains(u"n2"));
    VERIFY_SAYS(submit("write", u"value: 'w'"_s), u"Did not write");
    VERIFY_SAYS(submit("write", u"write_quorum: '1'"_s), u"W = 1 of N = 2: n1 answered. n2: ");
}

QTEST_GUILESS_MAIN(WebPageTest)
#include "web_page_test.moc"
