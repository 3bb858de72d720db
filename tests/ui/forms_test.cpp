// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/forms_fixture.h"

using namespace ringmaster;

class FormsTest : public QObject, private FormsFixture {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();

    void aWriteSendsWhatStandsInTheFields();
    void aWriteShowsItsQuorumAndARowForEachSibling();
    void aReadShowsARowForEachSibling();
    void useThisClockFillsTheVectorClockAndTheKey();
    void aClockGoesWhenTheKeyFieldNamesAnotherKey_data();
    void aClockGoesWhenTheKeyFieldNamesAnotherKey();
    void unsentInputReturnsWithItsKey();
    void settingATtlKeepsTheValue_data();
    void settingATtlKeepsTheValue();
    void theFormSaysWhatAWriteWillDo();
    void aConflictIsAWarningAndEndsOnlyByChoice();
    void aClockDoesNotCrossASplit();
    void theClockFieldNamesOnlyNodes();
    void whatWasShownOfAKeyGoesWithTheKey();
    void theLinkOfARowTakesTheClockForTheRowsOwnKey();
    void anAnswerThatComesAfterTheKeyWasReplacedSaysItsKey();
    void aReadLeavesAlonePendingInputOfTheWriteForm();
    void aRefusedInputTakesTheResultOfTheLastRequestAway();
    void anEmptyKeyIsSaidAtTheField();
    void aMalformedClockIsSaidAtTheFieldAndNothingIsSent();
    void aClockOfNoAnswerIsSaidAtTheFieldAndNothingIsSent();
    void aQuorumAboveNIsSaidAtTheField();
    void aFailureIsSaidInWords();
    void noControlMovesWhenAMessageAppears();
    void aResultTurnsGreyWhenANodeFails();
    void aSmallSideGetsAQuorumThatWorksUntilTheHeal();
    void aTypedQuorumSurvivesASplit();
    void theNodesOfASplitAreOfferedByTheirSide();
    void nothingIsSentThroughANodeThatIsDown();
    void aSelectedKeyReplacesNothingThatWasTyped();
    void aTtlIsSentOrRefusedAtTheField();
    void aClockBringsTheRestOfItsRowsTtl();
    void aRequestUnderWayCanBeCancelled();
    void aWriteThatIsAskedForAgainAfterAFailureIsTheSameWrite();
    void aSecondClickDoesNotSendTwice();
    void aValueKeepsItsLinesAndBlanks();
    void fieldsComeInTheOrderOfTheOriginal();
};

void FormsTest::init()
{
    m_port = std::make_unique<FakePort>();
    m_theme = std::make_unique<Theme>(ThemeMode::Light);
    m_forms = std::make_unique<FormsPanel>(*m_port, *m_theme, new QWidget);
    m_theme->applyTo(m_forms.get());
    m_forms->setFacts(sample::facts(sample::snapshot()));
    m_forms->resize(400, 694);
    m_forms->show();
    QVERIFY(QTest::qWaitForWindowExposed(m_forms.get()));
}

void FormsTest::cleanup()
{
    m_forms.reset();
}

void FormsTest::aWriteSendsWhatStandsInTheFields()
{
    type("readKey", QStringLiteral("cart:4711"));
    click("getData");
    m_port->reads.first().answer(valueWith({sibling("milk", 1, 4)}));
    QCOMPARE(find<QLineEdit>("writeKey")->text(), QStringLiteral("cart:4711")); // it follows the read
    find<ValueEdit>("writeValue")->selectAll();
    QTest::keyClicks(find<ValueEdit>("writeValue"), QStringLiteral("{\"milk\":1}"));
    QTest::keyClicks(find<QLineEdit>("writeQuorum"), QStringLiteral("3"));
    type("vectorClock", QStringLiteral("4 0 0"));
    click("writeData");
    QCOMPARE(m_port->orders.size(), 1);
    const WriteOrder& order = m_port->orders.first();
    QCOMPARE(order.key.bytes(), QByteArray("cart:4711"));
    QCOMPARE(order.value.bytes, QByteArray("{\"milk\":1}"));
    QCOMPARE(order.quorum, std::optional<int>(3));
    QCOMPARE(order.context, QByteArray("context of the answer"));
}

