// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/change_json.h"

#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/member_words.h"
#include "nodecore/server/api/node_json.h"

#include <algorithm>
#include <map>

namespace ringmaster {

namespace {

QString nameIn(const MemberTable& members, NodeId node)
{
    const Member* member = members.find(node);
    return member ? member->name : node.toString();
}

// A ring has tens of thousands of tokens, so visit them once instead of once per node.
std::map<NodeId, std::vector<Slot>> tokensByNode(const HashRing& ring)
{
    std::map<NodeId, std::vector<Slot>> tokens;
    for (const Token& token : ring.tokens())
        tokens[token.node].push_back(token.slot);
    return tokens;
}

void writeShare(JsonWriter& json, QByteArrayView name, int ofSlots)
{
    json.name(name);
    json.real(static_cast<double>(ofSlots) / slotCount);
}

// Writes a node's load on one of the two rings.
void writeLoad(JsonWriter& json, QByteArrayView name, size_t tokens, int primary, int replica)
{
    json.name(name);
    json.beginObject();
    json.countField(field::tokens, tokens);
    json.integerField(field::primarySlots, primary);
    json.integerField(field::replicaSlots, replica);
    writeShare(json, "primary_share", primary);
    writeShare(json, "replica_share", replica);
    json.endObject();
}

void writeNode(JsonWriter& json, const RingLoad& load, const ChangePlan& plan,
               const std::vector<Slot>& before, const std::vector<Slot>& after)
{
    json.beginObject();
    json.textField(field::node, nameIn(plan.members, load.node));
    writeLoad(json, field::before, before.size(), load.primaryBefore, load.replicaBefore);
    writeLoad(json, field::after, after.size(), load.primaryAfter, load.replicaAfter);
    if (before != after && !after.empty()) {
        json.name(field::slots);
        json.beginArray();
        // The requested tokens; if another node has the same ones, not all of them are on the ring.
        for (const Slot slot : plan.members.find(load.node)->tokens)
            json.integer(slot.value);
        json.endArray();
    }
    json.endObject();
}

void writeFlow(JsonWriter& json, const PlannedFlow& flow, const MemberTable& members)
{
    json.beginObject();
    json.textField(field::from, nameIn(members, flow.from));
    json.textField(field::to, nameIn(members, flow.to));
    json.integerField(field::slots, flow.slots);
    json.countField(field::objects, flow.objects);
    json.countField(field::bytes, flow.bytes);
    json.endObject();
}

void writeTotal(JsonWriter& json, const std::vector<PlannedFlow>& flows)
{
    PlannedFlow total;
    for (const PlannedFlow& flow : flows) {
        total.slots += flow.slots;
        total.objects += flow.objects;
        total.bytes += flow.bytes;
    }
    json.name("total");
    json.beginObject();
    json.integerField(field::slots, total.slots);
    json.countField(field::objects, total.objects);
    json.countField(field::bytes, total.bytes);
    json.endObject();
}

// Returns the change that a member is making; nothing if there is none.
std::optional<ChangeWish::Kind> kindOf(const Member& member)
{
    using Kind = ChangeWish::Kind;
    if (member.state == MemberState::New || member.state == MemberState::Pending)
        return member.replaces == NodeId{} ? Kind::Join : Kind::Replace;
    if (member.state == MemberState::Leaving)
        return member.isRemoval ? Kind::Remove : Kind::Leave;
    return member.target ? std::optional(Kind::Move) : std::nullopt;
}

void writeChanging(JsonWriter& json, const Member& member, const NodeNames& names)
{
    const std::optional<ChangeWish::Kind> kind = kindOf(member);
    if (!kind)
        return;
    json.beginObject();
    json.textField(field::node, member.name);
    json.textField(field::kind, wordOf(*kind));
    json.textField(field::state, nameOf(member.state));
    json.countField(field::tokens, member.tokens.size());
    if (member.target)
        json.countField(field::targetTokens, member.target->size());
    if (member.replaces != NodeId{})
        json.textField(field::replaces, names.nameOf(member.replaces));
    json.endObject();
}

// A change of N, R and W is reported as a change of the member that makes it.
void writeSettingsChange(JsonWriter& json, const MemberView& changer, const Replication& next)
{
    json.beginObject();
    json.textField(field::node, changer.member.name);
    json.textField(field::kind, wordOf(ChangeWish::Kind::Settings));
    json.textField(field::state, nameOf(changer.member.state));
    json.countField(field::tokens, changer.member.tokens.size());
    writeReplication(json, next);
    json.endObject();
}

void writeMoved(JsonWriter& json, QByteArrayView name, TransferView::Moved moved)
{
    json.name(name);
    json.beginObject();
    json.countField(field::keys, moved.keys);
    json.countField(field::bytes, moved.bytes);
    json.endObject();
}

void writeTransfer(JsonWriter& json, const TransferView& transfer, const NodeNames& names)
{
    json.beginObject();
    json.textField(field::peer, names.nameOf(transfer.peer));
    writeMoved(json, field::taken, transfer.taken);
    writeMoved(json, field::given, transfer.given);
    json.countField(field::keysLeft, transfer.keysLeft);
    json.countField(field::keysPerSecond, static_cast<quint64>(transfer.keysPerSecond));
    json.countField(field::bytesPerSecond, static_cast<quint64>(transfer.bytesPerSecond));
    if (transfer.timeLeft) {
        json.name(field::timeLeftMs);
        json.milliseconds(*transfer.timeLeft);
    }
    json.endObject();
}

} // namespace

void writeTransfers(JsonWriter& json, const ClusterSight& cluster)
{
    json.name(field::transfers);
    json.beginArray();
    for (const TransferView& transfer : cluster.transfers())
        writeTransfer(json, transfer, cluster);
    json.endArray();
}

void writePlan(JsonWriter& json, const CountedPlan& counted)
{
    const ChangePlan& plan = counted.plan;
    json.textField(field::digestBefore, plan.before.digest());
    json.textField(field::digestAfter, plan.after.digest());
    std::vector<RingLoad> loads = plan.moves.loads;
    std::sort(loads.begin(), loads.end(), [&](const RingLoad& a, const RingLoad& b) {
        return nameIn(plan.members, a.node) < nameIn(plan.members, b.node);
    });
    json.name(field::nodes);
    json.beginArray();
    std::map<NodeId, std::vector<Slot>> before = tokensByNode(plan.before);
    std::map<NodeId, std::vector<Slot>> after = tokensByNode(plan.after);
    for (const RingLoad& load : loads)
        writeNode(json, load, plan, before[load.node], after[load.node]);
    json.endArray();
    json.name(field::flows);
    json.beginArray();
    for (const PlannedFlow& flow : counted.flows)
        writeFlow(json, flow, plan.members);
    json.endArray();
    writeTotal(json, counted.flows);
    json.name(field::silent);
    json.beginArray();
    for (const NodeId node : counted.unreported)
        json.text(nameIn(plan.members, node));
    json.endArray();
    json.name(field::estimateMs);
    json.milliseconds(counted.estimate);
    json.name(field::risk);
    json.beginObject();
    json.integerField(field::slots, plan.risk.slotsAtRisk);
    json.integerField("slots_lost", plan.risk.slotsLost);
    json.integerField("slots_without_quorum_after", plan.risk.slotsWithoutQuorumAfter);
    json.integerField("slots_below_replicas_after", plan.risk.slotsBelowReplicasAfter);
    json.booleanField("needs_force", !plan.risk.consequence.isEmpty());
    json.textField(field::consequence, plan.risk.consequence);
    json.name(field::waitsFor);
    json.beginArray();
    for (const NodeId node : plan.risk.waitsFor)
        json.text(nameIn(plan.members, node));
    json.endArray();
    json.textField(field::why, plan.risk.words);
    json.textField(field::caution, plan.risk.caution);
    json.endObject();
}

void writeProgress(JsonWriter& json, const ClusterSight& cluster)
{
    const ChangeView change = cluster.change();
    json.textField(field::node, cluster.config().name);
    json.textField(field::state, nameOf(cluster.state()));
    if (!cluster.config().replaces.isEmpty())
        // The member whose tokens this node would take over when it joins.
        json.textField(field::replaces, cluster.config().replaces);
    if (const QString why = cluster.waitsBecause(); !why.isEmpty())
        json.textField(field::waitsBecause, why);
    const MembersView view = cluster.members();
    json.booleanField(field::changing,
                      change.isChanging || (view.isMovingVotes && cluster.state() == MemberState::Ready));
    json.textField(field::digest, change.digest);
    json.textField(field::nextDigest, change.nextDigest);
    json.booleanField(field::agreed, change.allAgree);
    json.name(field::members);
    json.beginArray();

    for (const MemberView& member : view.members) {
        writeChanging(json, member.member, cluster);
        if (cluster.settings().next && member.member.id == cluster.settingsChanger())
            writeSettingsChange(json, member, *cluster.settings().next);
    }
    json.endArray();
    json.name(field::incoming);
    json.beginObject();
    json.integerField(field::slots, change.incomingSlots);
    json.countField(field::objects, change.incomingObjects);
    json.booleanField(field::caughtUp, change.hasCaughtUp);
    json.endObject();
    writeTransfers(json, cluster);
}

} // namespace ringmaster
