// SPDX-License-Identifier: GPL-3.0-or-later
// Three ClusterPorts: a cluster elsewhere, a local cluster in a folder, and a temporary one.
#pragma once

#include "nodecore/admin/launch/local/local_cluster.h"
#include "nodecore/lab/scenario/cluster_port.h"

#include <QTemporaryDir>

namespace ringmaster::scenario {

class AttachedCluster final : public ClusterPort {
public:
    explicit AttachedCluster(QList<QUrl> nodes)
        : m_nodes(std::move(nodes))
    {}
    Control control() const override { return Control::Requests; }
    void prepare(const Script&, Ready ready) override { ready(m_nodes); }

private:
    const QList<QUrl> m_nodes;
};

// The nodes must be running, and continue after this object is destroyed.
class FolderCluster final : public ClusterPort {
public:
    explicit FolderCluster(std::unique_ptr<LocalCluster> cluster);
    Control control() const override { return Control::Processes; }
    void prepare(const Script&, Ready ready) override { ready(m_cluster->urls()); }
    void act(const QString& node, NodeAct act) override { m_cluster->act(node, act); }

private:
    const std::unique_ptr<LocalCluster> m_cluster;
};

// Each run gets new nodes, in a temporary folder and on free ports. Their tokens depend only on the script,
// so every run has the same ring and the same counters. The destructor kills the nodes and removes the
// folder.
class TemporaryCluster final : public ClusterPort {
public:
    // program: the path of ringnode; empty: next to this program, or in PATH.
    explicit TemporaryCluster(QString program = {})
        : m_program(std::move(program))
    {}
    ~TemporaryCluster() override { discard(); }

    // Enough nodes for the script's heading and roles, and for names from n1 to n12.
    static int nodesFor(const Script& script);

    Control control() const override { return Control::Members; }
    Naming naming() const override { return Naming::AsWritten; }
    void prepare(const Script& script, Ready ready) override;
    void act(const QString& node, NodeAct act) override { m_cluster->act(node, act); }
    [[nodiscard]] Result<MemberSnapshot> addNode() override;

    // Kills the nodes and removes the folder. A pending prepare() is never answered.
    void discard();

private:
    [[nodiscard]] Result<void> create(const Script& script);

    const QString m_program;
    QList<QList<Slot>> m_tokens; // of each node
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<LocalCluster> m_cluster;
    Ready m_ready; // waits for the start
};

} // namespace ringmaster::scenario
