// SPDX-License-Identifier: GPL-3.0-or-later
// The file of a node's history, "health-history" in its data folder; see
// resources/manual/internals/formats.md.
//
// Changes are appended, and the file is replaced whole when it has grown or a write has failed. A thread of
// its own writes, so no call waits for the disk, except load() and the destructor.
#pragma once

#include "nodecore/base/env/log.h"
#include "nodecore/base/result.h"
#include "nodecore/io/eventloop/system_worker.h"
#include "nodecore/server/health/history/week.h"

#include <memory>

namespace ringmaster {

class HistoryFile {
public:
    // The file is replaced when so many bytes were appended.
    static constexpr qsizetype mostAppendedBytes = qsizetype{256} * 1024;

    // week and log must outlive the file.
    HistoryFile(const QString& dataFolder, Week& week, Log& log);
    // Writes what is still missing.
    ~HistoryFile();
    Q_DISABLE_COPY_MOVE(HistoryFile)

    // Adds the content of the file to the week. Damaged lines are left out.
    void load();
    // Stores changes that the week has taken. After a failure, the next call stores the whole week.
    void append(const QList<Episode>& episodes, const std::optional<FigureSpan>& span = {});

private:
    void writeNext();
    void finishWrite(const Result<void>& written);

    QString m_path;
    Week& m_week;
    Log& m_log;
    QByteArray m_unwritten;
    qsizetype m_appendedBytes = 0;
    bool m_needsReplacing = true; // the last run may have left half a line
    bool m_isWriting = false;
    bool m_hasFailed = false;
    std::unique_ptr<SystemWorker> m_worker;
};

} // namespace ringmaster
