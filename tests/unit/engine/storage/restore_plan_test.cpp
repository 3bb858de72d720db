// SPDX-License-Identifier: GPL-3.0-or-later
// What a restore writes to one key, with sibling sets in place of a cluster.
#include "nodecore/engine/storage/restore/restore_plan.h"
#include "nodecore/engine/version/expiry.h"
#include "tests/support/test_seed.h"

#include <QRandomGenerator>
#include <QTest>

using namespace ringmaster;

namespace {

constexpr ActorId first{1}, second{2}, newcomer{3};
constexpr RestoreRules merge{RestoreMode::Merge, false};
constexpr RestoreRules mergeForeign{RestoreMode::Merge, true};
constexpr RestoreRules undelete{RestoreMode::Undelete, false};
constexpr RestoreRules replace{RestoreMode::Replace, false};

// One key as a replica holds it.
struct Held {
    SiblingSet set;
    quint64 counterFloor = 0;
    Key key = Key::placeholder();
    qint64 clockErrorMs = 0; // of the node that stamps the writes of a restore

    Held& add(SiblingSet::Content content, ActorId actor, qint64 time = 1)
    {
        set.write(key, {}, std::move(content), actor, WallTime{time}, counterFloor);
        return *this;
    }
    Held& overwrite(SiblingSet::Content content, ActorId actor = first)
    {
        set.write(key, set.context(), std::move(content), actor, WallTime{1}, counterFloor);
        return *this;
    }
    Held& addExpiring(const QByteArray& value, ActorId actor, qint64 time, Ttl ttl,
                      const VersionVector& context = {})
    {
        set.write(key, context, value, actor, WallTime{time}, counterFloor, withTtl({}, ttl));
        return *this;
    }
    Held& deleteAndReap()
    {
        overwrite(std::nullopt);
        for (const VersionVector::Entry& entry : set.context().entries())
            counterFloor = std::max(counterFloor, entry.counter);
        set = {};
        return *this;
    }
    // Returns the plan's outcome, or nothing if it wants more than mostWrites writes.
    std::optional<RestoreOutcome> restore(const Held& saved, RestoreRules rules, size_t mostWrites = 100,
                                          ActorId coordinator = newcomer)
    {
        const WallTime now = saved.set.shownAt().value_or(WallTime{9});
        RestoredCopies copies;
        for (;; --mostWrites) {
            const auto step = planRestore(saved.set, set, rules, copies);
            const Edit* edit = std::get_if<Edit>(&step);
            if (!edit)
                return std::get<RestoreOutcome>(step);
            if (mostWrites == 0 || !isMet(edit->precondition, set, edit->context))
                return std::nullopt;
            apply(*edit, set, key, coordinator, WallTime{now.msSinceEpoch + clockErrorMs}, counterFloor);
            copies.emplace(Dot{coordinator, set.counterOf(coordinator)}, AskedCopy{now, edit->metadata});
        }
    }
    QList<qint64> expiries() const
    {
        QList<qint64> all;
        for (const Sibling& sibling : set.siblings())
            all.append(expiryOf(sibling).value_or(WallTime{}).msSinceEpoch);
        std::ranges::sort(all);
        return all;
    }
    QByteArrayList values() const
    {
        QByteArrayList all;
        for (const Sibling& sibling : set.siblings())
            all.append(sibling.tombstone ? "(deleted)" : sibling.value);
        std::ranges::sort(all);
        return all;
    }
};

Held withSiblings()
{
    return Held().add("a", first).add("b", first).add("b", second).add(std::nullopt, second);
}

// Uses `firstActor` and the next id.
void changeAtRandom(Held& held, ActorId firstActor, QRandomGenerator& random)
{
    for (int steps = random.bounded(6); steps > 0; --steps) {
        const ActorId actor{firstActor.value + quint64(random.bounded(2))};
        const int choice = random.bounded(10);
        const SiblingSet::Content content =
            random.bounded(4) == 0 ? SiblingSet::Content() : QByteArray::number(random.bounded(3));
        if (choice == 0)
            held.deleteAndReap();
        else if (choice < 4)
            held.overwrite(content, actor);
        else
            held.add(content, actor, random.bounded(5));
    }
}

} // namespace

class RestorePlanTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anExpiredBackupDeletesNoLaterValue()
    {
        Held saved;
        saved.set.write(saved.key, {}, "old", first, WallTime{1}, 0, withTtl({}, Ttl(10)));
        Held live = saved;
        live.overwrite("later");
        saved.set.hideExpired(WallTime{100});
        for (const RestoreRules rules : {merge, mergeForeign, undelete, replace}) {
            QCOMPARE(live.restore(saved, rules, 0), RestoreOutcome::Newer);
            QCOMPARE(Held().restore(saved, rules, 0), RestoreOutcome::Unchanged);
        }
    }

    void theSameValueWithAnotherExpiryWasOverwritten_data()
    {
        QTest::addColumn<int>("ttlMs");
        QTest::newRow("shorter") << 6'000;
        QTest::newRow("longer") << 900'000;
        QTest::newRow("equal but later") << 100'000;
        QTest::newRow("none") << 0;
    }

    void theSameValueWithAnotherExpiryWasOverwritten()
    {
        QFETCH(int, ttlMs);
        Held saved = Held().addExpiring("v", first, 1000, Ttl(100'000));
        Held live = saved;
        live.addExpiring("v", first, 5000, Ttl(ttlMs), live.set.context());
        saved.set.hideExpired(WallTime{8000});
        QCOMPARE(live.restore(saved, merge, 0), RestoreOutcome::Newer);
        QCOMPARE(live.restore(saved, undelete, 0), RestoreOutcome::Newer);
        QCOMPARE(live.restore(saved, replace, 1), RestoreOutcome::Unchanged);
        QCOMPARE(live.expiries(), QList<qint64>{101'000});
        saved.set.hideExpired(WallTime{50'000});
        QCOMPARE(live.restore(saved, replace, 0), RestoreOutcome::Unchanged);
    }

    void anotherClustersShortLivedValueDoesNotStandForTheSavedOne()
    {
        Held saved = Held().addExpiring("v", first, 1000, Ttl(100'000));
        saved.set.hideExpired(WallTime{8000});
        Held live = Held().addExpiring("v", second, 5000, Ttl(6000));
        QCOMPARE(live.restore(saved, mergeForeign, 1), RestoreOutcome::Unchanged);
        QCOMPARE(live.expiries(), (QList<qint64>{11'000, 101'000}));
    }

    void siblingsWithATtlAreWrittenOnceWhateverTheClocksSay()
    {
        Held saved = Held().addExpiring("v", first, 1000, Ttl(100'000));
        saved.addExpiring("v", second, 1000, Ttl(200'000));
        saved.set.hideExpired(WallTime{8000});
        for (const RestoreRules rules : {mergeForeign, undelete, replace}) {
            for (const qint64 error : {-5000, 60'000}) {
                Held live{.set = {}, .clockErrorMs = error};
                QCOMPARE(live.restore(saved, rules, 2), RestoreOutcome::Unchanged);
                QVERIFY(live.restore(saved, rules, 2));
                QCOMPARE(live.expiries(), (QList<qint64>{101'000 + error, 201'000 + error}));
            }
        }
    }

    void aNewClusterGetsEverySiblingAndNoOldActor()
    {
        Held live;
        QCOMPARE(live.restore(withSiblings(), mergeForeign), RestoreOutcome::Unchanged);
        QCOMPARE(live.values(), (QByteArrayList{"(deleted)", "a", "b", "b"}));
        QCOMPARE(live.set.counterOf(first) + live.set.counterOf(second), quint64(0));
    }

    void siblingsAreWrittenInTheOrderOfTheirTimes()
    {
        Held live;
        live.restore(Held().add("old", first, 1).add("new", first, 5).add("between", second, 3),
                     mergeForeign);
        const std::vector<Sibling> newestFirst = live.set.siblings();
        QCOMPARE((QByteArrayList{newestFirst[0].value, newestFirst[1].value, newestFirst[2].value}),
                 (QByteArrayList{"new", "between", "old"}));
    }

    void aRepeatedMergeDoesNotUndoWhatClientsDidToTheCopies()
    {
        Held live;
        live.restore(withSiblings(), mergeForeign);
        QCOMPARE(live.overwrite("a", newcomer).restore(withSiblings(), mergeForeign, 0),
                 RestoreOutcome::Newer);
        QCOMPARE(live.overwrite(std::nullopt, newcomer).restore(withSiblings(), mergeForeign, 0),
                 RestoreOutcome::Deleted);
    }

    void aMergeKeepsAValueThatTheNewClusterHas()
    {
        Held live = Held().add("early", newcomer);
        live.restore(Held().add("saved", first), mergeForeign);
        QCOMPARE(live.values(), (QByteArrayList{"early", "saved"}));
    }

    void aMergeDoesNotBringBackAReapedKey()
    {
        Held live = withSiblings().deleteAndReap();
        QCOMPARE(live.restore(withSiblings(), merge, 0), RestoreOutcome::Deleted);
        QCOMPARE(live.add("again", newcomer).restore(withSiblings(), merge, 0), RestoreOutcome::Newer);
    }

    void aMergeAddsASiblingThatIsCertainlyLost()
    {
        Held live = Held().add("kept", first);
        live.restore(Held(live).add("lost", second), merge);
        QCOMPARE(live.values(), (QByteArrayList{"kept", "lost"}));
    }

    void anUndeleteWorksBeforeAndAfterReapingAndAgain()
    {
        Held live = withSiblings();
        for (const bool isReaped : {false, false, true}) {
            isReaped ? live.deleteAndReap() : live.overwrite(std::nullopt);
            live.restore(withSiblings(), undelete);
            QCOMPARE(live.values(), withSiblings().values());
        }
        QCOMPARE(live.overwrite("a").restore(withSiblings(), undelete, 0), RestoreOutcome::Newer);
    }

    void anUndeleteBeginsAnewIfItsFirstValuesWereDeleted()
    {
        Held live;
        live.restore(withSiblings(), undelete, 2);
        live.overwrite(std::nullopt, newcomer).restore(withSiblings(), undelete);
        QCOMPARE(live.values(), withSiblings().values());
    }

    void aReplacementWinsOverAReplicaThatMissedIt()
    {
        const Held behind = withSiblings().overwrite("later").add("beside", second);
        Held live = behind;
        live.restore(withSiblings(), replace);
        live.set.merge(behind.set);
        QCOMPARE(live.values(), withSiblings().values());
    }

    // The cluster was rolled back unnoticed, so its actor mints the backup's dots for other writes.
    void theDotsOfABackupSwallowNoWrite()
    {
        const Held saved = Held().overwrite("1").overwrite("2").overwrite("3");
        Held live;
        live.restore(saved, undelete);
        live.set.merge(Held().add("later", first).set);
        QCOMPARE(live.values(), (QByteArrayList{"3", "later"}));
    }

    void randomHistories()
    {
        const quint32 seed = testSeed();
        QRandomGenerator random(seed);
        for (int round = 0; round < 5000; ++round) {
            const RestoreRules rules{RestoreMode(random.bounded(3)), random.bounded(2) == 0};
            Held saved;
            changeAtRandom(saved, first, random);
            if (!saved.set.hasValue())
                continue;
            Held before = rules.isForeign ? Held() : saved;
            const ActorId own = rules.isForeign ? ActorId{10} : first;
            changeAtRandom(before, own, random);

            Held whole = before;
            QVERIFY(whole.restore(saved, rules, saved.set.siblingCount()));
            QVERIFY(whole.restore(saved, rules, 0)); // a repetition writes nothing
            Held resumed = before;
            resumed.restore(saved, rules, size_t(random.bounded(3)), own);
            QVERIFY(resumed.restore(saved, rules));
            QCOMPARE(resumed.values(), whole.values());

            if (rules.mode == RestoreMode::Replace ||
                (rules.mode == RestoreMode::Undelete && !before.set.hasValue())) {
                QCOMPARE(whole.values(), saved.values());
                continue;
            }
            if (!rules.isForeign)
                QVERIFY(whole.set == before.set); // the cluster has lost nothing
            const std::vector<Sibling> after = whole.set.siblings();
            for (const Sibling& sibling : before.set.siblings())
                QVERIFY(std::ranges::find(after, sibling) != after.end());
        }
    }
};

QTEST_GUILESS_MAIN(RestorePlanTest)
#include "restore_plan_test.moc"
