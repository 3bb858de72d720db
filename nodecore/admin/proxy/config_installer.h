// SPDX-License-Identifier: GPL-3.0-or-later
// Installs a configuration: replaces its file, then runs the reload command. Repeats both until they succeed.
// Lives on one thread, which needs an event loop.
#pragma once

#include "nodecore/admin/proxy/reload_command.h"

#include <optional>

namespace ringmaster::proxy {

struct InstallerOptions {
    QString path;
    QString command = {}; // for /bin/sh; empty: none
    std::chrono::milliseconds commandTimeout = std::chrono::seconds(30);
    // The pause between two attempts. HAProxy silently ignores a reload while it still works on the last one.
    std::chrono::milliseconds shortestPause = std::chrono::seconds(2);
    // Each further failure doubles the pause, up to this.
    std::chrono::milliseconds longestPause = std::chrono::seconds(30);
};

class ConfigInstaller {
public:
    // Neither function may destroy the installer.
    struct Listener {
        std::function<void(bool hasChanged)> written;      // the file has the latest content
        std::function<void(const Result<void>&)> finished; // after each attempt
    };

    ConfigInstaller(InstallerOptions options, Listener listener);

    // Does nothing if the content is that of the last call. Replaces the file at once, atomically, and only
    // if it differs. The command runs even if the file did not differ: an earlier process may have ended
    // between the two steps. All content that arrives during a run, or the pause after it, causes one more
    // run.
    void install(const QByteArray& content);

private:
    void attempt();
    Result<void> writeFile();
    void finish(const Result<void>& outcome);

    InstallerOptions m_options;
    Listener m_listener;
    std::optional<QByteArray> m_content;
    bool m_isWritten = false;
    bool m_needsAttempt = false;
    std::chrono::milliseconds m_pause{0}; // after the next failure
    QTimer m_pauseTimer;
    ReloadCommand m_command;
};

} // namespace ringmaster::proxy
