// SPDX-License-Identifier: GPL-3.0-or-later
// When a node sends what, in virtual time: planned work, flapping, a change of the lead, a failing receiver.
#include "nodecore/base/json_document.h"
#include "nodecore/base/utc.h"
#include "nodecore/server/alerts/alert_file.h"
#include "nodecore/server/alerts/alert_proxy.h"
#include "nodecore/server/alerts/alert_sender.h"

#include <QFile>
#include <QJsonArray>
#include <QTemporaryDir>
#include <QTest>

using namespace ringmaster;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

Finding findingOf(FindingCode code, const QStringList& subjects, const QString& title)
{
    return {.code = code,
            .subjects = subjects,
            .since = QDateTime::fromSecsSinceEpoch(0, utcZone),
            .title = title};
}

Finding dead(const QStringList& servers)
{
    return findingOf(FindingCode::ServerDown, servers, servers.join(u'+') + u" dead"_s);
}

Finding full(const QString& server)
{
    return findingOf(FindingCode::DiskFull, {server}, server + u" full"_s);
}

AlertSettings settingsFor(AlertFormat format)
{
    return {.targets = {.webhook = QUrl(u"https://chat.invalid/secret"_s),
                        .format = format,
                        .heartbeat = QUrl(u"https://beat.invalid/secret"_s)},
            .revision = 1};
}

// A sender with a clock and a receiver of its own.
class Rig final : private Log {
public:
    explicit Rig(const AlertMemory& memory = {.settings = settingsFor(AlertFormat::Slack)})
        : sender({.cluster = u"shop"_s, .node = u"n1"_s}, memory,
                 {.transport = std::make_unique<Receiver>(*this),
                  .log = *this,
                  .time = [this] { return wallTime(); },
                  .sharePause = [this](const QUrl&, const QDateTime& until) { sharedPause = until; }})
    {}

    // Runs rounds of five seconds, and returns the bodies that the webhook has accepted meanwhile.
    QByteArrayList run(Duration time, const QList<Finding>& findings = {})
    {
        for (const MonoTime end = m_now + time; m_now < end; m_now = m_now + 5s) {
            sender.takeRound({.findings = findings,
                              .now = m_now,
                              .time = wallTime(),
                              .leads = leads,
                              .speaksForCluster = speaksForCluster});
            for (const std::function<void()>& answer : std::exchange(m_answers, {}))
                answer();
        }
        return std::exchange(m_bodies, {});
    }
    // The same for a chat: the first line of each message, without its time.
    QStringList headlines(Duration time, const QList<Finding>& findings = {})
    {
        QStringList lines;
        for (const QByteArray& body : run(time, findings))
            lines.append(documentFrom(body)["text"_L1].toString().section(u" ("_s, 0, 0));
        return lines;
    }
    QDateTime wallTime() const { return QDateTime::fromSecsSinceEpoch(m_now.sinceStart / 1s, utcZone); }

    bool leads = true;
    bool speaksForCluster = true;
    QString problem; // of the webhook
    std::chrono::seconds pause{0};
    QDateTime sharedPause;
    qint64 receiverIsAhead = 0; // in seconds
    int attempts = 0;
    int heartbeats = 0;
    QStringList log;
    AlertSender sender;

private:
    class Receiver final : public AlertTransport {
    public:
        explicit Receiver(Rig& rig)
            : m_rig(rig)
        {}
        void send(const AlertRequest& request, Done done) override { m_rig.take(request, std::move(done)); }

    private:
        Rig& m_rig;
    };

    void take(const AlertRequest& request, AlertTransport::Done done)
    {
        const bool isHeartbeat = request.body.isEmpty();
        ++(isHeartbeat ? heartbeats : attempts);
        if (!isHeartbeat && problem.isEmpty())
            m_bodies.append(request.body);
        const AlertOutcome outcome{
            .problem = problem, .pause = pause, .receiversTime = wallTime().addSecs(receiverIsAhead)};
        m_answers.emplace_back(
            [done = std::move(done), said = isHeartbeat ? AlertOutcome() : outcome] { done(said); });
    }
    void write(const LogEntry& entry) override { log.append(lineOf(entry)); }

    MonoTime m_now;
    QByteArrayList m_bodies;
    std::vector<std::function<void()>> m_answers;
};

