// SPDX-License-Identifier: GPL-3.0-or-later
// Stage: looks at what the nodes hold.
#include "nodecore/client/client_json.h"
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

QList<VersionSight> sightsOf(const ClientKeyHistory& copy)
{
    QList<VersionSight> versions;
    for (const ClientVersion& version : copy.versions) {
        if (!version.supersededMs)
            versions.append({version.value, version.deleted, version.writtenMs});
    }
    std::sort(versions.begin(), versions.end(),
              [](const VersionSight& a, const VersionSight& b) { return a.value < b.value; });
    return versions;
}

} // namespace

Sight Stage::emptySight() const
{
    Sight sight{.nodes = {},
                .showsKey = m_script.has(Subject::Request),
                .cluster = {},
                .requests = {},
                .request = m_request,
                .loadAcknowledged = m_load.acknowledged(),
                .loadFailed = m_load.failed()};
    QStringList names = m_members;
    if (!sight.showsKey)
        names.sort();
    for (const QString& name : names.mid(0, Sight::mostNodes)) {
        const bool isReplica = sight.showsKey && sight.nodes.size() < m_cluster.replicas;
        sight.nodes.append({.name = name, .isReplica = isReplica, .damage = m_faults.of(name)});
    }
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
        for (const Traced& request : std::as_const(m_traced)) {
            if (!request.copies.isEmpty())
                sight->requests.append(timelineOf(request.copies.values()));
        }
        done(*sight);
    };
    forEach(names, lookAtNode, [=, this](const Verdict&) { lookAtRing(finish); });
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

void Stage::rememberRequest(const QByteArray& written)
{
    const ClientQuorum quorum =
        m_answer ? m_answer->quorum : m_answer.error().quorum.value_or(ClientQuorum());
    m_request = {.via = m_via,
                 .outcome = requestOutcome(m_answer),
                 .token = m_answer ? static_cast<quint64>(m_answer->version.value_or(0)) : 0};
    if (m_answerVerb == Verb::Put || m_answerVerb == Verb::PutNewest || m_answerVerb == Verb::Add)
        m_request.values = {written};
    else if (isRead(m_answerVerb) && m_answer)
        m_request.values = livingValues(m_answer->siblings);
    std::ranges::sort(m_request.values);
    if (!quorum.trace.isEmpty())
        rememberTrace(quorum.trace, quorum.coordinator);
}

// The answer "precondition failed" does not name its trace.
void Stage::findTraceOfLock(const std::function<void()>& done)
{
    constexpr int latest = 50;
    client(m_via).traces(latest, this, [=, this](const ClientResult<QList<ClientTrace>>& answer) {
        const QList<ClientTrace> traces = answer.value_or(QList<ClientTrace>());
        if (const auto trace = std::ranges::find(traces, m_lock.bytes(), &ClientTrace::key);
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
    if (!m_script.has(Subject::Request))
        return client(node.name).density(1, this, judged<QList<qint64>>(node.name, askForHints, takeKeys));
    const auto copyOf = [this, name = node.name](const Key& key, QList<VersionSight>* into) -> Task {
        const auto take = [into](const ClientKeyHistory& copy) {
            *into = sightsOf(copy);
            return Verdict();
        };
        return [=, this](const Done& taken) {
            client(name).history(key, this, judged<ClientKeyHistory>(name, taken, take));
        };
    };
    QList<Task> copies{copyOf(m_key, &node.versions)};
    if (m_script.has(Verb::Add))
        copies.append(copyOf(m_counter, &node.counter));
    if (m_script.has(Verb::Lock))
        copies.append(copyOf(m_lock, &node.lock));
    inOrder(copies, askForHints);
}

} // namespace ringmaster::scenario
