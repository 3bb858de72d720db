// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/actor_names.h"
#include "nodecore/client/client_json.h"
#include "nodecore/engine/version/spare_actors.h"
#include "tests/unit/client/fake_node.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// Far apart, like random numbers.
ActorId actor(quint64 number)
{
    return ActorId{number << 56U};
}

MemberSnapshot reported(const QList<ActorId>& former, ActorId present)
{
    MemberSnapshot member;
    member.name = u"n2"_s;
    member.hasAnswered = true;
    member.formerActors = former;
    member.actor = present;
    return member;
}

MemberSnapshot heardOf(ActorId present)
{
    MemberSnapshot member = reported({}, present);
    member.hasAnswered = false;
    return member;
}

QString textOf(const ActorNames& names, const QList<ActorId>& actors)
{
    QStringList texts;
    for (const ActorId each : actors)
        texts.append(names.nameOf(each.toString()).text);
    return texts.join(u' ');
}

} // namespace

class ActorNamesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void laterActorsGetPrimes()
    {
        ActorNames names;
        names.learn({reported({actor(9), actor(2), actor(7)}, actor(4))});
        QCOMPARE(textOf(names, {actor(9), actor(2), actor(7), actor(4)}), u"n2 n2' n2'' n2'3"_s);
        QCOMPARE(names.dotText(actor(2).toString() + u":3"_s), u"n2':3"_s);
    }

    void anUnknownActorKeepsItsDigits()
    {
        ActorNames names;
        QCOMPARE(textOf(names, {actor(1)}), u"010000"_s);
        names.learn({reported({}, actor(4))});
        QCOMPARE(textOf(names, {actor(1), actor(5)}), u"010000 050000"_s);
        QVERIFY(names.nameOf(u"no number"_s).node.isEmpty());
    }

    void namesStayWhileTheNodeIsDownAndAfterItHasLostItsDisk()
    {
        ActorNames names;
        names.learn({reported({actor(1)}, actor(2))});
        names.learn({heardOf(actor(2))});
        names.learn({reported({}, actor(3))});
        QCOMPARE(textOf(names, {actor(1), actor(2), actor(3)}), u"n2 n2' n2''"_s);
    }

    void theMembersOwnReportOverrulesHearsay()
    {
        ActorNames names;
        names.learn({heardOf(actor(2))});
        QCOMPARE(textOf(names, {actor(2)}), u"n2"_s);
        names.learn({reported({actor(1)}, actor(2))});
        QCOMPARE(textOf(names, {actor(1), actor(2)}), u"n2 n2'"_s);
    }

    void forgottenActorsKeepTheirNumbers()
    {
        QJsonObject member = fake::member(u"n2"_s, u"127.0.0.1:1"_s, true);
        member.insert(u"actor"_s, actor(2).toString());
        member.insert(u"former_actors"_s, QJsonArray{actor(1).toString()});
        member.insert(u"forgotten_actors"_s, 5);
        ActorNames names;
        names.learn(membersFrom(fake::members(u"n2"_s, {member})).value().members);
        QCOMPARE(textOf(names, {actor(1), actor(2)}), u"n2'5 n2'6"_s);
        member.insert(u"former_actors"_s, QJsonArray{u"no number"_s});
        QVERIFY(!membersFrom(fake::members(u"n2"_s, {member})));
    }

    // The ids below the actor 7 wrap around.
    void spareActorsBearTheNodesNameAndStayApart()
    {
        const Key key = *Key::fromBytes("k");
        for (const ActorId own : {actor(4), ActorId{7}}) {
            ActorNames names;
            names.learn({reported({}, own)});
            QSet<QString> texts;
            for (quint64 process = 1; process <= 3; ++process) {
                SpareActors spares(own, process);
                SiblingSet set;
                set.write(key, {}, QByteArray("v"), own, WallTime{1});
                for (int write = 0; write < 3; ++write) {
                    const ActorId spare = spares.take(set, {}, WallTime{1}).value().actor;
                    set.write(key, {}, QByteArray("v"), spare, WallTime{1});
                    texts.insert(textOf(names, {spare}));
                    QVERIFY(textOf(names, {spare}).startsWith(u"n2*"_s));
                }
            }
            QCOMPARE(texts.size(), 9);
        }
    }
};

QTEST_GUILESS_MAIN(ActorNamesTest)
#include "actor_names_test.moc"
