// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/scene/cluster_scene.h"

#include "nodecore/engine/ring/reach/key_shares.h"
#include "ui/session/words.h"
#include "ui/widgets/ring/ring_words.h"
#include "ui/widgets/ring/supposed_loss.h"

#include <QCoreApplication>

#include <numeric>

namespace ringmaster {
namespace {

struct SceneText {
    Q_DECLARE_TR_FUNCTIONS(ClusterScene)
};

RingLine captionOf(const NodeRow& row)
{
    if (row.state != NodeState::Up)
        return {stateWords(row), healthOf(row.state)};
    if (!row.problem.isEmpty())
        return {problemWords(row), Health::Warning};
    return {counted(row.keys, SceneText::tr("key"), SceneText::tr("keys"))};
}

using MembersByName = QHash<QString, const MemberSnapshot*>;

ShownNode sceneNodeOf(const NodeRow& row, const MemberSnapshot* member, const ClusterFacts& facts)
{
    ShownNode node{.name = row.name,
                   .hue = row.hue,
                   .state = row.state,
                   .caption = captionOf(row),
                   .canKill = facts.managesProcesses && canStop(row) && row.state != NodeState::Paused,
                   .canStart = facts.managesProcesses && (canStart(row) || row.state == NodeState::Paused),
                   .hasRanges = row.hasRanges};
    if (member != nullptr) {
        node.zone = visibleText(member->zone);
        node.hints = member->hints;
        node.hints.removeIf([](const auto& owed) { return owed.value() <= 0; });
    }
    return node;
}

// quorum: the default one, such as "W=2"; a request may ask for less.
RingLine shareLine(const QString& what, int slotsLost, const QString& quorum)
{
    if (slotsLost == 0)
        return {what.arg(SceneText::tr("every key"))};
    if (slotsLost == slotCount)
        return {what.arg(SceneText::tr("no key at %1").arg(quorum)), Health::Bad};
    return {what.arg(SceneText::tr("%1 of the keys").arg(shareLeft(slotsLost))), Health::Warning};
}

RingLine strictLine(const Availability& can)
{
    const int slotsServed = can.strictSlots.value_or(slotCount);
    if (can.strictUnwritableSlots > slotCount - slotsServed)
        return {SceneText::tr("Strict writes: %1").arg(shareLeft(can.strictUnwritableSlots)),
                Health::Warning};
    if (slotsServed == slotCount)
        return {SceneText::tr("Strict keys: all")};
    if (slotsServed == 0)
        return {SceneText::tr("Strict keys: none"), Health::Bad};
    return {SceneText::tr("Strict keys: %1").arg(shareLeft(slotCount - slotsServed)), Health::Warning};
}

SceneSide sceneSideOf(const ClusterSide& side, const ClusterSnapshot& cluster)
{
    const Availability& can = side.availability;
    if (can.level == Availability::Level::Unknown)
        return {side.members, {{can.headline}}};
    if (can.strictSlots && cluster.strict.covers({}))
        return {side.members, {strictLine(can)}};
    SceneSide shown{side.members,
                    {shareLine(SceneText::tr("Writes: %1"), can.unwritableSlots,
                               QStringLiteral("W=%1").arg(cluster.writeQuorum)),
                     shareLine(SceneText::tr("Reads: %1"), can.unreadableSlots,
                               QStringLiteral("R=%1").arg(cluster.readQuorum))}};
    if (can.unreadableSlots == 0 && can.unlistableSlots > 0) // the side cannot prove every absence
        shown.statement.last() = {SceneText::tr("Reads: every stored key")};
    if (can.strictSlots)
        shown.statement.append(strictLine(can));
    else if (can.unreadableSlots < slotCount)
        shown.statement.append({SceneText::tr("Reads may be stale")});
    return shown;
}

QList<SceneLink> cutLinksOf(const ClusterFacts& facts, const MembersByName& members)
{
    QList<SceneLink> links;
    for (const ClusterSide& side : facts.sides) {
        for (const QString& name : side.members) {
            for (const QString& peer : members.value(name)->cannotReach) {
                if (side.members.contains(peer) && !links.contains(SceneLink{peer, name}))
                    links.append({name, peer});
            }
        }
    }
    return links;
}

QString writingSidesWords(const QList<ClusterSide>& sides)
{
    const auto writing = std::ranges::count_if(sides, [](const ClusterSide& side) {
        return side.availability.level != Availability::Level::Unknown &&
               side.availability.unwritableSlots < slotCount;
    });
    if (writing <= 1)
        return writing == 0 ? SceneText::tr("No side has a write quorum.")
                            : SceneText::tr("Only one side has a write quorum.");
    return sides.size() == 2 ? SceneText::tr("Both sides take writes.")
                             : SceneText::tr("%1 sides take writes.").arg(writing);
}

// away: members that cannot be reached; not empty.
QString awayHeadline(const QStringList& away, const ClusterScene& scene)
{
    if (away.size() > 1)
        return SceneText::tr("%1 are down").arg(groupWords(away));
    const ShownNode* only = scene.node(away.first());
    const NodeState state = only != nullptr ? only->state : NodeState::Down;
    return (state == NodeState::Paused     ? SceneText::tr("%1 is paused")
            : state == NodeState::Starting ? SceneText::tr("%1 is starting")
                                           : SceneText::tr("%1 is down"))
        .arg(away.first());
}

// Returns an empty text if no node joins or leaves.
QString changeHeadline(const ClusterScene& scene)
{
    for (const ShownNode& node : scene.nodes) {
        if (node.state == NodeState::Joining)
            return SceneText::tr("%1 joins the ring").arg(node.name);
        if (node.state == NodeState::Leaving)
            return SceneText::tr("%1 leaves the ring").arg(node.name);
    }
    return {};
}

// The headline says what has happened, and the lines say what follows for clients.
void describe(ClusterScene& scene, const ClusterFacts& facts)
{
    if (!facts.snapshot.connected) { // the status line has the reasons
        scene.ring.lines = {
            {SceneText::tr("This window can read and write no key until one does."), Health::Bad}};
        return;
    }
    QStringList away;
    for (const MemberSnapshot& member : facts.snapshot.members) {
        if (!member.reachable && !member.isAwaited && !hasLeftRing(member))
            away.append(member.name);
    }
    const QString awayWords = away.isEmpty() ? QString() : awayHeadline(away, scene);
    RingPicture& ring = scene.ring;
    if (!scene.sides.isEmpty()) {
        ring.headline = SceneText::tr("The network is split");
        ring.lines = {{writingSidesWords(facts.sides), Health::Warning}};
        if (!away.isEmpty())
            ring.lines.append({awayWords + u'.', Health::Bad});
        return;
    }
    const Availability& can = facts.sides.isEmpty() ? facts.availability : facts.sides.first().availability;
    ring.lines = availabilityLines(can, facts.snapshot); // the first says who is up
    const RingLine follows =
        can.isWhole() && can.unlistableSlots > 0
            ? RingLine{SceneText::tr("Stored keys are served, but reads of absent keys may fail"),
                       Health::Warning}
            : RingLine{can.headline, healthOf(can) == Health::Bad ? Health::Bad : Health::Unknown};
    const QString allUp = std::exchange(ring.lines.first(), follows).text;
    const QString change = changeHeadline(scene);
    ring.headline = !away.isEmpty() ? awayWords : change.isEmpty() ? allUp : change;
    if (const QList<SceneLink>& cut = scene.cutLinks; !cut.isEmpty())
        ring.lines.prepend(
            {cut.size() == 1
                 ? SceneText::tr("%1 and %2 cannot reach each other").arg(cut.first().from, cut.first().to)
                 : SceneText::tr("%1 links are cut").arg(cut.size()),
             Health::Warning});
    for (RingLine& line : ring.lines)
        line.text += u'.';
}

} // namespace

bool ShownNode::isRunning() const
{
    return state == NodeState::Up || state == NodeState::Joining || state == NodeState::Leaving ||
           state == NodeState::Standby || state == NodeState::Left;
}

qint64 ShownNode::keptHints() const
{
    return std::accumulate(hints.begin(), hints.end(), qint64{0});
}

void ShownClient::tell(const RingLine& answer)
{
    constexpr qsizetype mostTold = 3;
    told.append(answer);
    if (told.size() > mostTold)
        told.removeFirst();
}

bool ClusterScene::areApart(const QString& one, const QString& other) const
{
    return std::ranges::any_of(sides, [&](const SceneSide& side) {
        return side.members.contains(one) != side.members.contains(other);
    });
}

const ShownNode* ClusterScene::node(const QString& name) const
{
    const auto found = std::ranges::find(nodes, name, &ShownNode::name);
    return found == nodes.end() ? nullptr : &*found;
}

ClusterScene sceneOf(const ClusterFacts& facts)
{
    ClusterScene scene;
    scene.ring = ringPicture(facts);
    MembersByName members;
    for (const MemberSnapshot& member : facts.snapshot.members)
        members.insert(member.name, &member);
    for (const NodeRow& row : facts.nodes) {
        if (!row.isFormer)
            scene.nodes.append(sceneNodeOf(row, members.value(row.name), facts));
    }
    for (const ClusterSide& side : facts.sides.size() > 1 ? facts.sides : QList<ClusterSide>())
        scene.sides.append(sceneSideOf(side, facts.snapshot));
    scene.cutLinks = cutLinksOf(facts, members);
    describe(scene, facts);
    return scene;
}

bool haveSameStates(const ClusterScene& a, const ClusterScene& b)
{
    return a.sides.size() == b.sides.size() && a.cutLinks == b.cutLinks && a.ring.spans == b.ring.spans &&
           std::ranges::equal(a.nodes, b.nodes, {}, &ShownNode::state, &ShownNode::state);
}

QString keptHintsWords(const ShownNode& node)
{
    if (node.hints.isEmpty())
        return {};
    const QString hints = counted(node.keptHints(), SceneText::tr("hint"), SceneText::tr("hints"));
    return node.hints.size() == 1 ? SceneText::tr("%1 for %2").arg(hints, node.hints.firstKey()) : hints;
}

QString nodeWords(const ShownNode& node)
{
    QStringList parts{node.caption.text,
                      node.zone.isEmpty() ? QString() : SceneText::tr("zone %1").arg(node.zone)};
    for (auto owed = node.hints.begin(); owed != node.hints.end(); ++owed)
        parts.append(keptHintsWords({.name = node.name, .hints = {{owed.key(), owed.value()}}}));
    parts.append(node.role);
    for (const ShownCopy& copy : node.copies) {
        parts.append(copy.value);
        if (!copy.clock.isEmpty())
            parts.append(SceneText::tr("clock (%1)").arg(spokenClock(copy.clock)));
    }
    parts.removeAll(QString());
    return SceneText::tr("%1: %2").arg(node.name, parts.join(QStringLiteral(", ")));
}

QString groupWords(const QStringList& names)
{
    return fewNames(names, SceneText::tr("and"), SceneText::tr("%1 nodes"));
}

} // namespace ringmaster
