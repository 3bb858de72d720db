// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/ssh/ssh_folder.h"

#include "nodecore/admin/servers/ssh/askpass_pipes.h"
#include "nodecore/admin/servers/ssh/shell_words.h"

#include <QDir>
#include <QRegularExpression>
#include <QStandardPaths>

#include <unistd.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// ssh starts another ssh for a jump host, and passes none of its options on. That ssh is looked up in PATH,
// where this script comes first. It may use a master connection of the user, but must not become one: other
// connections would depend on it, and it would outlive this process.
QString jumpHostScript(const QString& ssh)
{
    return uR"(#!/bin/sh
PATH=${PATH#*:}
export RINGMASTER_ASKING=jump
exec %1 -oControlMaster=no -oControlPersist=no -oPermitLocalCommand=no -oLogLevel=INFO \
    ${RINGMASTER_LOG_OPTION:+"$RINGMASTER_LOG_OPTION"} "$@"
)"_s.arg(shellQuoted(ssh));
}

// The path of a socket has at most 107 bytes, of which ssh needs 17 for a suffix. ssh expands '%' and '$' in
// it, and PATH cannot hold a ':'.
bool suitsSshSockets(const QString& parent)
{
    static const QRegularExpression pattern(QRegularExpression::anchoredPattern(u"/[A-Za-z0-9_./-]{1,55}"_s));
    return pattern.match(parent).hasMatch();
}

bool writeSshScript(const QString& path, const QString& text)
{
    QFile file(path);
    const QByteArray bytes = text.toUtf8();
    // access() fails on a file system that is mounted with noexec.
    return file.open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner) &&
           file.write(bytes) == bytes.size() && file.flush() &&
           ::access(QFile::encodeName(path).constData(), X_OK) == 0;
}

} // namespace

Result<std::unique_ptr<ChildProcess>> runAfterThisProcess(const QString& script, const QString& argument)
{
    return ChildProcess::start(
        {.program = u"/bin/sh"_s, .words = {u"sh"_s, u"-c"_s, u"read -r _; "_s + script, u"sh"_s, argument}});
}

SshFolder::SshFolder(QString ssh, const QString& parent)
    : m_ssh(std::move(ssh))
    , m_folder(parent + u"/ringmaster-ssh-XXXXXX"_s)
{}

Result<std::unique_ptr<SshFolder>> SshFolder::make()
{
    const QString ssh = QStandardPaths::findExecutable(u"ssh"_s);
    if (ssh.isEmpty())
        return failure(ErrorCode::Unavailable,
                       u"The program ssh is not in PATH. Install the OpenSSH client on this machine."_s);
    for (const QString& parent : {qEnvironmentVariable("XDG_RUNTIME_DIR"), QDir::tempPath(), u"/tmp"_s,
                                  QDir::homePath() + u"/.cache"_s}) {
        if (!suitsSshSockets(parent))
            continue;
        std::unique_ptr<SshFolder> folder(new SshFolder(ssh, parent));
        if (!folder->m_folder.isValid() || !folder->writeScripts())
            continue;
        auto remover = runAfterThisProcess(u"rm -rf -- \"$1\""_s, folder->m_folder.path());
        if (!remover)
            return std::unexpected(remover.error());
        folder->m_remover = std::move(*remover);
        return folder;
    }
    return failure(
        ErrorCode::Unavailable,
        u"ssh needs a temporary folder on this machine. Set TMPDIR to a short path without spaces, on "
        "a file system that has free space and allows programs."_s);
}

bool SshFolder::writeScripts() const
{
    return writeSshScript(m_folder.filePath(u"askpass"_s), AskpassPipes::script()) &&
           writeSshScript(m_folder.filePath(u"ssh"_s), jumpHostScript(m_ssh));
}

QString SshFolder::newPath()
{
    return m_folder.filePath(QString::number(++m_paths));
}

ChildCommand SshFolder::command(const QStringList& arguments) const
{
    ChildCommand command{.program = m_ssh, .words = QStringList(u"ssh"_s) + arguments};
    command.environment.insert(u"LC_ALL"_s, u"C.UTF-8"_s); // sshProblem() reads the messages
    return command;
}

ChildCommand SshFolder::loginCommand(const QStringList& arguments, const QString& pipes,
                                     const QString& logOption) const
{
    ChildCommand login = command(arguments);
    QProcessEnvironment& values = login.environment;
    values.insert(u"PATH"_s, m_folder.path() + u':' + values.value(u"PATH"_s, u"/usr/bin:/bin"_s));
    values.insert(u"SSH_ASKPASS"_s, m_folder.filePath(u"askpass"_s));
    values.insert(u"SSH_ASKPASS_REQUIRE"_s, u"force"_s);
    if (values.value(u"DISPLAY"_s).isEmpty())
        values.insert(u"DISPLAY"_s,
                      u"none"_s); // before OpenSSH 8.4, only this makes ssh ask through a program
    values.remove(u"SSH_ASKPASS_PROMPT"_s);
    values.insert(u"RINGMASTER_LOG_OPTION"_s, logOption);
    values.insert(u"RINGMASTER_ASKPASS_PIPES"_s, pipes);
    values.insert(u"RINGMASTER_ASKING"_s, u"server"_s);
    return login;
}

} // namespace ringmaster
