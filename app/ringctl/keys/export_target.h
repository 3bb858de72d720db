// SPDX-License-Identifier: GPL-3.0-or-later
// The destination of an export. A regular file is replaced when the export is complete and keeps its old
// content until then. A pipe, a device or an open descriptor ("/dev/stdout", "/dev/fd/3") is written
// directly. "-" is the standard output.
#pragma once

#include "nodecore/io/files/durable_file.h"

#include <QFile>

#include <memory>

namespace ringmaster::ctl {

class ExportTarget {
public:
    explicit ExportTarget(QString path);

    bool isStandardOutput() const { return !m_replacement && !m_stream; }
    // These functions fail with Unavailable; the message names the target and the reason.
    [[nodiscard]] Result<void> open();
    [[nodiscard]] Result<void> write(const QByteArray& bytes);
    // Flushes the output and replaces the file.
    [[nodiscard]] Result<void> finish();
    // The state of the target after a failed export, for messages: "the file is unchanged".
    QString stateAfterFailure() const;

private:
    Result<void> judge(bool done) const;

    QString m_path;
    // At most one is set; none for the standard output.
    std::unique_ptr<FileReplacement> m_replacement;
    std::unique_ptr<QFile> m_stream;
    int m_descriptor = -1; // open descriptor for m_stream, or -1 to open m_path
};

} // namespace ringmaster::ctl
