// SPDX-License-Identifier: GPL-3.0-or-later
// Servers without ssh: each is a folder that stands for its home, and a loopback address of its own. Scripts
// run in this machine's /bin/sh, and never see its systemd. The destructor ends the nodes.
#pragma once

#include "nodecore/admin/servers/server_shell.h"
#include "tests/support/file_content.h"

#include <QDirIterator>
#include <QProcess>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTemporaryFile>

#include <csignal>
#include <mutex>

namespace ringmaster {

class LocalShell : public ServerShell {
public:
    LocalShell() = default;
    ~LocalShell() override { endNodesIn(m_root.path()); }
    Q_DISABLE_COPY_MOVE(LocalShell)

    // "op@db1" is db1.
    QString homeOf(const QString& server) const
    {
        const QString home = m_root.filePath(server.section(u'@', -1));
        QDir().mkpath(home);
        return home;
    }
    // The last digits of the server's name end its address.
    QString addressOf(const QString& server) const
    {
        return m_network + QString::number(server.section(u'@', -1).mid(2).toInt());
    }

    // Its nodes end, and it answers no more.
    void lose(const QString& server)
    {
        endNodesIn(homeOf(server));
        const std::lock_guard lock(m_mutex);
        m_lost.append(server);
    }
    void regain(const QString& server)
    {
        const std::lock_guard lock(m_mutex);
        m_lost.removeAll(server);
    }
    // Its nodes end, and it answers with an empty disk.
    void wipe(const QString& server) const
    {
        endNodesIn(homeOf(server));
        QDir(homeOf(server)).removeRecursively();
    }
    // Lines of sh that run before each script, for example functions that replace programs.
    void setPrelude(const QString& prelude)
    {
        const std::lock_guard lock(m_mutex);
        m_prelude = prelude;
    }

    Result<QString> run(const ShellCall& call) override
    {
        using namespace Qt::StringLiterals;
        std::unique_lock lock(m_mutex);
        if (call.stop.stop_requested() || m_lost.contains(call.server))
            return failure(ErrorCode::Unavailable, call.server + u" does not answer."_s);
        const QString prelude = m_prelude;
        lock.unlock();
        QTemporaryFile script;
        if (!script.open())
            return failure(ErrorCode::Unavailable, script.errorString());
        QString text = call.script;
        text.replace(u"/run/systemd/system"_s, u"\"$HOME\"/../systemd"_s);
        text.replace(u"/var/lib/systemd/linger/$(id -un)"_s, u"$HOME/../systemd"_s);
        script.write(QString(prelude + u'\n' + text).toUtf8());
        script.flush();
        QProcess shell;
        QProcessEnvironment environment;
        for (const QString& name : {u"PATH"_s, u"ASAN_OPTIONS"_s, u"LSAN_OPTIONS"_s, u"TSAN_OPTIONS"_s})
            environment.insert(name, qEnvironmentVariable(qPrintable(name)));
        environment.insert(u"HOME"_s, homeOf(call.server));
        environment.insert(u"XDG_RUNTIME_DIR"_s, homeOf(call.server));
        environment.insert(u"SSH_CONNECTION"_s, u"- - %1 22"_s.arg(addressOf(call.server)));
        shell.setProcessEnvironment(environment);
        shell.setWorkingDirectory(homeOf(call.server));
        shell.setStandardInputFile(call.inputFile.isEmpty() ? QProcess::nullDevice() : call.inputFile);
        if (!call.outputFile.isEmpty())
            shell.setStandardOutputFile(call.outputFile);
        shell.start(u"/bin/sh"_s, {script.fileName()});
        shell.waitForFinished(-1);
        if (shell.exitCode() != 0)
            return failure(ErrorCode::Conflict,
                           QString::fromUtf8(shell.readAllStandardError()).trimmed().section(u'\n', -1));
        return call.outputFile.isEmpty() ? QString::fromUtf8(shell.readAllStandardOutput()) : QString();
    }

    Result<void> openTunnel(const QString&, const QUrl&, std::stop_token) override { return {}; }
    void closeTunnel(const QUrl&) override {}
    QString jumpHostOf(const QString&, std::stop_token) override { return {}; }

    // All servers then seem to have a lingering systemd, whose systemctl agrees and does nothing.
    void pretendSystemd(bool has)
    {
        const QString mark = m_root.filePath(QStringLiteral("systemd"));
        has ? QDir().mkdir(mark) : QDir().rmdir(mark);
        setPrelude(has ? QStringLiteral("systemctl() { :; }") : QString());
    }

private:
    static void endNodesIn(const QString& folder)
    {
        using namespace Qt::StringLiterals;
        for (QDirIterator files(folder, {u"node.pid"_s}, QDir::Files, QDirIterator::Subdirectories);
             files.hasNext();) {
            const QDir node = files.nextFileInfo().dir();
            QFile::remove(node.filePath(u"run"_s)); // or its keeper would start it again
            const int pid = contentOf(files.filePath()).trimmed().toInt();
            if (pid > 0 && QFile::symLinkTarget(u"/proc/%1/fd/2"_s.arg(pid)) == node.filePath(u"node.log"_s))
                ::kill(pid, SIGKILL);
        }
    }

    QTemporaryDir m_root;
    // The usual ports are free there.
    const QString m_network = QStringLiteral("127.%1.%2.")
                                  .arg(QRandomGenerator::global()->bounded(2, 255))
                                  .arg(QRandomGenerator::global()->bounded(1, 255));
    std::mutex m_mutex; // guards the rest
    QStringList m_lost;
    QString m_prelude;
};

} // namespace ringmaster
