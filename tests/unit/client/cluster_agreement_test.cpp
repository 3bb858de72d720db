// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/cluster_agreement.h"
#include "nodecore/client/silent_addresses.h"
#include "tests/unit/client/fake_node.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

struct KnownMember {
    QString address;
    quint64 actor;
    int tokens = 1;
};

AskedNode answering(const QString& address, const QString& cluster, const QList<KnownMember>& members)
{
    AskedNode node{QUrl(u"http://"_s + address), ClusterSnapshot{}};
    node.members->cluster = cluster;
    for (const KnownMember& member : members) {
        MemberSnapshot one;
        one.httpAddress = member.address;
        one.actor = ActorId{member.actor};
        one.tokens = member.tokens;
        one.reachable = true;
        node.members->members.append(one);
    }
    return node;
}

AskedNode silent(const QString& address)
{
    return {QUrl(u"http://"_s + address), std::nullopt};
}

} // namespace

class ClusterAgreementTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void membersOfOneClusterAgree();
    void twoNamesDisagree();
    void twoClustersOfOneNameDisagree();
    void aNodeThatWaitsToJoinDisagreesWithNobody();
    void aNodeThatWaitsToJoinHidesNoDisagreement();
    void aClusterStaysTheSameWhenAllActorsChange();
    void aSilentAddressIsComparedWithTheMembers();
    void anAddressThatCannotBeComparedNeedsAMemberThatIsDown();
    void allAreAskedAtOnce();
};

void ClusterAgreementTest::membersOfOneClusterAgree()
{
    const QList<KnownMember> members{{u"a:1"_s, 1}, {u"b:1"_s, 2}};
    QVERIFY(!disagreementOf({}));
    QVERIFY(!disagreementOf({answering(u"a:1"_s, u"demo"_s, members)}));
    QVERIFY(!disagreementOf({answering(u"a:1"_s, u"demo"_s, members), silent(u"c:1"_s),
                             answering(u"b:1"_s, u"demo"_s, members)}));
    // One has not heard of a newcomer yet.
    QVERIFY(!disagreementOf({answering(u"a:1"_s, u"demo"_s, members),
                             answering(u"c:1"_s, u"demo"_s, {{u"c:1"_s, 3}, {u"b:1"_s, 2}})}));
}

void ClusterAgreementTest::twoNamesDisagree()
{
    const auto problem = disagreementOf({silent(u"x:1"_s), answering(u"a:1"_s, u"demo"_s, {{u"a:1"_s, 1}}),
                                         answering(u"b:2"_s, u"prod"_s, {{u"b:2"_s, 2}})});
    QVERIFY(problem);
    QCOMPARE(*problem, u"These addresses belong to two clusters: \"demo\" at a:1 and \"prod\" at b:2."_s);
}

void ClusterAgreementTest::twoClustersOfOneNameDisagree()
{
    const auto problem = disagreementOf(
        {answering(u"a:1"_s, u"local"_s, {{u"a:1"_s, 1}}), answering(u"b:2"_s, u"local"_s, {{u"b:2"_s, 2}})});
    QVERIFY(problem);
    QCOMPARE(*problem,
             u"These addresses belong to two clusters: \"local\" at a:1 and \"local\" at b:2, which have no "
             "member in common."_s);
}

void ClusterAgreementTest::aNodeThatWaitsToJoinDisagreesWithNobody()
{
    QVERIFY(!disagreementOf({answering(u"a:1"_s, u"local"_s, {{u"a:1"_s, 1}}),
                             answering(u"b:2"_s, u"local"_s, {{u"b:2"_s, 2, 0}})}));
}

void ClusterAgreementTest::aNodeThatWaitsToJoinHidesNoDisagreement()
{
    QVERIFY(disagreementOf({answering(u"c:3"_s, u"local"_s, {{u"c:3"_s, 3, 0}}),
                            answering(u"a:1"_s, u"local"_s, {{u"a:1"_s, 1}}),
                            answering(u"b:2"_s, u"local"_s, {{u"b:2"_s, 2}})}));
}

