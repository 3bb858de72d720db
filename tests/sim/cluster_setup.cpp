// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/cluster_setup.h"

#include "tests/sim/recording/run_recorder.h"
#include "tests/sim/simulation.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace ringmaster::sim {

namespace {

using namespace std::chrono_literals;

constexpr Duration scrubWithin = 10s; // the default of a week would leave damage in unread keys

DiskMaker& diskMaker()
{
    static DiskMaker maker;
    return maker;
}

// Finds "=w" between two digits, as in "k1=w2". Returns -1 if there is none.
qsizetype findValue(const QByteArray& message)
{
    const auto isDigit = [&message](qsizetype i) {
        return i >= 0 && i < message.size() && message[i] >= '0' && message[i] <= '9';
    };
    qsizetype at = message.indexOf("=w");
    while (at >= 0 && !(isDigit(at - 1) && isDigit(at + 2)))
        at = message.indexOf("=w", at + 1);
    return at;
}

} // namespace

VirtualClusterConfig clusterFor(const Scenario& scenario)
{
    VirtualClusterConfig config;
    config.nodes = scenario.nodes;
    config.seed = scenario.seed;
    config.node.replicas = scenario.replicas;
    config.node.readQuorum = scenario.readQuorum;
    config.node.writeQuorum = scenario.writeQuorum;
    config.node.reap = scenario.reap;
    config.node.maxValueBytes = scenario.values.most;
    if (scenario.seed % 4 != 0) // the values are too small to earn deltas
        config.node.leastDeltaSaving = -1000;
    config.node.hintLimits = scenario.hints;
    config.node.transferBytesPerSecond = scenario.transferBytesPerSecond;
    config.node.scrubWithin = scrubWithin;
    config.node.removedMayReturn = scenario.removedMayReturn;
    config.node.autoRemoveAfter = scenario.autoRemoveAfter;
    config.node.tracesPerSecond = scenario.tracesPerSecond.value_or(config.node.tracesPerSecond);
    if (scenario.indexes)
        config.node.indexed = scenario.indexes->founding;
    config.clocksDiffer = true;
    config.slowReads = scenario.slowReads;
    if (diskMaker())
        config.makeDisk = [seed = scenario.seed](int node) { return diskMaker()(seed, node); };
    return config;
}

int leastNodes(const Scenario& scenario)
{
    return std::max(3, scenario.replicas) + (scenario.removal ? 1 : 0) + (scenario.otherRemoval ? 1 : 0);
}

bool buildCluster(VirtualCluster& cluster, const Scenario& scenario)
{
    const auto configure = [&](int i) {
        cluster.configOf(i).tokenSlots = scenario.tokenSlots[size_t(i)];
        if (!scenario.clockErrors.empty())
            cluster.clock(i).jump(scenario.clockErrors[size_t(i)]);
        cluster.setRelaxed(i, scenario.has(FaultKind::LosePower));
        if (scenario.zones > 0)
            cluster.configOf(i).zone = QStringLiteral("z%1").arg(i % scenario.zones);
    };
    for (int i = 0; i < cluster.size(); ++i)
        configure(i);
    if (!cluster.startAll())
        return false;
    for (int i = scenario.nodes; i < scenario.nodes + scenario.latecomers(); ++i) {
        cluster.addNode();
        configure(i);
    }
    if (scenario.removal && scenario.replaces())
        cluster.configOf(cluster.size() - 1).replaces = nodeName(scenario.removal->member);
    for (int i = 0; i < cluster.size(); ++i) {
        cluster.setCommitDelay(i, scenario.commitDelays[size_t(i)]);
        // A node that lost its disk learns its identity from any other node.
        QList<QString>& join = cluster.configOf(i).join;
        join.clear();
        for (int other = 0; other < cluster.size(); ++other)
            join.append(cluster.address(other));
    }
    return true;
}

void rotValue(QByteArray& message, SeededRandom& random)
{
    const qsizetype value = findValue(message);
    if (value < 0)
        return;
    char& byte = message.data()[value + 1];
    byte = static_cast<char>(byte ^ (1 << random.below(7)));
}

void setDiskMaker(DiskMaker maker)
{
    diskMaker() = std::move(maker);
}

void followCluster(VirtualCluster& cluster, Trace& trace)
{
    if (RunRecorder* recorder = trace.recorder())
        recorder->watch(cluster);
    if (!trace.isOn())
        return;
    cluster.network().watch(
        [&cluster, &trace](int from, int to, VirtualNetwork::Fate fate, QByteArrayView message, MonoTime) {
            trace.line(cluster.queue(), describeMessage(from, to, fate, message));
        });
    cluster.watchLog([&cluster, &trace](int node, const QString& line) {
        trace.line(cluster.queue(), QStringLiteral("LOG %1 ").arg(nodeName(node)) + line);
    });
}

} // namespace ringmaster::sim
