// SPDX-License-Identifier: GPL-3.0-or-later
// Tests "ringctl status" and "latency" against a fake node.
#include "tests/cluster/ringctl_runner.h"
#include "tests/support/paths/paths.h"
#include "tests/unit/client/fake_node.h"

#include <QRegularExpression>

#include <csignal>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// Plays n1 and reports n2 and n3 in states that the test sets.
class Cluster {
public:
    Cluster()
        : node([this](const FakeRequest& request) { return answer(request); })
    {}

    QString n2State = u"READY"_s;
    int measurements = 0;
    FakeNode node;

private:
    FakeAnswer answer(const FakeRequest& request)
    {
        if (request.path == "/api/v1/ring")
            return FakeAnswer::json(200, fake::ring({u"n1"_s}));
        if (request.path == "/api/v1/members") {
            QJsonObject n2 = fake::member(u"n2"_s, u"127.0.0.1:1"_s, false);
            n2.insert(u"state"_s, n2State);
            return FakeAnswer::json(
                200, fake::members(u"n1"_s, {fake::member(u"n1"_s, node.address(), true), n2}));
        }
        if (request.path == "/api/v1/stats") {
            const QJsonObject link{{u"to"_s, u"n2"_s},
                                   {u"reachable"_s, true},
                                   {u"measurements"_s, ++measurements},
                                   {u"round_trip_ms"_s, measurements == 3 ? 900 : 0.25},
                                   {u"last_error"_s, u"Connection refused"_s},
                                   {u"error_ms_ago"_s, 5000}};
            return FakeAnswer::json(
                200, {{u"node"_s, u"n1"_s}, {u"peers"_s, QJsonObject{{u"links"_s, QJsonArray{link}}}}});
        }
        return FakeAnswer::json(404, {{u"error"_s, u"absent"_s}, {u"message"_s, u"absent"_s}});
    }
};

} // namespace

class RingctlStatusTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void membersThatAreGoneFoldAway()
    {
        Cluster cluster;
        cluster.n2State = u"LEFT"_s;
        const QString url = cluster.node.url().toString();
        const RingctlResult folded = ringctl({u"status"_s}, {}, url);
        QVERIFY2(folded.output.contains("not listed: 1 member in state LEFT or REMOVED"),
                 folded.output.constData());
        QVERIFY(!folded.output.contains("n2"));
        const RingctlResult all = ringctl({u"status"_s, u"--all"_s}, {}, url);
        QVERIFY2(all.output.contains("\nn2    LEFT"), all.output.constData());
        QVERIFY(!all.output.contains("--all"));
    }

    void theKeysOfAMemberThatWasNeverHeardAreNotKnown()
    {
        Cluster cluster;
        const RingctlResult result = ringctl({u"status"_s}, {}, cluster.node.url().toString());
        const QString line =
            QString::fromUtf8(result.output).split(u'\n').filter(QRegularExpression(u"^n2 "_s)).value(0);
        QVERIFY2(line.contains(QRegularExpression(u"127.0.0.1:1 +\\? "_s)), result.output.constData());
    }

    void aPipeGetsANewBlockWhereSomethingChanges()
    {
        Cluster cluster;
        QProcess watching;
        watching.start(programPath("ringctl"),
                       {u"status"_s, u"--watch"_s, u"--json"_s, u"--url"_s, cluster.node.url().toString()});
        const auto looks = [&] { return cluster.node.count("/api/v1/ring"); };
        QTRY_VERIFY(looks() >= 3);
        cluster.n2State = u"LEAVING"_s;
        QTRY_COMPARE(watching.bytesAvailable() > 0 && watching.peek(100000).count('\n') == 2, true);
        ::kill(static_cast<pid_t>(watching.processId()), SIGINT);
        QTRY_COMPARE(watching.state(), QProcess::NotRunning);
    }

    // The median ignores one slow answer.
    void aLinkHasTheMedianOfItsRoundTrips()
    {
        Cluster cluster;
        cluster.n2State = u"REMOVED"_s; // only n1 is asked
        const RingctlResult result = ringctl({u"latency"_s, u"--json"_s}, {}, cluster.node.url().toString());
        QVERIFY2(result.exitCode == 0, result.errors.constData());
        const QJsonObject link =
            QJsonDocument::fromJson(result.output).object().value(u"links"_s).toArray().first().toObject();
        QCOMPARE(link.value(u"from"_s).toString(), u"n1"_s);
        QCOMPARE(link.value(u"to"_s).toString(), u"n2"_s);
        QCOMPARE(link.value(u"round_trip_ms"_s).toDouble(), 0.25);
        QCOMPARE(link.value(u"last_error"_s).toString(), u"Connection refused"_s);
    }
};

QTEST_GUILESS_MAIN(RingctlStatusTest)
#include "ringctl_status_test.moc"
