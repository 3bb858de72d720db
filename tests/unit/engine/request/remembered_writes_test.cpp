// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/remembered_writes.h"
#include "nodecore/engine/request/write_terms.h"

#include <QtTest>

using namespace ringmaster;
using namespace std::chrono_literals;

namespace {

using Lookup = RememberedWrites::Lookup;

RememberedWrites::Name named(const QByteArray& id, const QByteArray& key = "k")
{
    return {id, *Key::fromBytes(key)};
}

PutRequest writeOf(const RememberedWrites::Name& name, const SiblingSet::Content& content)
{
    return {.key = name.key, .content = content, .context = {}, .options = {}, .idempotencyId = name.id};
}

MonoTime at(Duration time)
{
    return MonoTime{time};
}

MintedWrite minted(const QByteArray& value)
{
    MintedWrite one;
    one.dot = one.set.write(*Key::fromBytes("k"), {}, value, ActorId{1}, WallTime{1});
    one.encoded = one.set.encoded();
    return one;
}

PutResponse responseOf(const MintedWrite& one)
{
    return {one.dot, one.set, {}};
}

RequestFailure failed(bool mayExist)
{
    return {{ErrorCode::QuorumNotMet, QStringLiteral("why")}, {}, mayExist};
}

// Remembers a write that was acknowledged at `now`.
void complete(RememberedWrites& writes, const RememberedWrites::Name& name, const QByteArray& value,
              MonoTime now)
{
    QVERIFY(std::holds_alternative<RememberedWrites::Unknown>(writes.begin(writeOf(name, value), now)));
    writes.mintFinished(name, minted(value), now);
    writes.answered(name, responseOf(minted(value)), now);
}

} // namespace

class RememberedWritesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void retryGetsFirstResponse()
    {
        RememberedWrites writes;
        complete(writes, named("id"), "v", at(0s));
        const Lookup again = writes.begin(writeOf(named("id"), QByteArray("v")), at(1s));
        QVERIFY(std::holds_alternative<RememberedWrites::Acknowledged>(again));
        QCOMPARE(std::get<RememberedWrites::Acknowledged>(again).response.siblings, minted("v").set);
    }

    void idBelongsToOneContextTtlAndCondition()
    {
        const std::function<void(PutRequest&)> changes[] = {
            [](PutRequest& write) { write.ttl = 5s; },
            [](PutRequest& write) { write.context.raise(ActorId{1}, 1); },
            [](PutRequest& write) {
                write.replaces = {Dot{ActorId{1}, 1}};
            },
            [](PutRequest& write) { write.replacesAll = true; },
            [](PutRequest& write) { write.precondition = Precondition::Absent; },
            [](PutRequest& write) { write.precondition = Precondition::Present; }};
        RememberedWrites writes;
        complete(writes, named("id"), "v", at(0s));
        for (const auto& change : changes) {
            PutRequest other = writeOf(named("id"), QByteArray("v"));
            change(other);
            QVERIFY(std::holds_alternative<RememberedWrites::IdReused>(writes.begin(other, at(1s))));
        }
    }

    void retryOfAnOverwriteMayHaveReadTheKey()
    {
        PutRequest first = writeOf(named("id"), QByteArray("v"));
        first.replacesAll = true;
        PutRequest retry = first;
        retry.context.raise(ActorId{1}, 1);
        QCOMPARE(encodedTermsOf(retry), encodedTermsOf(first));
    }

    void retryMayRequireAnUnchangedKey()
    {
        RememberedWrites writes;
        complete(writes, named("id"), "v", at(0s));
        PutRequest retry = writeOf(named("id"), QByteArray("v"));
        retry.precondition = Precondition::Unchanged;
        QVERIFY(std::holds_alternative<RememberedWrites::Acknowledged>(writes.begin(retry, at(1s))));
    }

    void retryWithAnotherQuorumHasToMeetIt()
    {
        RememberedWrites writes;
        complete(writes, named("id"), "v", at(0s));
        PutRequest retry = writeOf(named("id"), QByteArray("v"));
        retry.options.quorum = 3;
        for (int attempt = 0; attempt < 2; ++attempt) {
            QVERIFY(std::holds_alternative<RememberedWrites::Minted>(writes.begin(retry, at(1s))));
            writes.answered(named("id"), std::unexpected(failed(true)), at(1s));
        }
    }

    void retryThatAsksForLessGetsFirstResponse()
    {
        RememberedWrites writes;
        complete(writes, named("id"), "v", at(0s));
        PutRequest retry = writeOf(named("id"), QByteArray("v"));
        retry.options.quorum = 1;
        QVERIFY(std::holds_alternative<RememberedWrites::Acknowledged>(writes.begin(retry, at(1s))));
    }

    void idBelongsToOneKeyAndContent()
    {
        RememberedWrites writes;
        complete(writes, named("id"), "v", at(0s));
        QVERIFY(std::holds_alternative<RememberedWrites::Unknown>(
            writes.begin(writeOf(named("id", "another"), QByteArray("w")), at(1s))));
        QVERIFY(std::holds_alternative<RememberedWrites::IdReused>(
            writes.begin(writeOf(named("id"), QByteArray("w")), at(1s))));
        QVERIFY(std::holds_alternative<RememberedWrites::IdReused>(
            writes.begin(writeOf(named("id"), std::nullopt), at(1s))));
    }

    void refusesRetryWhileFirstAttemptIsInProgress()
    {
        RememberedWrites writes;
        (void)writes.begin(writeOf(named("id"), QByteArray("v")), at(0s));
        const auto isUnderWay = [&] {
            return std::holds_alternative<RememberedWrites::InProgress>(
                writes.begin(writeOf(named("id"), QByteArray("v")), at(1s)));
        };
        QVERIFY(isUnderWay());
        writes.mintBegan(named("id"));
        // The client's deadline has passed, but the mint may still succeed.
        writes.answered(named("id"), std::unexpected(failed(true)), at(1s));
        QVERIFY(isUnderWay());
        writes.mintFinished(named("id"), minted("v"), at(2s));
        QVERIFY(!isUnderWay());
    }

    void retryCompletesWriteWithoutMintingAgain()
    {
        RememberedWrites writes;
        (void)writes.begin(writeOf(named("id"), QByteArray("v")), at(0s));
        writes.mintFinished(named("id"), minted("v"), at(0s));
        writes.answered(named("id"), std::unexpected(failed(true)), at(0s));
        for (int i = 0; i < 2; ++i) {
            const Lookup again = writes.begin(writeOf(named("id"), QByteArray("v")), at(1s));
            QVERIFY(std::holds_alternative<RememberedWrites::Minted>(again));
            QCOMPARE(std::get<RememberedWrites::Minted>(again).minted.dot, minted("v").dot);
            QVERIFY(std::holds_alternative<RememberedWrites::InProgress>(
                writes.begin(writeOf(named("id"), QByteArray("v")), at(1s))));
            writes.answered(named("id"), std::unexpected(failed(true)), at(1s));
        }
    }

    void forgetsWriteThatMintedNothing()
    {
        RememberedWrites writes;
        (void)writes.begin(writeOf(named("refused"), QByteArray("v")), at(0s));
        writes.answered(named("refused"), std::unexpected(failed(false)), at(0s));
        (void)writes.begin(writeOf(named("maybe elsewhere"), QByteArray("v")), at(0s));
        writes.answered(named("maybe elsewhere"), std::unexpected(failed(true)), at(0s));
        (void)writes.begin(writeOf(named("no disk"), QByteArray("v")), at(0s));
        writes.mintBegan(named("no disk"));
        writes.mintFinished(named("no disk"), std::unexpected(Error{ErrorCode::ReadOnly, {}}), at(0s));
        writes.answered(named("no disk"), std::unexpected(failed(false)), at(0s));
        QCOMPARE(writes.size(), size_t{0});
    }

    void forgetsFinishedWriteAfterItsTime()
    {
        RememberedWrites writes({.keepFor = 10s});
        complete(writes, named("id"), "v", at(0s));
        QVERIFY(std::holds_alternative<RememberedWrites::Acknowledged>(
            writes.begin(writeOf(named("id"), QByteArray("v")), at(9s))));
        QVERIFY(std::holds_alternative<RememberedWrites::Unknown>(
            writes.begin(writeOf(named("id"), QByteArray("v")), at(10s))));
    }

    void forgetsOldestAboveMaximumNumber()
    {
        RememberedWrites writes({.writes = 3});
        for (const QByteArray id : {"a", "b", "c", "d"})
            complete(writes, named(id), "v", at(0s));
        QCOMPARE(writes.size(), size_t{3});
        QVERIFY(std::holds_alternative<RememberedWrites::Unknown>(
            writes.begin(writeOf(named("a"), QByteArray("v")), at(0s))));
        QVERIFY(std::holds_alternative<RememberedWrites::Acknowledged>(
            writes.begin(writeOf(named("d"), QByteArray("v")), at(0s))));
    }

    void forgetsOldestAboveMaximumSize()
    {
        RememberedWrites writes({.bytes = 10'000});
        for (const QByteArray id : {"a", "b", "c"})
            complete(writes, named(id), QByteArray(4000, 'v'), at(0s));
        QCOMPARE(writes.size(), size_t{2});
        complete(writes, named("larger than all"), QByteArray(20'000, 'v'), at(0s));
        QCOMPARE(writes.size(), size_t{0});
        complete(writes, named("d"), "v", at(0s)); // their sizes no longer count
        QCOMPARE(writes.size(), size_t{1});
    }
};

QTEST_GUILESS_MAIN(RememberedWritesTest)
#include "remembered_writes_test.moc"
