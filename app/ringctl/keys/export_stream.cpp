// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/export_stream.h"

#include "app/common/existing_file.h"
#include "app/ringctl/parts/standard_output.h"
#include "nodecore/io/os/process_table.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <fcntl.h>
#include <unistd.h>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// Returns -1 unless the path names an open descriptor of this process.
int ownDescriptorAt(const QString& path)
{
    const auto descriptor = descriptorAt(path);
    return descriptor && descriptor->process == QCoreApplication::applicationPid() ? descriptor->number : -1;
}

class OutputTarget : public ExportTarget {
public:
    Result<void> open() override { return {}; }
    Result<void> write(const QByteArray& bytes) override
    {
        writeOutput(bytes);
        return checked(!outputFailed());
    }
    Result<void> finish() override { return checked(flushOutput()); }
    bool isAtomic() const override { return false; }

private:
    static Result<void> checked(bool isDone)
    {
        if (isDone)
            return {};
        return failure(ErrorCode::Unavailable,
                       u"Cannot write to the standard output: %1."_s.arg(outputProblem()));
    }
};

class StreamTarget : public ExportTarget {
public:
    explicit StreamTarget(const QString& path)
        : m_stream(path)
        , m_path(path)
    {}

    Result<void> open() override
    {
        constexpr auto mode = QIODevice::WriteOnly | QIODevice::Unbuffered;
        if (const int own = ownDescriptorAt(m_path); own >= 0)
            return checked(m_stream.open(own, mode));
        // Append does not truncate: that would fail on a pipe and destroy another process's file.
        // Qt's own Append seeks, and complains of a pipe.
        const int descriptor = ::open(QFile::encodeName(m_path), O_WRONLY | O_APPEND | O_CLOEXEC);
        if (descriptor < 0)
            return refusal(qt_error_string(errno));
        return checked(m_stream.open(descriptor, mode, QFile::AutoCloseHandle));
    }
    Result<void> write(const QByteArray& bytes) override
    {
        return checked(m_stream.write(bytes) == bytes.size());
    }
    Result<void> finish() override { return {}; }
    bool isAtomic() const override { return false; }

private:
    Result<void> refusal(const QString& why) const
    {
        return failure(ErrorCode::Unavailable, u"Cannot write to %1: %2."_s.arg(m_path, why));
    }
    Result<void> checked(bool isDone) const
    {
        return isDone ? Result<void>() : refusal(m_stream.errorString());
    }

    QFile m_stream;
    QString m_path;
};

} // namespace

bool namesStandardOutput(const QString& path)
{
    return path == "-"_L1 || ownDescriptorAt(path) == STDOUT_FILENO;
}

std::unique_ptr<ExportTarget> exportTargetAt(const QString& path)
{
    if (namesStandardOutput(path))
        return std::make_unique<OutputTarget>();
    const QFileInfo there(path);
    if (descriptorAt(path) || (there.exists() && !there.isFile())) // for a folder, open() will fail
        return std::make_unique<StreamTarget>(path);
    return std::make_unique<ExportFile>(path);
}

QCommandLineOption overwriteOption()
{
    return {u"overwrite"_s, u"Replace FILE if it exists."_s};
}

Result<void> mayWriteTo(const QString& path, const Invocation& in)
{
    if (in.isSet(u"overwrite"_s) || path == "-"_L1 || descriptorAt(path))
        return {};
    return cli::checkNothingIsReplaced(path);
}

} // namespace ringmaster::ctl
