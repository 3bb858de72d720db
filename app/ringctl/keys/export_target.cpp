// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/export_target.h"

#include "app/ringctl/parts/standard_output.h"
#include "nodecore/io/os/process_table.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <fcntl.h>
#include <unistd.h>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

ExportTarget::ExportTarget(QString path)
    : m_path(std::move(path))
{
    if (m_path == "-"_L1)
        return;
    const auto descriptor = descriptorAt(m_path);
    const bool isOwn = descriptor && descriptor->process == QCoreApplication::applicationPid();
    if (isOwn && descriptor->number == STDOUT_FILENO)
        return;
    const QFileInfo there(m_path);
    if (descriptor || (there.exists() && !there.isFile())) { // for a folder, open() will fail
        m_stream = std::make_unique<QFile>(m_path);
        m_descriptor = isOwn ? descriptor->number : -1;
    } else {
        m_replacement = std::make_unique<FileReplacement>(m_path);
    }
}

Result<void> ExportTarget::open()
{
    if (isStandardOutput())
        return {};
    if (m_replacement)
        return judge(m_replacement->open());
    if (m_descriptor >= 0)
        return judge(m_stream->open(m_descriptor, QIODevice::WriteOnly | QIODevice::Unbuffered));
    // Append does not truncate: that would fail on a pipe and destroy another process's file.
    // Qt's own Append seeks, and complains of a pipe.
    const int descriptor = ::open(QFile::encodeName(m_path), O_WRONLY | O_APPEND | O_CLOEXEC);
    if (descriptor < 0)
        return failure(ErrorCode::Unavailable,
                       u"Cannot write to %1: %2."_s.arg(m_path, qt_error_string(errno)));
    return judge(
        m_stream->open(descriptor, QIODevice::WriteOnly | QIODevice::Unbuffered, QFile::AutoCloseHandle));
}

Result<void> ExportTarget::write(const QByteArray& bytes)
{
    if (m_replacement)
        return judge(m_replacement->write(bytes));
    if (m_stream)
        return judge(m_stream->write(bytes) == bytes.size());
    writeOutput(bytes);
    return judge(!outputFailed());
}

Result<void> ExportTarget::finish()
{
    return judge(m_replacement ? m_replacement->commit() : m_stream ? true : flushOutput());
}

QString ExportTarget::stateAfterFailure() const
{
    return m_replacement ? u"the file is unchanged"_s : u"the output is incomplete"_s;
}

Result<void> ExportTarget::judge(bool done) const
{
    if (done)
        return {};
    return failure(ErrorCode::Unavailable,
                   isStandardOutput()
                       ? u"Cannot write to the standard output: %1."_s.arg(outputProblem())
                       : u"Cannot write to %1: %2."_s.arg(m_path, m_replacement ? m_replacement->errorString()
                                                                                : m_stream->errorString()));
}

} // namespace ringmaster::ctl
