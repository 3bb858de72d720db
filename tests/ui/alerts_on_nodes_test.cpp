// SPDX-License-Identifier: GPL-3.0-or-later
// The line about the alerts and its dialog, on a real node with a receiver of the test's own.
#include "tests/support/hosted_node.h"
#include "tests/ui/fake_source.h"
#include "tests/ui/screenshots.h"
#include "ui/flows/alerts/alert_texts.h"
#include "ui/flows/alerts/alerts_link.h"
#include "ui/session/session.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/theme.h"

#include <QComboBox>
#include <QDialog>
#include <QHttpServer>
#include <QLineEdit>
#include <QPushButton>
#include <QTcpServer>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class AlertsOnNodesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anAdministratorSetsTestsAndSilencesTheAlerts()
    {
        QByteArrayList received;
        QHttpServer receiver;
        receiver.route(u"/hooks/secret"_s, [&received](const QHttpServerRequest& request) {
            received.append(request.body());
            return "ok";
        });
        auto* port = new QTcpServer(&receiver);
        QVERIFY(port->listen(QHostAddress::LocalHost));
        receiver.bind(port);
        const QString hooks = u"http://127.0.0.1:%1/hooks/"_s.arg(port->serverPort());

        HostedNode node(u"n1"_s);
        QTRY_VERIFY(node.node().status().isServing());
        FakeSource source;
        source.nobody.setNodes({QUrl(u"http://"_s + node.host->httpAddress())});
        Session session(source);
        const Theme theme(ThemeMode::Light);
        AlertsLink link(session, theme);
        link.show();
        const auto* line = link.findChild<ElidedLabel*>();
        const auto click = [&link](const QString& name) { link.findChild<QPushButton*>(name)->click(); };
        const auto outcome = [&link] { return link.findChild<QLabel*>(u"alertsOutcome"_s)->text(); };
        QTRY_COMPARE(line->whole(), u"No alerts are sent."_s);

        click(u"changeAlerts"_s);
        auto* webhook = link.findChild<QLineEdit*>(u"alertsWebhook"_s);
        QTest::keyClicks(webhook, u"chat"_s);
        click(u"saveAlerts"_s);
        QTRY_VERIFY(outcome().contains(u"must begin with https://"_s));

        webhook->selectAll();
        QTest::keyClicks(webhook, hooks + u"wrong"_s);
        QCOMPARE(link.findChild<QComboBox*>(u"alertsFormat"_s)->currentText(), u"Mattermost"_s);
        QTest::keyClicks(link.findChild<QLineEdit*>(u"alertsName"_s), u"the team's chat"_s);
        click(u"testAlerts"_s);
        QTRY_VERIFY(outcome().contains(u"status 404"_s));

        webhook->setText(hooks + u"secret"_s);
        click(u"testAlerts"_s);
        QTRY_COMPARE(outcome(), u"n1 has delivered a test message."_s);
        QCOMPARE(received.size(), 1);
        QTRY_COMPARE(line->whole(), u"Alerts go to the team's chat."_s);
        keepScreenshot(*link.findChild<QDialog*>(), u"alerts"_s);

        click(u"silenceAlerts"_s);
        QTRY_VERIFY(line->whole().contains(u"are silenced until"_s));
    }

    void theLineNamesTheLastAlertUnlessSendingFails()
    {
        const QDateTime night(QDate(2026, 3, 1), QTime(3, 12));
        AlertStatus status{.webhook = AlertChannel{.lastSent = night}};
        QCOMPARE(AlertTexts::lineOf(status, night.addSecs(3600)),
                 u"Alerts go to Slack; the last one at 03:12."_s);
        QVERIFY(AlertTexts::lineOf(status, night.addDays(1)).contains(u"03:12 on 1 "_s));
        status.webhook = AlertChannel{.lastSent = night, .problem = u"the host's name is unknown"_s};
        QCOMPARE(AlertTexts::lineOf(status, night),
                 u"Alerts do not reach Slack: the host's name is unknown."_s);
    }
};

QTEST_MAIN(AlertsOnNodesTest)
#include "alerts_on_nodes_test.moc"
