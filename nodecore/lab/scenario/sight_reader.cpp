// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/sight_reader.h"

#include "nodecore/client/client_json.h"
#include "nodecore/client/inspection/replica_calls.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/protocol/route.h"

#include <algorithm>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

QList<ClientVersion> presentVersions(QList<ClientVersion> versions)
{
    versions.removeIf([](const ClientVersion& version) { return version.supersededMs.has_value(); });
    std::ranges::stable_sort(versions, {}, &ClientVersion::value);
    return versions;
}

// Only the trees need a look of their own.
void SightReader::show(const Statement& statement, const QStringList& nodes, const Done& done)
{
    m_treeNodes = nodes;
    if (statement.verb != Verb::ShowTrees)
        return done({});
    const Position position = m_cluster.keyOf(statement).position;
    m_treeSlot = slotOf(position);
    if (m_cluster.members().size() > ringMembers(m_cluster.atStart()).size())
        return done({}); // a join has changed the primaries
    const QStringList primaries =
        walkFrom(position, m_cluster.atStart()).mid(0, m_cluster.atStart().replicas);
    for (const QString& node : nodes) {
        if (!primaries.contains(node))
            return done({false, u"%1 is no replica of the key"_s.arg(node)});
    }
    done({});
}

Sight SightReader::emptySight() const
{
    Sight sight;
    sight.keys = m_script.usesKeys() ? m_cluster.keys() : QList<RunKey>();
    sight.trees.nodes = m_treeNodes;
    sight.request = m_requests.latest();
    sight.loadAcknowledged = m_load.acknowledged();
    sight.loadFailed = m_load.failed();
    QStringList names = m_cluster.members();
    if (sight.keys.isEmpty())
        names.sort();
    for (const QString& name : names.mid(0, Sight::mostNodes))
        sight.nodes.append({.name = name, .damage = m_cluster.faults().of(name)});
    return sight;
}

void SightReader::look(const std::function<void(const Sight&)>& done)
{
    const auto sight = std::make_shared<Sight>(emptySight());
    QStringList names;
    for (const NodeSight& node : std::as_const(sight->nodes))
        names.append(node.name);
    const auto lookAtNode = [=, this](const QString& name, const Done& looked) {
        lookAt(sight->nodes[names.indexOf(name)],
               [=, this](const Verdict&) { m_requests.lookAtTraces(name, looked); });
    };
    const Done finish = [=, this](const Verdict&) {
        sight->cluster = m_clusterNow.members.isEmpty() ? m_cluster.atStart() : m_clusterNow;
        sight->actors = m_actors;
        sight->requests = m_requests.timelines();
        done(*sight);
    };
    forEach(names, lookAtNode, [=, this](const Verdict&) {
        lookAtTrees(sight->trees, [=, this](const Verdict&) { lookAtRing(finish); });
    });
}

// trees: must stay valid until done is called.
void SightReader::lookAtTrees(TreeSight& trees, const Done& done)
{
    const qsizetype side = trees.paths.size();
    if (side == trees.nodes.size() || !m_cluster.faults().isRunning(trees.nodes.at(side)))
        return done({});
    const auto take = [this, &trees, done](const ClientResult<ClientTreePath>& path) {
        if (!path)
            return done({});
        trees.paths.append(*path);
        lookAtTrees(trees, done);
    };
    askTreePath(m_cluster.client(trees.nodes.at(side)), {.peer = trees.nodes.at(1 - side)}, m_treeSlot, this,
                take);
}

// Only a join changes the ring during a run.
void SightReader::lookAtRing(const Done& done)
{
    const QString node = m_cluster.runningNodes().value(0);
    if (node.isEmpty() || m_cluster.members().size() == ringMembers(m_cluster.atStart()).size())
        return done({});
    askForMembers(m_cluster.client(node), this, [=, this](const ClientResult<ClusterSnapshot>& members) {
        m_cluster.client(node).json(route::ring, this, [=, this](const ClientResult<QJsonObject>& answer) {
            if (const auto ring = parsedAnswer(answer, ringFrom); ring && members) {
                SnapshotBuilder builder;
                builder.setMembers(m_cluster.client(node).nodes().first(), *members);
                builder.setRing(*ring);
                m_clusterNow = builder.snapshot();
            }
            done({});
        });
    });
}

// node: must stay valid until done is called.
void SightReader::lookAt(NodeSight& node, const Done& done)
{
    if (!m_cluster.faults().isRunning(node.name))
        return done({});
    const auto takeHints = [&node](const ClientHints& hints) {
        node.hasAnswered = true;
        for (const ClientHints::Owed& owed : hints.owed) {
            if (owed.hints > 0)
                node.hints.insert(owed.to, owed.hints);
        }
        return Verdict();
    };
    const Done askForHints = [=, this, name = node.name](const Verdict& verdict) {
        verdict.isOk ? m_cluster.client(name).hints(this, judged<ClientHints>(name, done, takeHints))
                     : done(verdict);
    };
    const auto takeKeys = [&node](const QList<qint64>& keys) {
        node.keys = keys.value(0);
        return Verdict();
    };
    if (!m_script.usesKeys())
        return m_cluster.client(node.name).density(1, this,
                                                   judged<QList<qint64>>(node.name, askForHints, takeKeys));
    QList<Task> tasks;
    for (const RunKey& key : m_cluster.keys()) {
        const auto take = [&node, key](const ClientKeyHistory& copy) {
            node.copies.insert(key.name, copy.versions);
            return Verdict();
        };
        tasks.append([=, this, name = node.name](const Done& taken) {
            m_cluster.client(name).history(key.stored, this, judged<ClientKeyHistory>(name, taken, take));
        });
    }
    tasks.append(std::bind_front(&SightReader::learnActors, this, node.name));
    inOrder(tasks, askForHints);
}

// Only a node itself knows its earlier actors.
void SightReader::learnActors(const QString& node, const Done& done)
{
    askForMembers(m_cluster.client(node), this, [=, this](const ClientResult<ClusterSnapshot>& cluster) {
        for (MemberSnapshot member : cluster.value_or(ClusterSnapshot()).members) {
            member.hasAnswered = true;
            if (member.name == node)
                m_actors.learn({member});
        }
        done({});
    });
}

} // namespace ringmaster::scenario
