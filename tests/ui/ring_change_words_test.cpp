// SPDX-License-Identifier: GPL-3.0-or-later
// A join, a leave and a removal are told as what they are: in the picture, in its news and in the events.
#include "tests/ui/sample_cluster.h"
#include "ui/pages/live/scene_news.h"
#include "ui/pages/live/transfer_cause.h"
#include "ui/pages/timeline/event_log.h"

#include <QTest>

#include <optional>

using namespace ringmaster;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

using Process = ProcessState;

// Three members, and n4 as the cluster and this machine see it.
ClusterFacts withFourth(std::optional<MemberState> state, std::optional<Process> process)
{
    ClusterSnapshot snapshot = sample::snapshot(3, 8);
    if (state) {
        snapshot.members.append(sample::member(4));
        snapshot.members.last().state = *state;
        snapshot.members.last().reachable = process != Process::Died && process != Process::Stopped;
    }
    QList<ProcessStatus> processes;
    if (process) {
        processes.append(ProcessStatus());
        processes.last().node = u"n4"_s;
        processes.last().state = *process;
    }
    NodeHues hues;
    hues.assignHues({u"n1"_s, u"n2"_s, u"n3"_s, u"n4"_s});
    return clusterFacts(snapshot, processes, hues);
}

QStringList newsOf(const QList<ClusterFacts>& looks)
{
    QStringList labels;
    for (qsizetype i = 1; i < looks.size(); ++i) {
        for (const SceneMark& mark : newsBetween(sceneOf(looks.at(i - 1)), sceneOf(looks.at(i))))
            labels.append(mark.label);
    }
    return labels;
}

QStringList eventsOf(const QList<ClusterFacts>& looks)
{
    LogModel timeline;
    EventLog log(timeline);
    for (const ClusterFacts& facts : looks)
        log.takeFacts(facts, 0);
    QStringList words;
    for (int row = 0; row < timeline.rowCount(); ++row)
        words.append(timeline.index(row).data().toString());
    return words;
}

QStringList ringEventsOf(const QList<ClusterFacts>& looks)
{
    return eventsOf(looks).filter(u" ring"_s);
}

} // namespace

class RingChangeWordsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    // The process of a joining node counts as starting until it serves.
    void aJoinOfALocalNode()
    {
        const ClusterFacts copying = withFourth(MemberState::Pending, Process::Starting);
        const QList looks{withFourth({}, {}), withFourth({}, Process::Stopped),
                          withFourth({}, Process::Starting), copying,
                          withFourth(MemberState::Ready, Process::Serving)};
        QCOMPARE(newsOf(looks), (QStringList{u"n4 joins"_s, u"n4 joined"_s}));
        QCOMPARE(ringEventsOf(looks), (QStringList{u"n4 joins the ring."_s, u"n4 has joined the ring."_s}));
        QCOMPARE(sceneOf(copying).ring.headline, u"n4 joins the ring"_s);
    }

    // The node and its members see a full disk, and its end, one after the other.
    void aFullDiskIsOneLineAndItsEndAnother()
    {
        QList<ClusterFacts> looks;
        for (const char* problem : {"", "has a full disk", "takes no writes", ""}) {
            looks.append(withFourth(MemberState::Ready, Process::Serving));
            looks.last().nodes.last().problem = QString::fromLatin1(problem);
        }
        looks[2].nodes.last().isProblemGossip = true;
        QCOMPARE(eventsOf(looks).filter(u"n4"_s),
                 (QStringList{u"n4 has a full disk"_s, u"n4 is in order again."_s}));
    }

    void aJoinThatEndsBetweenTwoLooks()
    {
        const QList looks{withFourth({}, Process::Starting),
                          withFourth(MemberState::Ready, Process::Serving)};
        QCOMPARE(newsOf(looks), QStringList{u"n4 joined"_s});
        QCOMPARE(ringEventsOf(looks), QStringList{u"n4 has joined the ring."_s});
    }

    void aLeave()
    {
        const QList looks{withFourth(MemberState::Ready, Process::Serving),
                          withFourth(MemberState::Leaving, Process::Starting),
                          withFourth(MemberState::Left, Process::Starting),
                          withFourth(MemberState::Left, Process::Stopped)};
        QCOMPARE(newsOf(looks), (QStringList{u"n4 leaves"_s, u"n4 off"_s}));
        QCOMPARE(ringEventsOf(looks), (QStringList{u"n4 leaves the ring."_s, u"n4 has left the ring."_s}));
    }

    void aRemoval()
    {
        const QList looks{withFourth(MemberState::Ready, Process::Died),
                          withFourth(MemberState::Leaving, Process::Died),
                          withFourth(MemberState::Removed, Process::Died)};
        QCOMPARE(newsOf(looks), QStringList{u"n4 off"_s});
        QCOMPARE(ringEventsOf(looks), QStringList{u"n4 was removed from the ring."_s});
    }

    void aRestartIsNoJoin()
    {
        const QList looks{withFourth(MemberState::Ready, Process::Stopped),
                          withFourth(MemberState::Ready, Process::Starting),
                          withFourth(MemberState::Ready, Process::Serving)};
        QCOMPARE(newsOf(looks), QStringList{u"n4 up"_s});
        QCOMPARE(ringEventsOf(looks), QStringList());
    }

    void copiesAreNamedByTheirCause()
    {
        const ClusterFacts joined = withFourth(MemberState::Ready, Process::Serving);
        TransferCause cause;
        cause.follow(withFourth({}, Process::Starting), false, 10s);
        cause.follow(joined, false, 11s);
        for (auto now = 12s; now < 20s; ++now) {
            cause.follow(joined, true, now);
            QCOMPARE(cause.words(), u"n4 joins"_s);
        }
        cause.follow(joined, true, 60s);
        QCOMPARE(cause.words(), u"Anti-entropy"_s);
        cause.noteChangingRing(61s);
        QCOMPARE(cause.words(), u"Ranges move"_s);
        ClusterFacts refilling = joined;
        refilling.snapshot.members.first().isBeingFilled = true;
        cause.follow(refilling, true, 62s);
        QCOMPARE(cause.words(), u"n1 is refilled"_s);
    }
};

QTEST_MAIN(RingChangeWordsTest)
#include "ring_change_words_test.moc"
