// SPDX-License-Identifier: GPL-3.0-or-later
// The life of one ringnode process: opens the store, creates the node, runs it and closes both.
#pragma once

#include "app/ringnode/next_program.h"
#include "app/ringnode/options/node_options.h"
#include "app/ringnode/options/restart_arguments.h"
#include "app/ringnode/store_recovery.h"
#include "app/ringnode/telemetry.h"
#include "nodecore/admin/launch/local/node_exit_code.h"
#include "nodecore/engine/membership/records/identity.h"
#include "nodecore/io/sqlite/sqlite_store.h"

#include <QObject>
#include <QTimer>

#include <memory>

namespace ringmaster {

class NodeProgram : public QObject {
    Q_OBJECT
public:
    // arguments: those from which the options were parsed.
    NodeProgram(cli::NodeOptions options, QStringList arguments, cli::EventLog log, Telemetry& telemetry);
    ~NodeProgram() override;

    // Runs the node until a signal or a failure ends it. The last line of the log has the exit code, because
    // a supervisor is not the parent of its nodes. Does not return if the node restarts. Needs a
    // QCoreApplication.
    [[nodiscard]] NodeExitCode run();

private:
    NodeExitCode runUntilStopped();
    // The functions that return an optional exit code return nothing on success.
    std::optional<NodeExitCode> openStore();
    void useStore(std::unique_ptr<SqliteStore> store);
    std::optional<NodeExitCode> serve();
    // These two destroy the host, and serve again from the rebuilt store.
    void rebuildStoreNow();
    void rebuildRuinedStore(const QString& reason);
    // Runs from the event loop after NodeHost::storeRejected, and destroys the host.
    void followStoreVerdict();
    // Ends the node if it runs, and starts it with the store that succeeds the present one.
    std::optional<NodeExitCode> serveFromSuccessor(const Remembered& old);
    // For a removed node: hands its data to the current owners first if they take it, then joins again as a
    // new member.
    std::optional<NodeExitCode> rejoin();
    std::optional<NodeExitCode> joinAgain(const Remembered& removed);
    void joinAgainNow();
    Identity identityIn(const Remembered& remembered) const;
    // Ends the node if it runs, sets the store aside and opens a new one that starts with `batch`. Returns
    // the folder of the old store.
    Result<QString> replaceStore(WriteBatch batch);
    void logAddresses();
    NodeExitCode refuse(NodeExitCode code, const Error& error);
    void watch();
    void onRemoved();
    QString joinAddresses() const;
    QString rejoinCommand() const;
    void onRefused(const QString& address, const Refusal& why);
    void giveUpIfStillRefused();
    cli::ListeningAddresses listeningAddresses() const;
    void restartIfPossible(quint16 protocolInUse, const std::function<void(Result<void>)>& answer);
    // Waits for --drain-delay. Then stops with NodeExitCode::Ok when clients and peers have their answers, or
    // after a time-out.
    void drainAndStop();
    void drainNow();
    void stopWhenReleased();
    // Polls with m_drainTimer, and calls proceed once.
    void waitUntil(const std::function<bool()>& holds, std::chrono::seconds timeout,
                   const std::function<void(bool holds)>& proceed);
    void stop(NodeExitCode code);
    void close();

    cli::NodeOptions m_options;
    QStringList m_arguments;
    cli::EventLog m_log;
    Telemetry& m_telemetry;
    StoreRecovery m_recovery{m_options, m_log};
    std::unique_ptr<SqliteStore> m_store;
    std::unique_ptr<NodeHost> m_host;
    bool m_joinsAgainWhenRemoved = false;
    bool m_hasUsedRejoin = false; // to set a damaged store aside
    bool m_drainsToRebuild = false;
    std::optional<cli::ListeningAddresses> m_addressesBeforeRebuild;
    bool m_isCheckingProgram = false;
    std::optional<NextProgram> m_next; // the node drains in order to restart
    QTimer m_drainTimer;               // runs while the node drains, or waits to drain
    QTimer m_refusalTimer;
    QString m_refusal;
    bool m_foundDamage = false; // the node ends because its store is damaged
};

} // namespace ringmaster
