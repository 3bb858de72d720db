// SPDX-License-Identifier: GPL-3.0-or-later
// Where an export goes. All functions fail with Unavailable, and name the target and the reason.
#pragma once

#include "nodecore/io/files/durable_file.h"

namespace ringmaster {

class ExportTarget {
public:
    virtual ~ExportTarget() = default;

    [[nodiscard]] virtual Result<void> open() = 0;
    [[nodiscard]] virtual Result<void> write(const QByteArray& bytes) = 0;
    [[nodiscard]] virtual Result<void> finish() = 0;
    // True if nobody sees anything before finish().
    virtual bool isAtomic() const = 0;
    // True if finish() would replace something.
    virtual bool exists() const { return false; }
};

// A regular file, which keeps its old content until the export is complete.
class ExportFile : public ExportTarget {
public:
    explicit ExportFile(const QString& path)
        : m_path(path)
        , m_file(path, Readers::OwnerOnly)
    {}

    Result<void> open() override { return checked(m_file.open()); }
    Result<void> write(const QByteArray& bytes) override { return checked(m_file.write(bytes)); }
    Result<void> finish() override { return checked(m_file.commit()); }
    bool isAtomic() const override { return true; }
    bool exists() const override { return QFile::exists(m_path); }

private:
    Result<void> checked(bool isDone) const
    {
        if (isDone)
            return {};
        return failure(ErrorCode::Unavailable,
                       QStringLiteral("Cannot write to %1: %2.").arg(m_path, m_file.errorString()));
    }

    QString m_path;
    FileReplacement m_file;
};

} // namespace ringmaster
