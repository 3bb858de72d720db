// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/change_json.h"

#include "nodecore/protocol/answers/fields.h"

#include <algorithm>
#include <iterator>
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

QStringList namesInTable(const MemberTable& members, const auto& nodes)
{
    QStringList names;
    for (const NodeId node : nodes)
        names.append(nameIn(members, node));
    return names;
}

QList<ClientPlan::Node> plannedNodes(const ChangePlan& plan)
{
    std::map<NodeId, std::vector<Slot>> tokensBefore = tokensByNode(plan.before);
    std::map<NodeId, std::vector<Slot>> tokensAfter = tokensByNode(plan.after);
    QList<ClientPlan::Node> nodes;
    for (const RingLoad& load : plan.moves.loads) {
        const std::vector<Slot>& before = tokensBefore[load.node];
        const std::vector<Slot>& after = tokensAfter[load.node];
        ClientPlan::Node& node = nodes.emplaceBack();
        node.name = nameIn(plan.members, load.node);
        node.before = {static_cast<int>(before.size()), load.primaryBefore, load.replicaBefore};
        node.after = {static_cast<int>(after.size()), load.primaryAfter, load.replicaAfter};
        // The requested tokens; if another node has the same ones, not all of them are on the ring.
        if (before != after && !after.empty())
            std::ranges::copy(plan.members.find(load.node)->tokens, std::back_inserter(node.tokens));
    }
    std::ranges::sort(nodes, {}, &ClientPlan::Node::name);
    return nodes;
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

ClientProgress::Changing changingMember(const Member& member, ChangeWish::Kind kind)
{
    ClientProgress::Changing changing;
    changing.node = member.name;
    changing.kind = kind;
    changing.state = member.state;
    changing.tokens = static_cast<int>(member.tokens.size());
    return changing;
}

QList<ClientProgress::Changing> changingMembers(const MembersView& view, const ClusterSight& cluster)
{
    QList<ClientProgress::Changing> members;
    for (const MemberView& each : view.members) {
        const Member& member = each.member;
        if (const std::optional<ChangeWish::Kind> kind = kindOf(member)) {
            ClientProgress::Changing& changing = members.emplaceBack(changingMember(member, *kind));
            if (member.target)
                changing.targetTokens = static_cast<int>(member.target->size());
            if (member.replaces != NodeId{})
                changing.replaces = cluster.nameOf(member.replaces);
        }
        // A change of N, R and W is reported as a change of the member that makes it.
        if (cluster.settings().next && member.id == cluster.settingsChanger())
            members.emplaceBack(changingMember(member, ChangeWish::Kind::Settings)).next =
                cluster.settings().next;
    }
    return members;
}

ClientTransfer::Moved movedAnswer(TransferView::Moved moved)
{
    return {static_cast<qint64>(moved.keys), static_cast<qint64>(moved.bytes)};
}

} // namespace

QList<ClientTransfer> transfersAnswer(const ClusterSight& cluster)
{
    QList<ClientTransfer> transfers;
    for (const TransferView& transfer : cluster.transfers())
        transfers.append({.peer = cluster.nameOf(transfer.peer),
                          .taken = movedAnswer(transfer.taken),
                          .given = movedAnswer(transfer.given),
                          .keysLeft = static_cast<qint64>(transfer.keysLeft),
                          .keysPerSecond = static_cast<qint64>(transfer.keysPerSecond),
                          .bytesPerSecond = static_cast<qint64>(transfer.bytesPerSecond),
                          .timeLeftMs = transfer.timeLeft.transform(fractionalMs)});
    return transfers;
}

ClientPlan planAnswer(const CountedPlan& counted)
{
    const ChangePlan& plan = counted.plan;
    QList<ClientPlan::Flow> flows;
    for (const PlannedFlow& flow : counted.flows)
        flows.append({.from = nameIn(plan.members, flow.from),
                      .to = nameIn(plan.members, flow.to),
                      .slotCount = flow.slots,
                      .objects = static_cast<qint64>(flow.objects),
                      .bytes = static_cast<qint64>(flow.bytes)});
    return {.digestBefore = plan.before.digest(),
            .digestAfter = plan.after.digest(),
            .nodes = plannedNodes(plan),
            .flows = flows,
            .silent = namesInTable(plan.members, counted.unreported),
            .estimateMs = fractionalMs(counted.estimate),
            .slotsAtRisk = plan.risk.slotsAtRisk,
            .waitsFor = namesInTable(plan.members, plan.risk.waitsFor),
            .consequence = plan.risk.consequence,
            .risk = plan.risk.words,
            .caution = plan.risk.caution,
            .slotsLost = plan.risk.slotsLost,
            .slotsWithoutQuorumAfter = plan.risk.slotsWithoutQuorumAfter,
            .slotsBelowReplicasAfter = plan.risk.slotsBelowReplicasAfter};
}

ClientProgress progressAnswer(const ClusterSight& cluster)
{
    const ChangeView change = cluster.change();
    const MembersView view = cluster.members();
    return {.node = cluster.config().name,
            .state = cluster.state(),
            .replaces = cluster.config().replaces,
            .waitsBecause = cluster.waitsBecause(),
            .changing = change.isChanging || (view.isMovingVotes && cluster.state() == MemberState::Ready),
            .digest = change.digest,
            .nextDigest = change.nextDigest,
            .agreed = change.allAgree,
            .members = changingMembers(view, cluster),
            .incomingSlots = change.incomingSlots,
            .incomingObjects = static_cast<qint64>(change.incomingObjects),
            .caughtUp = change.hasCaughtUp,
            .transfers = transfersAnswer(cluster)};
}

} // namespace ringmaster
