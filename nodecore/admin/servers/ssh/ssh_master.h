// SPDX-License-Identifier: GPL-3.0-or-later
// One login to a server: an ssh in master mode (ControlMaster in ssh_config(5)), through which other runs of
// ssh open sessions and tunnels. It ends with this object, with this process, or about ten seconds after the
// server has last answered. Thread-safe.
#pragma once

#include "nodecore/admin/servers/ssh/ssh_answers.h"
#include "nodecore/admin/servers/ssh/ssh_folder.h"
#include "nodecore/admin/servers/ssh/ssh_log.h"

#include <QUrl>

#include <thread>

namespace ringmaster {

// What the user's settings say about the way to a server.
struct SshRoute {
    QString server;
    QString configFile = {};
    QString hostName = {};
    QString jumpHost = {};
    QString proxy = {};                     // ProxyJump or ProxyCommand; empty for a direct connection
    std::chrono::seconds connectTimeout{0}; // 0: none is set
    bool hasOldSsh = false; // before OpenSSH 8.7, as on Debian 11 and RHEL 8; it cannot log its packets

    int jumpHosts() const; // on the way; each needs a login
    // Equal for the servers behind one jump host or proxy.
    QString proxyKey() const;
};

// Asks ssh, which connects to nothing for this. REQUIRES: checkServer() accepts the server.
[[nodiscard]] Result<SshRoute> findSshRoute(const SshFolder& folder, const QString& server,
                                            const QString& configFile, const std::stop_token& stop);

class SshMaster {
public:
    using LogObserver = std::function<void(const SshLog&)>;

    // Blocks until the login has ended, and calls `observe` meanwhile. The folder must outlive the result.
    [[nodiscard]] static Result<std::shared_ptr<SshMaster>> logIn(SshFolder& folder, SshAnswers& answers,
                                                                  const SshRoute& route,
                                                                  const LogObserver& observe,
                                                                  const std::stop_token& stop);
    ~SshMaster();
    Q_DISABLE_COPY_MOVE(SshMaster)

    bool isAlive() const;
    // The ssh that runs a command line of the account's shell through this connection.
    ChildCommand sessionCommand(const QString& commandLine) const;

    // Returns a port of tunnels::entranceHost that leads to the node for as long as this connection lasts.
    [[nodiscard]] Result<quint16> forward(const QUrl& node, const std::stop_token& stop) const;
    void cancelForward(const QUrl& node, quint16 port) const;

private:
    SshMaster(SshFolder& folder, QString server);
    Result<void> start(const SshRoute& route);
    Result<void> awaitLogin(AskpassPipes& pipes, SshAnswers& answers, SshDialogue& dialogue,
                            const SshRoute& route, const LogObserver& observe,
                            const std::stop_token& stop) const;
    Result<void> attemptLogin(SshAnswers& answers, const SshRoute& route, const LogObserver& observe,
                              const std::stop_token& stop);
    void watchConnection(const std::stop_token& stop) const;
    ChildCommand clientCommand(const QStringList& options) const;
    bool forbidsForwarding(const QUrl& node, const std::stop_token& stop) const;
    QString logFile() const;
    SshLog log() const;

    const SshFolder& m_folder;
    QString m_server;
    QString m_socket; // the names of the log and of the pipes begin with this path too
    std::unique_ptr<ChildProcess> m_ssh;
    std::unique_ptr<ChildProcess> m_killer;
    std::jthread m_watcher; // after the login
};

} // namespace ringmaster
