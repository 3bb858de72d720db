// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/engine/wire/hello.h"

#include <QTest>

using namespace ringmaster;

namespace {

Hello someHello()
{
    Hello hello;
    hello.cluster = QStringLiteral("demo");
    hello.node = nodeIdFor(QStringLiteral("n1"), 0);
    hello.name = QStringLiteral("n1");
    hello.actor = ActorId{5};
    hello.process = 77;
    hello.peerAddress = QStringLiteral("127.0.0.1:7101");
    hello.httpAddress = QStringLiteral("127.0.0.1:8101");
    hello.settingsVersion = 7;
    hello.replicas = 3;
    hello.readQuorum = 2;
    hello.writeQuorum = 1;
    return hello;
}

} // namespace

class HelloTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theHandshakeComesBackAsItWas()
    {
        const Result<Hello> back = Hello::decode(someHello().encoded());
        QVERIFY(back);
        QVERIFY(*back == someHello());
    }

    void everyTruncationOfTheHandshakeIsRefused()
    {
        const QByteArray whole = someHello().encoded();
        for (qsizetype n = 0; n < whole.size(); ++n)
            QVERIFY(!Hello::decode(QByteArrayView(whole).first(n)));
        // Later versions add fields at the end.
        QVERIFY(*Hello::decode(whole + "a later field") == someHello());
    }

    void anotherProtocolVersionIsToldApartFromGarbage()
    {
        // Whatever a version that is too old says after its number, this one can still tell what it is.
        const QByteArray old = QByteArray::fromHex("524e474d0005") + "anything";
        QCOMPARE(Hello::decode(old)->offer, (ProtocolOffer{5, 5, 0}));
        QCOMPARE(Hello::decode("GET / HTTP/1.1\r\n").error().code, ErrorCode::Malformed);
    }

    void aClusterThatIsNotFinalizedOnTheOldestVersionGetsNoLink()
    {
        Hello peer = someHello();
        peer.offer = ProtocolOffer{oldestProtocolVersion, 6}.withVersionInUse(oldestProtocolVersion - 1);
        const Hello read = Hello::decode(peer.encoded()).value();
        QCOMPARE(read.name, peer.name);
        QVERIFY(!commonTerms(ProtocolOffer(), read.offer));
    }

    void theNewestCommonVersionIsChosen_data()
    {
        QTest::addColumn<ProtocolOffer>("theirs");
        QTest::addColumn<int>("version"); // 0: none
        QTest::newRow("the same program") << ProtocolOffer{9, 7, 6} << 9;
        QTest::newRow("its predecessor") << ProtocolOffer{8, 6, 2} << 8;
        QTest::newRow("its successor") << ProtocolOffer{10, 8, 15} << 9;
        QTest::newRow("the oldest that fits") << ProtocolOffer{7, 3, 1} << 7;
        QTest::newRow("one that is too old") << ProtocolOffer{6, 3, 6} << 0;
        QTest::newRow("one that is too new") << ProtocolOffer{12, 10, 6} << 0;
    }

    void theNewestCommonVersionIsChosen()
    {
        QFETCH(ProtocolOffer, theirs);
        QFETCH(int, version);
        const ProtocolOffer ours{9, 7, 6};
        const std::optional<LinkTerms> terms = commonTerms(ours, theirs);
        QVERIFY(terms == commonTerms(theirs, ours));
        QCOMPARE(terms.has_value(), version != 0);
        QCOMPARE(terms.value_or(LinkTerms()), (LinkTerms{static_cast<quint16>(version)}));
    }

    void aLinkSpeaksTheVersionInUse()
    {
        const ProtocolOffer program{9, 7, 1};
        const ProtocolOffer held = program.withVersionInUse(8);
        QCOMPARE(*commonTerms(held, held), (LinkTerms{8}));
        QCOMPARE(commonTerms(held, program)->version, 8);
        QCOMPARE(commonTerms(held, program.withVersionInUse(9))->version, 9);
        QVERIFY(!commonTerms(held, {7, 6, 1}));
    }

    void anOfferUpdateIsReadOnlyIfItIsWhole()
    {
        const OfferUpdate update{ProtocolOffer().withVersionInUse(protocolVersion)};
        const QByteArray bytes = update.encoded();
        QCOMPARE(OfferUpdate::decode(bytes)->offer, update.offer);
        for (qsizetype size = 0; size < bytes.size(); ++size)
            QVERIFY(!OfferUpdate::decode(bytes.first(size)));
        QVERIFY(!OfferUpdate::decode(QByteArray(bytes + 'x')));
        QVERIFY(!OfferUpdate::decode(someHello().encoded()));
    }

    void whoHasNoCommonVersionIsToldWhatToUpgrade()
    {
        Hello self = someHello();
        self.offer = {7, 6, 0};
        Hello peer = someHello();
        peer.name = QStringLiteral("n2");
        peer.offer = {9, 8, 0};
        QCOMPARE(noCommonVersion(self, peer).message,
                 QStringLiteral("n1 speaks peer protocol 6 to 7, n2 speaks 8 to 9. Upgrade ringnode on n1."));
        QCOMPARE(noCommonVersion(self, peer).code, ErrorCode::Newer);
        peer.name.clear();
        peer.offer = {5, 5, 0};
        QCOMPARE(noCommonVersion(self, peer).message,
                 QStringLiteral(
                     "n1 speaks peer protocol 6 to 7, its peer speaks 5. Upgrade ringnode on its peer."));
    }

    void aRefusalComesBackAsItWas()
    {
        const Refusal refusal{ErrorCode::Foreign, QStringLiteral("n9 belongs to another cluster")};
        const std::optional<Refusal> back = Refusal::decode(refusal.encoded());
        QVERIFY(back);
        QCOMPARE(back->code, refusal.code);
        QCOMPARE(back->message, refusal.message);
        QVERIFY(!Refusal::decode(someHello().encoded()));
        const Refusal longOne{ErrorCode::Conflict, QString(5000, QChar(u'ü'))};
        QVERIFY(Refusal::decode(longOne.encoded())->message.size() <= 1024);
    }
};

QTEST_GUILESS_MAIN(HelloTest)
#include "hello_test.moc"
