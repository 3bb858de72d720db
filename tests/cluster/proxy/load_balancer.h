// SPDX-License-Identifier: GPL-3.0-or-later
// A real HAProxy or nginx with a configuration from the real ringctl. It runs in a folder of its own, and
// never as root. The destructor ends all its processes.
#pragma once

#include "nodecore/admin/launch/local/ports.h"
#include "nodecore/io/httpclient/node_pool.h"
#include "tests/cluster/ringctl_runner.h"
#include "tests/support/paths/paths.h"

#include <QDeadlineTimer>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <csignal>
#include <grp.h>
#include <sys/stat.h>
#include <unistd.h>

namespace ringmaster {

// Unlike QTest::qWaitFor, this never sleeps, so clients in this process keep their pace.
inline bool eventually(const std::function<bool()>& condition)
{
    const QDeadlineTimer deadline(120'000);
    QEventLoop loop;
    QTimer timer;
    timer.callOnTimeout(&loop, &QEventLoop::quit);
    timer.start(5);
    while (!condition()) {
        if (deadline.hasExpired())
            return false;
        loop.exec();
    }
    return true;
}

// Returns status 0 if there is no answer.
inline NodeAnswer answerOf(const QUrl& server, const NodeRequest& request)
{
    NodePool pool;
    std::optional<NodeResult> result;
    pool.send(server, request, std::chrono::seconds(30),
              [&result](NodeResult answer) { result = std::move(answer); });
    return eventually([&result] { return result.has_value(); }) ? result->value_or(NodeAnswer{})
                                                                : NodeAnswer{};
}

class LoadBalancer {
public:
    // ringctlOptions: at least --url.
    LoadBalancer(QString format, QStringList ringctlOptions)
        : m_format(std::move(format))
        , m_ringctlOptions(std::move(ringctlOptions))
    {
        ::chmod(qPrintable(m_folder.path()), 0777);
    }
    ~LoadBalancer()
    {
        m_watcher.kill();
        m_watcher.waitForFinished();
        if (m_process.processId() > 0)
            ::kill(-static_cast<pid_t>(m_process.processId()), SIGKILL);
        m_process.waitForFinished();
        if (QTest::currentTestFailed())
            qWarning("%s\n%s", m_process.readAll().right(1800).constData(),
                     watcherOutput().right(1800).constData());
    }

    int port() const { return m_port; }
    QUrl url() const { return QUrl(QStringLiteral("http://127.0.0.1:%1").arg(m_port)); }
    QString file() const { return m_folder.filePath(QStringLiteral("config")); }
    QByteArray configuration() const { return contentOf(file()); }
    // Whether the watcher has asked for a reload of the present configuration.
    bool isReloaded() const { return contentOf(file() + QStringLiteral(".loaded")) == configuration(); }
    // address: host:port.
    bool lists(const QString& address) const { return configuration().contains(' ' + address.toUtf8()); }

    [[nodiscard]] bool write()
    {
        const RingctlResult result = ringctl(arguments());
        if (result.exitCode != 0)
            qWarning("%s", result.errors.constData());
        return result.exitCode == 0;
    }

    // Runs the written configuration, and waits for a first answer of any kind.
    [[nodiscard]] bool start()
    {
        using namespace Qt::StringLiterals;
        m_process.setProcessChannelMode(QProcess::MergedChannels);
        m_process.setChildProcessModifier([] {
            constexpr int nobody = 65534;
            ::setsid();
            if (::geteuid() == 0 &&
                (::setgroups(0, nullptr) != 0 || ::setgid(nobody) != 0 || ::setuid(nobody) != 0))
                ::_exit(1);
        });
        m_process.start(
            QStandardPaths::findExecutable(m_format, {u"/usr/sbin"_s, u"/usr/local/sbin"_s}),
            isNginx() ? QStringList{u"-p"_s, m_folder.path(), u"-c"_s, file(), u"-g"_s, u"daemon off;"_s}
                      : QStringList{u"-W"_s, u"-f"_s, file()});
        const auto isRunning = [this] { return m_process.state() != QProcess::NotRunning; };
        return eventually([&] { return !isRunning() || accepts(); }) && isRunning();
    }

    // Starts "ringctl proxy --watch". Without a command, it reloads the running load balancer.
    void watch(QString command = {})
    {
        using namespace Qt::StringLiterals;
        if (command.isEmpty())
            command = u"cp %1 %1.next && kill -%2 %3 && mv %1.next %1.loaded"_s.arg(
                file(), isNginx() ? u"HUP"_s : u"USR2"_s, QString::number(m_process.processId()));
        m_watcher.setProcessChannelMode(QProcess::MergedChannels);
        m_watcher.start(programPath("ringctl"),
                        arguments() + QStringList{u"--watch"_s, u"--exec"_s, command});
    }
    const QByteArray& watcherOutput() { return m_watcherOutput += m_watcher.readAll(); }
    [[nodiscard]] bool watcherSays(const QByteArray& part)
    {
        return eventually([&] { return watcherOutput().contains(part); });
    }
    // Returns the exit code.
    int stopWatcher()
    {
        m_watcher.terminate();
        return m_watcher.waitForFinished() && m_watcher.exitStatus() == QProcess::NormalExit
                   ? m_watcher.exitCode()
                   : -1;
    }

private:
    static QByteArray contentOf(const QString& path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    bool isNginx() const { return m_format == QStringLiteral("nginx"); }
    // Both programs listen before they handle signals, so a connection alone proves too little.
    bool accepts() const
    {
        QTcpSocket socket;
        socket.connectToHost(QHostAddress::LocalHost, static_cast<quint16>(m_port));
        if (!socket.waitForConnected())
            return false;
        socket.write("no request\r\n\r\n");
        return socket.waitForDisconnected();
    }
    QStringList arguments() const
    {
        using namespace Qt::StringLiterals;
        return QStringList{u"proxy"_s, u"--format"_s, m_format,         u"--output"_s,
                           file(),     u"--listen"_s, url().authority()} +
               m_ringctlOptions;
    }

    const QString m_format;
    const QStringList m_ringctlOptions;
    const int m_port = freePorts(1).value(0);
    QTemporaryDir m_folder;
    QProcess m_process;
    QProcess m_watcher;
    QByteArray m_watcherOutput;
};

} // namespace ringmaster
