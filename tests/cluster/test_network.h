// SPDX-License-Identifier: GPL-3.0-or-later
// Gives each node of a test a network namespace of its own, joined by a bridge. Where that is not allowed,
// the nodes get the addresses 127.0.0.x instead.
//
// The bridge is in a new namespace too, which the calling thread enters for good. No namespace has a name, so
// all of them vanish with their processes, and the machine's own network is never touched.
#pragma once

#include "tests/support/patience.h"

#include <QCoreApplication>
#include <QProcess>
#include <QStandardPaths>

#include <fcntl.h>
#include <sched.h>
#include <unistd.h>

namespace ringmaster {

class TestNetwork {
public:
    TestNetwork() = default;
    ~TestNetwork()
    {
        if (m_home >= 0)
            ::close(m_home);
    }
    Q_DISABLE_COPY_MOVE(TestNetwork)

    // Returns false if namespaces cannot be used here.
    bool isolate()
    {
        if (ipProgram().isEmpty() || ::unshare(CLONE_NEWNET) != 0)
            return false;
        if (!ip(QStringLiteral("link set lo up\nlink add hub type bridge\naddr add 10.77.0.254/24 dev hub\n"
                               "link set hub up\nlink add probe type veth\nlink del probe")))
            return false;
        m_home = ::open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC);
        return m_home >= 0;
    }

    // host: from 1.
    QString address(int host) const
    {
        return (m_home >= 0 ? QStringLiteral("10.77.0.%1") : QStringLiteral("127.0.0.%1")).arg(host);
    }

    // Processes that start() starts have this host's network. With namespaces, call it once for each host.
    [[nodiscard]] bool onHost(int host, const std::function<void()>& start) const
    {
        if (m_home < 0) {
            start();
            return true;
        }
        if (::unshare(CLONE_NEWNET) != 0)
            return false;
        const QString home =
            QStringLiteral("/proc/%1/fd/%2").arg(QCoreApplication::applicationPid()).arg(m_home);
        const bool isWired =
            ip(QStringLiteral("link set lo up\nlink add eth0 type veth peer name port%1 netns %2\n"
                              "addr add %3/24 dev eth0\nlink set eth0 up")
                   .arg(QString::number(host), home, address(host)));
        if (isWired)
            start();
        return ::setns(m_home, CLONE_NEWNET) == 0 && isWired &&
               ip(QStringLiteral("link set port%1 master hub up").arg(host));
    }

private:
    static QString ipProgram()
    {
        return QStandardPaths::findExecutable(QStringLiteral("ip"),
                                              {QStringLiteral("/usr/sbin"), QStringLiteral("/sbin")});
    }

    static bool ip(const QString& lines)
    {
        QProcess process;
        process.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        process.start(ipProgram(), {QStringLiteral("-batch"), QStringLiteral("-")});
        process.write(lines.toUtf8() + '\n');
        process.closeWriteChannel();
        return process.waitForFinished(patienceMs) && process.exitCode() == 0;
    }

    int m_home = -1; // the bridge's namespace; -1: no namespaces are used
};

} // namespace ringmaster
