// SPDX-License-Identifier: GPL-3.0-or-later
// The forms with strict keys and content types.
#include "tests/ui/fake_source.h"
#include "tests/ui/forms_fixture.h"
#include "ui/session/session.h"

#include <QPushButton>

#include <chrono>
#include <memory>
#include <optional>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

ClusterFacts withLocks(const ClusterFacts& facts)
{
    ClusterSnapshot snapshot = facts.snapshot;
    snapshot.strict = *StrictPrefixes::from({"lock/"});
    return sample::facts(snapshot);
}

} // namespace

class FormsStrictTest : public QObject, private FormsFixture {
    Q_OBJECT

    FakeSource m_source;
    Session m_session{m_source};

private Q_SLOTS:
    void init()
    {
        m_port = std::make_unique<FakePort>();
        m_theme = std::make_unique<Theme>(ThemeMode::Light);
        m_forms = std::make_unique<FormsPanel>(*m_port, *m_theme, new QWidget);
        m_forms->setFacts(withLocks(sample::facts(sample::snapshot())));
        m_forms->resize(400, 694);
        m_forms->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_forms.get()));
    }
    void cleanup() { m_forms.reset(); }

    void aWriteWithoutAClockOnlyCreatesAStrictKey_data()
    {
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("ttl");
        QTest::newRow("only the name") << QString() << QString();
        QTest::newRow("an expiry") << QString() << u"1h"_s;
        QTest::newRow("a value") << u"bob"_s << QString();
    }
    void aWriteWithoutAClockOnlyCreatesAStrictKey()
    {
        QFETCH(QString, value);
        QFETCH(QString, ttl);
        type("writeKey", u"lock/door"_s);
        find<ValueEdit>("writeValue")->setPlainText(value);
        type("writeTtl", ttl);
        QVERIFY2(effect().startsWith(u"Creates the strict key, unless it exists."), qPrintable(effect()));
        click("writeData");
        QVERIFY(m_port->orders.last().ifAbsent);
    }

    void theKeysClockChangesOnlyTheTypedExpiry()
    {
        ClientSibling held = sibling("alice", 1, 4);
        held.contentType = "text/plain";
        readOne(u"lock/door"_s, held);
        type("vectorClock", {});
        find<ValueEdit>("writeValue")->clear();
        type("writeTtl", u"1h"_s);
        QCOMPARE(effect(), u"Replaces nothing: the strict key holds “alice”."_s);
        find<QPushButton>("useKeysClock")->click();
        QCOMPARE(effect(), u"Keeps the value. Expires in 1h."_s);
        click("writeData");
        QCOMPARE(m_port->orders.last().value, (WholeValue{"alice", "text/plain", std::chrono::hours(1)}));
        QVERIFY(!m_port->orders.last().ifAbsent);
    }

    void aNameWithoutAValueChangesOnlyWhatWasTyped_data()
    {
        QTest::addColumn<QString>("key");
        QTest::addColumn<bool>("hasExpiry");
        QTest::newRow("strict") << u"lock/door"_s << false;
        QTest::newRow("strict, an expiry") << u"lock/door"_s << true;
        QTest::newRow("ordinary") << u"cart"_s << false;
        QTest::newRow("ordinary, an expiry") << u"cart"_s << true;
    }
    void aNameWithoutAValueChangesOnlyWhatWasTyped()
    {
        QFETCH(QString, key);
        QFETCH(bool, hasExpiry);
        m_forms->writeForm()->setSession(m_session);
        type("writeKey", key);
        type("writeTtl", hasExpiry ? u"1h"_s : QString());
        click("writeData");
        ClientSibling held = sibling("4711", 1, 4);
        held.contentType = "text/plain";
        m_source.fakePort.reads.last().answer(valueWith({held}));
        QCOMPARE(find<ValueEdit>("writeValue")->bytes(), held.value);
        QCOMPARE(m_port->orders.size(), hasExpiry ? 1 : 0);
        for (const WriteOrder& order : std::as_const(m_port->orders)) {
            QCOMPARE(order.value, (WholeValue{"4711", "text/plain", std::chrono::hours(1)}));
            QCOMPARE(order.context, QByteArray("context of the answer"));
        }
    }

    void onlyIfAbsentIgnoresTheClock()
    {
        m_forms->writeForm()->setSession(m_session);
        auto* condition = find<QAbstractButton>("onlyIfAbsent");
        readOne(u"lock/door"_s, sibling("alice", 1, 4));
        QVERIFY(condition->isVisible());
        condition->click();
        QCOMPARE(effect(), u"Replaces nothing: the strict key holds “alice”."_s);
        QVERIFY(find<CommandLink>("writeCommand")->command().contains(u"--if-absent"));
        click("writeData");
        QVERIFY(m_port->orders.last().ifAbsent);
        QCOMPARE(m_port->orders.last().context, QByteArray());
        type("writeKey", u"cart"_s);
        QVERIFY(!condition->isVisible());
    }

    void aSecondClientReplacesNoStrictKey()
    {
        readOne(u"lock/door"_s, sibling("alice", 1, 4));
        auto* link = find<QPushButton>("writeWithoutClock");
        QVERIFY(link->isHidden());
        link->click();
        QVERIFY(m_port->orders.last().ifAbsent);
    }

    void aStrictKeyGetsNoQuorumBelowItsMajority()
    {
        m_forms->setFacts(withLocks(splitFacts()), u"n1"_s);
        type("readKey", u"lock/door"_s);
        QVERIFY(find<QLabel>("readAdvice")->text().contains(u"needs the side of n2"));
        click("getData");
        QCOMPARE(m_port->readQuorums.last(), std::nullopt);
        m_port->reads.last().answer(std::unexpected(ClientError()));
        type("readKey", u"cart"_s);
        QCOMPARE(find<QLineEdit>("readQuorum")->text(), u"1"_s);

        type("readKey", u"lock/door"_s);
        QTest::keyClicks(find<QLineEdit>("readQuorum"), u"1"_s);
        click("getData");
        QCOMPARE(m_port->reads.size(), 1);
        QVERIFY(errorAt("readQuorum").contains(u"majority"));
    }

    void aTypeIsAnnouncedAndSentOrRefusedAtTheField()
    {
        ClientSibling page = sibling("<p>", 1, 4);
        page.contentType = "text/html";
        readOne(u"page"_s, page);
        QCOMPARE(find<QLineEdit>("writeType")->text(), u"text/html"_s);
        type("writeType", {});
        QCOMPARE(effect(), u"Keeps the value. Removes the type."_s);
        type("writeType", u"html"_s);
        click("writeData");
        QVERIFY(m_port->orders.isEmpty());
        QVERIFY(!errorAt("writeType").isEmpty());
        type("writeType", u"text/plain"_s);
        QCOMPARE(effect(), u"Keeps the value. Changes the type."_s);
        click("writeData");
        QCOMPARE(m_port->orders.last().value.contentType, QByteArray("text/plain"));
    }
};

QTEST_MAIN(FormsStrictTest)
#include "forms_strict_test.moc"