void FormsTest::aWriteShowsItsQuorumAndARowForEachSibling()
{
    QSignalSpy shown(m_forms.get(), &FormsPanel::keyShown);
    type("writeKey", QStringLiteral("cart:4711"));
    click("writeData");
    m_port->writes.first().answer(valueWith({sibling("milk", 1, 4)}));
    QCOMPARE(find<QLabel>("outcome")->text(), QStringLiteral("Written · W 2 of 2 in 2.8 ms"));
    QCOMPARE(find<SiblingList>("writeSiblings")->texts(), QStringList{QStringLiteral("n1:4 milk")});
    QCOMPARE(shown.count(), 1);
}

void FormsTest::aReadShowsARowForEachSibling()
{
    type("readKey", QStringLiteral("cart:4711"));
    QTest::keyClick(find<QLineEdit>("readKey"), Qt::Key_Return);
    QCOMPARE(m_port->readKeys, QList<QByteArray>{"cart:4711"});
    QCOMPARE(m_port->readQuorums.first(), std::nullopt);
    m_port->reads.first().answer(valueWith({sibling("milk", 1, 4), sibling("tea", 2, 1)}));
    const QStringList rows = find<SiblingList>("readSiblings")->texts();
    QCOMPARE(rows.size(), 2);
    QCOMPARE(rows.first(), QStringLiteral("n1:4 milk"));
    const auto* clock =
        find<SiblingList>("readSiblings")->findChild<ElidedLabel*>(QStringLiteral("siblingClock"));
    QCOMPARE(clock->whole(), QStringLiteral("n1:4"));
}

void FormsTest::useThisClockFillsTheVectorClockAndTheKey()
{
    type("readKey", QStringLiteral("cart:4711"));
    click("getData");
    m_port->reads.first().answer(valueWith({sibling("milk", 1, 4)}));
    auto* use = find<SiblingList>("readSiblings")->findChild<QPushButton*>(QStringLiteral("useClock"));
    QVERIFY(use);
    QTest::mouseClick(use, Qt::LeftButton);
    QCOMPARE(find<QLineEdit>("vectorClock")->text(), QStringLiteral("n1:4"));
    click("writeData");
    QCOMPARE(m_port->orders.last().context, QByteArray("context of the answer"));
    QCOMPARE(find<QLineEdit>("writeKey")->text(), QStringLiteral("cart:4711"));
}

void FormsTest::aClockGoesWhenTheKeyFieldNamesAnotherKey_data()
{
    QTest::addColumn<bool>("isTyped");
    QTest::newRow("typed") << true;
    QTest::newRow("chosen elsewhere in the window") << false;
}

void FormsTest::aClockGoesWhenTheKeyFieldNamesAnotherKey()
{
    QFETCH(bool, isTyped);
    readTwoSiblings(QStringLiteral("P5"));
    QTest::mouseClick(link("readSiblings", "useAllClocks"), Qt::LeftButton);
    QCOMPARE(find<QLineEdit>("writeKey")->text(), QStringLiteral("P5"));
    QVERIFY(!find<QLineEdit>("vectorClock")->text().isEmpty());
    if (isTyped) {
        find<QLineEdit>("writeKey")->selectAll();
        QTest::keyClicks(find<QLineEdit>("writeKey"), QStringLiteral("P1"));
    } else {
        m_forms->setKey(QStringLiteral("P1"));
    }
    QCOMPARE(find<QLineEdit>("vectorClock")->text(), QString());
    QCOMPARE(find<ValueEdit>("writeValue")->bytes(), QByteArray());
    click("writeData");
    QCOMPARE(m_port->orders.last().key.bytes(), QByteArray("P1"));
    QCOMPARE(m_port->orders.last().context, QByteArray());
}

