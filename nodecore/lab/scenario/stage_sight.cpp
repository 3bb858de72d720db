// SPDX-License-Identifier: GPL-3.0-or-later
// Stage: looks at what the nodes hold.
#include "nodecore/client/client_json.h"
#include "nodecore/client/inspection/replica_calls.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/lab/scenario/stage.h"
#include "nodecore/protocol/route.h"

#include <algorithm>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

RequestSight::Outcome requestOutcome(const ClientResult<ClientValue>& answer)
{
    using Outcome = RequestSight::Outcome;
    if (answer)
        return Outcome::Done;
    if (answer.error().word == ErrorWord::PreconditionFailed)
        return Outcome::Taken;
    if (answer.error().mayExist)
        return Outcome::Unknown;
    return answer.error().word == ErrorWord::QuorumNotMet ? Outcome::NoQuorum : Outcome::Refused;
}

} // namespace

QList<ClientVersion> presentVersions(QList<ClientVersion> versions)
{
    versions.removeIf([](const ClientVersion& version) { return version.supersededMs.has_value(); });
    std::ranges::stable_sort(versions, {}, &ClientVersion::value);
    return versions;
}

Sight Stage::emptySight() const
{
    Sight sight;
    sight.keys = m_script.usesKeys() ? m_keys : QList<RunKey>();
    sight.trees.nodes = m_treeNodes;
    sight.request = m_request;
    sight.loadAcknowledged = m_load.acknowledged();
    sight.loadFailed = m_load.failed();
    QStringList names = m_members;
    if (sight.keys.isEmpty())
        names.sort();
    for (const QString& name : names.mid(0, Sight::mostNodes))
        sight.nodes.append({.name = name, .damage = m_faults.of(name)});
    return sight;
}

void Stage::look(const std::function<void(const Sight&)>& done)
{
    const auto sight = std::make_shared<Sight>(emptySight());
    QStringList names;
    for (const NodeSight& node : std::as_const(sight->nodes))
        names.append(node.name);
    const auto lookAtNode = [=, this](const QString& name, const Done& looked) {
        lookAt(sight->nodes[names.indexOf(name)], [=, this](const Verdict&) { lookAtTraces(name, looked); });
    };
    const Done finish = [=, this](const Verdict&) {
        sight->cluster = m_clusterNow.members.isEmpty() ? m_cluster : m_clusterNow;
        sight->actors = m_actors;
        for (const Traced& request : std::as_const(m_traced)) {
            if (!request.copies.isEmpty())
                sight->requests.append(timelineOf(request.copies.values()));
        }
        done(*sight);
    };
    forEach(names, lookAtNode, [=, this](const Verdict&) {
        lookAtTrees(sight->trees, [=, this](const Verdict&) { lookAtRing(finish); });
    });
}

// trees: must stay valid until done is called.
void Stage::lookAtTrees(TreeSight& trees, const Done& done)
{
    const qsizetype side = trees.paths.size();
    if (side == trees.nodes.size() || !m_faults.isRunning(trees.nodes.at(side)))
        return done({});
    const auto take = [this, &trees, done](const ClientResult<ClientTreePath>& path) {
        if (!path)
            return done({});
        trees.paths.append(*path);
        lookAtTrees(trees, done);
    };
    askTreePath(client(trees.nodes.at(side)), {.peer = trees.nodes.at(1 - side)}, m_treeSlot, this, take);
}

// Only a join changes the ring during a run.
void Stage::lookAtRing(const Done& done)
{
    const QString node = runningNodes().value(0);
    if (node.isEmpty() || m_members.size() == ringMembers(m_cluster).size())
        return done({});
    askForMembers(client(node), this, [=, this](const ClientResult<ClusterSnapshot>& members) {
        client(node).json(route::ring, this, [=, this](const ClientResult<QJsonObject>& answer) {
            if (const auto ring = parsedAnswer(answer, ringFrom); ring && members) {
                SnapshotBuilder builder;
                builder.setMembers(client(node).nodes().first(), *members);
                builder.setRing(*ring);
                m_clusterNow = builder.snapshot({});
            }
            done({});
        });
    });
}