// After a join every member drops ranges, and takes a new actor for that.
void ClusterAgreementTest::aClusterStaysTheSameWhenAllActorsChange()
{
    const AskedNode before = answering(u"a:1"_s, u"local"_s, {{u"a:1"_s, 1}, {u"b:2"_s, 2}});
    AskedNode after = answering(u"a:1"_s, u"local"_s, {{u"a:1"_s, 3}, {u"b:2"_s, 4}});
    QVERIFY(disagreementOf({before, after}));
    after.members->members.first().formerActors = {ActorId{1}};
    QVERIFY(!disagreementOf({before, after}));
    QVERIFY(!disagreementOf({after, before}));
}

void ClusterAgreementTest::aSilentAddressIsComparedWithTheMembers()
{
    const AskedNode a =
        answering(u"10.0.0.1:1"_s, u"demo"_s, {{u"10.0.0.1:1"_s, 1}, {u"10.0.0.2:1"_s, 2}, {u"c:1"_s, 3}});
    const ResolvedHosts hosts{{u"b"_s, {QHostAddress(u"::2"_s), QHostAddress(u"10.0.0.2"_s)}},
                              {u"c"_s, {QHostAddress(u"10.0.0.3"_s)}},
                              {u"other"_s, {QHostAddress(u"10.0.0.9"_s)}}};
    const auto classified = [&](const QString& address) {
        return classifySilent(silent(address).url, {a, silent(address)}, hosts);
    };
    for (const QString& address : {u"10.0.0.2:1"_s, u"b:1"_s, u"B:1"_s, u"c:1"_s, u"10.0.0.3:1"_s})
        QCOMPARE(classified(address), SilentAddress::OfMember);
    for (const QString& address : {u"b:2"_s, u"other:1"_s, u"10.0.0.9:1"_s, u"unresolved:1"_s})
        QCOMPARE(classified(address), SilentAddress::Unknown);
}

void ClusterAgreementTest::anAddressThatCannotBeComparedNeedsAMemberThatIsDown()
{
    const auto classified = [](const QString& answers, const QStringList& addresses) {
        QList<AskedNode> asked{answering(answers, u"demo"_s, {{u"10.0.0.1:1"_s, 1}, {u"10.0.0.2:1"_s, 2}})};
        asked.first().members->members.last().reachable = false;
        for (const QString& address : addresses)
            asked.append(silent(address));
        return classifySilent(asked.last().url, asked, {});
    };
    QCOMPARE(classified(u"10.0.0.1:1"_s, {u"stopped-container:1"_s}), SilentAddress::LikelyOfMember);
    QCOMPARE(classified(u"127.0.0.1:11"_s, {u"127.0.0.1:12"_s}), SilentAddress::LikelyOfMember); // published
    QCOMPARE(classified(u"10.0.0.1:1"_s, {u"10.0.0.9:1"_s}), SilentAddress::Unknown);
    QCOMPARE(classified(u"10.0.0.1:1"_s, {u"10.0.0.2:1"_s, u"stopped-container:1"_s}),
             SilentAddress::Unknown);
}

void ClusterAgreementTest::allAreAskedAtOnce()
{
    const auto members = [](const FakeRequest&) {
        return FakeAnswer::json(200, fake::members(u"n1"_s, {fake::member(u"n1"_s, u"a:1"_s, true)}));
    };
    FakeNode good(members);
    FakeNode frozen([](const FakeRequest&) { return FakeAnswer::never(); });
    FakeNode foreign([](const FakeRequest&) { return FakeAnswer::json(200, {{u"ok"_s, true}}); });
    FakeNode dead(members);
    dead.die();
    std::optional<QList<AskedNode>> asked;
    askClusters({frozen.url(), foreign.url(), dead.url(), good.url()}, this,
                [&](QList<AskedNode> answers) { asked = std::move(answers); });
    QTRY_VERIFY(asked);
    QCOMPARE(asked->size(), 4);
    for (int i = 0; i < 4; ++i)
        QCOMPARE(asked->at(i).members.has_value(), i == 3);
    QCOMPARE(asked->at(3).members->cluster, u"demo"_s);
    // Nobody answers: it ends all the same.
    asked.reset();
    askClusters({dead.url()}, this, [&](QList<AskedNode> answers) { asked = std::move(answers); });
    QTRY_VERIFY(asked);
}

QTEST_GUILESS_MAIN(ClusterAgreementTest)
#include "cluster_agreement_test.moc"
