// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/ssh/ssh.h"

#include "nodecore/admin/servers/ssh/shell_words.h"

#include <QRegularExpression>

#include <condition_variable>
#include <mutex>

namespace ringmaster {

using namespace Qt::StringLiterals;

Result<void> checkServer(const QString& server)
{
    static const QRegularExpression pattern(QRegularExpression::anchoredPattern(
        u"(ssh://)?([A-Za-z0-9_][A-Za-z0-9_.+-]*@)?([A-Za-z0-9_:][A-Za-z0-9_.:%-]*|\\[[A-Fa-f0-9:.%a-z]+\\](:[0-9]+)?)"_s));
    if (server.size() <= 255 && pattern.match(server).hasMatch())
        return {};
    return failure(
        ErrorCode::Malformed,
        u"\"%1\" is not a server. Name it as for ssh: host, user@host, or an alias in ~/.ssh/config."_s.arg(
            server.left(255)));
}

namespace {

// Debian's ssh prints the command that removes the old key. Any ssh names the file, and the key's host.
QString removalOfOldKey(const QString& errors, const QString& server)
{
    const auto said = [&errors](const QString& pattern) {
        return QRegularExpression(pattern, QRegularExpression::MultilineOption)
            .match(errors)
            .captured(1)
            .trimmed();
    };
    if (QString command = said(u"^\\s*(ssh-keygen -f .* -R .*)$"_s); !command.isEmpty())
        return command;
    const QString file = said(u"^Offending \\S+ key in (.*):\\d+"_s);
    const QString host = said(u"ost key for (\\S+) has changed"_s);
    return shellCommand(QStringList{u"ssh-keygen"_s} +
                        (file.isEmpty() ? QStringList() : QStringList{u"-f"_s, file}) +
                        QStringList{u"-R"_s, host.isEmpty() ? server : host});
}

Error changedHostKey(const QString& server, const QString& errors)
{
    static const QRegularExpression pattern(u"remote host is\\s+(SHA256:[A-Za-z0-9+/]+)"_s);
    const QString fingerprint = pattern.match(errors).captured(1);
    return {
        ErrorCode::Foreign,
        u"The host key of %1 has changed, so ssh did not log in. Either the server was installed anew, or "
        "somebody intercepts the connection. Ask its administrator, or its console, whether %2 is right. "
        "Only then remove the old key (%3), and accept the new one with \"ssh %1\"."_s.arg(
            server, fingerprint.isEmpty() ? u"the new key"_s : u"the fingerprint "_s + fingerprint,
            removalOfOldKey(errors, server))};
}

struct KnownProblem {
    const char* sign; // in what ssh writes
    QString words;    // %1: the server
};

const QList<KnownProblem>& knownProblems()
{
    static const QList<KnownProblem> problems{
        {"host key verification failed", u"ssh does not know the host key of %1 or of its jump host, so it "
                                         u"did not log in. In a terminal, run "
                                         "\"ssh %1\" once, compare the fingerprint with the one that the "
                                         "server's administrator gives you, and "
                                         "answer yes. Then try again."_s},
        {"permission denied (",
         u"%1 refused the login. Check the account's name, as in user@host, and its password. To log in with "
         u"a "
         "key, copy it with \"ssh-copy-id %1\", or set IdentityFile for the server in ~/.ssh/config."_s},
        {"administratively prohibited",
         u"The jump host of %1 forwards no connections. Set \"AllowTcpForwarding yes\" in its sshd_config."_s},
        {"name or service not known",
         u"There is no server named %1. Correct the name, or add it to ~/.ssh/config."_s},
        {"too many authentication failures",
         u"%1 refused the login after too many keys. Set IdentityFile and \"IdentitiesOnly yes\" for %1 in "
         "~/.ssh/config."_s},
        {"could not resolve hostname",
         u"There is no server named %1. Correct the name, or add it to ~/.ssh/config."_s},
        {"connection refused",
         u"%1 accepts no ssh connections on this port. Start its ssh server, or set its Port in ~/.ssh/config."_s},
        {"timed out",
         u"%1 does not answer. Check that it runs, and that no firewall is between you and it."_s},
        {"no route to host",
         u"%1 does not answer. Check that it runs, and the network or the ProxyJump in ~/.ssh/config."_s},
        {"network is unreachable",
         u"%1 does not answer. Check that it runs, and the network or the ProxyJump in ~/.ssh/config."_s},
    };
    return problems;
}

} // namespace

Error sshProblem(const QString& server, const QString& errors)
{
    if (errors.contains("HOST IDENTIFICATION HAS CHANGED"_L1))
        return changedHostKey(server, errors);
    // The ssh of a jump host has failed first. ssh knows no address for a connection through it.
    if (errors.contains("closed by UNKNOWN port"_L1) && !errors.contains("open failed"_L1)) {
        for (const QString& line : errors.split(u'\n')) {
            if (line.startsWith("ssh: "_L1) || line.contains("Permission denied ("_L1))
                return {
                    ErrorCode::Unavailable,
                    u"The jump host of %1 cannot be used. Check its name, account and key in ~/.ssh/config. "
                    "ssh says: %2"_s.arg(server, lastLineOfSsh(line))};
        }
    }
    for (const KnownProblem& problem : knownProblems()) {
        if (errors.contains(QLatin1String(problem.sign), Qt::CaseInsensitive))
            return {ErrorCode::Unavailable, QString(problem.words).replace("%1"_L1, server)};
    }
    return {ErrorCode::Unavailable,
            u"ssh could not connect to %1. It says: %2"_s.arg(server, lastLineOfSsh(errors))};
}

bool isRefusalBySsh(const QString& errors)
{
    return errors.contains("Permission denied ("_L1) ||
           errors.contains("Too many authentication failures"_L1);
}

Error sshStopped(const QString& server)
{
    return {ErrorCode::Unavailable, u"The work on %1 was interrupted."_s.arg(server)};
}

Error sshTimedOut(const QString& server)
{
    return {ErrorCode::DeadlinePassed,
            u"%1 has not answered in time. It may still do what it was asked to; check again."_s.arg(server)};
}

QString lastLineOfSsh(const QString& text)
{
    return text.trimmed().section(u'\n', -1).trimmed().left(400);
}

bool pauseUnlessStopped(std::chrono::milliseconds time, const std::stop_token& stop)
{
    std::mutex mutex;
    std::unique_lock lock(mutex);
    std::condition_variable_any().wait_for(lock, stop, time, [] { return false; });
    return !stop.stop_requested();
}

} // namespace ringmaster
