// SPDX-License-Identifier: GPL-3.0-or-later
// A headless Chromium with one page, driven by the DevTools protocol. The destructor ends it.
#pragma once

#include "tests/support/patience.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QWebSocket>

namespace ringmaster {

class Browser {
public:
    // Empty if none is installed.
    static QString program()
    {
        for (const char* name : {"chromium", "chromium-browser", "google-chrome"}) {
            const QString found = QStandardPaths::findExecutable(QString::fromLatin1(name));
            if (!found.isEmpty())
                return found;
        }
        return {};
    }

    ~Browser()
    {
        m_process.kill();
        m_process.waitForFinished(patienceMs);
    }

    [[nodiscard]] bool open(const QString& url, const QStringList& options = {})
    {
        m_process.start(
            program(),
            options + QStringList{QStringLiteral("--headless=new"), QStringLiteral("--no-sandbox"),
                                  QStringLiteral("--disable-gpu"), QStringLiteral("--disable-dev-shm-usage"),
                                  QStringLiteral("--disable-quic"), QStringLiteral("--no-first-run"),
                                  QStringLiteral("--disable-background-networking"),
                                  QStringLiteral("--disable-component-update"),
                                  QStringLiteral("--disable-sync"),
                                  QStringLiteral("--remote-debugging-port=0"),
                                  QStringLiteral("--remote-allow-origins=*"),
                                  QStringLiteral("--window-size=1100,900"),
                                  QStringLiteral("--user-data-dir=") + m_profile.path(), url});
        QObject::connect(&m_socket, &QWebSocket::textMessageReceived, &m_socket, [this](const QString& text) {
            const QJsonObject message = QJsonDocument::fromJson(text.toUtf8()).object();
            if (message.contains(QStringLiteral("id")))
                m_answer = message;
        });
        const QString address = debuggerAddress();
        if (address.isEmpty())
            return false;
        m_socket.open(QUrl(address));
        return QTest::qWaitFor([this] { return m_socket.state() == QAbstractSocket::ConnectedState; },
                               patienceMs) &&
               QTest::qWaitFor([this] { return attach(); }, patienceMs);
    }

    // The value of a JavaScript expression in the page.
    QJsonValue evaluate(const QString& expression)
    {
        const QJsonObject result =
            call(QStringLiteral("Runtime.evaluate"),
                 {{QStringLiteral("expression"), expression}, {QStringLiteral("returnByValue"), true}});
        return result.value(QStringLiteral("result")).toObject().value(QStringLiteral("value"));
    }

    // A picture of the page, as PNG.
    QByteArray screenshot()
    {
        const QJsonObject result = call(QStringLiteral("Page.captureScreenshot"), {});
        return QByteArray::fromBase64(result.value(QStringLiteral("data")).toString().toLatin1());
    }

    // Any method of the DevTools protocol. Returns its result.
    QJsonObject call(const QString& method, const QJsonObject& parameters)
    {
        QJsonObject message{{QStringLiteral("id"), ++m_id},
                            {QStringLiteral("method"), method},
                            {QStringLiteral("params"), parameters}};
        if (!m_session.isEmpty())
            message.insert(QStringLiteral("sessionId"), m_session);
        m_socket.sendTextMessage(QString::fromUtf8(QJsonDocument(message).toJson()));
        (void)QTest::qWaitFor([this] { return m_answer.value(QStringLiteral("id")).toInt() == m_id; },
                              patienceMs);
        return m_answer.value(QStringLiteral("result")).toObject();
    }

private:
    QString debuggerAddress()
    {
        static const QRegularExpression pattern(QStringLiteral(R"(DevTools listening on (ws://\S+)\s)"));
        QString log;
        (void)QTest::qWaitFor(
            [&] {
                log += QString::fromUtf8(m_process.readAllStandardError());
                return pattern.match(log).hasMatch() || m_process.state() == QProcess::NotRunning;
            },
            patienceMs);
        return pattern.match(log).captured(1);
    }

    bool attach()
    {
        const QJsonArray targets =
            call(QStringLiteral("Target.getTargets"), {}).value(QStringLiteral("targetInfos")).toArray();
        for (const QJsonValue& target : targets) {
            const QJsonObject info = target.toObject();
            if (info.value(QStringLiteral("type")).toString() != QStringLiteral("page"))
                continue;
            m_session = call(QStringLiteral("Target.attachToTarget"),
                             {{QStringLiteral("targetId"), info.value(QStringLiteral("targetId"))},
                              {QStringLiteral("flatten"), true}})
                            .value(QStringLiteral("sessionId"))
                            .toString();
        }
        return !m_session.isEmpty();
    }

    QTemporaryDir m_profile;
    QProcess m_process;
    QWebSocket m_socket;
    QString m_session;
    QJsonObject m_answer;
    int m_id = 0;
};

} // namespace ringmaster
