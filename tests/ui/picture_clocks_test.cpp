// SPDX-License-Identifier: GPL-3.0-or-later
// The drawn clocks of a key, against the sibling sets of the engine.
#include "nodecore/engine/version/spare_actors.h"
#include "tests/ui/painted_text.h"
#include "ui/widgets/clocks/clock_card.h"
#include "ui/widgets/clocks/key_clocks.h"
#include "ui/widgets/forms/sibling_row.h"

#include <QPainter>
#include <QRandomGenerator>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

QString dotText(Dot dot)
{
    return dot.actor.toString() + u':' + QString::number(dot.counter);
}

// One key on three replicas and a fallback, with the nodes' own rules for minting.
class ClockWorld {
public:
    static constexpr int nodes = 4;

    ClockWorld()
    {
        for (int node = 0; node < nodes; ++node) {
            m_members.emplaceBack().name = u"n%1"_s.arg(node + 1);
            m_members.last().hasAnswered = true;
            restart(node);
        }
    }

    // The node takes a new actor, and new spare ones.
    void restart(int node)
    {
        MemberSnapshot& member = m_members[node];
        if (member.actor != ActorId{})
            member.formerActors.append(member.actor);
        member.actor = ActorId{++m_actors << 52U};
        m_spares.at(node).emplace(member.actor, m_actors);
    }

    VersionVector read(int node) const { return m_sets.at(node).context(); }
    void copy(int from, int to) { m_sets.at(to).merge(m_sets.at(from)); }

    void write(int node, const VersionVector& context, bool maySpare = true)
    {
        SiblingSet& set = m_sets.at(node);
        const auto spare = maySpare ? m_spares.at(node)->take(set, context, {}) : std::nullopt;
        const Dot dot =
            set.write(m_key, context, QByteArray("v"), spare ? spare->actor : m_members.at(node).actor, {},
                      spare ? spare->counterFloor : m_floor);
        ClientVersion version{
            .dot = dotText(dot), .value = {}, .seen = QMap<QString, quint64>(), .supersededMs = {}};
        version.writtenMs = m_written.size() + 1;
        for (const VersionVector::Entry& entry : context.entries())
            version.seen->insert(entry.actor.toString(), entry.counter);
        m_written.append(version);
        m_highest = std::max(m_highest, dot.counter);
    }

    // Other keys were reaped, so the counters jump.
    void reapOthers(quint64 writes) { m_floor = m_highest += writes; }

    void reap()
    {
        m_sets = {};
        m_written.clear();
        reapOthers(0);
    }

    // kept: the latest versions of which the history tells.
    KeyClocks clocks(qsizetype kept, bool isStory = false) const
    {
        KeyClocks::Sources sources{.history = m_written.last(std::min(kept, m_written.size())),
                                   .primaries = {u"n1"_s, u"n2"_s, u"n3"_s},
                                   .countsFromOne = isStory};
        for (int node = 0; node < nodes && !isStory; ++node)
            sources.copies.append(siblingsOn(node));
        return {sources, names(), {}};
    }

    ActorNames names() const
    {
        ActorNames names;
        names.learn(m_members);
        return names;
    }

    QList<ClientSibling> siblingsOn(int node) const
    {
        QList<ClientSibling> copy;
        for (const Sibling& sibling : m_sets.at(node).siblings()) {
            copy.emplaceBack().dot = dotText(sibling.dot);
            for (const VersionVector::Entry& entry : m_sets.at(node).clockOf(sibling).entries())
                copy.last().clock.append({entry.actor.toString(), entry.counter});
        }
        return copy;
    }

    // The versions that the engine keeps when all replicas have met.
    QSet<QString> survivors() const
    {
        SiblingSet all;
        for (const SiblingSet& set : m_sets)
            all.merge(set);
        QSet<QString> dots;
        for (const Sibling& sibling : all.siblings())
            dots.insert(dotText(sibling.dot));
        return dots;
    }

    const QList<ClientVersion>& written() const { return m_written; }

private:
    const Key m_key = Key::placeholder();
    QList<MemberSnapshot> m_members;
    std::array<std::optional<SpareActors>, nodes> m_spares;
    std::array<SiblingSet, nodes> m_sets;
    QList<ClientVersion> m_written;
    quint64 m_actors = 0;
    quint64 m_floor = 0;
    quint64 m_highest = 0;
};

