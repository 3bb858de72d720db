// SPDX-License-Identifier: GPL-3.0-or-later
// From the fields of a job to its request and its command, and the questions of ssh.
#include "nodecore/admin/servers/local_settings.h"
#include "tests/support/patience.h"
#include "ui/flows/changes/plan_job.h"
#include "ui/flows/servers/job_form.h"
#include "ui/flows/servers/job_words.h"
#include "ui/flows/servers/ssh_banner_dialog.h"
#include "ui/flows/servers/ssh_question_dialog.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMainWindow>
#include <QPushButton>
#include <QTest>

#include <future>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// Returns the command, or the field's error.
QString commandFor(JobKind kind, const JobTexts& texts)
{
    const auto request = requestFrom({.kind = kind, .nodes = {u"n2"_s}}, texts, {});
    return request ? jobArguments(*request, {}).join(u' ') : request.error().message;
}

} // namespace

class ServerJobsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theFieldsOfANewClusterBecomeOneCommand()
    {
        JobTexts texts{{JobField::Cluster, u" shop "_s}, {JobField::Servers, u"db1, db2 op@db3"_s}};
        QCOMPARE(commandFor(JobKind::Create, texts), u"cluster start --name shop --on db1,db2,op@db3"_s);
        texts.insert({{JobField::PerServer, u"2"_s},
                      {JobField::Addresses, u"db2=10.0.0.2"_s},
                      {JobField::BasePort, u"9100"_s},
                      {JobField::Faults, u"true"_s}});
        QCOMPARE(commandFor(JobKind::Create, texts),
                 u"cluster start --name shop --on db1,db2,op@db3 --per-server 2 --address db2=10.0.0.2 "
                 "--base-port 9100 --set enable-fault-injection=true"_s);
        QCOMPARE(requestFrom({.kind = JobKind::Create}, texts, {})->peerPort, 8101);
    }

    void serversCanGetNewAddressesAndANetworkForPeers()
    {
        const JobTexts texts{{JobField::Servers, u"db1"_s},
                             {JobField::Addresses, u"db1=10.0.0.1"_s},
                             {JobField::PeerAddresses, u"db1=10.1.0.1"_s}};
        const QString addresses = u" --address db1=10.0.0.1 --peer-address db1=10.1.0.1"_s;
        QCOMPARE(commandFor(JobKind::Start, texts), u"cluster start"_s + addresses);
        QCOMPARE(commandFor(JobKind::Add, texts), u"cluster join --on db1"_s + addresses);
        QCOMPARE(commandFor(JobKind::Replace, texts), u"cluster replace n2 --on db1"_s + addresses);
    }

    void eachReplacedServerNeedsOneNewServer()
    {
        const JobRequest both{.kind = JobKind::Replace, .nodes = {u"db4"_s, u"db5"_s}};
        QCOMPARE(requestFrom(both, {{JobField::Servers, u"db6"_s}}, {}).error().message,
                 u"Name 2 servers: one for each of db4 and db5."_s);
        QCOMPARE(commandFor(JobKind::Replace, {{JobField::Servers, u"db6 db7"_s}}), u"Name one server."_s);
    }

    void aJobThatIsTriedAgainKeepsWhatWasTyped()
    {
        const JobRequest rebuild{.kind = JobKind::Create,
                                 .cluster = u"shop"_s,
                                 .servers = {u"db1"_s, u"db2"_s},
                                 .nodesPerServer = 2,
                                 .zones = {u"a"_s, u"b"_s},
                                 .addresses = {{u"db1"_s, u"10.0.0.1"_s}},
                                 .peerAddresses = {{u"db2"_s, u"10.1.0.2"_s}},
                                 .bundles = {u"/bundle"_s},
                                 .rebuilds = true,
                                 .backupFolder = u"/backups"_s,
                                 .authority = u"/authority"_s,
                                 .sshConfig = u"/ssh"_s};
        for (const JobRequest& typed : {rebuild, JobRequest{.kind = JobKind::Destroy, .isForced = true}})
            QVERIFY(requestFrom(typed, textsOf(typed), {}).value_or(JobRequest()) == typed);
    }

    void aWrongFieldIsNamed()
    {
        const JobTexts good{{JobField::Cluster, u"shop"_s}, {JobField::Servers, u"db1"_s}};
        for (const auto& [field, text] : {std::pair{JobField::Cluster, u"../shop"_s},
                                          {JobField::Servers, u" , "_s},
                                          {JobField::PerServer, u"0"_s},
                                          {JobField::Addresses, u"db9=10.0.0.9"_s},
                                          {JobField::PeerAddresses, u"db1="_s},
                                          {JobField::BasePort, u"80"_s}}) {
            JobTexts texts = good;
            texts.insert(field, text);
            const auto request = requestFrom({.kind = JobKind::Create}, texts, {});
            QVERIFY2(!request && request.error().field == field, qPrintable(text));
        }
    }

    void onlyChangedSettingsAreRequested()
    {
        const NodeSettings present =
            settingsOfArguments({u"--history"_s, u"1"_s, u"--insecure"_s, u"--redis=6379"_s, u"--index="_s,
                                 u"--of-tomorrow=x"_s});
        const JobForm form({.kind = JobKind::Configure}, present, nullptr);
        const auto command = [&form] { return jobArguments(form.request().value(), {}).join(u' '); };
        QCOMPARE(command(), u"cluster configure"_s);
        form.findChild<QLineEdit*>(u"option-history"_s)->setText(u" 2"_s);
        form.findChild<QLineEdit*>(u"option-redis"_s)->clear();
        form.findChild<QCheckBox*>(u"option-insecure"_s)->click();
        form.findChild<QComboBox*>(u"option-durability"_s)->setCurrentText(u"relaxed"_s);
        QCOMPARE(
            command(),
            u"cluster configure --set durability=relaxed --set history=2 --unset insecure --unset redis"_s);
        QCOMPARE(form.findChild<QLineEdit*>(u"option-of-tomorrow"_s)->text(), u"x"_s);
    }

    void theFormHasEachOptionThatTheJobTakesWithItsHelp()
    {
        const JobForm form({.kind = JobKind::Configure}, {}, nullptr);
        const auto* cache = form.findChild<QLineEdit*>(u"option-cache-mb"_s);
        QCOMPARE(cache->placeholderText(), u"MIB"_s);
        QCOMPARE(form.findChild<QLineEdit*>(u"option-client-memory"_s)->placeholderText(), u"default: 256"_s);
        QVERIFY(cache->accessibleDescription().startsWith(u"memory for recently used records"_s));
        QVERIFY(!form.findChild<QWidget*>(u"option-data"_s) &&
                !form.findChild<QWidget*>(u"option-replicas"_s));
        form.findChild<QLineEdit*>(u"findOption"_s)->setText(u"MEMORY records"_s);
        QVERIFY(cache->isVisibleTo(&form));
        QVERIFY(!form.findChild<QWidget*>(u"option-history"_s)->isVisibleTo(&form));
    }

    void eachJobThatMayAskForForceCanBeForced()
    {
        const JobTexts texts{{JobField::Force, u"true"_s},
                             {JobField::ForceRestart, u"true"_s},
                             {JobField::ForceDestroy, u"true"_s}};
        for (const JobKind kind :
             {JobKind::Retire, JobKind::Configure, JobKind::Upgrade, JobKind::GoBack, JobKind::Destroy})
            QVERIFY2(requestFrom({.kind = kind}, texts, {}).value_or(JobRequest()).isForced,
                     qPrintable(wordOf(kind)));
    }

    void aScheduleCanBeChangedAndEnded()
    {
        const JobRequest shown{.kind = JobKind::Schedule,
                               .backup = ScheduleChange::to({.servers = {u"db2"_s}, .keep = 3})};
        JobTexts texts = textsOf(shown);
        texts.insert(JobField::When, u"04:00"_s);
        QCOMPARE(jobArguments(requestFrom(shown, texts, {}).value_or(JobRequest()), {}).join(u' '),
                 u"cluster schedule --when 04:00"_s);
        texts.remove(JobField::Scheduled);
        QCOMPARE(commandFor(JobKind::Schedule, texts), u"cluster schedule --off"_s);
    }

    void aPlanLeadsToTheJobThatCarriesItOut()
    {
        using Kind = ChangeWish::Kind;
        const RingOrder join{.kind = Kind::Join, .node = u"n4"_s, .startsNode = true};
        const RingOrder leave{.kind = Kind::Leave, .node = u"n2"_s};
        const RingOrder replace{
            .kind = Kind::Replace, .node = u"n4"_s, .replaces = u"n1"_s, .startsNode = true};
        QVERIFY(jobOfPlan({join, join}).value() == JobRequest{.kind = JobKind::Add});
        QVERIFY(jobOfPlan({leave}).value() == JobRequest({.kind = JobKind::Retire, .nodes = {u"n2"_s}}));
        QVERIFY(jobOfPlan({replace}).value() == JobRequest({.kind = JobKind::Replace, .nodes = {u"n1"_s}}));
        QVERIFY(!jobOfPlan({RingOrder{.kind = Kind::Move, .node = u"n2"_s}}).value());
        QVERIFY(!jobOfPlan({join, leave}));
    }

    void aPasswordIsAskedInAPrompt()
    {
        const std::optional<QString> answer = answerAfter([](SshQuestionDialog& prompt, std::stop_source&) {
            QTest::keyClicks(prompt.findChild<QLineEdit*>(), u"secret"_s);
            QTest::keyClick(prompt.findChild<QLineEdit*>(), Qt::Key_Return);
        });
        QCOMPARE(answer.value_or(QString()), u"secret"_s);
    }

    void aCancelledPromptDeclines()
    {
        QVERIFY(!answerAfter([](SshQuestionDialog& prompt, std::stop_source&) { prompt.reject(); }));
    }

    void aJobThatEndsTakesItsPromptAway()
    {
        QVERIFY(!answerAfter([](SshQuestionDialog&, std::stop_source& stop) { stop.request_stop(); }));
    }

    void bannersAreShownAsTextInOneDialog()
    {
        QMainWindow window;
        window.show();
        tellInDialog()({.server = u"db1"_s, .text = u"<b>Keep out</b>"_s, .isOfJumpHost = true});
        tellInDialog()({.server = u"db1"_s, .text = u"Welcome"_s});
        QTRY_VERIFY(window.findChild<QLabel*>(u"sshBanners"_s) != nullptr);
        const auto* text = window.findChild<QLabel*>(u"sshBanners"_s);
        QTRY_COMPARE(text->text(), u"The jump host of db1 says:\n<b>Keep out</b>\n\ndb1 says:\nWelcome"_s);
        QCOMPARE(text->textFormat(), Qt::PlainText);
    }

private:
    // Returns a complaint instead of the answer if the prompt does not appear, or does not vanish.
    static std::optional<QString>
    answerAfter(const std::function<void(SshQuestionDialog&, std::stop_source&)>& act)
    {
        QMainWindow window;
        window.show();
        std::stop_source stop;
        auto answer =
            std::async(std::launch::async, askInDialogs(),
                       SshQuestion{.server = u"db1"_s, .text = u"op@db1's password:"_s}, stop.get_token());
        const auto prompt = [&] { return window.findChild<SshQuestionDialog*>(); };
        const bool hasAppeared = QTest::qWaitFor([&] { return prompt() != nullptr; }, patienceMs);
        if (hasAppeared)
            act(*prompt(), stop);
        const bool hasVanished = QTest::qWaitFor([&] { return prompt() == nullptr; }, patienceMs);
        stop.request_stop();
        return hasAppeared && hasVanished ? answer.get() : u"no prompt came and went"_s;
    }
};

QTEST_MAIN(ServerJobsTest)
#include "server_jobs_test.moc"
