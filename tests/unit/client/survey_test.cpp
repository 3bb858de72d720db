// SPDX-License-Identifier: GPL-3.0-or-later
// The merge of the members' reports, the sides that follow from it, and their sentences.
#include "nodecore/client/availability.h"
#include "nodecore/client/sides.h"
#include "nodecore/client/survey/report_merger.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

QString nameOf(int number)
{
    return u"n%1"_s.arg(number);
}

// Five members with one token each, which have run for long and all answer.
class Scene {
public:
    static constexpr int size = 5;

    Scene()
    {
        ClusterSnapshot view;
        view.connected = true;
        view.replicas = 3;
        view.readQuorum = view.writeQuorum = 2;
        for (int i = 0; i < size; ++i) {
            MemberSnapshot& member = view.members.emplace_back();
            member.name = nameOf(i + 1);
            member.id = NodeId{static_cast<quint64>(i + 1)};
            member.state = MemberState::Ready;
            member.reachable = true;
            view.tokens.append({Slot{static_cast<quint16>(slotCount * (i + 1) / size - 1)}, i});
        }
        for (int i = 1; i <= size; ++i) {
            view.answeredBy = nameOf(i);
            report(i).view = view;
            report(i).isAnswering = true;
        }
        after(0ms);
    }

    MemberReport& report(int member) { return m_reports[nameOf(member)]; }
    MemberSnapshot& listed(int by, int member) { return report(by).view.members[member - 1]; }
    void lose(int by, int member)
    {
        listed(by, member).reachable = false;
        report(by).viewAt = m_now;
    }
    void split(const QList<int>& one, const QList<int>& other)
    {
        for (const int a : one) {
            for (const int b : other) {
                lose(a, b);
                lose(b, a);
            }
        }
    }
    // Meanwhile all members that answer are heard, except the frozen one.
    ClusterSnapshot after(SurveyTime time, int frozen = 0)
    {
        m_now += time;
        for (int i = 1; i <= size; ++i) {
            if (report(i).isAnswering && i != frozen)
                report(i).heardAt = m_now;
        }
        return m_merger.merge(report(1).view, m_reports, m_now);
    }
    ClusterSnapshot atFirstLook() const
    {
        return ReportMerger().merge(m_reports.first().view, m_reports, m_now);
    }

private:
    MemberReports m_reports;
    ReportMerger m_merger;
    SurveyTime m_now{0};
};

QString sidesText(const ClusterSnapshot& snapshot)
{
    QStringList sides;
    for (const ClusterSide& side : sidesOf(snapshot, ClusterRing(snapshot)))
        sides.append(side.members.join(u' '));
    return sides.join(u" | "_s);
}

} // namespace

class SurveyTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aSplitIsToldWithWhatEachSideCanDo()
    {
        Scene scene;
        scene.split({1, 2}, {3, 4, 5});
        QCOMPARE(sidesText(scene.after(399ms)), u"n1 n2 n3 n4 n5"_s);
        const ClusterSnapshot split = scene.after(1ms);
        QCOMPARE(sidesText(split), u"n3 n4 n5 | n1 n2"_s);
        QCOMPARE(scene.atFirstLook(), split);
        const Availability availability = availabilityOf(split);
        QCOMPARE(availability.headline, u"The network is split"_s);
        QCOMPARE(
            availability.sentence,
            u"All 5 nodes run, but the network is split: n1 and n2 cannot reach n3, n4 and n5. Through n3, "
            "n4 and n5, every key can be read and written. Through n1 and n2, every key can be written, "
            "but the values of 20 % of the keys (13107 of 65536 slots) cannot be read."_s);
        QCOMPARE(availability.membersUp, 5);
        QVERIFY(!availability.isWhole());
    }

    void aLinkThatFailsInOneDirectionIsCut()
    {
        Scene scene;
        scene.lose(4, 2);
        const ClusterSnapshot snapshot = scene.after(400ms);
        QCOMPARE(sidesText(snapshot), u"n1 n2 n3 n4 n5"_s);
        QCOMPARE(
            availabilityOf(snapshot).sentence,
            u"All 5 nodes run, but the link between n2 and n4 is cut. Every key can be read and written."_s);
        QCOMPARE(availabilityOf(snapshot).level, Availability::Level::Fragile);
        scene.listed(4, 2).reachable = true;
        QVERIFY(cutLinksOf(scene.after(0ms)).isEmpty());
    }

    void theWorstViewOfASideCounts()
    {
        Scene scene;
        scene.split({1}, {2, 3, 4});
        const ClusterSnapshot snapshot = scene.after(400ms);
        QCOMPARE(sidesText(snapshot), u"n1 n2 n3 n4 n5"_s);
        QCOMPARE(availabilityOf(snapshot).level, Availability::Level::Degraded);
    }

    void aSplitAppearsAtOnceAndNotLinkByLink()
    {
        Scene scene;
        scene.split({1}, {2});
        scene.after(300ms);
        scene.split({1}, {3, 4, 5});
        QVERIFY(cutLinksOf(scene.after(300ms)).isEmpty());
        QCOMPARE(sidesText(scene.after(100ms)), u"n2 n3 n4 n5 | n1"_s);
    }

    void aFrozenMemberIsNoSide()
    {
        Scene scene;
        scene.split({5}, {1, 2, 3, 4});
        QVERIFY(cutLinksOf(scene.after(2s, 5)).isEmpty());
        scene.report(5).isAnswering = false;
        const ClusterSnapshot snapshot = scene.after(500ms);
        QCOMPARE(sidesText(snapshot), u"n1 n2 n3 n4"_s);
        QCOMPARE(snapshot.members.last().unreachableMs, 2500);
    }

    void aMemberThatStartsHasTimeForItsLinks()
    {
        Scene scene;
        scene.split({5}, {1, 2, 3, 4});
        scene.report(5).isAnswering = false;
        scene.after(60s);
        scene.report(5).isAnswering = true;
        QCOMPARE(sidesText(scene.after(0ms)), u"n1 n2 n3 n4 n5"_s);
        QCOMPARE(sidesText(scene.after(1199ms)), u"n1 n2 n3 n4 n5"_s);
        QCOMPARE(sidesText(scene.after(1ms)), u"n1 n2 n3 n4 | n5"_s);
    }

    void anAwaitedLinkIsUnknownForLonger()
    {
        Scene scene;
        scene.lose(5, 1);
        scene.listed(5, 1).isAwaited = true;
        QVERIFY(cutLinksOf(scene.after(4s)).isEmpty());
        QCOMPARE(cutLinksOf(scene.after(1s)).size(), 1);
    }

    void aMemberThatReturnsDoesNotJoinTheSides()
    {
        Scene scene;
        scene.split({1, 2}, {3, 4, 5});
        scene.lose(1, 2);
        scene.report(2).isAnswering = false;
        QCOMPARE(sidesText(scene.after(1s)), u"n3 n4 n5 | n1"_s);
        scene.report(2).isAnswering = true;
        scene.listed(1, 2).reachable = true;
        QCOMPARE(sidesText(scene.after(0ms)), u"n3 n4 n5 | n1"_s);
        QCOMPARE(sidesText(scene.after(1200ms)), u"n3 n4 n5 | n1 n2"_s);
    }

    void membersThatOnlyOthersReachAreOnTheirSides()
    {
        Scene scene;
        scene.split({1, 2}, {3, 4, 5});
        scene.report(2).isAnswering = scene.report(5).isAnswering = false;
        const ClusterSnapshot snapshot = scene.after(5s);
        QCOMPARE(sidesText(snapshot), u"n3 n4 n5 | n1 n2"_s);
        QVERIFY(!snapshot.members.last().hasAnswered);
    }

    void figuresComeFromTheMemberItself()
    {
        Scene scene;
        scene.report(3).figures = {.keys = 7, .requestsPerSecond = 2, .hints = {{u"n4"_s, 5}, {u"n5"_s, 1}}};
        scene.report(3).noteReturnedHints(u"n4"_s, 2);
        scene.report(3).noteReturnedHints(u"n5"_s, 3);
        const MemberSnapshot member = scene.after(0ms).members.at(2);
        QCOMPARE(member.keys, 7);
        QCOMPARE(member.hints, (QMap<QString, qint64>{{u"n4"_s, 3}}));
    }

    void aNodeOfAnotherClusterIsNotTheMember()
    {
        Scene scene;
        ClusterSnapshot view = scene.report(2).view;
        QVERIFY(isViewOfMember(view, u"n2"_s, scene.report(1).view));
        QVERIFY(!isViewOfMember(view, u"n3"_s, scene.report(1).view));
        ClusterSnapshot twin = view; // another cluster with the same names
        for (MemberSnapshot& member : twin.members)
            member.actor.value += 100;
        QVERIFY(!isViewOfMember(twin, u"n2"_s, scene.report(1).view));
        twin.members[1].formerActors.append(view.members.at(1).actor);
        QVERIFY(isViewOfMember(twin, u"n2"_s, scene.report(1).view));
        for (MemberSnapshot& member : view.members)
            member.id.value += 100;
        QVERIFY(!isViewOfMember(view, u"n2"_s, scene.report(1).view));
    }
};

QTEST_GUILESS_MAIN(SurveyTest)
#include "survey_test.moc"
