// SPDX-License-Identifier: GPL-3.0-or-later
// A real sshd on a free loopback port, with keys and configuration of its own in a temporary folder. Accepts
// only the key that it has made for the test. The destructor ends it.
#pragma once

#include "nodecore/admin/launch/local/ports.h"
#include "tests/support/patience.h"

#include <QDir>
#include <QProcess>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

#include <unistd.h>

namespace ringmaster {

class SshServer {
public:
    // The server's name in the client's configuration.
    static QString name() { return QStringLiteral("loopback"); }
    static bool isInstalled() { return QFileInfo(sshd()).isExecutable(); }

    // settings: lines of sshd_config.
    explicit SshServer(const QString& settings = {})
        : m_port(freePorts(1).value(0))
    {
        for (const char* key : {"host", "otherHost", "user", "stranger"})
            makeKey(QString::fromLatin1(key));
        write(QStringLiteral("authorized"), read(QStringLiteral("user.pub")));
        write(QStringLiteral("sshd_config"),
              settings.toUtf8() + '\n' +
                  QStringLiteral(
                      "ListenAddress 127.0.0.1:%1\nHostKey %2/host\nAuthorizedKeysFile %2/authorized\n"
                      "PidFile none\nStrictModes no\nUsePAM no\nPasswordAuthentication no\n"
                      "KbdInteractiveAuthentication no\nPermitRootLogin yes\nPrintMotd no\n")
                      .arg(QString::number(m_port), m_folder.path())
                      .toUtf8());
        if (::geteuid() == 0)
            QDir().mkpath(QStringLiteral("/run/sshd")); // sshd wants it there when it runs as root
        m_process.setStandardErrorFile(path(QStringLiteral("log")));
        m_process.start(sshd(), {QStringLiteral("-D"), QStringLiteral("-e"), QStringLiteral("-f"),
                                 path(QStringLiteral("sshd_config"))});
    }
    ~SshServer()
    {
        m_process.terminate();
        if (!m_process.waitForFinished(5000))
            m_process.kill();
        m_process.waitForFinished();
    }

    [[nodiscard]] bool waitUntilListening()
    {
        return QTest::qWaitFor(
            [this] {
                QTcpSocket socket;
                socket.connectToHost(QStringLiteral("127.0.0.1"), static_cast<quint16>(m_port));
                return socket.waitForConnected(200);
            },
            patienceMs);
    }
    QString log() const { return QString::fromUtf8(read(QStringLiteral("log"))); }
    qsizetype logins() const { return log().count(QLatin1String("Accepted ")); }
    int port() const { return m_port; }
    // Of the server's folder. The keys are "host", "otherHost", "user" and "stranger", each with its ".pub".
    QString path(const QString& file) const { return m_folder.filePath(file); }

private:
    static QString sshd() { return QStringLiteral("/usr/sbin/sshd"); }

    void makeKey(const QString& file) const
    {
        QProcess::execute(QStringLiteral("ssh-keygen"),
                          {QStringLiteral("-q"), QStringLiteral("-t"), QStringLiteral("ed25519"),
                           QStringLiteral("-N"), QString(), QStringLiteral("-f"), path(file)});
    }
    QByteArray read(const QString& file) const
    {
        QFile opened(path(file));
        return opened.open(QIODevice::ReadOnly) ? opened.readAll() : QByteArray();
    }
    void write(const QString& file, const QByteArray& content) const
    {
        QFile opened(path(file));
        if (opened.open(QIODevice::WriteOnly))
            opened.write(content);
    }

    QTemporaryDir m_folder;
    int m_port;
    QProcess m_process;
};

} // namespace ringmaster
