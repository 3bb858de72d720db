// SPDX-License-Identifier: GPL-3.0-or-later
// Histories that the checkers must accept, and the same histories with one error.
#include "nodecore/lab/check/history/causality.h"
#include "tests/sim/history_builder.h"

#include <QtTest>

#include <functional>

using namespace ringmaster::sim;

namespace {

const Promises strict{.overlapCounts = true};
const Promises strictAndReaping{.overlapCounts = true, .reaps = true};

Promises afterLossOf(int node, int step)
{
    return {.loss = StoreLoss{node, step}};
}

} // namespace

class CheckersTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aWriteThatIsPresentOrSupersededIsNotLost();
    void aWriteThatIsNeitherIsLost();
    void aWriteIsSupersededOnlyByOneWhoseAuthorHadSeenIt();
    void whatAFailedDeleteHadSeenMayBeGone();
    void aWriteOnOneLostDiskIsExcusedAndOnTwoDisksIsNot();
    void aFallbackMayHaveGivenItsOnlyCopyToTheLostDisk();
    void aFallbackBesideTheOnlyPrimaryIsNoSecondCopy();
    void aReplacementAccountsForTheAncestorsOfWhatItReplaces();
    void aReplacementAccountsForNoLaterWrite();
    void anUnansweredReplacementIsOverOnceItIsRead();
    void aReplacementWithASecondDotWasNotOver();
    void anUnansweredWriteCountsAsReplacedOnlyIfItWasSeen();
    void onlyALaterOverwriteThatHasExpiredHidesAnother();
    void theDeleteOfTheLastOverwriteUnlistsOnlyOverwrites();
    void aSupersededValueMustNotReturn();
    void aDeletedValueMustNotReturn();
    void aSiblingThatNobodyWroteIsRefused();
    void aWriteThatWasCertainlyNotDoneMustNotBeSeen();
    void oneValueTwiceInAnAnswerIsRefused();
    void oneDotWithTwoContentsIsRefused();
    void strictReadsSeeWhatWasAcknowledgedBefore();
    void sloppyReadsMayBeBehind();
    void aWriteOnOnlyARemovedPrimaryMayBeLateButNotLost();
    void onlyReadsThatBypassAHandoverMayMissItsWrites();
    void anUnknownTombstoneMayBeAnyFailedDelete();
    void aTombstoneBelongsToADeleteOfItsOwnKey();
    void theContextOfAnAnswerCoversWhatWasSent();
    void aClientIsNotBehindItsOwnWrites();
    void aTrimmedContextHasSeenWhatItNamesAndWhatWasShown();
    void theFirstObjectionComesFirst();
};

void CheckersTest::aWriteThatIsPresentOrSupersededIsNotLost()
{
    HistoryBuilder story;
    const OpId a = story.write("a", {}, {value(1, 1, "a")});
    const OpId b = story.write("b", a, {value(1, 2, "b")});
    story.write("c", b, {value(2, 1, "c")});
    story.write("d", {}, {value(3, 1, "d"), value(2, 1, "c")});
    story.finalRead({value(2, 1, "c"), value(3, 1, "d")});
    QCOMPARE(rulesBroken(story), QList<int>());
}

void CheckersTest::aWriteThatIsNeitherIsLost()
{
    HistoryBuilder story;
    story.write("a", {}, {value(1, 1, "a")});
    story.write("b", {}, {value(2, 1, "b")});
    story.finalRead({value(2, 1, "b")});
    QCOMPARE(rulesBroken(story), QList<int>{1});
    HistoryBuilder empty;
    empty.write("a", {}, {value(1, 1, "a")});
    empty.finalRead({});
    QCOMPARE(rulesBroken(empty), QList<int>{1});
}

void CheckersTest::aWriteIsSupersededOnlyByOneWhoseAuthorHadSeenIt()
{
    HistoryBuilder story;
    const OpId before = story.read({});
    story.write("a", {}, {value(1, 1, "a")});
    story.write("b", before, {value(2, 1, "b")}); // knew nothing of a
    story.finalRead({value(2, 1, "b")});
    QCOMPARE(rulesBroken(story), QList<int>{1});
}

