// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/remedy.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {
namespace {

QString remedyText(const char* text)
{
    return QCoreApplication::translate("Remedy", text);
}

} // namespace

NodeRemedy remedyFor(const NodeRow& row)
{
    switch (row.obstacle) {
    case NodeObstacle::PortInUse:
        return NodeRemedy::FreePorts;
    case NodeObstacle::DamagedData:
        return row.isFormer ? NodeRemedy::None : NodeRemedy::SetDataAside;
    case NodeObstacle::Removed:
        return NodeRemedy::Readmit;
    case NodeObstacle::None:
        break;
    }
    return row.state == NodeState::Standby || row.state == NodeState::Left ? NodeRemedy::Join
                                                                           : NodeRemedy::None;
}

bool canBeRefilled(const ClusterFacts& facts, const QString& name)
{
    const QList<MemberSnapshot> members = seenFrom(facts.snapshot.answeredBy, facts.snapshot).members;
    const auto isTheMember = [&](int index) { return members.at(index).name == name; };
    const auto isSource = [&](int index) {
        return !isTheMember(index) && members.at(index).reachable && !members.at(index).isBeingFilled;
    };
    const std::vector<Token>& tokens = facts.ring.hashRing().tokens();
    return !tokens.empty() && std::ranges::all_of(tokens, [&](const Token& token) {
        const QList<int> replicas = facts.ring.primaries(token.slot);
        return std::ranges::none_of(replicas, isTheMember) || std::ranges::any_of(replicas, isSource);
    });
}

QString remedyWords(NodeRemedy remedy)
{
    switch (remedy) {
    case NodeRemedy::FreePorts:
        return remedyText("Use free ports");
    case NodeRemedy::SetDataAside:
        return remedyText("Refill it…");
    case NodeRemedy::Readmit:
        return remedyText("Readmit it");
    case NodeRemedy::Join:
        return remedyText("Let it join…");
    case NodeRemedy::None:
        break;
    }
    return {};
}

QString adviceWords(const NodeRow& row)
{
    switch (remedyFor(row)) {
    case NodeRemedy::FreePorts:
        return remedyText("%1 can run on other ports, and keeps its data and its place on the ring. Clients "
                          "that name its old address must be told the new one.")
            .arg(row.name);
    case NodeRemedy::SetDataAside:
        return remedyText("The store of %1 is damaged. It can start empty and get its keys from the other "
                          "replicas. Its present files are set aside, not deleted.")
            .arg(row.name);
    case NodeRemedy::Readmit:
        return remedyText(
                   "%1 was removed from the cluster, and other nodes own its ranges now. It can come back "
                   "as a new member and then join the ring. Its present files are set aside, not deleted.")
            .arg(row.name);
    case NodeRemedy::Join:
        return (row.state == NodeState::Left ? remedyText("%1 has left the ring and has handed over its "
                                                          "keys. You can stop it, or let it join again.")
                                             : remedyText("%1 runs outside the ring. It forwards requests, "
                                                          "and holds no keys until it joins."))
            .arg(row.name);
    case NodeRemedy::None:
        break;
    }
    if (row.state == NodeState::Removed)
        return remedyText(
                   "%1 was removed from the cluster; its folder is kept. If you start it, it hands over "
                   "the data that the cluster still waits for and ends. You can then readmit it.")
            .arg(row.name);
    if (row.isFormer && canStart(row))
        return remedyText("%1 has left the ring, so the cluster does not miss it. To let it join again, "
                          "start it first.")
            .arg(row.name);
    return {};
}

} // namespace ringmaster
