// SPDX-License-Identifier: GPL-3.0-or-later
// A real ringnode process. The destructor ends it.
#pragma once

#include "tests/support/paths/paths.h"
#include "tests/support/patience.h"

#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QTest>

#include <csignal>

namespace ringmaster {

class RingnodeProcess {
public:
    explicit RingnodeProcess(const QStringList& arguments, const QString& program = programPath("ringnode"))
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const QString& name : environment.keys()) {
            if (name.startsWith(QStringLiteral("RINGNODE_")))
                environment.remove(name);
        }
        m_process.setProcessEnvironment(environment);
        m_process.start(program, arguments);
    }
    ~RingnodeProcess()
    {
        if (m_process.state() == QProcess::NotRunning)
            return;
        m_process.kill();
        m_process.waitForFinished();
    }

    // The arguments for a single node on free ports with its data in folder.
    static QStringList alone(const QString& name, const QString& folder)
    {
        return {QStringLiteral("--name"), name,
                QStringLiteral("--data"), folder,
                QStringLiteral("--http"), QStringLiteral("127.0.0.1:0"),
                QStringLiteral("--peer"), QStringLiteral("127.0.0.1:0")};
    }

    bool isRunning() const { return m_process.state() != QProcess::NotRunning; }
    bool waitForEnd() { return !isRunning() || m_process.waitForFinished(patienceMs); }
    int exitCode() const
    {
        return m_process.exitStatus() == QProcess::NormalExit ? m_process.exitCode() : -1;
    }
    qint64 pid() const { return m_process.processId(); }
    void signal(int number) const { ::kill(static_cast<pid_t>(m_process.processId()), number); }

    // Standard error so far.
    const QString& log()
    {
        m_log += QString::fromUtf8(m_process.readAllStandardError());
        return m_log;
    }
    QString output() { return QString::fromUtf8(m_process.readAllStandardOutput()); }
    // Waits for a log line. Returns false on timeout or if the process ends.
    bool waitForLog(const QString& part)
    {
        return QTest::qWaitFor([&] { return log().contains(part) || !isRunning(); }, patienceMs) &&
               log().contains(part);
    }
    bool waitUntilServing() { return waitForLog(QStringLiteral(" serving ")); }
    // Returns a field of the "listening" line, such as "http" or "peer".
    QString listening(const QString& field)
    {
        const QRegularExpression pattern(QStringLiteral(" listening .*\\b%1=(\\S+)").arg(field));
        return pattern.match(log()).captured(1);
    }

private:
    QProcess m_process;
    QString m_log;
};

} // namespace ringmaster
