// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/availability.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/client/survey/live_survey.h"
#include "tests/unit/client/fake_node.h"

#include <QSignalSpy>
#include <QTest>

using namespace ringmaster;

namespace {

// A cluster of fake nodes n1, n2, ..., which all tell of each other.
class FakeCluster {
public:
    explicit FakeCluster(int count)
    {
        for (int i = 0; i < count; ++i)
            nodes.push_back(
                std::make_unique<FakeNode>([this, i](const FakeRequest& r) { return answer(i, r); }));
    }
    FakeNode& node(int i) { return *nodes.at(static_cast<size_t>(i)); }

    QList<int> frozen; // accept connections and never answer
    QList<int> missed; // the members report them as unreachable

private:
    FakeAnswer answer(int self, const FakeRequest& request)
    {
        if (frozen.contains(self))
            return FakeAnswer::never();
        QJsonArray list;
        QStringList names;
        for (size_t i = 0; i < nodes.size(); ++i) {
            names.append(QStringLiteral("n%1").arg(i + 1));
            list.append(fake::member(names.last(), nodes.at(i)->address(), !missed.contains(int(i))));
        }
        if (request.path == "/api/v1/members")
            return FakeAnswer::json(200, fake::members(names.at(self), list));
        if (request.path == "/api/v1/ring")
            return FakeAnswer::json(200, fake::ring(names));
        if (request.path == "/api/v1/stats")
            return FakeAnswer::json(
                200, {{QStringLiteral("node"), names.at(self)},
                      {QStringLiteral("requests"), QJsonObject{{QStringLiteral("per_second"), 12.5}}}});
        return FakeAnswer::json(404, {});
    }

    std::vector<std::unique_ptr<FakeNode>> nodes;
};

bool isReachable(const LiveSurvey& view, int member)
{
    return view.snapshot().members.value(member).reachable;
}

} // namespace

class LiveSurveyTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void itLearnsTheWholeClusterFromOneNode();
    void itOutlivesTheNodeItStartedFrom();
    void itLeavesAFrozenNode();
    void itSaysWhenNoNodeAnswersAndComesBack();
    void aClusterThatIsBackIsNeverSaidToServeNothing();
    void aSingleNodeThatIsBackIsAskedAgain();
    void aSeedGivenLaterIsTried();
    void oneAddressIsEnough();
    void anAddressIsAUrlOnlyWhereItIsAnAddress();
};

void LiveSurveyTest::itLearnsTheWholeClusterFromOneNode()
{
    FakeCluster cluster(3);
    LiveSurvey view({cluster.node(1).url()});
    QSignalSpy changed(&view, &LiveSurvey::changed);
    view.start();
    QTRY_COMPARE(view.snapshot().tokens.size(), 3);
    QTRY_COMPARE(view.snapshot().requestsPerSecond, 12.5);
    const ClusterSnapshot& snapshot = view.snapshot();
    QVERIFY(snapshot.connected);
    QCOMPARE(snapshot.answeredBy, QStringLiteral("n2"));
    QCOMPARE(snapshot.members.size(), 3);
    QCOMPARE(snapshot.tokens.at(2).member, 2);
    QTRY_COMPARE(view.nodeUrls().size(), 3);
    QVERIFY(changed.size() >= 1);
}

void LiveSurveyTest::itOutlivesTheNodeItStartedFrom()
{
    FakeCluster cluster(3);
    LiveSurvey view({cluster.node(0).url()});
    view.start();
    QTRY_VERIFY(view.snapshot().connected);
    cluster.node(0).die();
    cluster.missed = {0};
    QTRY_VERIFY(view.snapshot().answeredBy != QStringLiteral("n1"));
    QVERIFY(view.snapshot().connected);
    QTRY_VERIFY(!isReachable(view, 0));
    QVERIFY(isReachable(view, 1));
    QTRY_VERIFY(!view.nodeUrls().contains(cluster.node(0).url()));
}

