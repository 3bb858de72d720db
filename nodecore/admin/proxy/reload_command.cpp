// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/proxy/reload_command.h"

#include "nodecore/io/os/callers_environment.h"

#include <csignal>
#include <unistd.h>

namespace ringmaster::proxy {

using namespace Qt::StringLiterals;

ReloadCommand::ReloadCommand(const QString& command, std::chrono::milliseconds timeout, Done done)
    : m_done(std::move(done))
{
    QProcessEnvironment environment = callersEnvironment();
    environment.remove(u"RINGCTL_TOKEN"_s);
    environment.remove(u"RINGCTL_PASSWORD"_s);
    m_process.setProcessEnvironment(environment);
    m_process.setProgram(u"/bin/sh"_s);
    m_process.setArguments({u"-c"_s, command});
    m_process.setStandardInputFile(QProcess::nullDevice());
    m_process.setProcessChannelMode(QProcess::ForwardedChannels);
    m_process.setChildProcessModifier([] {
        ::setsid(); // so that killGroup() also reaches the shell's children
        ::dup2(STDERR_FILENO, STDOUT_FILENO);
    });

    QObject::connect(&m_process, &QProcess::finished, &m_timeout, [this] {
        m_timeout.stop();
        m_done(outcome());
    });
    QObject::connect(&m_process, &QProcess::errorOccurred, &m_timeout, [this](QProcess::ProcessError error) {
        if (error != QProcess::FailedToStart)
            return;
        m_timeout.stop();
        m_done(failure(ErrorCode::Unavailable,
                       u"The command cannot be started: %1."_s.arg(m_process.errorString())));
    });
    m_timeout.setSingleShot(true);
    m_timeout.setInterval(timeout);
    m_timeout.callOnTimeout([this] {
        m_hasTimedOut = true;
        killGroup();
    });
}

ReloadCommand::~ReloadCommand()
{
    m_process.disconnect();
    killGroup();
    m_process.waitForFinished(1000);
}

void ReloadCommand::run()
{
    m_hasTimedOut = false;
    m_timeout.start();
    m_process.start();
}

void ReloadCommand::killGroup()
{
    if (const auto leader = static_cast<pid_t>(m_process.processId()); leader > 0) {
        ::kill(-leader, SIGKILL);
        m_process.kill(); // it may not have its own group yet
    }
}

Result<void> ReloadCommand::outcome() const
{
    if (m_hasTimedOut)
        return failure(
            ErrorCode::DeadlinePassed,
            u"The command did not end within %1 s, and was killed."_s.arg(m_timeout.interval() / 1000.0));
    if (m_process.exitStatus() != QProcess::NormalExit)
        return failure(ErrorCode::Unavailable, u"The command was ended by a signal."_s);
    if (m_process.exitCode() != 0)
        return failure(ErrorCode::Unavailable,
                       u"The command failed with the exit code %1."_s.arg(m_process.exitCode()));
    return {};
}

} // namespace ringmaster::proxy