void CheckersTest::whatAFailedDeleteHadSeenMayBeGone()
{
    HistoryBuilder story;
    const OpId a = story.write("a", {}, {value(1, 1, "a")});
    story.fail(OpKind::Delete, {}, a, Outcome::MayExist);
    story.finalRead({});
    QCOMPARE(rulesBroken(story), QList<int>());
    HistoryBuilder refused;
    const OpId b = refused.write("b", {}, {value(1, 1, "b")});
    refused.fail(OpKind::Delete, {}, b, Outcome::NotDone);
    refused.finalRead({});
    QCOMPARE(rulesBroken(refused), QList<int>{1});
}

void CheckersTest::aWriteOnOneLostDiskIsExcusedAndOnTwoDisksIsNot()
{
    HistoryBuilder story;
    story.write("a", {}, {value(1, 1, "a")}, {{0, false}});
    const int then = story.steps();
    story.finalRead({});
    QCOMPARE(rulesBroken(story, afterLossOf(0, then)), QList<int>());
    QCOMPARE(rulesBroken(story, afterLossOf(1, then)), QList<int>{1});
    QCOMPARE(rulesBroken(story, afterLossOf(0, 0)), QList<int>{1}); // written after the loss
    HistoryBuilder two;
    two.write("a", {}, {value(1, 1, "a")}, {{0, false}, {1, false}});
    const int after = two.steps();
    two.finalRead({});
    QCOMPARE(rulesBroken(two, afterLossOf(0, after)), QList<int>{1});
}

void CheckersTest::aReplacementAccountsForTheAncestorsOfWhatItReplaces()
{
    for (const bool isAncestor : {true, false}) {
        HistoryBuilder story;
        const OpId a = story.write("a", {}, {value(1, 1, "a")});
        story.write("b", isAncestor ? std::optional(a) : std::nullopt, {value(2, 1, "b")});
        story.replaceAll(value(2, 2, "c"));
        story.finalRead({value(2, 2, "c")});
        QCOMPARE(rulesBroken(story).contains(1), !isAncestor);
    }
}

void CheckersTest::aReplacementAccountsForNoLaterWrite()
{
    HistoryBuilder story;
    story.fail(OpKind::Write, "seen", {}, Outcome::MayExist, true);
    story.read({value(1, 1, "seen")});
    story.replaceAll(value(1, 2, "r"));
    story.write("lost", {}, {value(2, 1, "lost")});
    story.fail(OpKind::Write, "unseen", {}, Outcome::MayExist, true);
    story.finalRead({value(1, 2, "r")});
    QVERIFY(rulesBroken(story).contains(1));
}

void CheckersTest::anUnansweredReplacementIsOverOnceItIsRead()
{
    for (const bool isRead : {true, false}) {
        for (const bool isReplaced : {true, false}) {
            HistoryBuilder story;
            story.fail(OpKind::Write, "u", {}, Outcome::MayExist, true);
            if (isRead)
                story.read({value(1, 1, "u")});
            story.write("gone", {}, {value(2, 1, "gone")});
            story.read({value(1, 1, "u")});
            if (isReplaced)
                story.replaceAll(value(1, 2, "r"));
            story.finalRead({isReplaced ? value(1, 2, "r") : value(1, 1, "u")});
            QCOMPARE(rulesBroken(story).contains(1), isRead);
        }
    }
}

void CheckersTest::aReplacementWithASecondDotWasNotOver()
{
    HistoryBuilder story;
    story.fail(OpKind::Write, "u", {}, Outcome::MayExist, true);
    story.read({value(1, 1, "u")});
    story.write("gone", {}, {value(2, 1, "gone")});
    story.finalRead({value(2, 2, "u")});
    QVERIFY(!rulesBroken(story).contains(1));
}

void CheckersTest::anUnansweredWriteCountsAsReplacedOnlyIfItWasSeen()
{
    for (const bool replacesAll : {true, false}) {
        for (const bool isSeen : {true, false}) {
            HistoryBuilder story;
            const OpId a = story.write("a", {}, {value(1, 1, "a")});
            story.fail(OpKind::Write, "b", replacesAll ? std::nullopt : std::optional(a), Outcome::MayExist,
                       replacesAll);
            if (isSeen)
                story.read({value(2, 1, "b")});
            story.replaceAll(value(2, 2, "c"));
            story.finalRead({value(2, 2, "c")});
            QCOMPARE(rulesBroken(story).contains(1), !isSeen);
        }
    }
}