void LiveSurveyTest::itLeavesAFrozenNode()
{
    FakeCluster cluster(2);
    LiveSurvey view({cluster.node(0).url()});
    view.start();
    QTRY_COMPARE(view.snapshot().answeredBy, QStringLiteral("n1"));
    cluster.frozen = {0};
    cluster.missed = {0};
    QTRY_COMPARE(view.snapshot().answeredBy, QStringLiteral("n2"));
    QTRY_VERIFY(!isReachable(view, 0));
}

void LiveSurveyTest::itSaysWhenNoNodeAnswersAndComesBack()
{
    FakeCluster cluster(1);
    LiveSurvey view({cluster.node(0).url()});
    view.start();
    QTRY_VERIFY(view.snapshot().connected);
    const quint16 port = cluster.node(0).port();
    cluster.node(0).die();
    QTRY_VERIFY(!view.snapshot().connected);
    QVERIFY(!view.snapshot().problem.isEmpty());
    QVERIFY(!isReachable(view, 0));
    QVERIFY(cluster.node(0).listen(port));
    QTRY_VERIFY(view.snapshot().connected);
    QTRY_VERIFY(isReachable(view, 0));
}

void LiveSurveyTest::aClusterThatIsBackIsNeverSaidToServeNothing()
{
    FakeCluster cluster(3);
    LiveSurvey view({cluster.node(0).url()});
    view.start();
    QTRY_COMPARE(view.snapshot().tokens.size(), 3);
    for (int i = 0; i < 3; ++i)
        cluster.node(i).die();
    QStringList said;
    connect(&view, &LiveSurvey::changed, &view, [&](const ClusterSnapshot& snapshot) {
        said.append(availabilityOf(snapshot).headline);
        for (int i = 0; i < 3 && !snapshot.connected; ++i)
            cluster.node(i).listen(cluster.node(i).port());
    });
    QTRY_VERIFY(said.contains(QStringLiteral("No node answers")) && view.snapshot().connected);
    QCOMPARE(said.last(), QStringLiteral("Every key can be read and written"));
}

void LiveSurveyTest::aSingleNodeThatIsBackIsAskedAgain()
{
    FakeCluster cluster(2);
    LiveSurvey view({cluster.node(0).url()});
    view.start();
    QTRY_VERIFY(view.snapshot().connected);
    cluster.node(0).die();
    cluster.missed = {0};
    QTRY_COMPARE(view.snapshot().answeredBy, QStringLiteral("n2"));
    QTRY_VERIFY(!isReachable(view, 0));
    const int before = cluster.node(0).count("/api/v1/members");
    QVERIFY(cluster.node(0).listen(cluster.node(0).port()));
    QTRY_VERIFY(cluster.node(0).count("/api/v1/members") > before);
    QTRY_VERIFY(isReachable(view, 0));
}

void LiveSurveyTest::aSeedGivenLaterIsTried()
{
    FakeCluster cluster(1);
    LiveSurvey view({});
    view.start();
    QTRY_VERIFY(!view.snapshot().problem.isEmpty());
    view.addSeeds({cluster.node(0).url()});
    view.refresh(QStringLiteral("n1"));
    QTRY_VERIFY(view.snapshot().connected);
}

void LiveSurveyTest::oneAddressIsEnough()
{
    FakeCluster cluster(3);
    cluster.node(1).die();
    cluster.node(2).die();
    LiveSurvey view({cluster.node(0).url()});
    view.start();
    QTRY_COMPARE(view.snapshot().tokens.size(), 3);
    QVERIFY(isReachable(view, 1) && isReachable(view, 2));
    QTRY_COMPARE(view.nodeUrls(), QList<QUrl>{cluster.node(0).url()});
}

void LiveSurveyTest::anAddressIsAUrlOnlyWhereItIsAnAddress()
{
    QCOMPARE(urlOfAddress(QStringLiteral("127.0.0.1:8101")), QUrl(QStringLiteral("http://127.0.0.1:8101")));
    QVERIFY(urlOfAddress(QStringLiteral("[::1]:8101")).isValid());
    for (const char* none :
         {"", "host", "host:0", "host:99999", "host:1/path", "user@host:1", "host:1?q", "a b:1"})
        QVERIFY2(!urlOfAddress(QString::fromLatin1(none)).isValid(), none);
}

QTEST_GUILESS_MAIN(LiveSurveyTest)
#include "live_survey_test.moc"
