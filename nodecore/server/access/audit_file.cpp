// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/access/audit_file.h"

#include <QFile>
#include <QScopeGuard>

#include <cerrno>
#include <fcntl.h>
#include <unistd.h>

namespace ringmaster {

namespace {

// Removes from `lines` what was written. Returns errno, or 0.
int appendAndSync(const QString& path, QByteArray& lines)
{
    // Without O_NONBLOCK a named pipe that nobody reads would keep the node from ending.
    const int file = ::open(QFile::encodeName(path).constData(),
                            O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC | O_NONBLOCK, 0600);
    if (file < 0)
        return errno;
    const auto closer = qScopeGuard([file] { ::close(file); });
    while (!lines.isEmpty()) {
        const ssize_t written = ::write(file, lines.constData(), static_cast<size_t>(lines.size()));
        if (written < 0 && errno != EINTR)
            return errno;
        lines.remove(0, std::max<ssize_t>(written, 0));
    }
    return ::fdatasync(file) == 0 || errno == EINVAL ? 0 : errno; // EINVAL: a pipe or a terminal
}

} // namespace

Result<void> AuditFile::probe(const QString& path)
{
    QByteArray nothing;
    if (const int error = appendAndSync(path, nothing))
        return failure(ErrorCode::Malformed,
                       QStringLiteral("Cannot append to the audit log %1: %2. Choose another file with "
                                      "--audit-log.")
                           .arg(path, qt_error_string(error)));
    return {};
}

AuditFile::AuditFile(QString path, std::function<void(const QString&)> warn)
    : m_path(std::move(path))
    , m_warn(std::move(warn))
    , m_thread([this] { run(); })
{}

AuditFile::~AuditFile()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isEnding = true;
    }
    m_wake.notify_one();
    m_thread.join();
}

bool AuditFile::append(const QByteArray& lines, qsizetype mostWaiting)
{
    {
        const std::lock_guard lock(m_mutex);
        if (m_waiting.size() + m_beingWritten >= mostWaiting)
            return false;
        m_waiting += lines;
    }
    m_wake.notify_one();
    return true;
}

void AuditFile::run()
{
    constexpr std::chrono::milliseconds betweenGroups{20}; // bounds the syncs that compete with the store's
    constexpr std::chrono::milliseconds afterFailure{1000};
    std::unique_lock lock(m_mutex);
    bool isFailing = false;
    for (bool isLast = false; !isLast;) {
        m_wake.wait(lock, [this] { return m_isEnding || !m_waiting.isEmpty(); });
        isLast = m_isEnding;
        QByteArray lines = std::exchange(m_waiting, {});
        m_beingWritten = lines.size();
        lock.unlock();
        const int error = lines.isEmpty() ? 0 : appendAndSync(m_path, lines);
        if (!std::exchange(isFailing, error != 0) && isFailing)
            m_warn(qt_error_string(error));
        lock.lock();
        m_beingWritten = 0;
        m_waiting.prepend(lines);
        m_wake.wait_for(lock, isFailing ? afterFailure : betweenGroups, [this] { return m_isEnding; });
    }
}

} // namespace ringmaster
