// SPDX-License-Identifier: GPL-3.0-or-later
// The checkers of ranges, on pages that are made by hand.
#include "nodecore/lab/check/history/linearizability.h"
#include "tests/sim/history_builder.h"
#include "tests/sim/ranges/page_call.h"

#include <QtTest>

using namespace ringmaster;
using namespace ringmaster::sim;

class PagesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aPageOwesTheKeysOfItsStretch();
    void aCountLiesBetweenTheCertainAndThePossibleKeys();
    void anItemIsJudgedAsARead();
    void aPageKeepsItsOrderBoundsAndLimit();
    void theNameOfAStrictKeyNeedsAValue();
};

namespace {

// "a" and "b" exist, and "c" may.
QList<int> rulesBrokenByPage(const std::vector<QByteArray>& listed, const PageClaim& claim)
{
    HistoryBuilder story;
    for (const char* key : {"a", "b"}) {
        story.key = key;
        story.write("v", {}, {value(1, 1, "v")});
    }
    story.key = "c";
    story.fail(OpKind::Write, "v", {}, Outcome::MayExist);
    story.list(listed, false, claim);
    return rulesBroken(story, {.overlapCounts = true});
}

} // namespace

void PagesTest::aPageOwesTheKeysOfItsStretch()
{
    QCOMPARE(rulesBrokenByPage({"a"}, {{"a", "b"}, 1}), QList<int>());
    QCOMPARE(rulesBrokenByPage({"b"}, {{"b"}, 1}), QList<int>());
    QCOMPARE(rulesBrokenByPage({"a"}, {{"a", "c"}, 1}), QList<int>{8});
    QCOMPARE(rulesBrokenByPage({"b", "d"}, {{"b"}, 2}), QList<int>{8});
}

void PagesTest::aCountLiesBetweenTheCertainAndThePossibleKeys()
{
    for (int count = 0; count <= 4; ++count)
        QCOMPARE(rulesBrokenByPage({}, {{}, count}).isEmpty(), count == 2 || count == 3);
}

void PagesTest::anItemIsJudgedAsARead()
{
    HistoryBuilder story;
    Operation answer = story.history().at(story.write("v", {}, {value(1, 1, "v")}));
    const OpId page = story.list({"k"}, false, PageClaim{{}, 1});
    story.history().addItem(page, "k", answer);
    QCOMPARE(rulesBroken(story), QList<int>());
    answer.answer = {value(1, 2, "never written")};
    story.history().addItem(page, "k", answer);
    QCOMPARE(rulesBroken(story), QList<int>{2});
}

void PagesTest::aPageKeepsItsOrderBoundsAndLimit()
{
    const auto isSound = [](KeyOrder order, const QByteArrayList& keys, const QByteArray& next) {
        RangePage page{.count = int(keys.size()), .next = *Key::fromBytes(next)};
        for (const QByteArray& key : keys)
            page.items.push_back({*Key::fromBytes(key)});
        return !whyMalformed(
            {.keys = {"b", "f"}, .order = order, .limit = 2, .detail = RangeRequest::Detail::Names}, page);
    };
    QVERIFY(isSound(KeyOrder::Ascending, {"b", "c"}, "c"));
    QVERIFY(isSound(KeyOrder::Descending, {"e", "c"}, "c"));
    QVERIFY(!isSound(KeyOrder::Descending, {"c", "e"}, "c"));
    QVERIFY(!isSound(KeyOrder::Ascending, {"c", "c"}, "c"));
    QVERIFY(!isSound(KeyOrder::Ascending, {"a"}, "c"));
    QVERIFY(!isSound(KeyOrder::Ascending, {"d"}, "c"));
    QVERIFY(!isSound(KeyOrder::Ascending, {}, "f"));
    QVERIFY(!isSound(KeyOrder::Ascending, {"b", "c", "d"}, "d"));
}

void PagesTest::theNameOfAStrictKeyNeedsAValue()
{
    const auto verdictAt = [](qint64 time) {
        const RegisterCall write{.kind = RegisterCall::Kind::Write, .written = "v", .called = 2};
        const RegisterCall name{
            .called = time, .returned = time, .end = RegisterCall::End::Ok, .isNameOnly = true};
        return checkLinearizable({write, name}).verdict;
    };
    QCOMPARE(verdictAt(1), Linearizability::Verdict::Violated);
    QCOMPARE(verdictAt(3), Linearizability::Verdict::Holds);
}

QTEST_GUILESS_MAIN(PagesTest)
#include "pages_test.moc"
