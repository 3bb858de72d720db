// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/rules/removal_vetoes.h"

#include <QtTest>

using namespace ringmaster;

class RemovalVetoesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void whoIsWaitedForFromTheStartMayDecide();
    void whoHasSpokenNeverMayAgain();
    void whoCameLaterMayNot();
    void eachRemovalStandsForItself();
    void aSecondRemovalOfOneMemberIsAnother();
};

namespace {

constexpr NodeId a{1};
constexpr NodeId b{2};
using Set = std::set<NodeId>;

} // namespace

void RemovalVetoesTest::whoIsWaitedForFromTheStartMayDecide()
{
    RemovalVetoes vetoes;
    vetoes.update({}, false);
    vetoes.update({a}, true);
    QCOMPARE(vetoes.held(), Set{a});
    vetoes.update({a}, true);
    QCOMPARE(vetoes.held(), Set{a});
}

void RemovalVetoesTest::whoHasSpokenNeverMayAgain()
{
    RemovalVetoes vetoes;
    vetoes.update({a}, true);
    vetoes.update({a}, false);
    QVERIFY(vetoes.held().empty());
    vetoes.update({a}, true); // the rings changed, and data comes again
    QVERIFY(vetoes.held().empty());
}

void RemovalVetoesTest::whoCameLaterMayNot()
{
    RemovalVetoes vetoes;
    vetoes.update({a}, false); // as it is remembered at the start
    vetoes.update({a}, true);
    QVERIFY(vetoes.held().empty());
}

void RemovalVetoesTest::eachRemovalStandsForItself()
{
    RemovalVetoes vetoes;
    vetoes.update({a}, false);
    vetoes.update({a, b}, true);
    QCOMPARE(vetoes.held(), Set{b});
    vetoes.update({a}, true);
    QVERIFY(vetoes.held().empty());
}

void RemovalVetoesTest::aSecondRemovalOfOneMemberIsAnother()
{
    RemovalVetoes vetoes;
    vetoes.update({a}, true);
    vetoes.update({a}, false);
    vetoes.update({}, false); // it was taken back
    vetoes.update({a}, true);
    QCOMPARE(vetoes.held(), Set{a});
}

QTEST_GUILESS_MAIN(RemovalVetoesTest)
#include "removal_vetoes_test.moc"