// "disk_full db1 warning", with " ended" for an entry whose end is not after `time`.
QStringList entriesIn(const QByteArray& body, const QDateTime& time)
{
    QStringList entries;
    for (const auto& each : documentFrom(body).array()) {
        const QJsonObject entry = each.toObject();
        const QJsonValue labels = entry["labels"_L1];
        entries.append(u"%1 %2 %3"_s.arg(labels["code"_L1].toString(), labels["subject"_L1].toString(),
                                         labels["severity"_L1].toString()) +
                       (QDateTime::fromString(entry["endsAt"_L1].toString(), Qt::ISODate) <= time
                            ? u" ended"_s
                            : QString()));
    }
    return entries;
}

const QStringList none;

} // namespace

class SenderTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aFindingIsSentOnceWhenItBeginsAndOnceWhenItEnds()
    {
        Rig rig;
        QCOMPARE(rig.headlines(40s, {full(u"db1"_s)}), none);
        QCOMPARE(rig.headlines(10s, {full(u"db1"_s)}), {u"Warning in shop: db1 full"_s});
        QCOMPARE(rig.headlines(3h, {full(u"db1"_s)}), none);
        QCOMPARE(rig.headlines(30s), {u"Ended in shop: db1 full"_s});
        QCOMPARE(rig.headlines(1h), none);
    }

    void twoDeathsThatAreNoticedApartMakeOneMessage()
    {
        Rig rig;
        QCOMPARE(rig.headlines(10s, {dead({u"db2"_s})}), none);
        QCOMPARE(rig.headlines(1h, {dead({u"db2"_s, u"db5"_s})}), {u"Warning in shop: db2+db5 dead"_s});
    }

    void restartsPlannedWorkAndNoticesAreQuiet()
    {
        Rig rig;
        for (const QString& server : {u"db1"_s, u"db2"_s, u"db3"_s, u"db1"_s})
            QCOMPARE(rig.headlines(30s, {dead({server})}), none);
        Finding planned = dead({u"db2"_s});
        planned.isPlanned = true;
        Finding notice = full(u"db3"_s);
        notice.severity = FindingSeverity::Notice;
        QCOMPARE(rig.headlines(1h, {planned, notice}), none);
    }

    void aCrashLoopIsOneAlert()
    {
        Rig rig;
        QStringList sent;
        for (int i = 0; i < 50; ++i) {
            sent += rig.headlines(20s, {dead({u"db1"_s})});
            sent += rig.headlines(10s);
        }
        QCOMPARE(sent, {u"Warning in shop: db1 dead"_s});
    }

    void slowFlappingIsNoFlood()
    {
        Rig rig;
        QStringList sent;
        for (int i = 0; i < 50; ++i) {
            sent += rig.headlines(1min, {full(u"db1"_s)});
            sent += rig.headlines(1min);
        }
        QCOMPARE(sent.size(), 5);
        QCOMPARE(rig.headlines(10min), {u"Ended in shop: db1 full"_s});
        rig.run(1h);
        QCOMPARE(rig.headlines(1min, {full(u"db1"_s)}).size(), 1);
        QCOMPARE(rig.headlines(1min).size(), 1);
    }

    void aMomentOfWorseNewsRaisesNoAlarm()
    {
        Rig rig;
        Finding worse = dead({u"db4"_s});
        worse.severity = FindingSeverity::Critical;
        rig.run(1min, {dead({u"db4"_s})});
        for (int moment = 0; moment < 3; ++moment)
            QCOMPARE(rig.run(10s, {worse}) + rig.run(1min, {dead({u"db4"_s})}), QByteArrayList());
        QCOMPARE(rig.run(10s, {worse}) + rig.run(10s, {dead({u"db4"_s})}), QByteArrayList());
        QCOMPARE(rig.headlines(10s, {worse}), {u"Critical in shop: db4 dead"_s});
    }

    void worseNewsEndsNothing()
    {
        Rig rig;
        rig.run(1min, {dead({u"db4"_s}), full(u"db5"_s)});
        QCOMPARE(rig.headlines(5min, {dead({u"db4"_s, u"db5"_s})}), {u"Warning in shop: db4+db5 dead"_s});
        QCOMPARE(rig.headlines(1min, {dead({u"db4"_s}), full(u"db5"_s)}),
                 {u"Ended for db5 in shop: db4+db5 dead"_s});
    }

    void anAlertEndsOnlyAfterItsSuccessorHasBegun()
    {
        Rig rig;
        rig.run(1min, {findingOf(FindingCode::DiskFillsUp, {u"db1"_s}, u"db1 fills"_s)});
        QCOMPARE(rig.headlines(90s, {full(u"db1"_s)}),
                 (QStringList{u"Warning in shop: db1 full"_s, u"Ended in shop: db1 fills"_s}));
    }

    void aSilenceHoldsBackBeginsButNoEndsOrHeartbeats()
    {
        Rig rig;
        rig.run(1min, {full(u"db1"_s)});
        AlertSettings settings = settingsFor(AlertFormat::Slack);
        settings.quietUntil = rig.wallTime().addSecs(3600);
        rig.sender.setSettings(settings);
        QCOMPARE(rig.headlines(30min, {dead({u"db2"_s})}), {u"Ended in shop: db1 full"_s});
        QCOMPARE(rig.headlines(30min, {dead({u"db3"_s})}), none);
        QVERIFY(rig.heartbeats >= 60);
        QCOMPARE(rig.headlines(5s, {dead({u"db3"_s})}), {u"Warning in shop: db3 dead"_s});
    }

    void aNewWebhookHearsWhatHolds()
    {
        Rig rig(AlertMemory{});
        QCOMPARE(rig.headlines(1h, {full(u"db1"_s)}), none);
        for (const AlertFormat format : {AlertFormat::Slack, AlertFormat::Mattermost}) {
            rig.sender.setSettings(settingsFor(format));
            QCOMPARE(rig.headlines(5s, {full(u"db1"_s)}), {u"Warning in shop: db1 full"_s});
        }
    }

    void aFollowerSendsNothing()
    {
        Rig rig;
        rig.leads = false;
        QCOMPARE(rig.headlines(5min, {full(u"db1"_s)}), none);
        QCOMPARE(rig.headlines(5min), none);
        QCOMPARE(rig.heartbeats, 0);
        rig.leads = true;
        QCOMPARE(rig.headlines(5min), none);
    }

    void anExcludedNodeSaysSoOnceAndSendsNoEndsOrHeartbeats()
    {
        Rig rig;
        rig.run(1min, {full(u"db2"_s)});
        rig.speaksForCluster = false;
        rig.heartbeats = 0;
        QCOMPARE(rig.headlines(1h, {findingOf(FindingCode::NodeExcluded, {u"db1"_s}, u"refused"_s)}),
                 {u"Warning in shop: refused"_s});
        QCOMPARE(rig.heartbeats, 0);
    }

    void aNewLeaderRepeatsWhatTheOldOneMayNotHaveSent()
    {
        Rig rig;
        rig.leads = false;
        rig.run(5min, {full(u"db1"_s)});
        rig.run(45s);
        rig.leads = true;
        QCOMPARE(rig.headlines(5s), {u"Ended in shop: db1 full"_s});
    }

    void aFormerLeaderSendsTheEndsOfItsAlerts()
    {
        Rig rig;
        rig.run(1min, {dead({u"db0"_s})});
        rig.leads = false;
        QCOMPARE(rig.headlines(1min), {u"Ended in shop: db0 dead"_s});
    }

    void aFailingReceiverIsTriedAgainAndThenStopsTheHeartbeat()
    {
        Rig rig;
        rig.problem = u"away"_s;
        rig.run(10min, {full(u"db1"_s)});
        const int heartbeats = rig.heartbeats;
        rig.run(50min);
        QCOMPARE(rig.heartbeats, heartbeats);
        QVERIFY2(rig.attempts > 100 && rig.attempts < 125, QByteArray::number(rig.attempts));
        QCOMPARE(rig.sender.status(rig.wallTime()).waiting, 2);
        QCOMPARE(rig.log.filter(u"cannot deliver to the webhook"_s).size(), 1);
        QCOMPARE(rig.log.filter(u"secret"_s), none);

        rig.problem.clear();
        const QByteArrayList bodies = rig.run(35s);
        QCOMPARE(bodies.size(), 1);
        QVERIFY(bodies.first().contains("Warning in shop") && bodies.first().contains("Ended in shop"));
        QCOMPARE(rig.heartbeats, heartbeats + 1);
    }

    void aPauseHoldsAlsoForTheNextLeader()
    {
        Rig first;
        first.problem = u"too many"_s;
        first.pause = 10min;
        first.run(10min, {full(u"db1"_s)});
        QCOMPARE(first.attempts, 1);

        AlertSettings settings = settingsFor(AlertFormat::Slack);
        settings.pauses.webhook = first.sharedPause;
        Rig next({.settings = settings});
        next.leads = false;
        next.run(5min, {full(u"db1"_s)});
        next.leads = true;
        QCOMPARE(next.headlines(350s, {full(u"db1"_s)}), none);
        QCOMPARE(next.headlines(5s, {full(u"db1"_s)}), {u"Warning in shop: db1 full"_s});

        settings.pauses.webhook = next.wallTime().addDays(1); // by a wrong clock
        next.sender.setSettings(settings);
        QCOMPARE(next.headlines(1min), {u"Ended in shop: db1 full"_s});
    }

    void aPauseIsSecondsOrADateAndIsBounded()
    {
        for (const auto& [field, seconds] : {std::pair{"30", 30},
                                             {"0.5", 1},
                                             {"99999999999999999999999", 3600},
                                             {"-5", 0},
                                             {"nan", 0},
                                             {"soon", 0},
                                             {"Sat, 09 Jan 2027 12:02:00 GMT", 120},
                                             {"Saturday, 09-Jan-27 12:02:00 GMT", 120},
                                             {"Sat Jan  9 12:02:00 2027", 120},
                                             {"Fri, 08 Jan 2027 12:02:00 GMT", 0}}) {
            const AlertAnswer answer{
                .status = 429, .retryAfter = field, .date = "Sat, 09 Jan 2027 12:00:00 GMT"};
            QVERIFY2(alertOutcomeOf(answer, {}, {}).pause.count() == seconds, field);
        }
    }

    void aRefusalNamesItsCause()
    {
        for (const auto& [status, path, body, cause] :
             {std::tuple{200, "/secret", "OK", ""},
              {200, "/api/push/secret", R"({"ok":true})", ""},
              {200, "/secret", "OK (not found)", "know this check"},
              {200, "/secret", "OK (rate limited)", "too many"},
              {200, "/api/push/secret", R"({"ok":false,"msg":"secret"})", "refuses"},
              {404, "/api/push/secret", "", "paused"},
              {400, "/api/webhooks/1/secret", "", "/slack"},
              {410, "/services/secret", "channel_is_archived", "archived"},
              {404, "/secret/api/v2/alerts", "", "another path"},
              {418, "/secret", "secret", "418"}}) {
            const QString problem = alertOutcomeOf({.status = status, .body = body},
                                                   QUrl(u"https://x.invalid"_s + QLatin1StringView(path)), {})
                                        .problem;
            QVERIFY2(problem.isEmpty() == (*cause == 0) && problem.contains(QLatin1StringView(cause)) &&
                         !problem.contains(u"secret"),
                     cause);
        }
    }

    void theProxyIsThatOfTheProcessOrElseOfTheServer()
    {
        const QByteArray file =
            "#https_proxy=old\nexport HTTPS_PROXY=\"http://u:p%40@file:3128/\"\nhttp_proxy=file\n"
            "no_proxy='.corp, a.invalid:8443,10.0.0.0/8,[fd00::1]'\n";
        QProcessEnvironment process;
        process.insert(u"HTTP_PROXY"_s, u"process:8080"_s);
        for (const auto& [url, proxy] : {std::pair{"https://a.invalid", "file"},
                                         {"http://a.invalid", "process"},
                                         {"https://a.invalid:8443", ""},
                                         {"https://am.corp", ""},
                                         {"https://amcorp", "file"},
                                         {"http://10.1.2.3", ""},
                                         {"http://11.1.2.3", "process"},
                                         {"http://[fd00::1]", ""},
                                         {"http://localhost:9093", ""}})
            QVERIFY2(alertProxyFor(QUrl(QLatin1StringView(url)), process, file).hostName() ==
                         QLatin1StringView(proxy),
                     url);
        const QUrl url(u"https://a.invalid"_s);
        QCOMPARE(alertProxyFor(url, process, file).password(), u"p@"_s);
        process.insert(u"https_proxy"_s, QString());
        QCOMPARE(alertProxyFor(url, process, file).type(), QNetworkProxy::NoProxy);
    }

    void theQueueAndAMessageAreBounded()
    {
        Rig rig;
        QList<Finding> findings;
        for (int i = 0; i < 1000; ++i)
            findings.append(findingOf(FindingCode::DiskFull, {QString::number(i)}, QString(1000, u'&')));
        rig.problem = u"away"_s;
        rig.run(50s, findings);
        QCOMPARE(rig.sender.status(rig.wallTime()).waiting, AlertQueue::mostEvents);
        rig.problem.clear();
        QVERIFY(rig.run(5s, findings).value(0, QByteArray(20'000, 'x')).size() < 16'383);
    }

    void alertmanagerGetsRepeatsAndAnEndForEachSetOfLabels()
    {
        Rig rig({.settings = settingsFor(AlertFormat::Alertmanager)});
        rig.receiverIsAhead = 900;
        const QByteArrayList bodies = rig.run(5min, {dead({u"db4"_s})});
        QCOMPARE(bodies.size(), 5);
        QCOMPARE(entriesIn(bodies.last(), rig.wallTime().addSecs(900 + 200)), {u"server_down db4 warning"_s});
        Finding worse = dead({u"db4"_s});
        worse.severity = FindingSeverity::Critical;
        rig.run(10s, {worse});
        const QDateTime time = rig.wallTime();
        QCOMPARE(entriesIn(rig.run(5s, {worse}).value(0), time),
                 (QStringList{u"server_down db4 warning ended"_s, u"server_down db4 critical"_s}));
        QCOMPARE(entriesIn(rig.run(5min).value(0), time.addSecs(60)), {u"server_down db4 critical ended"_s});
        QCOMPARE(rig.run(1h).size(), 0);
    }

    void namesAndMessagesStayText_data()
    {
        QTest::addColumn<int>("format");
        QTest::addColumn<QString>("expected");
        QTest::newRow("Slack") << static_cast<int>(AlertFormat::Slack)
                               << u"&lt;!channel&gt; @\u200Ball *a* [b](c) &amp; # d"_s;
        QTest::newRow("Mattermost") << static_cast<int>(AlertFormat::Mattermost)
                                    << u"&lt;!channel&gt; @\u200Ball \\*a\\* \\[b\\](c) &amp; \\# d"_s;
    }
    void namesAndMessagesStayText()
    {
        QFETCH(const int, format);
        QFETCH(const QString, expected);
        Rig rig({.settings = settingsFor(static_cast<AlertFormat>(format))});
        const Finding finding =
            findingOf(FindingCode::BackupFailed, {}, u"<!channel> @all *a* [b](c) &\n# d"_s);
        QCOMPARE(rig.headlines(1min, {finding}), {u"Warning in shop: "_s + expected});
    }

    void aRestartedNodeSendsWhatItOwesAndRepeatsNothing()
    {
        const QTemporaryDir folder;
        Rig before;
        before.run(1min, {full(u"db1"_s), full(u"db2"_s)});
        before.problem = u"away"_s;
        before.run(1min, {full(u"db1"_s), full(u"db2"_s), dead({u"db3"_s})});
        AlertFile(folder.path(), u"shop"_s, std::make_unique<ImmediateWorker>()).save(before.sender.memory());
        QCOMPARE(
            QFile::permissions(folder.filePath(u"alerts.json"_s)) & (QFile::ReadGroup | QFile::ReadOther), 0);
        QVERIFY(AlertFile(folder.path(), u"other"_s, nullptr).load().settings == AlertSettings());

        Rig after(AlertFile(folder.path(), u"shop"_s, nullptr).load());
        QCOMPARE(after.headlines(5min, {full(u"db1"_s), dead({u"db3"_s})}),
                 (QStringList{u"Warning in shop: db3 dead"_s, u"Ended in shop: db2 full"_s}));
    }

    void aSilenceOnOneSideKeepsTheNewUrlOfTheOther()
    {
        AlertSettings silenced = settingsFor(AlertFormat::Slack);
        silenced.quietUntil = QDateTime::fromSecsSinceEpoch(60, utcZone);
        silenced.quietRevision = 5;
        AlertSettings moved = settingsFor(AlertFormat::Alertmanager);
        moved.revision = 2;
        moved.merge(silenced);
        silenced.merge(moved);
        QVERIFY(moved == silenced);
        QCOMPARE(moved.targets.format, AlertFormat::Alertmanager);
        QVERIFY(moved.quietUntil.isValid());
    }
};

QTEST_GUILESS_MAIN(SenderTest)
#include "sender_test.moc"