void Stage::rememberRequest(const Statement& statement)
{
    const ClientQuorum quorum =
        m_answer ? m_answer->quorum : m_answer.error().quorum.value_or(ClientQuorum());
    m_request = {.via = m_via,
                 .outcome = requestOutcome(m_answer),
                 .token = m_answer ? static_cast<quint64>(m_answer->version.value_or(0)) : 0};
    m_request.values = isRead(statement.verb) ? answeredItems() : statement.values;
    if (!quorum.trace.isEmpty())
        rememberTrace(quorum.trace, quorum.coordinator);
}

// The answer "precondition failed" does not name its trace.
void Stage::findTraceOfRefusal(const Key& key, const std::function<void()>& done)
{
    constexpr int latest = 50;
    client(m_via).traces(latest, this, [=, this](const ClientResult<QList<ClientTrace>>& answer) {
        const QList<ClientTrace> traces = answer.value_or(QList<ClientTrace>());
        if (const auto trace = std::ranges::find(traces, key.bytes(), &ClientTrace::key);
            trace != traces.end())
            rememberTrace(trace->id, m_via);
        done();
    });
}

void Stage::rememberTrace(const QString& id, const QString& coordinator)
{
    m_request.trace = id;
    m_traced.append({id, {m_via, coordinator}});
    if (m_traced.size() > Sight::mostRequests)
        m_traced.removeFirst();
}

// A trace is read again while more steps may follow.
void Stage::lookAtTraces(const QString& node, const Done& done)
{
    QStringList ids;
    for (const Traced& request : std::as_const(m_traced)) {
        if (!request.nodes.contains(node) || !m_faults.isRunning(node))
            continue;
        const Timeline known =
            request.copies.contains(node) ? timelineOf(request.copies.values()) : Timeline();
        if (known.request.id.isEmpty() || !isComplete(known) || !openHints(known.request.steps).isEmpty())
            ids.append(request.id);
    }
    const auto read = [=, this](const QString& id, const Done& hasRead) {
        client(node).trace(id, this, [=, this](const ClientResult<ClientTrace>& trace) {
            if (const auto request = std::ranges::find(m_traced, id, &Traced::id);
                trace && request != m_traced.end())
                request->copies.insert(node, *trace);
            hasRead({});
        });
    };
    forEach(ids, read, done);
}

// node: must stay valid until done is called.
void Stage::lookAt(NodeSight& node, const Done& done)
{
    if (!m_faults.isRunning(node.name))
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
        verdict.isOk ? client(name).hints(this, judged<ClientHints>(name, done, takeHints)) : done(verdict);
    };
    const auto takeKeys = [&node](const QList<qint64>& keys) {
        node.keys = keys.value(0);
        return Verdict();
    };
    if (!m_script.usesKeys())
        return client(node.name).density(1, this, judged<QList<qint64>>(node.name, askForHints, takeKeys));
    QList<Task> tasks;
    for (const RunKey& key : std::as_const(m_keys)) {
        const auto take = [&node, key](const ClientKeyHistory& copy) {
            node.copies.insert(key.name, copy.versions);
            return Verdict();
        };
        tasks.append([=, this, name = node.name](const Done& taken) {
            client(name).history(key.stored, this, judged<ClientKeyHistory>(name, taken, take));
        });
    }
    tasks.append(std::bind_front(&Stage::learnActors, this, node.name));
    inOrder(tasks, askForHints);
}

// Only a node itself knows its earlier actors.
void Stage::learnActors(const QString& node, const Done& done)
{
    askForMembers(client(node), this, [=, this](const ClientResult<ClusterSnapshot>& cluster) {
        for (MemberSnapshot member : cluster.value_or(ClusterSnapshot()).members) {
            member.hasAnswered = true;
            if (member.name == node)
                m_actors.learn({member});
        }
        done({});
    });
}

} // namespace ringmaster::scenario