ClockWorld randomClockWorld(quint32 seed)
{
    QRandomGenerator random(seed);
    ClockWorld world;
    std::array<VersionVector, 3> contexts;
    for (int step = random.bounded(5, 60); step > 0; --step) {
        const int node = random.bounded(ClockWorld::nodes);
        VersionVector& context = contexts.at(random.bounded(3));
        const int act = random.bounded(100);
        if (act < 30) {
            world.write(node, context, random.bounded(2) == 0);
        } else if (act < 55) {
            context = world.read(node);
        } else if (act < 85) {
            world.copy(random.bounded(ClockWorld::nodes), node);
        } else if (act < 92) {
            world.restart(node);
        } else if (act < 98) {
            world.reapOthers(random.bounded(100'000));
        } else {
            world.reap();
            contexts = {};
        }
    }
    return world;
}

// Each clock as "1 [2] 0", where brackets mark a cell that is ahead.
QStringList drawnClocks(const ClockWorld& world, bool isStory = false)
{
    const KeyClocks clocks = world.clocks(100, isStory);
    QStringList rows;
    for (const ClientVersion& version : world.written()) {
        QStringList cells;
        for (const ClockCell& cell : clocks.of(version.dot))
            cells.append(cell.isAhead ? u"[%1]"_s.arg(cell.text) : cell.text);
        rows.append(cells.join(u' '));
    }
    return rows;
}

} // namespace

class PictureClocksTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void clocksOfAStoryCompareAsTheRealOnes()
    {
        int concurrentPairs = 0;
        for (quint32 seed = 1; seed <= 400; ++seed) {
            const ClockWorld world = randomClockWorld(seed);
            const KeyClocks clocks = world.clocks(KeyClocks::mostVersions, true);
            for (const ClientVersion& later : world.written()) {
                for (const ClientVersion& earlier : world.written()) {
                    const bool isReal = later.dot == earlier.dot || hadSeen(later, earlier);
                    QVERIFY2(includes(clocks.of(later.dot), clocks.of(earlier.dot)) == isReal,
                             qPrintable(u"seed %1: %2 and %3"_s.arg(seed).arg(later.dot, earlier.dot)));
                    concurrentPairs += !isReal && !hadSeen(earlier, later) ? 1 : 0;
                }
            }
        }
        QVERIFY(concurrentPairs > 1000);
    }

    void theCopiesThatLookNewestAreThoseThatSurvive_data()
    {
        QTest::addColumn<int>("kept");
        QTest::newRow("without a history") << 0;
        QTest::newRow("with the whole history") << 100;
    }
    void theCopiesThatLookNewestAreThoseThatSurvive()
    {
        QFETCH(const int, kept);
        for (quint32 seed = 1; seed <= 400; ++seed) {
            const ClockWorld world = randomClockWorld(seed);
            const KeyClocks clocks = world.clocks(kept);
            const QMap<QString, ShownClock>& all = clocks.byDot();
            QSet<QString> newest;
            for (auto clock = all.begin(); clock != all.end(); ++clock) {
                const auto coversIt = [&](const ShownClock& other) { return includes(other, *clock); };
                if (std::count_if(all.begin(), all.end(), coversIt) == 1)
                    newest.insert(clock.key());
            }
            QVERIFY2(newest == world.survivors(), qPrintable(u"seed %1"_s.arg(seed)));
        }
    }

    void onlyAStoryCountsFromOneAfterReaping()
    {
        ClockWorld world;
        world.reapOthers(48'210);
        world.write(2, {});
        world.write(0, {});
        QCOMPARE(drawnClocks(world), (QStringList{u"0 0 [48211]"_s, u"[48211] 0 0"_s}));
        QCOMPARE(drawnClocks(world, true), (QStringList{u"0 0 [1]"_s, u"[1] 0 0"_s}));
    }

    void theCellsOfACopyAreTheClocksOfItsRead()
    {
        for (quint32 seed = 1; seed <= 400; ++seed) {
            ClockWorld world = randomClockWorld(seed);
            for (int step = 0; step < 2 * ClockWorld::nodes; ++step)
                world.copy(step % ClockWorld::nodes, (step + 1) % ClockWorld::nodes);
            const KeyClocks clocks = world.clocks(100);
            const QList<ClientSibling> read = world.siblingsOn(0);
            ClusterFacts facts;
            facts.actors = world.names();
            const QList<SiblingRow> rows = siblingRows(read, facts);
            for (qsizetype at = 0; at < read.size(); ++at)
                QCOMPARE(spokenClock(clocks.of(read.at(at).dot)), rows.at(at).words);
        }
    }

    void theLaterOfTwoWritesOfOneActorHasAGap()
    {
        ClockWorld world;
        world.write(0, {});
        const VersionVector first = world.read(0);
        world.write(0, first, false);
        world.write(0, first, false);
        for (const bool isStory : {false, true})
            QCOMPARE(drawnClocks(world, isStory), (QStringList{u"1 0 0"_s, u"[2] 0 0"_s, u"[1&3] 0 0"_s}));
    }

    void twoWritesThroughOneNodeGetTwoCells()
    {
        ClockWorld world;
        world.write(0, {});
        const VersionVector first = world.read(0);
        world.write(0, first);
        world.write(0, first);
        QCOMPARE(drawnClocks(world), (QStringList{u"1 0 0 0"_s, u"[2] 0 0 0"_s, u"1 [1] 0 0"_s}));
        const ShownClock clock = world.clocks(3).of(world.written().last().dot);
        QCOMPARE(aheadWords(clock), u"ahead at n1'"_s);
        const Theme theme(ThemeMode::Light);
        const PaintedText painted({200, 60},
                                  [&](QPainter& painter) { ClockPen{theme}.stack({clock}).paint(painter); });
        QCOMPARE(painted.lacks({u"n1 n1' n2 n3 1 1 0 0"_s}), QStringList());
        QCOMPARE(painted.collisions({}), QStringList());
    }
};

QTEST_MAIN(PictureClocksTest)
#include "picture_clocks_test.moc"
