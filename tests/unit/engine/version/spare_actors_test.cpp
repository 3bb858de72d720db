// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/spare_actors.h"
#include "tests/unit/engine/version/notation.h"

#include <QtTest>

using namespace ringmaster;
using namespace ringmaster::notation;
using namespace std::chrono_literals;

namespace {

constexpr ActorId node{7};

SiblingSet withValueOfNode(const QByteArray& metadata = {})
{
    SiblingSet set;
    set.write(anyKey(), {}, QByteArray("unseen"), node, WallTime{0}, 0, metadata);
    return set;
}

Dot writeWith(const SpareActors::Minter& minter, SiblingSet& set)
{
    return set.write(anyKey(), {}, QByteArray("v"), minter.actor, WallTime{0}, minter.counterFloor);
}

} // namespace

class SpareActorsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noneIsNeededUnlessASiblingOfTheNodeStays()
    {
        SpareActors spares(node, 1);
        QVERIFY(!spares.take(SiblingSet(), {}, WallTime{0}));
        QVERIFY(!spares.take(withValueOfNode(), withValueOfNode().context(), WallTime{0}));
        QVERIFY(!spares.take(withValueOfNode(withTtl({}, 1s)), {}, WallTime{1000}));
        QVERIFY(spares.take(withValueOfNode(withTtl({}, 1s)), {}, WallTime{999}));
    }

    void aContextFromBeforeAReapingCoversNoNewDot()
    {
        SpareActors spares(node, 1);
        SiblingSet reaped = withValueOfNode();
        writeWith(spares.take(reaped, {}, WallTime{0}).value(), reaped);
        SiblingSet anew = withValueOfNode();
        QVERIFY(!reaped.context().covers(writeWith(spares.take(anew, {}, WallTime{0}).value(), anew)));
    }

    void anotherProcessOrActorHasOtherSpares()
    {
        const ActorId spare = SpareActors(node, 1).take(withValueOfNode(), {}, WallTime{0}).value().actor;
        QVERIFY(SpareActors(node, 1).contains(spare));
        QVERIFY(!SpareActors(node, 2).contains(spare));
        QVERIFY(!SpareActors(ActorId{8}, 1).contains(spare));
    }

    void blindWritesUseFewActorsAndAreListedWithTheLatestFirst()
    {
        const ActorId own{0x8000'0000'0000'0000ULL};
        SpareActors spares(own, 1);
        SiblingSet set;
        QByteArrayList latestFirst;
        for (int i = 0; i < 20; ++i) {
            const auto minter = spares.take(set, {}, WallTime{0}).value_or(SpareActors::Minter{own});
            latestFirst.prepend(QByteArray::number(i));
            set.write(anyKey(), {}, latestFirst.first(), minter.actor, WallTime{0}, minter.counterFloor);
        }
        QCOMPARE(set.context().entries().size(), size_t{5});
        QByteArrayList listed;
        for (const Sibling& sibling : set.siblings())
            listed.append(sibling.value);
        QCOMPARE(listed, latestFirst);
    }

    void theyDoNotFillASet()
    {
        SiblingSet set = withValueOfNode();
        for (quint64 process = 0; process < 2 * SpareActors::mostActorsInSet; ++process) {
            if (const auto minter = SpareActors(node, process).take(set, {}, WallTime{0}))
                writeWith(*minter, set);
        }
        QCOMPARE(set.context().entries().size(), SpareActors::mostActorsInSet);
    }
};

QTEST_GUILESS_MAIN(SpareActorsTest)
#include "spare_actors_test.moc"
