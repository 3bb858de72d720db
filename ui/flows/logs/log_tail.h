// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the end of a log file and follows it. Reads at most maxRead bytes at a time and skips everything
// before, so the cost does not depend on the size of the log. Starts again if the file is truncated or
// replaced.
#pragma once

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace ringmaster {

class LogTail {
public:
    static constexpr qint64 maxRead = 256 * 1024;

    explicit LogTail(QString path = {})
        : m_path(std::move(path))
    {}

    const QString& path() const { return m_path; }
    // Returns the complete lines that were added since the last call, safe to display. An incomplete line is
    // returned later.
    QStringList takeNew();
    // True if the last takeNew() started again, so that the lines shown before are no longer in the file.
    bool restarted() const { return m_restarted; }

private:
    QString m_path;
    qint64 m_offset = 0;
    QByteArray m_partial;
    bool m_restarted = false;
};

} // namespace ringmaster