void FormsTest::unsentInputReturnsWithItsKey()
{
    readOne(QStringLiteral("P5"), sibling("milk", 1, 4));
    find<ValueEdit>("writeValue")->setPlainText(QStringLiteral("meant for P5"));
    type("writeTtl", QStringLiteral("1h"));
    readOne(QStringLiteral("P1"), sibling("tea", 2, 1));
    link("readSiblings", "useClock")->click();
    QCOMPARE(find<ValueEdit>("writeValue")->bytes(), QByteArray("tea"));
    QCOMPARE(find<QLineEdit>("writeTtl")->text(), QString());
    QVERIFY(m_forms->writeForm()->findChild<OutcomeView*>()->headline().contains(QStringLiteral("P5")));
    type("writeKey", QStringLiteral("P5"));
    QCOMPARE(find<ValueEdit>("writeValue")->bytes(), QByteArray("meant for P5"));
    QCOMPARE(find<QLineEdit>("writeTtl")->text(), QStringLiteral("1h"));
    QCOMPARE(find<QLineEdit>("vectorClock")->text(), QStringLiteral("n1:4"));
}

void FormsTest::settingATtlKeepsTheValue_data()
{
    QTest::addColumn<QByteArray>("value");
    QTest::newRow("text") << QByteArray("one\ntwo ");
    QTest::newRow("carriage returns") << QByteArray("one\r\ntwo");
    QTest::newRow("a byte order mark") << QByteArray("\xef\xbb\xbfone");
    QTest::newRow("no text") << QByteArray("\xff\0\x01", 3);
    QTest::newRow("large") << QByteArray(1 << 20, 'x');
}

void FormsTest::settingATtlKeepsTheValue()
{
    QFETCH(QByteArray, value);
    ClientSibling stored = sibling(value, 1, 4);
    stored.contentType = "not a type that could be typed";
    readOne(QStringLiteral("k"), stored);
    QTest::keyClicks(find<QLineEdit>("writeTtl"), QStringLiteral("1h"));
    QCOMPARE(effect(), QStringLiteral("Keeps the value. Expires in 1h."));
    QTest::keyClick(find<QLineEdit>("writeTtl"), Qt::Key_Return);
    QCOMPARE(m_port->orders.last().value.bytes, value);
    QCOMPARE(m_port->orders.last().value.contentType, stored.contentType);
    QCOMPARE(m_port->orders.last().context, QByteArray("context of the answer"));
    QCOMPARE(m_port->orders.last().value.ttl.count(), 3600);
}

void FormsTest::theFormSaysWhatAWriteWillDo()
{
    type("writeKey", QStringLiteral("k"));
    QCOMPARE(effect(), QStringLiteral("Creates the key, or makes a conflict if it exists."));
    type("readKey", QStringLiteral("k"));
    click("getData");
    m_port->reads.last().answer(valueWith({}));
    QCOMPARE(effect(), QStringLiteral("Creates the key."));
    ClientSibling expiring = sibling("milk", 1, 4);
    expiring.ttl = std::chrono::hours(1);
    readOne(QStringLiteral("k"), expiring);
    find<ValueEdit>("writeValue")->clear();
    QCOMPARE(effect(), QStringLiteral("Replaces “milk” by an empty value. Keeps the expiry."));
    find<ValueEdit>("writeValue")->setPlainText(QStringLiteral("tea"));
    type("writeTtl", {});
    QCOMPARE(effect(), QStringLiteral("Replaces “milk”. Removes the expiry."));
    type("vectorClock", {});
    QCOMPARE(effect(), QStringLiteral("Makes a conflict with “milk”."));
    find<QPushButton>("useKeysClock")->click();
    QCOMPARE(effect(), QStringLiteral("Replaces “milk”. Removes the expiry."));
}

