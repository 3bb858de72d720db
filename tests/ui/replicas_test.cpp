// SPDX-License-Identifier: GPL-3.0-or-later
// The values behind the page Replicas and the Dashboard's rankings of keys.
#include "tests/ui/sample_cluster.h"
#include "ui/pages/dashboard/charts/chart_spec.h"
#include "ui/pages/dashboard/keys/key_rankings.h"
#include "ui/pages/replicas/radar.h"
#include "ui/pages/replicas/tree_geometry.h"
#include "ui/pages/replicas/tree_pair.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

using Obstacle = Radar::Obstacle;
using Verdict = ComparedKey::Verdict;

// A copy with one version, whose writer had seen nothing but the earlier versions of its actor.
ClientCopy copyWith(const QString& actor, quint64 counter, bool deleted = false, const QByteArray& key = "k")
{
    ClientCopy copy;
    copy.key = key;
    copy.hash = u"%1:%2"_s.arg(actor).arg(counter);
    ClientSibling& sibling = copy.siblings.emplaceBack();
    sibling.dot = copy.hash;
    sibling.deleted = deleted;
    copy.clock.insert(actor, counter);
    return copy;
}

// Three replicas that hold the same tombstone, a:2.
struct DeletedKey {
    DeletedKey()
    {
        for (const int member : primariesOf(facts, key))
            replicas.append(facts.snapshot.members.at(member).name);
        for (const QString& name : std::as_const(replicas)) {
            answers[name].copy = copyWith(u"a"_s, 2, true);
            answers[name].voters = replicas;
            answers[name].wouldVote = true;
        }
        leader().progress = {.stage = ReapStage::Waiting,
                             .timeLeftMs = 20'000,
                             .afterMs = 600'000,
                             .quietMs = 10'000,
                             .notVoted = {}};
    }
    ClientReapState& leader() { return answers[replicas.first()]; }
    ClientReapState& last() { return answers[replicas.last()]; }
    Radar radar() const { return radarOf(facts, key, answers); }

    const ClusterFacts facts = clusterFacts(sample::snapshot(), {}, {});
    const Key key = *Key::fromBytes("k");
    QStringList replicas;
    std::map<QString, ClientReapState> answers;
};

} // namespace

class ReplicasTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theNextDifferenceIsTheNearestAfterThePath();
    void keysAreComparedByWhatTheirCopiesHaveSeen();
    void anIncompleteListingProvesNoAbsence();
    void aClickFindsTheCellInEitherTree();
    void aTombstoneThatNothingHoldsUpHasATime();
    void theRadarNamesWhatAMemberHasToDo_data();
    void theRadarNamesWhatAMemberHasToDo();
    void aConcurrentWriteIsNoResurrection();
    void hotKeysOfAllNodesAreAddedAsRates();
    void hintsAreHomeWhenTheirRateHasDeliveredThem();
};

void ReplicasTest::theNextDifferenceIsTheNearestAfterThePath()
{
    TreePair trees{Slot{0x3a70}, {}};
    trees.paths[0].children[0][0x1].objects = 1; // before the path
    QVERIFY(nextDifference(trees) == TreePlace());
    trees.paths[0].children[0][0xc].objects = 1;
    QVERIFY(nextDifference(trees) == (TreePlace{Slot{0xc000}, 1}));
    trees.paths[1].children[2][0x9].objects = 1;
    QVERIFY(nextDifference(trees) == (TreePlace{Slot{0x3a90}, 3}));
    QCOMPARE(trees.mostTellingChild(1), 1);
}

void ReplicasTest::keysAreComparedByWhatTheirCopiesHaveSeen()
{
    const auto held = [](const char* key, const QString& actor, quint64 counter) {
        return copyWith(actor, counter, false, key);
    };
    const QList<ComparedKey> keys =
        comparedKeys({CopyListing{{held("1", u"a"_s, 1), held("2", u"a"_s, 1), held("3", u"a"_s, 1),
                                   held("4", u"a"_s, 1)}},
                      CopyListing{{held("1", u"a"_s, 1), held("2", u"a"_s, 2), held("3", u"b"_s, 1)}}});
    QList<Verdict> verdicts;
    for (const ComparedKey& key : keys)
        verdicts.append(key.verdict);
    QVERIFY(verdicts ==
            (QList{Verdict::FirstIsBehind, Verdict::BothAreBehind, Verdict::SecondIsBehind, Verdict::Equal}));
}

void ReplicasTest::anIncompleteListingProvesNoAbsence()
{
    const ClientCopy first = copyWith(u"a"_s, 1, false, "1");
    const QList<ComparedKey> keys =
        comparedKeys({CopyListing{{first, copyWith(u"a"_s, 1, false, "2")}}, CopyListing{{first}, false}});
    QCOMPARE(keys.size(), 1);
    QVERIFY(keys.first().verdict == Verdict::Equal);
}

