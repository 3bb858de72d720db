// SPDX-License-Identifier: GPL-3.0-or-later
// The events of the timeline, and their place among the lines of the logs.
#include "tests/ui/sample_cluster.h"
#include "ui/pages/timeline/event_log.h"

#include <QAbstractItemModelTester>
#include <QTest>

#include <memory>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class TimelineTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_model = std::make_unique<LogModel>();
        new QAbstractItemModelTester(m_model.get(), m_model.get());
        m_log = std::make_unique<EventLog>(*m_model);
        m_snapshot = sample::snapshot(3, 1);
        for (MemberSnapshot& member : m_snapshot.members)
            member.hasAnswered = true;
        look(0);
    }

    void theFirstLookIsTold()
    {
        QCOMPARE(m_model->index(0).data(), u"This window has begun to watch the cluster demo."_s);
    }

    void aRingEventWaitsForTheNewTokens()
    {
        ClusterFacts facts = sample::facts(m_snapshot);
        facts.snapshot.ringDigest = u"another ring"_s;
        m_log->takeFacts(facts, 1);
        QCOMPARE(lines(), QStringList());
        facts.snapshot.tokens.append({Slot{5}, 0});
        m_log->takeFacts(facts, 2);
        m_log->takeFacts(facts, 3);
        QCOMPARE(lines(), QStringList{u"The ring has changed: it has 4 tokens."_s});
    }

    void aSplitIsOneLineAndItsHealAnother()
    {
        cut({u"n2"_s}, 1000);
        failRequest(u"cart"_s, 1500);
        cut({u"n2"_s, u"n3"_s}, 2000);
        cut({u"n2"_s}, 3000);
        cut({}, 4000);
        QCOMPARE(lines().size(), 3);
        QVERIFY2(lines().first().contains(u"split: n1 cannot reach n2 and n3."), qPrintable(lines().first()));
        QVERIFY(lines().last().contains(u"has healed"));
    }

    void aMuchLaterCutHasItsOwnLine()
    {
        cut({u"n2"_s}, 1000);
        cut({u"n2"_s, u"n3"_s}, 600'000);
        QCOMPARE(lines().size(), 2);
    }

    void failedRequestsInARowAreOneLine()
    {
        m_snapshot.members[2].reachable = false;
        look(1);
        for (int key = 0; key < 100; ++key)
            failRequest(QString::number(key), 2 + key);
        QCOMPARE(lines(), (QStringList{u"n3 went down."_s,
                                       u"A GET of 99 failed. So did at least 99 requests before it."_s}));
    }

    void hintsAndFailuresAreOneLineEachUntilSomethingElseHappens()
    {
        const auto returnHints = [this](const QString& node, qint64 atMs) {
            m_log->takeMessage(
                {{u"type"_s, u"hints"_s}, {u"node"_s, node}, {u"owner"_s, u"n3"_s}, {u"returned"_s, 5}},
                atMs);
        };
        for (qint64 atMs = 10'000; atMs <= 60'000; atMs += 10'000) {
            returnHints(u"n1"_s, atMs);
            failRequest(u"cart"_s, atMs);
            returnHints(u"n2"_s, atMs);
        }
        m_snapshot.members[1].reachable = false;
        look(60'001);
        returnHints(u"n1"_s, 60'002);
        QCOMPARE(lines(), (QStringList{u"n3 got 60 hints back."_s,
                                       u"A GET of cart failed. So did at least 5 requests before it."_s,
                                       u"n2 went down."_s, u"n3 got 5 hints back."_s}));
    }

    void logLinesStandBetweenTheEventsOnDemand()
    {
        failRequest(u"cart"_s, 20);
        m_model->add({{.atMs = 10, .node = u"n1"_s, .text = u"serving"_s}});
        QCOMPARE(lines(), (QStringList{u"serving"_s, u"A GET of cart failed."_s}));
        m_model->setFilter({.least = Severity::Error});
        QCOMPARE(lines(), QStringList{u"A GET of cart failed."_s});
    }

private:
    void look(qint64 atMs) { m_log->takeFacts(sample::facts(m_snapshot), atMs); }
    void cut(const QStringList& fromFirst, qint64 atMs)
    {
        m_snapshot.members[0].cannotReach = fromFirst;
        look(atMs);
    }
    void failRequest(const QString& key, qint64 atMs)
    {
        m_log->takeMessage(
            {{u"type"_s, u"request"_s}, {u"op"_s, u"get"_s}, {u"ok"_s, false}, {u"key"_s, key}}, atMs);
    }
    // Without the line of the first look.
    QStringList lines() const
    {
        QStringList texts;
        for (int row = 1; row < m_model->rowCount(); ++row)
            texts.append(m_model->index(row).data().toString());
        return texts;
    }

    std::unique_ptr<LogModel> m_model;
    std::unique_ptr<EventLog> m_log;
    ClusterSnapshot m_snapshot;
};

QTEST_MAIN(TimelineTest)
#include "timeline_test.moc"