void FormsTest::aConflictIsAWarningAndEndsOnlyByChoice()
{
    readOne(QStringLiteral("k"), sibling("milk", 1, 4));
    find<ValueEdit>("writeValue")->setPlainText(QStringLiteral("tea"));
    find<QPushButton>("writeWithoutClock")->click();
    QCOMPARE(m_port->orders.last().context, QByteArray());
    ClientSibling newer = sibling("tea", 2, 1);
    newer.writtenMs = 1;
    m_port->writes.last().answer(valueWith({sibling("milk", 1, 4), newer}));
    QCOMPARE(find<QLabel>("outcome")->text(), QStringLiteral("Written · Conflict: 2 siblings"));
    QCOMPARE(find<QLabel>("outcome")->property("role").toString(), QStringLiteral("warning"));
    QVERIFY(find<SiblingList>("writeSiblings")->texts().first().contains(QStringLiteral("tea")));
    click("writeData");
    QCOMPARE(m_port->orders.size(), 1);
    find<QPushButton>("useKeysClock")->click();
    QCOMPARE(effect(), QStringLiteral("Replaces 2 siblings."));
    click("writeData");
    QCOMPARE(m_port->orders.last().context, QByteArray("context of the answer"));
}

void FormsTest::aClockDoesNotCrossASplit()
{
    readOne(QStringLiteral("k"), sibling("milk", 1, 4));
    m_forms->setFacts(splitFacts(), QStringLiteral("n2"));
    QCOMPARE(find<QLineEdit>("vectorClock")->text(), QStringLiteral("n1:4")); // both sides have this version
    click("writeData");
    ClientValue written = valueWith({sibling("tea", 2, 1)});
    written.quorum.coordinator = QStringLiteral("n2");
    m_port->writes.last().answer(written);
    m_forms->setFacts(splitFacts(), QStringLiteral("n3"));
    QCOMPARE(find<QLineEdit>("vectorClock")->text(), QStringLiteral("n2:1"));
    m_forms->setFacts(splitFacts(), QStringLiteral("n1"));
    QCOMPARE(find<QLineEdit>("vectorClock")->text(), QString());
}

void FormsTest::theClockFieldNamesOnlyNodes()
{
    ClientSibling stored = sibling("milk", 1, 4);
    stored.clock.prepend({sample::actor(0), 1}); // a spare actor of n1
    readOne(QStringLiteral("k"), stored);
    QCOMPARE(find<QLineEdit>("vectorClock")->text(), QStringLiteral("n1:4 n1':1"));
    readOne(QStringLiteral("k"), sibling("tea", 2, 1));
    type("vectorClock", QStringLiteral("n1:4 n1':1"));
    click("writeData");
    QCOMPARE(m_port->orders.size(), 1);
}

void FormsTest::whatWasShownOfAKeyGoesWithTheKey()
{
    readTwoSiblings(QStringLiteral("A"));
    type("writeKey", QStringLiteral("B"));
    click("writeData");
    QCOMPARE(find<QLineEdit>("readKey")->text(), QStringLiteral("B"));
    QCOMPARE(find<SiblingList>("readSiblings")->texts(), QStringList());
    QCOMPARE(m_forms->readForm()->findChild<OutcomeView*>()->headline(), QString());
    m_port->writes.last().answer(valueWith({sibling("", 1, 1)}));
    QVERIFY(!find<SiblingList>("writeSiblings")->texts().isEmpty());
    m_forms->setKey(QStringLiteral("C"));
    QCOMPARE(find<SiblingList>("writeSiblings")->texts(), QStringList());
    QCOMPARE(m_forms->writeForm()->findChild<OutcomeView*>()->headline(), QString());
}

