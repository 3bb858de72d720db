// SPDX-License-Identifier: GPL-3.0-or-later
// Histories with conditional writes that the checkers must accept, and the same histories with one error.
#include "tests/sim/history_builder.h"

#include <QtTest>

using namespace ringmaster::sim;

namespace {

const Promises strict{.overlapCounts = true};
constexpr Condition ifAbsent{.kind = ConditionKind::Absent, .quorum = 2, .primaries = 2};
constexpr Condition ifUnchanged{.kind = ConditionKind::Unchanged, .quorum = 2, .primaries = 2};

// Begins a conditional write of the value "new".
OpId begin(HistoryBuilder& story, const Condition& condition, std::optional<OpId> basedOn)
{
    Operation write;
    write.key = "k";
    write.kind = OpKind::Write;
    write.value = "new";
    write.client = 1;
    write.quorum = write.primaries = 2;
    write.condition = condition;
    write.basedOn = basedOn;
    if (basedOn)
        write.sent = story.history().at(*basedOn).got;
    return story.history().begin(write);
}

void end(HistoryBuilder& story, OpId id, Outcome outcome, std::vector<Seen> siblings)
{
    Operation answer;
    answer.outcome = outcome;
    answer.isRefused = outcome == Outcome::NotDone;
    answer.got = story.history().at(id).sent;
    for (const Seen& seen : siblings)
        answer.got[seen.dot.first] = std::max(answer.got[seen.dot.first], seen.dot.second);
    if (outcome == Outcome::Acknowledged)
        answer.dot = siblings.front().dot;
    answer.answer = std::move(siblings);
    story.history().end(id, std::move(answer));
}

} // namespace

class ConditionsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aRefusalShowsWhatBreaksTheCondition();
    void aKeyWithAKnownValueIsNotAbsent();
    void aDeletedKeyIsAbsent();
    void aDeletedAndReapedKeyHasChanged();
    void onlyWhatWasSeenIsReplaced();
    void ofTwoThroughOneCoordinatorTheSecondKnowsTheFirst();
    void twoCoordinatorsMayBothAccept();
    void aSloppyReadMayMissWhatHasChanged();
};

void ConditionsTest::aRefusalShowsWhatBreaksTheCondition()
{
    HistoryBuilder story;
    const OpId a = story.write("a", {}, {value(1, 1, "a")});
    end(story, begin(story, ifAbsent, {}), Outcome::NotDone, {value(1, 1, "a")});
    QCOMPARE(rulesBroken(story, strict), QList<int>());
    end(story, begin(story, ifUnchanged, a), Outcome::NotDone, {value(1, 1, "a")});
    QCOMPARE(rulesBroken(story, strict), QList<int>{12});
}

void ConditionsTest::aKeyWithAKnownValueIsNotAbsent()
{
    HistoryBuilder story;
    story.write("a", {}, {value(1, 1, "a")});
    end(story, begin(story, ifAbsent, {}), Outcome::Acknowledged, {value(2, 1, "new"), value(1, 1, "a")});
    QCOMPARE(rulesBroken(story, strict), QList<int>{12});
    QCOMPARE(rulesBroken(story), QList<int>()); // the coordinator may have missed the write
}

void ConditionsTest::aDeletedKeyIsAbsent()
{
    HistoryBuilder story;
    const OpId a = story.write("a", {}, {value(1, 1, "a")});
    story.remove(a, {tombstone(1, 2)});
    end(story, begin(story, ifAbsent, {}), Outcome::Acknowledged, {value(2, 1, "new")});
    QCOMPARE(rulesBroken(story, strict), QList<int>());
}

void ConditionsTest::aDeletedAndReapedKeyHasChanged()
{
    HistoryBuilder story;
    const OpId a = story.write("a", {}, {value(1, 1, "a")});
    story.remove(a, {tombstone(1, 2)});
    end(story, begin(story, ifUnchanged, a), Outcome::NotDone, {});
    QCOMPARE(rulesBroken(story, strict), QList<int>());
    end(story, begin(story, ifUnchanged, a), Outcome::Acknowledged, {value(2, 1, "new")});
    QCOMPARE(rulesBroken(story, strict), QList<int>{12});
}

void ConditionsTest::onlyWhatWasSeenIsReplaced()
{
    HistoryBuilder story;
    const OpId a = story.write("a", {}, {value(1, 1, "a")});
    const OpId b = story.write("b", a, {value(1, 2, "b")});
    end(story, begin(story, ifUnchanged, b), Outcome::Acknowledged, {value(2, 1, "new")});
    QCOMPARE(rulesBroken(story, strict), QList<int>());
    HistoryBuilder late;
    const OpId seen = late.write("a", {}, {value(1, 1, "a")});
    late.write("b", seen, {value(1, 2, "b")});
    end(late, begin(late, ifUnchanged, seen), Outcome::Acknowledged, {value(2, 1, "new"), value(1, 2, "b")});
    QCOMPARE(rulesBroken(late, strict), QList<int>{12});
}

void ConditionsTest::ofTwoThroughOneCoordinatorTheSecondKnowsTheFirst()
{
    HistoryBuilder story;
    const OpId create = begin(story, ifAbsent, {});
    story.write("a", {}, {value(1, 1, "a")}); // meanwhile
    end(story, create, Outcome::Acknowledged, {value(1, 2, "new"), value(1, 1, "a")});
    QCOMPARE(rulesBroken(story), QList<int>{12});
}

void ConditionsTest::twoCoordinatorsMayBothAccept()
{
    HistoryBuilder story;
    const OpId create = begin(story, ifAbsent, {});
    story.write("a", {}, {value(1, 1, "a")}); // meanwhile
    end(story, create, Outcome::Acknowledged, {value(2, 1, "new")});
    QCOMPARE(rulesBroken(story, strict), QList<int>());
}

void ConditionsTest::aSloppyReadMayMissWhatHasChanged()
{
    for (const int primaries : {0, 2}) {
        HistoryBuilder story;
        const OpId seen = story.write("a", {}, {value(1, 1, "a")});
        story.write("b", {}, {value(2, 1, "b")});
        Condition condition = ifUnchanged;
        condition.primaries = primaries;
        Operation remove;
        remove.key = "k";
        remove.kind = OpKind::Delete;
        remove.condition = condition;
        remove.basedOn = seen;
        remove.sent = story.history().at(seen).got;
        end(story, story.history().begin(remove), Outcome::Acknowledged, {tombstone(1, 2)});
        QCOMPARE(rulesBroken(story, strict).contains(12), primaries == 2);
    }
}

QTEST_GUILESS_MAIN(ConditionsTest)
#include "conditions_test.moc"
