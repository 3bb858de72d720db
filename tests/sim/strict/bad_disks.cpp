// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/strict/bad_disks.h"

#include "tests/sim/convergence.h"
#include "tests/sim/strict/strict_clients.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <vector>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

// Each round that prepares raises it.
quint64 highestBallot(VirtualCluster& cluster, const std::vector<int>& nodes)
{
    quint64 highest = 0;
    for (const int node : nodes)
        highest = std::max(highest, cluster.node(node).strictKeys().highestStrictVersion());
    return highest;
}

void fill(VirtualCluster& cluster, int node)
{
    cluster.disk(node).becomeReadOnly(u"The disk is full."_s);
    if (cluster.isUp(node))
        cluster.touched(node);
}

// Returns the last failure if the attempt has not succeeded within half a minute.
std::optional<QString> repeat(VirtualCluster& cluster, const std::function<std::optional<QString>()>& attempt)
{
    const MonoTime until = cluster.queue().now() + 30s;
    std::optional<QString> failure = attempt();
    for (; failure && cluster.queue().now() < until; failure = attempt())
        cluster.runFor(300ms);
    return failure;
}

std::optional<QString> readAndDelete(VirtualCluster& cluster, int node, const QByteArray& key)
{
    QByteArrayList values;
    std::optional<QString> failure = repeat(cluster, [&]() -> std::optional<QString> {
        const RequestResult<GetResponse> read = cluster.get(node, key);
        values = read ? valuesOf(read->siblings) : QByteArrayList();
        return read ? std::nullopt : std::optional(read.error().error.message);
    });
    if (!failure && values.isEmpty())
        failure = u"it is absent"_s;
    if (!failure)
        failure = repeat(cluster, [&]() -> std::optional<QString> {
            const RequestResult<PutResponse> deleted = cluster.put(node, key, std::nullopt);
            return deleted ? std::nullopt : std::optional(deleted.error().error.message);
        });
    return failure ? std::optional(u"%1 on full disks: %2"_s.arg(QString::fromUtf8(key), *failure))
                   : std::nullopt;
}

} // namespace

std::optional<QString> writeOnSlowDisks(VirtualCluster& cluster, const Scenario& scenario,
                                        SeededRandom& random)
{
    constexpr Duration slowest = 2500ms;
    const std::vector<int> nodes = servingNodes(cluster);
    const size_t fast = random.below(2 * nodes.size());
    for (size_t i = 0; i < nodes.size(); ++i)
        cluster.setCommitDelay(nodes[i], i == fast ? Duration(1ms) : random.between(1100ms, slowest));
    const RequestResult<PutResponse> written =
        cluster.put(nodes[random.below(nodes.size())], strictPrefix.toByteArray() + "slow", "v", {},
                    {.timeout = 4 * slowest});
    cluster.runFor(4 * slowest);
    const quint64 ballot = highestBallot(cluster, nodes);
    cluster.runFor(2 * slowest);
    const bool isIdle = highestBallot(cluster, nodes) == ballot;
    for (const int node : nodes)
        cluster.setCommitDelay(node, scenario.commitDelays[size_t(node)]);
    if (!written)
        return u"a lone write on slow disks fails: "_s + written.error().error.message;
    return isIdle ? std::nullopt : std::optional(u"the rounds on slow disks do not end"_s);
}

std::optional<QString> emptyFullDisks(VirtualCluster& cluster, const Scenario& scenario, StrictLedger& ledger,
                                      SeededRandom& random)
{
    const std::vector<int> nodes = servingNodes(cluster);
    const Duration burst = 3 * std::ranges::max(scenario.commitDelays) + 3ms;
    ledger.writeDuring(burst, 8);
    for (const int node : nodes)
        cluster.queue().after(random.between(burst / 2, burst), [&cluster, node] { fill(cluster, node); });
    cluster.runFor(burst + random.between(1us, random.chance(0.5) ? burst : 2s));
    const double restarts = 0.5 * double(random.below(3));
    for (const int node : nodes) {
        if (!random.chance(restarts))
            continue;
        cluster.crash(node);
        fill(cluster, node);
        cluster.start(node);
    }
    std::optional<QString> failure = repeat(cluster, [&ledger] { return ledger.audit(); });
    if (failure)
        failure->prepend(u"a listing or a backup on full disks fails: "_s);
    const QByteArrayList keys = ledger.acknowledged();
    ledger.forget();
    for (auto key = keys.begin(); key != keys.end() && !failure; ++key)
        failure = readAndDelete(cluster, nodes[random.below(nodes.size())], *key);
    for (const int node : nodes)
        cluster.disk(node).recover();
    return failure;
}

} // namespace ringmaster::sim