void FormsTest::theLinkOfARowTakesTheClockForTheRowsOwnKey()
{
    type("writeKey", QStringLiteral("A"));
    click("writeData");
    type("writeKey", QStringLiteral("B"));
    m_port->writes.last().answer(valueWith({sibling("milk", 1, 4)}));
    QTest::mouseClick(link("writeSiblings", "useClock"), Qt::LeftButton);
    QCOMPARE(find<QLineEdit>("writeKey")->text(), QStringLiteral("A"));
    QVERIFY(!find<QLineEdit>("vectorClock")->text().isEmpty());
}

void FormsTest::anAnswerThatComesAfterTheKeyWasReplacedSaysItsKey()
{
    type("readKey", QStringLiteral("A"));
    click("getData");
    type("readKey", QStringLiteral("B"));
    m_port->reads.last().answer(valueWith({sibling("milk", 1, 4)}));
    QCOMPARE(find<QLineEdit>("readKey")->text(), QStringLiteral("B"));
    QVERIFY(m_forms->readForm()->findChild<OutcomeView*>()->headline().startsWith(QStringLiteral("A · ")));
    type("writeKey", QStringLiteral("C"));
    click("writeData");
    type("writeKey", QStringLiteral("D"));
    ClientError error;
    error.message = QStringLiteral("1 of 2 nodes answered.");
    m_port->writes.last().answer(std::unexpected(error));
    QCOMPARE(m_forms->writeForm()->findChild<OutcomeView*>()->headline(), QStringLiteral("C · Failed"));
}

void FormsTest::aReadLeavesAlonePendingInputOfTheWriteForm()
{
    type("writeKey", QStringLiteral("P1"));
    find<ValueEdit>("writeValue")->setPlainText(QStringLiteral("meant for P1"));
    readTwoSiblings(QStringLiteral("P5"));
    QCOMPARE(find<QLineEdit>("writeKey")->text(), QStringLiteral("P1"));
}

void FormsTest::aRefusedInputTakesTheResultOfTheLastRequestAway()
{
    readTwoSiblings(QStringLiteral("A"));
    type("readQuorum", QStringLiteral("9"));
    click("getData");
    QVERIFY(!errorAt("readQuorum").isEmpty());
    QCOMPARE(m_forms->readForm()->findChild<OutcomeView*>()->headline(), QString());
    find<ValueEdit>("writeValue")->setPlainText(QStringLiteral("merged"));
    click("writeData");
    m_port->writes.last().answer(valueWith({sibling("", 1, 1)}));
    type("writeQuorum", QStringLiteral("9"));
    click("writeData");
    QVERIFY(!errorAt("writeQuorum").isEmpty());
    QCOMPARE(m_forms->writeForm()->findChild<OutcomeView*>()->headline(), QString());
}

void FormsTest::anEmptyKeyIsSaidAtTheField()
{
    click("writeData");
    click("getData");
    QVERIFY(m_port->orders.isEmpty());
    QVERIFY(m_port->readKeys.isEmpty());
    QVERIFY(!errorAt("writeKey").isEmpty());
    QVERIFY(!errorAt("readKey").isEmpty());
    QTest::keyClicks(find<QLineEdit>("writeKey"), QStringLiteral("k"));
    QVERIFY(errorAt("writeKey").isEmpty());
}

void FormsTest::aMalformedClockIsSaidAtTheFieldAndNothingIsSent()
{
    type("writeKey", QStringLiteral("k"));
    type("vectorClock", QStringLiteral("{\"a\":1}"));
    click("writeData");
    QVERIFY(m_port->orders.isEmpty());
    QVERIFY(!errorAt("vectorClock").isEmpty());
}

void FormsTest::aClockOfNoAnswerIsSaidAtTheFieldAndNothingIsSent()
{
    type("writeKey", QStringLiteral("k"));
    type("vectorClock", QStringLiteral("n1:4"));
    click("writeData");
    QVERIFY(m_port->orders.isEmpty());
    QVERIFY(errorAt("vectorClock").contains(QStringLiteral("No answer shown here")));
}

