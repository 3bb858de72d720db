// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/operators/operator.h"

#include "tests/sim/trace.h"

#include <numeric>

namespace ringmaster::sim {

using namespace std::chrono_literals;
using Restored = VirtualDisk::Restored;

std::unique_ptr<VirtualCluster> clusterOf(const OperatorPlan& plan, quint64 seed)
{
    VirtualClusterConfig config{.nodes = plan.nodes, .seed = seed};
    config.node.replicas = plan.replicas;
    config.node.readQuorum = config.node.writeQuorum = 2;
    config.node.tokens = 4;
    config.node.reap = {.after = 200ms, .quiet = 200ms};
    config.node.foundsAfter = 2500ms;
    if (seed % 3 == 2)
        config.node.tracesPerSecond = 0; // as under load
    config.clocksDiffer = true;
    auto cluster = std::make_unique<VirtualCluster>(std::move(config));
    if (!plan.isFinalized)
        cluster->network().useVersion(protocolVersion - 1);
    return cluster;
}

Operator::Operator(VirtualCluster& cluster, const OperatorPlan& plan, Events events)
    : m_cluster(cluster)
    , m_plan(plan)
    , m_events(std::move(events))
    , m_random(plan.seed ^ 0x61637473ULL)
{}

bool Operator::isOurs(int node) const
{
    return m_cluster.isUp(node) && !m_foreign.contains(node) &&
           m_cluster.node(node).status().ring().nodes().size() > 1;
}

void Operator::carryOut(OperatorAct act)
{
    m_harmed.clear();
    m_hasHiddenRollBack = false;
    for (int i = 0; i < m_cluster.size(); ++i)
        m_cluster.setCommitDelay(i, m_random.chance(0.3) ? m_random.between(5ms, 150ms) : 300us);
    pass(500ms, 3s);
    switch (act) {
    case OperatorAct::MoveFolders:
        return moveFolders();
    case OperatorAct::SwapFolder:
        return swapFolder();
    case OperatorAct::RestoreBackup:
        return restoreBackup();
    case OperatorAct::RollBack:
        return rollBack();
    case OperatorAct::WipeFounder:
        return wipeFounder();
    case OperatorAct::LoseDisks:
        return loseDisks();
    case OperatorAct::SecondCluster:
        return runSecondCluster();
    }
}

void Operator::finishAct()
{
    pass(100ms, 3s);
    for (const int node : someNodes(m_cluster.size(), m_cluster.size())) {
        if (m_cluster.isUp(node))
            continue;
        did("starts", node);
        m_cluster.start(node);
        pass(1ms, 2s);
    }
}

int Operator::anyNode()
{
    return static_cast<int>(m_random.below(static_cast<quint64>(m_cluster.size())));
}

// In a random order.
std::vector<int> Operator::someNodes(int least, int most)
{
    std::vector<int> nodes(static_cast<size_t>(m_cluster.size()));
    std::iota(nodes.begin(), nodes.end(), 0);
    for (size_t i = nodes.size(); i > 1; --i)
        std::swap(nodes[i - 1], nodes[m_random.below(i)]);
    nodes.resize(static_cast<size_t>(least) + m_random.below(static_cast<quint64>(most - least) + 1));
    return nodes;
}

void Operator::end(int node)
{
    if (m_random.chance(0.5))
        m_cluster.stop(node);
    else
        m_cluster.crash(node);
}

void Operator::pass(Duration least, Duration most)
{
    m_cluster.runFor(m_random.between(least, most));
}

void Operator::did(const char* what, int node)
{
    m_events.did(QLatin1StringView(what) + u' ' + nodeName(node));
}

// Afterwards some acknowledged writes are on W replicas only. The node stays down.
void Operator::letOneNodeLag()
{
    if (!m_random.chance(0.5))
        return;
    const int node = anyNode();
    did("ends", node);
    end(node);
    pass(500ms, 3s);
}

void Operator::moveFolders()
{
    letOneNodeLag();
    const bool isRolling = m_random.chance(0.5);
    for (const int node : someNodes(1, m_cluster.size())) {
        did("moves the folder of", node);
        end(node);
        m_cluster.restoreStore(node, *m_cluster.disk(node).backup(), Restored::Copied);
        if (isRolling) {
            m_cluster.start(node);
            pass(1ms, 500ms);
        }
    }
}

void Operator::swapFolder()
{
    const int node = anyNode();
    did("gives an empty folder to", node);
    end(node);
    const auto right = m_cluster.disk(node).backup();
    m_cluster.loseStore(node);
    m_harmed.insert(node);
    m_cluster.start(node);
    pass(1ms, 10s);
    letOneNodeLag();
    did("gives its own folder back to", node);
    m_cluster.restoreStore(node, *right, Restored::Unseen);
}

void Operator::restoreBackup()
{
    const int node = anyNode();
    did("backs up", node);
    end(node);
    const auto backup = m_cluster.disk(node).backup();
    m_cluster.start(node);
    pass(1ms, 10s);
    letOneNodeLag();
    did("restores the backup of", node);
    m_cluster.restoreStore(node, *backup, Restored::Copied);
    m_harmed.insert(node);
}

void Operator::rollBack()
{
    const int node = anyNode();
    did("takes a snapshot of", node);
    const auto snapshot = m_cluster.disk(node).backup();
    const bool isFileCopy = m_random.chance(0.5);
    const bool restarts = m_random.chance(0.5);
    m_hasHiddenRollBack = !isFileCopy && !restarts;
    if (restarts) {
        end(node);
        m_cluster.start(node);
    }
    pass(3s, 10s);
    letOneNodeLag();
    did("restores the snapshot of", node);
    m_cluster.restoreStore(node, *snapshot, isFileCopy ? Restored::Copied : Restored::RolledBack);
    m_harmed.insert(node);
}

void Operator::wipeFounder()
{
    letOneNodeLag();
    const bool isAlone = m_random.chance(0.6);
    for (int i = 1; isAlone && i < m_cluster.size(); ++i)
        end(i);
    did("wipes", 0);
    m_cluster.loseStore(0);
    m_harmed.insert(0);
    m_cluster.start(0);
    pass(3s, 5s);
    if (!isAlone && m_cluster.node(0).status().ring().nodes().size() == 1)
        m_events.violation(QStringLiteral("n1 has founded a second cluster although its members are up"));
    RequestOptions alone;
    alone.quorum = 1;
    if (!isAlone || m_random.chance(0.5) || !m_cluster.put(0, "of the second cluster", "v", {}, alone))
        return;
    finishAct();
    if (!m_cluster.runUntil([this] { return !m_cluster.isUp(0); }))
        return m_events.violation(
            QStringLiteral("n1 goes on with the writes of the cluster that it has founded"));
    if (m_cluster.disk(0).store().totals().live != 1)
        m_events.violation(QStringLiteral("n1 has not kept the write of the cluster that it has founded"));
    did("rejoins", 0);
    m_cluster.setAsideAndStart(0);
}

// One node keeps its disk and stays up: somebody has to remember the cluster.
void Operator::loseDisks()
{
    const std::vector<int> nodes = someNodes(2, m_cluster.size() - 1);
    if (m_random.chance(0.5)) {
        end(nodes.back());
        pass(500ms, 2s);
    }
    const bool isAtOnce = m_random.chance(0.3);
    for (const int node : nodes) {
        did("wipes", node);
        m_cluster.loseStore(node);
        m_harmed.insert(node);
        if (isAtOnce)
            continue;
        m_cluster.start(node);
        pass(1ms, 1500ms);
    }
}

void Operator::runSecondCluster()
{
    const std::unique_ptr<VirtualCluster> second = clusterOf(m_plan, ~m_plan.seed);
    if (!second->startAll())
        return m_events.violation(QStringLiteral("the second cluster did not form"));
    for (int k = 0; k < 8; ++k)
        std::ignore = second->put(0, "k" + QByteArray::number(k), "a value of the second cluster");
    std::map<int, std::unique_ptr<VirtualDisk::Backup>> ours;
    for (const int node : someNodes(1, m_cluster.size() - 1)) {
        did("starts the second cluster's", node);
        end(node);
        second->stop(node);
        ours[node] = m_cluster.disk(node).backup();
        m_cluster.restoreStore(node, *second->disk(node).backup(), Restored::Unseen);
        m_foreign.insert(node);
        m_cluster.start(node);
    }
    pass(1s, 8s);
    for (const auto& [node, folder] : ours) {
        const Result<ObjectPage> held = m_cluster.disk(node).store().scan({}, lastSlot, 1000, 1 << 20);
        if (!held || std::ranges::any_of(held->records, [](const ObjectRecord& r) {
                return r.bytes.contains(r.key.bytes() + "=w");
            }))
            m_events.violation(
                QStringLiteral("the second cluster's %1 holds our values").arg(nodeName(node)));
        m_cluster.restoreStore(node, *folder, Restored::Unseen);
    }
    m_foreign.clear();
}

} // namespace ringmaster::sim