void ReplicasTest::aClickFindsTheCellInEitherTree()
{
    const TreeGeometry geometry({700, 170});
    for (const size_t side : {size_t{0}, size_t{1}}) {
        const QRectF box = geometry.cell(side, {4, 15});
        QVERIFY(QRectF(0, 0, 700, 170).contains(box));
        QCOMPARE(geometry.cellAt(box.center())->level, 4);
        QCOMPARE(geometry.cellAt(box.center())->index, 15);
    }
    QVERIFY(!geometry.cellAt(geometry.caption(2).center()));
}

void ReplicasTest::aTombstoneThatNothingHoldsUpHasATime()
{
    DeletedKey deleted;
    QCOMPARE(deleted.radar().headline, u"The tombstone can go in about 30 s"_s);
    QCOMPARE(deleted.radar().steps.first().state, u"20 s left"_s);
    deleted.leader().progress->stage = ReapStage::Quiet;
    QCOMPARE(deleted.radar().steps.at(1).state, u"done"_s);
    QCOMPARE(deleted.radar().voters.first().task, u"give its second vote"_s);
    deleted.leader().progress->stage = ReapStage::Off;
    QVERIFY(deleted.radar().headline.startsWith(u"The tombstone stays"_s));
}

void ReplicasTest::theRadarNamesWhatAMemberHasToDo_data()
{
    using Change = std::function<void(DeletedKey&)>;
    QTest::addColumn<Change>("change");
    QTest::addColumn<Obstacle>("obstacle");
    QTest::addColumn<QString>("threat");
    const auto row = [](const char* name, Obstacle obstacle, const char* threat, const Change& change) {
        QTest::newRow(name) << change << obstacle << QString::fromLatin1(threat);
    };
    row("silent", Obstacle::Silent, "does not answer",
        [](DeletedKey& k) { k.answers.erase(k.replicas.last()); });
    row("old value", Obstacle::OldValue, "still holds the old value",
        [](DeletedKey& k) { k.last().copy = copyWith(u"a"_s, 1); });
    row("old hint", Obstacle::Hint, "keeps a hint with the old value",
        [](DeletedKey& k) { k.last().hinted = copyWith(u"a"_s, 1); });
    row("hinted tombstone", Obstacle::Hint, "No disk and no hint",
        [](DeletedKey& k) { k.last().hinted = k.last().copy; });
    row("empty replica", Obstacle::NoTombstone, "No disk and no hint",
        [](DeletedKey& k) { k.last().copy = {}; });
    row("damaged", Obstacle::Unreadable, "cannot be read",
        [](DeletedKey& k) { k.last().copy.error = u"damaged"_s; });
    row("other ring", Obstacle::OtherView, "No disk and no hint",
        [](DeletedKey& k) { k.last().view = u"other"_s; });
    row("request", Obstacle::Busy, "No disk and no hint", [](DeletedKey& k) { k.last().wouldVote = false; });
}

void ReplicasTest::theRadarNamesWhatAMemberHasToDo()
{
    QFETCH(std::function<void(DeletedKey&)>, change);
    QFETCH(Obstacle, obstacle);
    QFETCH(QString, threat);
    DeletedKey deleted;
    change(deleted);
    const Radar radar = deleted.radar();
    QCOMPARE(radar.headline, u"The tombstone waits for "_s + deleted.replicas.last());
    for (const Radar::Voter& voter : radar.voters)
        QVERIFY(voter.obstacle == (voter.name == deleted.replicas.last() ? obstacle : Obstacle::None));
    QVERIFY2(radar.threats.join(u' ').contains(threat), qPrintable(radar.threats.join(u' ')));
}

void ReplicasTest::aConcurrentWriteIsNoResurrection()
{
    DeletedKey deleted;
    deleted.last().hinted = copyWith(u"b"_s, 1);
    QCOMPARE(deleted.radar().headline, u"This key is not deleted"_s);
    QVERIFY(deleted.radar().threats.isEmpty());
}

void ReplicasTest::hotKeysOfAllNodesAreAddedAsRates()
{
    // "noise" has a counter only because it came last.
    const std::map<QString, ClientHotSpots> answers{
        {u"n1"_s, {20'000, {{{"hot", 210, 10}, {"noise", 11, 10}}, 800, 10}, {}}},
        {u"n2"_s, {10'000, {{{"hot", 100, 0}}, 100, 0}, {}}}};
    const HotRanking<QByteArray> all = hotRankings(answers, {}).keys;
    QCOMPARE(all.entries.size(), 1);
    QCOMPARE(all.entries.first().rate, 20.0);
    QCOMPARE(all.entries.first().share, 0.4);
    QCOMPARE(hotRankings(answers, u"n2"_s).keys.entries.first().share, 1.0);
}

void ReplicasTest::hintsAreHomeWhenTheirRateHasDeliveredThem()
{
    const QList<ChartSpec> specs = chartSpecs();
    const auto hints =
        std::find_if(specs.begin(), specs.end(), [](const ChartSpec& spec) { return spec.id == u"hints"; });
    FigurePoint now;
    now.hints = 700;
    QCOMPARE(hints->words(now, {}, false).notes.last(), u"none is being delivered"_s);
    now.hintsDelivered = 100;
    QCOMPARE(hints->words(now, {}, false).notes.last(), u"home in about 7 s"_s);
}

QTEST_MAIN(ReplicasTest)
#include "replicas_test.moc"