void CheckersTest::onlyALaterOverwriteThatHasExpiredHidesAnother()
{
    constexpr std::chrono::milliseconds due(1); // clocks count milliseconds
    const auto rulesAfter = [](const std::function<void(HistoryBuilder&)>& writes) {
        HistoryBuilder story;
        writes(story);
        std::vector<Seen> hidden{value(1, 1, "a"), tombstone(2, 2)};
        for (Seen& seen : hidden)
            seen.isHidden = true;
        story.finalRead(hidden);
        story.list({}, true);
        return rulesBroken(story);
    };
    QCOMPARE(rulesAfter([&](HistoryBuilder& story) {
                 story.replaceAll(value(1, 1, "a"));
                 story.replaceAll(value(2, 1, "later"), due);
             }),
             QList<int>());
    const QList<int> both{13, 8};
    QCOMPARE(rulesAfter([&](HistoryBuilder& story) {
                 story.replaceAll(value(2, 1, "earlier"), due);
                 story.now = story.now + 2 * due;
                 story.replaceAll(value(1, 1, "a"));
             }),
             both);
    QCOMPARE(rulesAfter([&](HistoryBuilder& story) {
                 story.write("a", {}, {value(1, 1, "a")});
                 story.replaceAll(value(2, 1, "beside no overwrite"), due);
             }),
             both);
    QVERIFY(rulesAfter([](HistoryBuilder& story) {
                story.replaceAll(value(1, 1, "a"));
                story.replaceAll(value(2, 1, "not due"), std::chrono::hours(1));
            }).contains(13));
}

void CheckersTest::aFallbackBesideTheOnlyPrimaryIsNoSecondCopy()
{
    HistoryBuilder story;
    story.quorum = 1;
    story.write("a", {}, {value(1, 1, "a")}, {{0, false}, {2, true}});
    const int then = story.steps();
    story.finalRead({});
    QCOMPARE(rulesBroken(story, {.replicas = 1, .loss = StoreLoss{0, then}}), QList<int>());
    QCOMPARE(rulesBroken(story, {.replicas = 1, .loss = StoreLoss{2, then}}), QList<int>{1});
    QCOMPARE(rulesBroken(story, {.replicas = 3, .loss = StoreLoss{0, then}}), QList<int>{1});

    HistoryBuilder askedForTwo;
    askedForTwo.write("a", {}, {value(1, 1, "a")}, {{0, false}, {2, true}});
    askedForTwo.finalRead({});
    QVERIFY(rulesBroken(askedForTwo, {.replicas = 1, .loss = StoreLoss{0, then}}).contains(1));
}

void CheckersTest::aFallbackMayHaveGivenItsOnlyCopyToTheLostDisk()
{
    HistoryBuilder story;
    story.write("a", {}, {value(1, 1, "a")}, {{2, true}});
    const int then = story.steps();
    story.finalRead({});
    QCOMPARE(rulesBroken(story, afterLossOf(0, then)), QList<int>());
    QCOMPARE(rulesBroken(story), QList<int>{1});
}

void CheckersTest::theDeleteOfTheLastOverwriteUnlistsOnlyOverwrites()
{
    const auto rulesAfter = [](bool keptOverwrites, bool deletedOverwrites) {
        HistoryBuilder story;
        const auto put = [&story](bool overwrites, const Seen& seen, std::optional<OpId> basedOn) {
            return overwrites ? story.replaceAll(seen) : story.write(seen.value, basedOn, {seen});
        };
        const OpId first = story.write("a", {}, {value(1, 1, "a")});
        put(keptOverwrites, value(1, 2, "kept"), first);
        story.remove(put(deletedOverwrites, value(2, 1, "deleted"), {}), {tombstone(2, 2)});
        story.finalRead({value(1, 2, "kept"), tombstone(2, 2)});
        story.list({}, true);
        return rulesBroken(story);
    };
    QCOMPARE(rulesAfter(true, true), QList<int>());
    QCOMPARE(rulesAfter(true, false), QList<int>{8});
    QCOMPARE(rulesAfter(false, true), QList<int>{8});
}

void CheckersTest::aSupersededValueMustNotReturn()
{
    HistoryBuilder story;
    const OpId a = story.write("a", {}, {value(1, 1, "a")});
    story.write("b", a, {value(1, 2, "b")});
    story.finalRead({value(1, 2, "b"), value(1, 1, "a")});
    QCOMPARE(rulesBroken(story), QList<int>{2});
}