void FormsTest::aQuorumAboveNIsSaidAtTheField()
{
    type("writeKey", QStringLiteral("k"));
    type("writeQuorum", QStringLiteral("4"));
    click("writeData");
    QVERIFY(m_port->orders.isEmpty());
    QVERIFY(errorAt("writeQuorum").contains(QStringLiteral("1 to 3")));
}

void FormsTest::aFailureIsSaidInWords()
{
    type("writeKey", QStringLiteral("k"));
    click("writeData");
    ClientError error;
    error.message = QStringLiteral("1 of 2 nodes answered.");
    error.quorum = valueWith({}).quorum;
    error.quorum->missing = {{QStringLiteral("n3"), ReplicaRole::Primary, QStringLiteral("unreachable")}};
    m_port->writes.first().answer(std::unexpected(error));
    const auto* outcome = m_forms->writeForm()->findChild<OutcomeView*>();
    QCOMPARE(outcome->reason(), QStringLiteral("1 of 2 nodes answered."));
    QVERIFY(outcome->details().contains(QStringLiteral("n3 unreachable")));
    QVERIFY(!find<RequestButton>("writeData")->isBusy());
}

void FormsTest::noControlMovesWhenAMessageAppears()
{
    const auto places = [this] {
        QCoreApplication::processEvents();
        QList<QRect> all;
        for (const char* name : {"writeKey", "writeValue", "writeQuorum", "writeTtl", "vectorClock",
                                 "writeData", "valueFromFile"})
            all.append(find<QWidget>(name)->geometry());
        return all;
    };
    const QList<QRect> before = places();
    type("writeQuorum", QStringLiteral("9"));
    click("writeData");
    QVERIFY(find<QLabel>("writeKeyError")->isVisible());
    QCOMPARE(places(), before);

    type("writeKey", QStringLiteral("k"));
    type("writeQuorum", {});
    find<ValueEdit>("writeValue")->setPlainText(QStringLiteral("line\n").repeated(9));
    click("writeData");
    ClientError error;
    error.message = QStringLiteral("Nothing was written. ").repeated(40);
    m_port->writes.last().answer(std::unexpected(error));
    QCOMPARE(places(), before);
    const auto* outcome = m_forms->writeForm()->findChild<OutcomeView*>();
    QTRY_VERIFY(outcome->height() >= outcome->heightForWidth(outcome->width()));

    click("writeData");
    m_port->writes.last().answer(valueWith(QList<ClientSibling>(20, sibling("milk", 1, 4))));
    m_forms->setFacts(splitFacts(), QStringLiteral("n1"));
    QCOMPARE(places(), before);
}

void FormsTest::aResultTurnsGreyWhenANodeFails()
{
    readTwoSiblings(QStringLiteral("k"));
    const auto* time = m_forms->readForm()->findChild<QLabel*>(QStringLiteral("outcomeTime"));
    const auto* headline = m_forms->readForm()->findChild<QLabel*>(QStringLiteral("outcome"));
    m_forms->setFacts(sample::facts(sample::snapshot()));
    QVERIFY(QTime::fromString(time->text()).isValid());
    m_forms->setFacts(factsWithoutN3());
    QVERIFY(time->text().startsWith(QStringLiteral("earlier")));
    QCOMPARE(headline->property("role").toString(), QStringLiteral("secondary"));
    readTwoSiblings(QStringLiteral("k"));
    QVERIFY(QTime::fromString(time->text()).isValid());
    m_forms->setFacts(splitFacts());
    QVERIFY(time->text().startsWith(QStringLiteral("earlier")));
}

