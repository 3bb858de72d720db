// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/run_cluster.h"

#include "nodecore/client/snapshot_builder.h"
#include "nodecore/protocol/route.h"

#include <QRandomGenerator>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

QByteArray unusedName()
{
    return storyKeyPrefix.toByteArray() + QByteArray::number(QRandomGenerator::system()->generate64(), 16);
}

} // namespace

RunCluster::RunCluster(ClusterPort& port, const Script& script)
    : m_port(port)
    , m_script(script)
    , m_randomName(unusedName())
{}

void RunCluster::readRing(const QList<QUrl>& nodes, const Done& done)
{
    m_anyNode.setNodes(nodes);
    const auto takeBoth = [this](const QJsonObject& membersAnswer, const QJsonObject& ringAnswer) -> Verdict {
        const auto members = membersFrom(membersAnswer);
        const auto ring = ringFrom(ringAnswer);
        if (!members || !ring)
            return {false, members ? ring.error() : members.error()};
        SnapshotBuilder builder;
        builder.setMembers(m_anyNode.nodes().value(0), *members);
        builder.setRing(*ring);
        m_cluster = builder.snapshot();
        for (const MemberSnapshot& member : ringMembers(m_cluster))
            addMember(member);
        return {!m_members.isEmpty(), u"The ring has no members."_s};
    };
    m_anyNode.json(route::members, this, [=, this](const ClientResult<QJsonObject>& members) {
        if (!members)
            return done({false, members.error().message});
        m_anyNode.json(route::ring, this, [=](const ClientResult<QJsonObject>& ring) {
            done(ring ? takeBoth(*members, *ring) : Verdict{false, ring.error().message});
        });
    });
}

void RunCluster::checkAbilities(const Done& done)
{
    const auto injection = std::make_shared<Injection>(Injection::Enabled);
    const auto askForFaults = [this, injection](const QString& node, const Done& asked) {
        client(node).json(route::faults, this, [=](const ClientResult<QJsonObject>& answer) {
            if (isRefused(injectionIn(answer)))
                *injection = injectionIn(answer);
            asked({});
        });
    };
    forEach(m_members, askForFaults, [=, this](const Verdict&) {
        const QString why = whyNotPlayable(m_script, m_cluster, m_port.control(), *injection);
        done({why.isEmpty(), why});
    });
}

void RunCluster::assignKeysAndRoles(const Done& done)
{
    const auto take = [this, done](const QList<RunKey>& keys) {
        m_keys = keys;
        m_members = walkFrom(keys.first().position, m_cluster) + m_members;
        m_members.removeDuplicates();
        for (const MemberSnapshot& member : std::as_const(m_cluster.members))
            m_clients.setAddress(member.name, member.url());
        for (qsizetype i = 0; i < std::min(m_members.size(), walkRoles().size()); ++i)
            m_cast.assign(walkRoles().at(i), m_members.at(i));
        done({});
    };
    nameKeys(
        {.keys = m_script.keys, .naming = m_port.naming(), .randomName = m_randomName, .cluster = m_cluster},
        m_anyNode, this, take);
}

void RunCluster::join(const Done& done)
{
    const Result<MemberSnapshot> added = m_port.addNode();
    if (!added)
        return done({false, added.error().message});
    addMember(*added);
    m_cast.assign(newRole(), added->name);
    done({true, added->name});
}

void RunCluster::addMember(const MemberSnapshot& member)
{
    if (m_members.contains(member.name))
        return;
    m_members.append(member.name);
    m_clients.setAddress(member.name, member.url());
}

const RunKey& RunCluster::keyOf(const Statement& statement) const
{
    return *std::ranges::find(m_keys, statement.key, &ScriptKey::name);
}

QStringList RunCluster::runningNodes() const
{
    QStringList nodes = m_members;
    nodes.removeIf([this](const QString& node) { return !m_faults.isRunning(node); });
    return nodes;
}

ClientOptions RunCluster::fromAllReplicas() const
{
    ClientOptions options;
    options.quorum = std::max(1, std::min(m_cluster.replicas, int(runningNodes().size())));
    return options;
}

void RunCluster::readAll(const QList<Key>& keys, const std::function<void(const Answers&)>& done)
{
    if (keys.isEmpty())
        return done(QList<Answer>());
    QList<ClientBatchEntry> reads;
    for (const Key& key : keys)
        reads.append({RequestTrace::Kind::Get, key});
    m_anyNode.batch(reads, fromAllReplicas(), this, done);
}

} // namespace ringmaster::scenario