void CheckersTest::aDeletedValueMustNotReturn()
{
    HistoryBuilder story;
    const OpId a = story.write("a", {}, {value(1, 1, "a")});
    story.remove(a, {tombstone(1, 2)});
    story.read({value(1, 1, "a")}); // a stale replica, which a sloppy read may meet
    story.finalRead({});
    QCOMPARE(rulesBroken(story), QList<int>());
    QCOMPARE(rulesBroken(story, strict), (QList<int>{5, 2}));
    story.finalRead({value(1, 1, "a")});
    QCOMPARE(rulesBroken(story), QList<int>{2});
}

void CheckersTest::aSiblingThatNobodyWroteIsRefused()
{
    HistoryBuilder story;
    story.read({value(1, 1, "x")});
    QCOMPARE(rulesBroken(story), QList<int>{2});
}

void CheckersTest::aWriteThatWasCertainlyNotDoneMustNotBeSeen()
{
    HistoryBuilder story;
    story.fail(OpKind::Write, "a", {}, Outcome::NotDone);
    story.read({value(1, 1, "a")});
    QCOMPARE(rulesBroken(story), QList<int>{2});
    HistoryBuilder unknown;
    unknown.fail(OpKind::Write, "a", {}, Outcome::MayExist);
    unknown.read({value(1, 1, "a")});
    unknown.finalRead({});
    QCOMPARE(rulesBroken(unknown), QList<int>());
}

void CheckersTest::oneValueTwiceInAnAnswerIsRefused()
{
    HistoryBuilder story;
    story.write("a", {}, {value(1, 1, "a")});
    story.read({value(1, 1, "a"), value(2, 1, "a")});
    QCOMPARE(rulesBroken(story), QList<int>{2});
}

void CheckersTest::oneDotWithTwoContentsIsRefused()
{
    HistoryBuilder story;
    story.write("a", {}, {value(1, 1, "a")});
    story.write("b", {}, {value(1, 1, "b")});
    QCOMPARE(rulesBroken(story), QList<int>{2});
}

void CheckersTest::strictReadsSeeWhatWasAcknowledgedBefore()
{
    HistoryBuilder story;
    const OpId a = story.write("a", {}, {value(1, 1, "a")});
    story.read({value(1, 1, "a")}, false, 1);
    story.write("b", a, {value(1, 2, "b")});
    story.read({value(1, 2, "b")}, false, 1);
    QCOMPARE(rulesBroken(story, strict), QList<int>());
    story.write("c", {}, {value(2, 1, "c"), value(1, 2, "b")});
    story.read({value(1, 2, "b")}, false, 1);
    QCOMPARE(rulesBroken(story, strict), QList<int>{4});
}

void CheckersTest::aWriteOnOnlyARemovedPrimaryMayBeLateButNotLost()
{
    HistoryBuilder story;
    story.quorum = 1;
    story.write("a", {}, {value(1, 1, "a")}, {{0, false}, {4, true}});
    story.quorum = 3;
    story.read({}, false, 1);
    QCOMPARE(rulesBroken(story, {.overlapCounts = true, .removed = {{4, {}}}}), QList<int>{4});
    QCOMPARE(rulesBroken(story, {.overlapCounts = true, .removed = {{0, {}}}}), QList<int>());
    story.finalRead({});
    QCOMPARE(rulesBroken(story, {.overlapCounts = true, .removed = {{0, {}}}}), QList<int>{1});
}

void CheckersTest::onlyReadsThatBypassAHandoverMayMissItsWrites()
{
    HistoryBuilder story;
    story.quorum = 1;
    story.write("a", {}, {value(1, 1, "a")}, {{0, false}, {4, true}});
    story.quorum = 3;
    const int before = story.steps();
    story.read({}, false, 1, {{1, false}, {2, false}, {3, false}});
    const int after = story.steps();
    const auto brokenWith = [&story](Handover handover) {
        return rulesBroken(story, {.overlapCounts = true, .removed = {{0, handover}}});
    };
    QCOMPARE(brokenWith({before, after}), QList<int>());
    QCOMPARE(brokenWith({0, before}), QList<int>{4});
    QCOMPARE(brokenWith({after, after + 1}), QList<int>{4});
    story.read({}, false, 1, {{0, false}, {1, false}, {2, false}});
    QCOMPARE(brokenWith({before, story.steps()}), QList<int>{4});
}

void CheckersTest::sloppyReadsMayBeBehind()
{
    HistoryBuilder story;
    story.write("a", {}, {value(1, 1, "a")});
    story.read({});
    story.finalRead({value(1, 1, "a")});
    QCOMPARE(rulesBroken(story), QList<int>());
}