void FormsTest::aSmallSideGetsAQuorumThatWorksUntilTheHeal()
{
    m_forms->setFacts(splitFacts(), QStringLiteral("n2"));
    QCOMPARE(find<QLineEdit>("writeQuorum")->text(), QString());
    m_forms->setFacts(splitFacts(), QStringLiteral("n1"));
    QVERIFY(find<QLabel>("writeAdvice")->text().contains(QStringLiteral("too small")));
    type("writeKey", QStringLiteral("k"));
    click("writeData");
    QCOMPARE(m_port->orders.last().quorum, std::optional<int>(1));
    m_forms->setFacts(sample::facts(sample::snapshot()), QStringLiteral("n1"));
    QCOMPARE(find<QLineEdit>("writeQuorum")->text(), QString());
    QCOMPARE(find<QLineEdit>("readQuorum")->text(), QString());
    QVERIFY(find<QLabel>("writeAdvice")->isHidden());
    m_forms->setFacts(splitFacts(), QStringLiteral("n1")); // the user has not chosen this side
    QCOMPARE(find<QLineEdit>("writeQuorum")->text(), QString());
    QVERIFY(find<QLabel>("writeAdvice")->text().endsWith(QStringLiteral("Only 1 can work.")));
}

void FormsTest::aTypedQuorumSurvivesASplit()
{
    type("writeQuorum", QStringLiteral("3"));
    m_forms->setFacts(splitFacts(), QStringLiteral("n1"));
    m_forms->setFacts(sample::facts(sample::snapshot()), QStringLiteral("n1"));
    QCOMPARE(find<QLineEdit>("writeQuorum")->text(), QStringLiteral("3"));
}

void FormsTest::theNodesOfASplitAreOfferedByTheirSide()
{
    QSignalSpy asked(m_forms.get(), &FormsPanel::throughAsked);
    m_forms->setFacts(splitFacts());
    find<QPushButton>("throughNode")->click();
    QStringList entries;
    for (QAction* entry : find<QMenu>("throughMenu")->actions()) {
        entries.append(entry->text());
        if (entry->text() == u"n1")
            entry->trigger();
    }
    QCOMPARE(entries.join(QLatin1Char('|')),
             QStringLiteral("Any node||Side of 2 nodes|n2|n3||Side of 1 node|n1|"));
    QCOMPARE(asked.takeFirst().first().toString(), QStringLiteral("n1"));
}

void FormsTest::nothingIsSentThroughANodeThatIsDown()
{
    m_forms->setFacts(factsWithoutN3(), QStringLiteral("n3"));
    type("writeKey", QStringLiteral("k"));
    click("writeData");
    QVERIFY(m_port->orders.isEmpty());
    QVERIFY(m_forms->writeForm()->findChild<OutcomeView*>()->reason().contains(
        QStringLiteral("n3 does not answer")));
}

void FormsTest::aSelectedKeyReplacesNothingThatWasTyped()
{
    QTest::keyClicks(find<QLineEdit>("writeKey"), QStringLiteral("mine"));
    m_forms->offerKey(QStringLiteral("A"));
    QCOMPARE(find<QLineEdit>("writeKey")->text(), QStringLiteral("mine"));
    QCOMPARE(find<QLineEdit>("readKey")->text(), QStringLiteral("A"));
    QTest::keyClicks(find<ValueEdit>("writeValue"), QStringLiteral("milk"));
    click("writeData");
    m_port->writes.last().answer(valueWith({sibling("milk", 1, 4)}));
    m_forms->offerKey(QStringLiteral("B"));
    QCOMPARE(find<QLineEdit>("writeKey")->text(), QStringLiteral("B"));
    QCOMPARE(find<ValueEdit>("writeValue")->bytes(), QByteArray());
}

void FormsTest::aTtlIsSentOrRefusedAtTheField()
{
    type("writeKey", QStringLiteral("k"));
    type("writeTtl", QStringLiteral("soon"));
    click("writeData");
    QVERIFY(m_port->orders.isEmpty());
    QVERIFY(!errorAt("writeTtl").isEmpty());
    type("writeTtl", QStringLiteral("2h"));
    click("writeData");
    QCOMPARE(m_port->orders.last().value.ttl.count(), 7200);
}

