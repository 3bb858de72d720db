// SPDX-License-Identifier: GPL-3.0-or-later
// The client's side of tests with a real sshd: settings, known hosts, and a user who answers questions.
#pragma once

#include "nodecore/admin/servers/ssh/ssh_shell.h"
#include "tests/support/file_content.h"
#include "tests/support/ssh_server.h"

#include <future>
#include <mutex>

namespace ringmaster {

// Every name leads to the one server, whose key is known.
class SshLaptop {
public:
    // settings: lines of ssh_config, which take precedence.
    explicit SshLaptop(const SshServer& server, const QString& settings = {})
    {
        write(knownHosts(), "[127.0.0.1]:" + QByteArray::number(server.port()) + ' ' +
                                contentOf(server.path(QStringLiteral("host.pub"))));
        QFile::copy(server.path(QStringLiteral("user")), key());
        write(config(), QStringLiteral("%1\nHost *\nHostName 127.0.0.1\nPort %2\nIdentityFile %3\n"
                                       "IdentitiesOnly yes\nIdentityAgent none\nUserKnownHostsFile %4\n"
                                       "GlobalKnownHostsFile none\n")
                            .arg(settings, QString::number(server.port()), key(), knownHosts())
                            .toUtf8());
    }

    QString path(const char* name) const { return m_folder.filePath(QLatin1String(name)); }
    QString config() const { return path("config"); }
    QString knownHosts() const { return path("known_hosts"); }
    QString key() const { return path("key"); }
    static void write(const QString& path, const QByteArray& content)
    {
        if (QFile file(path); file.open(QIODevice::WriteOnly))
            file.write(content);
    }
    [[nodiscard]] bool lockKey(const QString& passphrase) const
    {
        QProcess keygen;
        keygen.start(QStringLiteral("ssh-keygen"), QStringLiteral("-q -p -a 1 -f").split(u' ')
                                                       << key() << QStringLiteral("-N") << passphrase);
        return keygen.waitForFinished() && keygen.exitCode() == 0;
    }

    // The user gives these answers in turn, and then declines. The laptop must outlive the shell.
    std::shared_ptr<ServerShell> shell(const QStringList& answers = {})
    {
        const auto ask = [this, answers](const SshQuestion& question, const std::stop_token&) {
            const std::scoped_lock lock(m_mutex);
            m_questions.append(question);
            return m_questions.size() > answers.size() ? std::nullopt
                                                       : std::optional(answers.at(m_questions.size() - 1));
        };
        const auto tell = [this](const SshNotice& notice) {
            const std::scoped_lock lock(m_mutex);
            m_notices.append(notice);
        };
        return makeSshShell({.configFile = config(), .ask = ask, .tell = tell});
    }
    QList<SshNotice> notices()
    {
        const std::scoped_lock lock(m_mutex);
        return m_notices;
    }
    QList<SshQuestion> questions()
    {
        const std::scoped_lock lock(m_mutex);
        return m_questions;
    }

private:
    QTemporaryDir m_folder;
    std::mutex m_mutex; // guards the rest
    QList<SshQuestion> m_questions;
    QList<SshNotice> m_notices;
};

// The output, or "error: " and the message.
inline QString textOf(const Result<QString>& output)
{
    return output ? *output : QStringLiteral("error: ") + output.error().message;
}

inline QString runOn(ServerShell& shell, const QString& server, const QString& script)
{
    return textOf(shell.run({.server = server, .script = script}));
}

// Runs the script for each entry on a thread of its own, and joins the results.
inline QString runOnAll(ServerShell& shell, const QStringList& servers, const QString& script)
{
    std::vector<std::future<QString>> calls;
    for (const QString& server : servers)
        calls.push_back(std::async(std::launch::async, runOn, std::ref(shell), server, script));
    QString outputs;
    for (std::future<QString>& call : calls)
        outputs += call.get();
    return outputs;
}

// Ends the sshd that serves the connection, and so the connection.
inline QString connectionEndingScript()
{
    return QStringLiteral("kill -s KILL $PPID");
}

} // namespace ringmaster
