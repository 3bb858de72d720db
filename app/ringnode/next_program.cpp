// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/next_program.h"

#include "nodecore/base/build.h"
#include "nodecore/engine/wire/hello.h"
#include "nodecore/io/os/callers_environment.h"
#include "nodecore/io/os/exec_strings.h"
#include "nodecore/io/os/this_process.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTimer>

#include <cerrno>
#include <unistd.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds checkTimeout{5};
constexpr qint64 maxCheckOutput = 1024;

// Returns why the ended process is no ringnode to continue with; empty if it is one.
QString problemOfCheck(QProcess& process, quint16 protocolInUse)
{
    static const QRegularExpression protocols(u"\npeer protocols \\d+ to (\\d+)\n"_s);
    if (process.error() == QProcess::FailedToStart)
        return u"cannot be run (%1)."_s.arg(process.errorString());
    if (process.exitStatus() != QProcess::NormalExit)
        return u"crashes or does not answer."_s;
    const QString output = QString::fromUtf8(process.read(maxCheckOutput));
    if (process.exitCode() != 0)
        return u"ends with code %1: %2"_s.arg(process.exitCode()).arg(output.section(u'\n', 0, 0));
    if (!output.startsWith("ringnode "_L1) && !output.contains("\nringnode "_L1))
        return u"is not ringnode."_s;
    const int newest = protocols.match(output).captured(1).toInt();
    if (newest < protocolInUse)
        return u"speaks peer protocols up to %1, but the cluster uses %2."_s.arg(newest).arg(protocolInUse);
    return {};
}

} // namespace

NextProgram::NextProgram(QStringList arguments)
    : m_path(QDir::current().absoluteFilePath(
          qEnvironmentVariable("RINGMASTER_STARTED_AS", startedProgramPath())))
    , m_arguments(std::move(arguments))
{}

QString NextProgram::checkAnswer(quint16 newestProtocol)
{
    // Earlier releases read the first word and the second line before they restart into this program.
    return u"ringnode %1 (build %2)\npeer protocols %3 to %4\n"_s.arg(releaseVersion(), buildName())
        .arg(oldestProtocolVersion)
        .arg(newestProtocol);
}

void NextProgram::check(quint16 protocolInUse, QObject* context, std::function<void(Result<void>)> done) const
{
    auto* process = new Subprocess(context);
    const auto ended = [process, protocolInUse, done = std::move(done)] {
        process->deleteLater();
        const QString problem = problemOfCheck(*process, protocolInUse);
        if (problem.isEmpty())
            return done({});
        done(failure(ErrorCode::Conflict,
                     u"The node keeps running, because %1 %2"_s.arg(process->program(), problem)));
    };
    QObject::connect(process, &QProcess::finished, context, ended);
    QObject::connect(process, &QProcess::errorOccurred, context, [ended](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            ended();
    });
    QTimer::singleShot(checkTimeout, process, &QProcess::kill);
    process->setProcessChannelMode(QProcess::MergedChannels);
    // A ringnode that does not know --check answers --version, and starts no node either.
    process->start(m_path, m_arguments + QStringList{u"--check"_s, u"--version"_s}, QIODevice::ReadOnly);
}

Error NextProgram::execute() const
{
    const ExecStrings words(QStringList(m_path) + m_arguments);
    const ExecStrings environment(callersVariables());
    // Otherwise a descriptor that a library has left open would leak with every restart.
    closeDescriptorsOnExec();
    ::execve(*words.pointers(), words.pointers(), environment.pointers());
    return {ErrorCode::Unavailable, u"cannot run %1: %2. The data is kept; start the node again"_s.arg(
                                        m_path, qt_error_string(errno))};
}

} // namespace ringmaster