void FormsTest::aClockBringsTheRestOfItsRowsTtl()
{
    ClientSibling expiring = sibling("milk", 1, 4);
    expiring.ttl = std::chrono::seconds(90);
    type("readKey", QStringLiteral("k"));
    click("getData");
    m_port->reads.last().answer(valueWith({expiring}));
    QCOMPARE(find<QLabel>("siblingTtl")->text(), QStringLiteral("1m 30s left"));
    link("readSiblings", "useClock")->click();
    QCOMPARE(find<QLineEdit>("writeTtl")->text(), QStringLiteral("1m 30s"));
    type("writeKey", QStringLiteral("another"));
    QVERIFY(find<QLineEdit>("writeTtl")->text().isEmpty());
}

void FormsTest::aRequestUnderWayCanBeCancelled()
{
    type("writeKey", QStringLiteral("k"));
    click("writeData");
    QTRY_COMPARE(find<RequestButton>("writeData")->text(), QStringLiteral("Cancel"));
    click("writeData");
    QVERIFY(!m_port->writes.first().call);
    QVERIFY(!find<RequestButton>("writeData")->isBusy());
    QCOMPARE(find<RequestButton>("writeData")->text(), QStringLiteral("Write data"));
    QVERIFY(
        m_forms->writeForm()->findChild<OutcomeView*>()->headline().contains(QStringLiteral("may still")));
}

void FormsTest::aWriteThatIsAskedForAgainAfterAFailureIsTheSameWrite()
{
    type("writeKey", QStringLiteral("k"));
    ClientError error;
    error.mayExist = true;
    click("writeData");
    m_port->writes.last().answer(std::unexpected(error));
    click("writeData");
    m_port->writes.last().answer(valueWith({sibling("", 1, 1)}));
    click("writeData"); // a new one: the last was carried out
    m_port->writes.last().answer(std::unexpected(error));
    type("writeKey", QStringLiteral("another"));
    click("writeData");
    QCOMPARE(m_port->orders.size(), 4);
    QVERIFY(m_port->orders[0].idempotencyId.size() > 16);
    QCOMPARE(m_port->orders[1], m_port->orders[0]);
    QVERIFY(m_port->orders[2].idempotencyId != m_port->orders[0].idempotencyId);
    QVERIFY(m_port->orders[3].idempotencyId != m_port->orders[2].idempotencyId);
}

void FormsTest::aSecondClickDoesNotSendTwice()
{
    type("readKey", QStringLiteral("k"));
    click("getData");
    click("getData");
    QCOMPARE(m_port->reads.size(), 1);
    QVERIFY(m_port->reads.first().call);
}

void FormsTest::aValueKeepsItsLinesAndBlanks()
{
    type("writeKey", QStringLiteral("k"));
    const QString value = QStringLiteral("one\ntwo") + QChar(0xa0) + QStringLiteral(" end ");
    find<ValueEdit>("writeValue")->setPlainText(value);
    click("writeData");
    QCOMPARE(m_port->orders.first().value.bytes, value.toUtf8());
}

void FormsTest::fieldsComeInTheOrderOfTheOriginal()
{
    find<QLineEdit>("writeKey")->setFocus();
    QStringList order;
    for (int i = 0; i < 7; ++i) {
        order.append(QApplication::focusWidget()->objectName());
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
    }
    QCOMPARE(order, QStringList({QStringLiteral("writeKey"), QStringLiteral("writeValue"),
                                 QStringLiteral("writeQuorum"), QStringLiteral("writeTtl"),
                                 QStringLiteral("vectorClock"), QStringLiteral("writeType"),
                                 QStringLiteral("writeData")}));
}

QTEST_MAIN(FormsTest)
#include "forms_test.moc"