void CheckersTest::aTombstoneBelongsToADeleteOfItsOwnKey()
{
    HistoryBuilder story;
    story.quorum = 1; // so only the later write of "new" shows that "old" must be gone
    for (const char* key : {"k", "another"}) {
        story.key = key;
        story.remove(story.write("old", std::nullopt, {value(1, 1, "old")}), {tombstone(1, 2)});
    }
    story.key = "k";
    story.quorum = 2;
    story.write("new", story.read({tombstone(1, 2)}), {value(2, 1, "new")});
    story.read({value(1, 1, "old"), value(2, 1, "new")});
    QCOMPARE(rulesBroken(story, {.overlapCounts = true}), QList<int>{2});
}

void CheckersTest::anUnknownTombstoneMayBeAnyFailedDelete()
{
    HistoryBuilder story;
    const OpId a = story.write("a", {}, {value(1, 1, "a")});
    story.fail(OpKind::Delete, {}, a, Outcome::MayExist);
    const OpId deleted = story.read({tombstone(2, 1)});
    story.write("b", deleted, {value(2, 2, "b")});
    story.finalRead({value(2, 2, "b")}); // a is superseded, if that was its delete
    QCOMPARE(rulesBroken(story), QList<int>());
    story.finalRead({value(2, 2, "b"), value(1, 1, "a")}); // and if it was not, it is there
    QCOMPARE(rulesBroken(story), QList<int>());
}

void CheckersTest::theContextOfAnAnswerCoversWhatWasSent()
{
    HistoryBuilder story;
    const OpId a = story.write("a", {}, {value(1, 7, "a")});
    Operation write;
    write.key = "k";
    write.kind = OpKind::Write;
    write.value = "b";
    write.basedOn = a;
    write.sent = {{1, 7}};
    const OpId b = story.history().begin(write);
    Operation answer;
    answer.outcome = Outcome::Acknowledged;
    answer.dot = Label{2, 1};
    answer.answer = {value(2, 1, "b")};
    answer.got = {{1, 6}, {2, 1}};
    story.history().end(b, answer);
    QCOMPARE(rulesBroken(story), QList<int>{5});
}

void CheckersTest::aClientIsNotBehindItsOwnWrites()
{
    HistoryBuilder story;
    story.write("a", {}, {value(1, 1, "a")});
    const OpId c = story.write("c", {}, {value(2, 1, "c"), value(1, 1, "a")});
    story.remove(c, {tombstone(2, 2)});
    story.read({}); // reaped
    QCOMPARE(rulesBroken(story, strictAndReaping), QList<int>());
    QCOMPARE(rulesBroken(story, strict), QList<int>{5});
    QCOMPARE(rulesBroken(story), QList<int>());
    HistoryBuilder behind;
    behind.write("a", {}, {value(1, 1, "a")});
    behind.read({value(1, 1, "a")});
    QCOMPARE(rulesBroken(behind, strictAndReaping), QList<int>());
    behind.write("b", {}, {value(2, 1, "b"), value(1, 1, "a")});
    behind.read({value(1, 1, "a")});
    QVERIFY(rulesBroken(behind, strictAndReaping).contains(5));
}

void CheckersTest::aTrimmedContextHasSeenWhatItNamesAndWhatWasShown()
{
    for (const bool isTrimmed : {false, true}) {
        HistoryBuilder story;
        const OpId a = story.write("a", {}, {value(1, 1, "a")});
        const OpId b = story.write("b", a, {value(2, 1, "b")}); // its answer's context: 1 and 2
        Operation write;
        write.key = "k";
        write.kind = OpKind::Write;
        write.value = "c";
        write.basedOn = b;
        write.sent = isTrimmed ? PlainContext{{2, 1}} : PlainContext{{1, 1}, {2, 1}};
        const OpId c = story.history().begin(write);
        const Causality causality(story.history());
        QCOMPARE(causality.behind(c).surely.contains(a), !isTrimmed);
        QVERIFY(causality.behind(c).surely.contains(b));
        QVERIFY(causality.behind(c).maybe.contains(a));
    }
}

void CheckersTest::theFirstObjectionComesFirst()
{
    HistoryBuilder story;
    story.read({value(1, 1, "x")});
    story.read({value(1, 2, "y")});
    const std::vector<Violation> found = checkHistory(story.history(), {});
    QCOMPARE(found.size(), size_t(2));
    QVERIFY(found[0].at.step < found[1].at.step);
}

QTEST_GUILESS_MAIN(CheckersTest)
#include "checkers_test.moc"
