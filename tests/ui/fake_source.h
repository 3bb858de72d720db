// SPDX-License-Identifier: GPL-3.0-or-later
// A ClusterSource that is whatever the test sets it to, and keeps what it was asked to do.
#pragma once

#include "nodecore/protocol/health/finding.h"
#include "tests/ui/fake_port.h"
#include "ui/session/cluster_source.h"

namespace ringmaster {

class FakeSource : public ClusterSource {
public:
    Phase phase() const override { return nowPhase; }
    QString problem() const override { return nowProblem; }
    QString place() const override { return QStringLiteral("clusters/demo"); }
    const ClusterSnapshot& snapshot() const override { return nowSnapshot; }
    QList<ProcessStatus> processes() const override { return nowProcesses; }
    ClusterHealth nowHealth;
    bool managesProcesses() const override { return manages; }
    const ServerFacts* serverFacts() const override { return servers; }
    KeyValuePort& port() override { return fakePort; }
    NodeClient& client() override { return nobody; }
    NodeClient& clientOf(const QString&) override { return nobody; }
    void checkHealth(const QList<Finding>&, QObject*, std::function<void(ClusterHealth)> done) override
    {
        done(nowHealth);
    }

    void start() override { asked.append(QStringLiteral("start")); }
    void act(const QString& node, NodeAct act) override
    {
        static constexpr std::array words{"start", "stop", "restart", "kill", "pause", "resume"};
        asked.append(QString::fromLatin1(words.at(static_cast<size_t>(act))) + QLatin1Char(' ') + node);
    }
    void startNewNode(const QStringList& arguments) override
    {
        asked.append(QStringLiteral("new node ") + arguments.join(QLatin1Char(' ')));
    }
    QString nextNodeName() const override { return QStringLiteral("n4"); }
    void stopAll() override { asked.append(QStringLiteral("stop all")); }

    void tell() { Q_EMIT changed(); }

    Phase nowPhase = Phase::Running;
    QString nowProblem;
    ClusterSnapshot nowSnapshot;
    QList<ProcessStatus> nowProcesses;
    bool manages = true;
    const ServerFacts* servers = nullptr;
    FakePort fakePort;
    NodeClient nobody{{}};
    QStringList asked;
};

} // namespace ringmaster
