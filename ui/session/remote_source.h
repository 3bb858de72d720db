// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster that runs elsewhere. The window follows it, but never starts or stops it. With an https address
// it follows the cluster only while the user is signed in.
#pragma once

#include "nodecore/client/survey/live_survey.h"
#include "ui/session/cluster_source.h"

namespace ringmaster {

class RemoteSource : public ClusterSource {
    Q_OBJECT
public:
    // others: where the cluster's other nodes were last seen. They are asked if the seed does not answer.
    explicit RemoteSource(QUrl seed, const QList<QUrl>& others = {}, QObject* parent = nullptr);
    ~RemoteSource() override;

    Phase phase() const override { return m_everConnected ? Phase::Running : Phase::Starting; }
    QString problem() const override;
    QString place() const override { return m_seed.toDisplayString(); }
    const ClusterSnapshot& snapshot() const override { return m_snapshot; }
    bool managesProcesses() const override { return false; }
    KeyValuePort& port() override { return m_port; }
    NodeClient& client() override { return m_client; }
    ClusterAccess* access() override { return m_access.get(); }

    void start() override;

private:
    QUrl addressOf(const QString& member) const override { return m_survey.urlOf(member); }
    void followAccess();

    QUrl m_seed;
    std::unique_ptr<ClusterAccess> m_access;
    LiveSurvey m_survey;
    NodeClient m_client;
    NodeClientPort m_port;
    ClusterSnapshot m_snapshot;
    bool m_everConnected = false;
    bool m_isSignedIn = false;
};

} // namespace ringmaster
