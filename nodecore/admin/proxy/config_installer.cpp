// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/proxy/config_installer.h"

#include "nodecore/io/files/durable_file.h"

#include <QFile>
#include <QFileInfo>

namespace ringmaster::proxy {

using namespace Qt::StringLiterals;

ConfigInstaller::ConfigInstaller(InstallerOptions options, Listener listener)
    : m_options(std::move(options))
    , m_listener(std::move(listener))
    , m_command(m_options.command, m_options.commandTimeout,
                [this](const Result<void>& outcome) { finish(outcome); })
{
    m_pauseTimer.setSingleShot(true);
    m_pauseTimer.callOnTimeout([this] {
        if (m_needsAttempt)
            attempt();
    });
}

void ConfigInstaller::install(const QByteArray& content)
{
    if (m_content == content)
        return;
    m_content = content;
    m_isWritten = false;
    m_needsAttempt = true;
    m_pause = m_options.shortestPause;
    if (!m_command.isRunning() && !m_pauseTimer.isActive())
        return attempt();
    (void)writeFile(); // the next attempt repeats and reports a failure
    if (m_pauseTimer.remainingTimeAsDuration() > m_pause)
        m_pauseTimer.start(m_pause);
}

void ConfigInstaller::attempt()
{
    m_needsAttempt = false;
    const Result<void> written = m_isWritten ? Result<void>() : writeFile();
    if (!written || m_options.command.isEmpty())
        finish(written);
    else
        m_command.run();
}

Result<void> ConfigInstaller::writeFile()
{
    const QFileInfo info(m_options.path);
    if (info.exists() && !info.isFile())
        return failure(ErrorCode::Malformed,
                       u"\"%1\" is not a regular file, so it is not replaced."_s.arg(m_options.path));
    QFile file(m_options.path);
    const bool hasChanged = !file.open(QIODevice::ReadOnly) || file.read(m_content->size() + 1) != *m_content;
    if (const Result<void> written = hasChanged ? writeDurably(m_options.path, *m_content) : Result<void>();
        !written)
        return written;
    m_isWritten = true;
    m_listener.written(hasChanged);
    return {};
}

void ConfigInstaller::finish(const Result<void>& outcome)
{
    m_pauseTimer.start(outcome ? m_options.shortestPause : m_pause);
    if (!outcome) {
        m_needsAttempt = true;
        m_pause = std::min(2 * m_pause, m_options.longestPause);
    }
    m_listener.finished(outcome);
}

} // namespace ringmaster::proxy
