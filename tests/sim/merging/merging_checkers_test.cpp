// SPDX-License-Identifier: GPL-3.0-or-later
// The checkers of counters, sets and maps, on calls that are spelled out.
#include "tests/sim/merging/merge_checker.h"
#include "tests/sim/merging/order_checker.h"

#include <QtTest>

#include <utility>

using namespace ringmaster::sim;

namespace {

using Verb = ItemChange::Verb;

// One call after the other. Each write has an actor of its own, numbered from 0.
struct Script {
    MergingCalls calls;

    MergingCall& next()
    {
        MergingCall& call = calls.emplace_back();
        call.operation.began.event = call.operation.ended.event = calls.size();
        call.operation.outcome = Outcome::Acknowledged;
        return call;
    }
    Script write(const ItemChange& change, Outcome outcome = Outcome::Acknowledged,
                 PlainContext seen = {}) const
    {
        Script longer = *this;
        MergingCall& call = longer.next();
        call.changes = {change};
        call.operation.kind = OpKind::Write;
        call.operation.outcome = outcome;
        call.operation.got = std::move(seen);
        if (call.operation.answered())
            call.operation.dot = Label{calls.size(), 1};
        return longer;
    }
    Script read(const Items& shown) const
    {
        Script longer = *this;
        MergingCall& call = longer.next();
        call.shown = shown;
        call.operation.got = {{calls.size(), 1}};
        call.operation.isFinal = true;
        return longer;
    }
    bool merges() const { return checkMerges(calls, {}).empty(); }
    bool isLinearizable() const { return checkOrder(calls).empty(); }
};

} // namespace

class MergingCheckersTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aCounterHasItsAcknowledgedIncrementsOnceAndNoRefusedOne()
    {
        const Script counted = Script()
                                   .write({.verb = Verb::Increment, .by = 1})
                                   .write({.verb = Verb::Increment, .by = -3}, Outcome::MayExist)
                                   .write({.verb = Verb::Increment, .by = 9}, Outcome::NotDone);
        for (int sum = -30; sum <= 30; ++sum) {
            const Script read = counted.read({{"", QByteArray::number(sum)}});
            QCOMPARE(read.merges(), sum == 1 || sum == -2);
            QCOMPARE(read.isLinearizable(), sum == 1 || sum == -2);
        }
    }

    void aRemovalTakesExactlyTheAddsThatItHasSeen()
    {
        const Script added = Script().write({Verb::Put, "a"});
        const Script removed = added.write({Verb::Remove, "a"}, Outcome::Acknowledged, {{0, 1}});
        QVERIFY(removed.read({}).merges());
        QVERIFY(!removed.read({{"a", ""}}).merges());
        const Script concurrent = added.write({Verb::Remove, "a"});
        QVERIFY(concurrent.read({{"a", ""}}).merges());
        QVERIFY(!concurrent.read({}).merges());
    }

    void aFieldShowsTheGreatestOfItsConcurrentValues()
    {
        const Script both = Script().write({Verb::Put, "f", "2"}).write({Verb::Put, "f", "1"});
        QVERIFY(both.read({{"f", "2"}}).merges());
        QVERIFY(!both.read({{"f", "1"}}).merges());
    }

    void aStrictWriteInDoubtMayComeLateButCannotBeUndone()
    {
        const Script late = Script().write({Verb::Put, "a"}, Outcome::MayExist).read({}).read({{"a", ""}});
        QVERIFY(late.isLinearizable());
        QVERIFY(!late.read({}).isLinearizable());
    }
};

QTEST_GUILESS_MAIN(MergingCheckersTest)
#include "merging_checkers_test.moc"
