// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster on servers that the window supervises over ssh. It signs in with the certificate in the cluster's
// folder. The nodes never depend on it.
#pragma once

#include "nodecore/admin/servers/supervisor.h"
#include "nodecore/client/survey/live_survey.h"
#include "ui/session/cluster_source.h"
#include "ui/session/servers/server_facts.h"

#include <QElapsedTimer>
#include <QTimer>

namespace ringmaster {

class ServerSource : public ClusterSource {
    Q_OBJECT
public:
    // record: the content of the folder.
    ServerSource(QString folder, const ClusterRecord& record, std::shared_ptr<ServerShell> shell,
                 QObject* parent = nullptr);
    ~ServerSource() override;

    // Running also while no node answers, once the servers have said why: the user must be able to act then.
    Phase phase() const override { return m_phase; }
    QString problem() const override;
    QString place() const override { return m_folder; }
    const ClusterSnapshot& snapshot() const override { return m_snapshot; }
    bool managesProcesses() const override { return true; }
    const ServerFacts* serverFacts() const override { return &m_facts; }
    std::shared_ptr<ServerShell> shell() const override { return m_shell; }
    NodeSettings settings() const override { return m_facts.record.settings; }
    QString redisAddressOf(const QString& node) const override;
    KeyValuePort& port() override { return m_port; }
    NodeClient& client() override { return m_client; }
    void checkHealth(const QList<Finding>& earlier, QObject* context,
                     std::function<void(ClusterHealth)> done) override;
    ClusterAccess* access() override { return m_access.get(); }

    void start() override;
    QString nextNodeName() const override { return m_facts.record.nextNodeName(); }
    void readLog(const QString& name, QObject* context,
                 const std::function<void(Result<QStringList>)>& done) override;
    void refreshServers() override;

private:
    NodeProcesses* nodeProcesses() const override { return m_supervisor.get(); }
    QUrl addressOf(const QString& member) const override { return m_survey.urlOf(member); }
    void takeServers();
    void followLoginFiles();
    void followAccess();
    void publish();

    QString m_folder;
    std::shared_ptr<ServerShell> m_shell;
    ServerFacts m_facts;
    std::unique_ptr<Supervisor> m_supervisor; // since start()
    std::unique_ptr<ClusterAccess> m_access;
    LiveSurvey m_survey;
    NodeClient m_client;
    NodeClientPort m_port;
    Phase m_phase = Phase::Starting;
    ClusterSnapshot m_snapshot;
    QElapsedTimer m_sinceAnswer; // of the first server
    QTimer m_second;
    QList<QDateTime> m_loginTimes; // when the files of the login were written
    bool m_isSignedIn = false;
};

} // namespace ringmaster
