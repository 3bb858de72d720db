// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/servers/ssh/ssh_session.h"

#include "nodecore/admin/servers/ssh/shell_words.h"
#include "nodecore/admin/servers/ssh/ssh.h"
#include "nodecore/admin/servers/ssh/ssh_master.h"

#include <QFile>
#include <QUuid>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype longestScriptOutput = qsizetype{4} * 1024 * 1024;
constexpr qsizetype keptSessionText = qsizetype{16} * 1024;
constexpr qint64 sessionChunkBytes = qint64{128} * 1024;
constexpr int exitCodeOfSsh = 255;

// The shell's `read` takes single bytes, so it leaves the rest of the input to the script.
QString sessionCommandLine(const QByteArray& mark)
{
    return uR"(exec /bin/sh -c 'echo %1 >&2; echo %1; IFS= read -r line && eval "$line"')"_s.arg(
        QString::fromLatin1(mark));
}

// The script runs in a subshell, so that its exit code can be kept apart from that of ssh.
QByteArray scriptAsLine(const QString& script)
{
    const QString word = shellQuoted(u"unset line n; "_s + script).replace(u'\n', uR"('"$n"')"_s);
    return R"(n=$(printf '\n.'); n=${n%.}; (eval )" + word.toUtf8() +
           "); code=$?; exit $((code == 255 ? 254 : code))\n";
}

class SshSession {
public:
    explicit SshSession(const ShellCall& call)
        : m_call(call)
        , m_input(call.inputFile)
        , m_output(call.outputFile)
        , m_deadline(call.timeout)
    {}

    SshSessionEnd run(const SshMaster& master)
    {
        Result<QString> output = openFiles().and_then([&] { return converse(master); });
        if (!output && m_output.isOpen() && !m_output.isSequential())
            m_output.remove();
        if (m_isSent)
            return {std::move(output), SshSessionEnd::Reach::Sent};
        return {std::move(output),
                isRefused() ? SshSessionEnd::Reach::Refused : SshSessionEnd::Reach::NotSent};
    }

private:
    static std::unexpected<Error> fileFailure(const QString& verb, const QFile& file)
    {
        return failure(ErrorCode::Unavailable,
                       u"Cannot %1 %2 on this machine: %3."_s.arg(verb, file.fileName(), file.errorString()));
    }

    Result<void> openFiles()
    {
        if (!m_call.inputFile.isEmpty() && !m_input.open(QIODevice::ReadOnly))
            return fileFailure(u"read"_s, m_input);
        if (!m_call.outputFile.isEmpty() && !m_output.open(QIODevice::WriteOnly | QIODevice::Unbuffered,
                                                           QFile::ReadOwner | QFile::WriteOwner))
            return fileFailure(u"write"_s, m_output);
        return {};
    }

    Result<QString> converse(const SshMaster& master)
    {
        const auto started = ChildProcess::start(master.sessionCommand(sessionCommandLine(m_mark)));
        if (!started)
            return std::unexpected(started.error());
        ChildProcess& ssh = **started;
        while (!ssh.isFinished()) {
            if (m_call.stop.stop_requested())
                return std::unexpected(sshStopped(m_call.server));
            if (m_deadline.hasExpired())
                return std::unexpected(sshTimedOut(m_call.server));
            ssh.exchange(m_streams, std::chrono::milliseconds(50));
            m_streams.errors = m_streams.errors.right(keptSessionText);
            if (!m_isSent && !takeMark())
                continue;
            if (const auto moved = takeOutput().and_then([&] { return feedInput(ssh); }); !moved)
                return std::unexpected(moved.error());
        }
        return resultOf(ssh.exitCode().value_or(exitCodeOfSsh));
    }

    bool takeMark()
    {
        const qsizetype at = m_streams.output.indexOf(m_mark + '\n');
        if (at < 0) {
            m_streams.output = m_streams.output.right(keptSessionText);
            return false;
        }
        m_streams.output.remove(0, at + m_mark.size() + 1);
        m_streams.input = scriptAsLine(m_call.script);
        m_isSent = true;
        return true;
    }

    Result<void> takeOutput()
    {
        if (m_output.isOpen() && !m_streams.output.isEmpty()) {
            if (m_output.write(m_streams.output) != m_streams.output.size())
                return fileFailure(u"write"_s, m_output);
            m_streams.output.clear();
            m_deadline.setRemainingTime(m_call.timeout);
        }
        if (m_streams.output.size() > longestScriptOutput)
            return failure(ErrorCode::TooLarge,
                           u"%1 has answered with more than 4 MiB."_s.arg(m_call.server));
        return {};
    }

    Result<void> feedInput(ChildProcess& ssh)
    {
        if (!m_streams.input.isEmpty() || !ssh.acceptsInput())
            return {};
        if (m_input.isOpen()) {
            m_streams.input = m_input.read(sessionChunkBytes);
            if (m_input.error() != QFile::NoError)
                return fileFailure(u"read"_s, m_input);
            m_deadline.setRemainingTime(m_call.timeout);
        }
        if (m_streams.input.isEmpty())
            ssh.closeInput();
        return {};
    }

    bool isRefused() const { return m_streams.errors.contains("Session open refused by peer"); }

    Result<QString> resultOf(int exitCode) const
    {
        const QString& server = m_call.server;
        if (isRefused() && !m_isSent)
            return failure(
                ErrorCode::Unavailable,
                u"%1 allows no further ssh session. Raise MaxSessions in its sshd_config."_s.arg(server));
        if (exitCode == exitCodeOfSsh)
            return failure(ErrorCode::Unavailable, u"The ssh connection to %1 was lost."_s.arg(server));
        if (!m_isSent)
            return failure(
                ErrorCode::Unavailable,
                u"The account on %1 runs no commands; it needs a shell. The server says: %2"_s.arg(
                    server, lastLineOfSsh(QString::fromUtf8(m_streams.errors + m_streams.output))));
        if (exitCode == 0)
            return QString::fromUtf8(m_streams.output);
        const QString reason =
            lastLineOfSsh(QString::fromUtf8(m_streams.errors).section(QString::fromLatin1(m_mark), -1));
        return failure(ErrorCode::Conflict,
                       reason.isEmpty() ? u"a command has ended with code %1"_s.arg(exitCode) : reason);
    }

    const ShellCall& m_call;
    const QByteArray m_mark = "ringmaster-" + QUuid::createUuid().toByteArray(QUuid::Id128);
    QFile m_input;
    QFile m_output;
    QDeadlineTimer m_deadline;
    ChildStreams m_streams;
    bool m_isSent = false;
};

} // namespace

SshSessionEnd runSshSession(const SshMaster& master, const ShellCall& call)
{
    return SshSession(call).run(master);
}

} // namespace ringmaster
