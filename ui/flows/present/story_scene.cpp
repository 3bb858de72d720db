// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/present/story_scene.h"

#include "ui/flows/present/story_words.h"
#include "ui/session/words.h"

#include <QCoreApplication>
#include <QDateTime>

namespace ringmaster {
namespace {

using scenario::NodeDamage;
using scenario::NodeSight;
using scenario::Sight;

struct StoryText {
    Q_DECLARE_TR_FUNCTIONS(StoryScene)
};

const NodeSight* sightOf(const Sight& sight, const QString& name)
{
    const auto found = std::ranges::find(sight.nodes, name, &NodeSight::name);
    return found == sight.nodes.end() ? nullptr : &*found;
}

// The story knows what it has broken, so the picture need not wait for the nodes to notice.
ClusterSnapshot damagedCluster(const Sight& sight)
{
    ClusterSnapshot cluster = sight.cluster;
    for (MemberSnapshot& member : cluster.members) {
        const NodeSight* node = sightOf(sight, member.name);
        if (node == nullptr)
            continue;
        member.reachable = node->damage.process == NodeDamage::Process::Running;
        member.isAwaited = false;
        member.takesWrites = !node->damage.isDiskFull.value_or(false);
        member.keys = node->keys;
        member.hints = node->hints;
        for (auto link = node->damage.links.begin(); link != node->damage.links.end(); ++link) {
            if (link->isCut)
                member.cannotReach.append(link.key());
        }
    }
    return cluster;
}

QString emptyCopyWords(scenario::KeyKind kind)
{
    if (kind == scenario::KeyKind::Lock)
        return StoryText::tr("free");
    return kind == scenario::KeyKind::Counter ? grouped(0) : StoryText::tr("no copy");
}

// Timestamps order nothing, so only a story about clocks shows them.
HeldRow keyHolding(const scenario::RunKey& key, const QList<ClientVersion>& versions,
                   const scenario::Script& script)
{
    HeldRow held{shownName(key), {}};
    const bool isPlain = key.kind == scenario::KeyKind::Plain;
    for (const ClientVersion& version : versions) {
        held.values.append(valueOnSlide(key.kind, version));
        if (isPlain)
            held.versions.append(versionId(key.name, version.dot));
        if (isPlain && script.has(scenario::Verb::Clock))
            held.values.last() += QDateTime::fromMSecsSinceEpoch(version.writtenMs).toString(u" (HH:mm)");
    }
    if (held.values.isEmpty())
        held.values.append(emptyCopyWords(key.kind));
    return held;
}

// A story that asks for the nodes of a key must not give them away.
QList<HeldRow> copiesOn(const NodeSight& node, const Sight& sight, const scenario::Script& script)
{
    if (sight.keys.isEmpty())
        return {{StoryText::tr("keys"), {grouped(node.keys)}}};
    const bool marksReplicas =
        !script.has(scenario::Verb::ShowTokens) && !script.has(scenario::Verb::ShowNodes);
    QList<HeldRow> rows;
    for (const scenario::RunKey& key : sight.keys) {
        const QList<ClientVersion> versions = scenario::presentVersions(node.copies.value(key.name));
        const bool isReplica = scenario::walkFrom(key.position, sight.cluster)
                                   .mid(0, sight.cluster.replicas)
                                   .contains(node.name);
        if (!versions.isEmpty() || (isReplica && marksReplicas))
            rows.append(keyHolding(key, versions, script));
    }
    const bool hasVotes = std::ranges::any_of(script.keys, &scenario::ScriptKey::isStrict);
    if (rows.isEmpty() && marksReplicas)
        rows.append(
            HeldRow{{}, {hasVotes ? StoryText::tr("no replica, no vote") : StoryText::tr("no replica")}});
    return rows;
}

QList<HeldRow> troublesOf(const NodeSight& node)
{
    QList<HeldRow> rows;
    if (node.damage.process == NodeDamage::Process::Killed)
        rows.append({{}, {StoryText::tr("killed")}, Health::Bad});
    else if (node.damage.process == NodeDamage::Process::Paused)
        rows.append({{}, {StoryText::tr("paused")}, Health::Bad});
    else if (!node.hasAnswered)
        rows.append({{}, {StoryText::tr("no answer")}, Health::Warning});
    if (!node.hints.isEmpty())
        rows.append({{}, {keptHintsWords({.name = node.name, .hints = node.hints})}, Health::Warning});
    if (const qint64 ms = node.damage.clockMs.value_or(0); ms != 0) {
        const QString by =
            qAbs(ms) < 1000 ? latencyWords(static_cast<double>(qAbs(ms))) : durationWords(qAbs(ms));
        rows.append({StoryText::tr("clock"),
                     {(ms > 0 ? StoryText::tr("%1 ahead") : StoryText::tr("%1 behind")).arg(by)},
                     Health::Warning});
    }
    if (node.damage.isDiskFull.value_or(false))
        rows.append({StoryText::tr("disk"), {StoryText::tr("full")}, Health::Warning});
    if (node.damage.diskSlowMs.value_or(0) > 0)
        rows.append({StoryText::tr("disk"), {StoryText::tr("slow")}, Health::Warning});
    return rows;
}

} // namespace

ClusterScene sceneOf(const Sight& sight, NodeHues hues)
{
    if (sight.cluster.members.isEmpty())
        return {};
    QStringList names;
    for (const MemberSnapshot& member : sight.cluster.members)
        names.append(member.name);
    hues.assignHues(names);
    ClusterScene scene = sceneOf(clusterFacts(damagedCluster(sight), {}, hues));
    for (ShownNode& node : scene.nodes) {
        const NodeSight* seen = sightOf(sight, node.name);
        if (seen && seen->damage.process == NodeDamage::Process::Paused)
            node.state = NodeState::Paused;
    }
    std::ranges::stable_sort(scene.nodes, {}, [&](const ShownNode& node) {
        return std::ranges::find(sight.nodes, node.name, &NodeSight::name) - sight.nodes.begin();
    });
    return scene;
}

QString shownName(const scenario::RunKey& key)
{
    return slideValue(key.stored.bytes());
}

QString itemsOnSlide(const QByteArrayList& items)
{
    constexpr qsizetype mostItems = 6;
    QStringList shown;
    for (const QByteArray& item : items.mid(0, mostItems))
        shown.append(slideValue(item));
    if (items.size() > mostItems)
        shown.append(StoryText::tr("and %1 more").arg(items.size() - mostItems));
    return shown.isEmpty() ? slideValue({}) : shown.join(QStringLiteral(", "));
}

QString valueOnSlide(scenario::KeyKind kind, const ClientVersion& version)
{
    if (kind == scenario::KeyKind::Lock)
        return version.deleted ? emptyCopyWords(kind) : clientName(QString::fromUtf8(version.value));
    if (version.deleted)
        return StoryText::tr("tombstone");
    return itemsOnSlide(scenario::itemsOf(kind, version.value));
}

QString versionId(const QByteArray& key, const QString& dot)
{
    return dot + u' ' + QString::fromUtf8(key);
}

QList<HeldRow> copiesIn(QList<HeldRow> rows)
{
    rows.removeIf([](const HeldRow& row) { return row.tone != Health::Unknown; });
    return rows;
}

Holdings holdingsOf(const Sight& sight, const scenario::Script& script, const Holdings& earlier)
{
    Holdings holdings;
    for (const NodeSight& node : sight.nodes) {
        const QList<HeldRow> copies =
            node.hasAnswered ? copiesOn(node, sight, script) : copiesIn(earlier.value(node.name));
        holdings.insert(node.name, copies + troublesOf(node));
    }
    return holdings;
}

} // namespace ringmaster
