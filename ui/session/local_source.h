// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster of processes on this machine that the window starts and watches.
#pragma once

#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/client/survey/live_survey.h"
#include "ui/session/cluster_source.h"

#include <QTimer>

namespace ringmaster {

class LocalSource : public ClusterSource {
    Q_OBJECT
public:
    // start() opens the folder. If the folder is new and its ports are in use, free ones are chosen.
    explicit LocalSource(LocalClusterSpec spec, QObject* parent = nullptr);
    ~LocalSource() override; // the nodes keep running

    Phase phase() const override { return m_phase; }
    QString problem() const override { return m_problem; }
    QString place() const override { return m_spec.folder; }
    const ClusterSnapshot& snapshot() const override { return m_snapshot; }
    bool managesProcesses() const override { return true; }
    NodeSettings settings() const override;
    QString redisAddressOf(const QString& node) const override;
    KeyValuePort& port() override { return m_port; }
    NodeClient& client() override { return m_client; }
    void checkHealth(const QList<Finding>& earlier, QObject* context,
                     std::function<void(ClusterHealth)> done) override;

    void start() override;
    void moveToFreePorts() override;
    void setDataAside(const QString& name) override;
    void readmitNode(const QString& name) override;
    void startNewNode(const QStringList& arguments) override;
    QString nextNodeName() const override;
    void stopAll() override;

    // True if no node had ever served when the folder was opened.
    bool isNew() const { return m_isNew; }
    // Kills all nodes, deletes their data, and starts them as a new cluster on the same ports. The phase is
    // Starting meanwhile. Fails without changes while a job works on the cluster, or if a folder cannot be
    // deleted. A later failure keeps all data too, and ends in the phase Failed.
    [[nodiscard]] Result<void> reset();

Q_SIGNALS:
    // A node has crashed, or runs again after a crash.
    void crashTold(const QString& message);

private:
    NodeProcesses* nodeProcesses() const override { return m_cluster.get(); }
    QUrl addressOf(const QString& member) const override;
    bool open();
    void watch(NodeProcess* node);
    bool mayRestart(const NodeProcess& node) const;
    void takeProcess(const NodeProcess& node);
    void follow();
    void setPhase(Phase phase, const QString& problem = {});
    NodeProcess* nodeNamed(const QString& name) const;

    LocalClusterSpec m_spec;
    Phase m_phase = Phase::Starting;
    bool m_isNew = false;
    QString m_problem;
    std::unique_ptr<LocalCluster> m_cluster;
    std::unique_ptr<LiveSurvey> m_survey;
    QTimer m_followOthers;
    NodeClient m_client;
    NodeClientPort m_port;
    ClusterSnapshot m_snapshot;
    NodeClient m_allNodes{{}};
};

} // namespace ringmaster
